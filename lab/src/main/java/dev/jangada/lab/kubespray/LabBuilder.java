package dev.jangada.lab.kubespray;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.HostNetwork;
import dev.jangada.lab.Parts;
import dev.jangada.lab.SshServer;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the disks of the mirror and the hosts of a {@link KubesprayLab}, and the files for their clients. */
final class LabBuilder {

    /** The last parts of the addresses of {@code node1} and the following hosts. */
    private static final List<Integer> HOST_NUMBERS = List.of(11, 12, 13, 14, 15);

    private static final int MIRROR_NUMBER = 2;

    private final KubesprayLab lab;
    private final HostNetwork network;
    private final String mirror;

    LabBuilder(KubesprayLab lab, HostNetwork network) {
        this.lab = lab;
        this.network = network;
        this.mirror = network.address(MIRROR_NUMBER);
    }

    void write(Path checkout) throws IOException {
        append(
                lab.builtList(),
                run(Parts.root().resolve("lab/tools/kubespray/build").toString(), checkout.toString()));
        Path mirrorContent = lab.built("mirror");
        Files.createDirectories(lab.privateKey().getParent());
        SshServer.newKey(lab.privateKey(), "ed25519", "");
        Authority authority = Authority.create("mirror-ca");
        writeMirror(authority.server("mirror", mirror));
        for (int number : HOST_NUMBERS) {
            writeHost(number);
        }
        append(lab.sshConfiguration(), """
                Host *
                  User root
                  IdentityFile %s
                  IdentitiesOnly yes
                  StrictHostKeyChecking yes
                  UserKnownHostsFile %s
                """.formatted(lab.privateKey(), lab.knownHosts()));
        append(lab.variables(), HostFiles.resource("variables.yml"));
        append(lab.variables(), Files.readString(mirrorContent.resolve("variables.yml")));
        append(lab.variables(), "\nansible_ssh_private_key_file: " + lab.privateKey() + "\n");
        Path caFile = Files.writeString(
                lab.folder().resolve("mirror-ca.crt"), authority.self().certificatePem());
        append(lab.settings(), """
                  directory: %s
                  packages: %s
                  mirror: https://%s
                  mirrorCaFile: %s
                """.formatted(checkout, lab.built("packages"), mirror, caFile));
    }

    private void writeMirror(Identity certificate) throws IOException {
        Path folder = lab.folder().resolve(KubesprayLab.MIRROR);
        HostFiles files = connectedFiles(folder, KubesprayLab.MIRROR, mirror);
        files.file("/etc/mirror/tls.crt", 0644, certificate.certificatePem());
        files.file("/etc/mirror/tls.key", 0600, certificate.keyPem());
        files.file("/etc/mirror/nginx.conf", 0644, HostFiles.resource("nginx.conf"));
        // Debian's nginx creates its temporary directories here.
        files.file("/var/lib/nginx/.keep", 0644, "");
        files.service("mirror", "exec", "/srv/mirror/nginx -e stderr -c /etc/mirror/nginx.conf");
        files.file("/etc/mirror/Corefile", 0644, """
                . {
                  template ANY ANY {
                    rcode NXDOMAIN
                  }
                }
                """);
        files.service("name-server", "exec", "/srv/mirror/coredns -conf /etc/mirror/Corefile");
    }

    private void writeHost(int number) throws IOException {
        String name = "node" + (HOST_NUMBERS.indexOf(number) + 1);
        String address = network.address(number);
        Path folder = lab.folder().resolve(name);
        HostFiles files = connectedFiles(folder, name, address);
        files.file("/etc/resolv.conf", 0644, "nameserver " + mirror + "\n");
        files.file("/etc/apt/sources.list", 0644, "deb [trusted=yes] http://" + mirror + "/apt ./\n");
        files.file("/usr/lib/lab/prepare-host", 0755, HostFiles.resource("prepare-host"));
        String prefix = address.substring(0, address.lastIndexOf('.'));
        String all = HOST_NUMBERS.stream().map(String::valueOf).collect(Collectors.joining(" "));
        files.service("prepare-host", "oneshot", "/usr/lib/lab/prepare-host " + prefix + " " + number + " " + all);
        var _ = run(
                "cp",
                "-a",
                lab.built("host").resolve("var/lib").toString(),
                HostBooter.varLib(folder).toString());
    }

    /** The files of a host with a name and sshd; clients learn its address and its key. */
    private HostFiles connectedFiles(Path folder, String name, String address) throws IOException {
        var files = new HostFiles(folder);
        String hostKey = files.sshd(Files.readString(Path.of(lab.privateKey() + ".pub")));
        files.file("/etc/hostname", 0644, name + "\n");
        files.file("/etc/hosts", 0644, "127.0.0.1 localhost\n::1 localhost\n127.0.1.1 " + name + "\n");
        append(lab.knownHosts(), name + "," + address + " " + hostKey + "\n");
        append(lab.sshConfiguration(), "Host " + name + "\n  HostName " + address + "\n");
        return files;
    }

    private static void append(Path file, String text) throws IOException {
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private static String run(String... words) {
        return CommandResult.of(List.of(words), new byte[0]).orFail();
    }
}
