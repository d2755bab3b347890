package dev.jangada.lab.hosts;

import dev.jangada.lab.SshServer;
import dev.jangada.lab.hosts.FirstFiles.Owner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What sshd needs on the hosts, and what clients need for them: a private key, {@code known_hosts} and {@code ssh_config}. */
final class SshFiles {

    private final Path folder;
    private final List<Node> nodes;

    SshFiles(Path folder, List<Node> nodes) {
        this.folder = folder;
        this.nodes = new ArrayList<>(nodes);
        SshServer.newKey(privateKey(), "ed25519", "");
        nodes.forEach(node -> SshServer.newKey(hostKey(node), "ed25519", ""));
        writeClientFiles(nodes);
    }

    /** Gives a further host a key. */
    void add(Node node) {
        nodes.add(node);
        SshServer.newKey(hostKey(node), "ed25519", "");
    }

    /** Writes {@code known_hosts} and {@code ssh_config} for the addresses that the hosts have now. */
    void writeClientFiles(List<Node> current) {
        var known = new ArrayList<String>();
        for (Node node : current) {
            known.add(node.name() + "," + node.address() + " " + read(publicPart(hostKey(node))));
        }
        var configuration = new ArrayList<String>();
        for (Node node : current) {
            configuration.add("Host " + node.name() + "\n  HostName " + node.address());
        }
        configuration.add("Host *\n  User root\n  IdentityFile " + privateKey());
        configuration.add("  IdentitiesOnly yes\n  StrictHostKeyChecking yes\n  UserKnownHostsFile " + knownHosts());
        try {
            Files.write(knownHosts(), known);
            Files.write(configuration(), configuration);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path privateKey() {
        return folder.resolve("id_ed25519");
    }

    Path knownHosts() {
        return folder.resolve("known_hosts");
    }

    Path configuration() {
        return folder.resolve("ssh_config");
    }

    private Path hostKey(Node node) {
        return folder.resolve(node.name() + ".key");
    }

    void write(Node node, FirstFiles files) {
        files.file("/etc/ssh/ssh_host_ed25519_key", 0600, Owner.ROOT, read(hostKey(node)) + "\n")
                .file("/etc/ssh/ssh_host_ed25519_key.pub", 0644, Owner.ROOT, read(publicPart(hostKey(node))) + "\n")
                .file(
                        "/etc/ssh/sshd_config.d/kex.conf",
                        0644,
                        Owner.ROOT,
                        String.join("\n", SshServer.keyExchange()) + "\n")
                .directory("/root", 0700, Owner.ROOT)
                .directory("/root/.ssh", 0700, Owner.ROOT)
                .file("/root/.ssh/authorized_keys", 0600, Owner.ROOT, read(publicPart(privateKey())) + "\n")
                // Hosts without an address of their own have this unit masked.
                .link("/etc/systemd/system/ssh.service", "/lib/systemd/system/ssh.service")
                .file("/etc/hostname", 0644, Owner.ROOT, node.name() + "\n")
                .file("/etc/resolv.conf", 0644, Owner.ROOT, "nameserver " + node.address() + "\n")
                .file("/etc/hosts", 0644, Owner.ROOT, hosts());
    }

    private String hosts() {
        var lines = new StringBuilder("127.0.0.1 localhost localhost.localdomain\n");
        nodes.forEach(each -> lines.append(each.address())
                .append(' ')
                .append(each.name())
                .append(".cluster.local ")
                .append(each.name())
                .append('\n'));
        return lines.toString();
    }

    private static Path publicPart(Path key) {
        return Path.of(key + ".pub");
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
