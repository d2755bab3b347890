package dev.jangada.lab.kubespray;

import dev.jangada.lab.SshServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** The files that a host has at its first boot. They all belong to root. */
final class HostFiles {

    private final Path root;

    /** The files of the host that is started in this folder. */
    HostFiles(Path hostFolder) {
        this.root = hostFolder.resolve("files");
    }

    /** The text of a resource of this package. */
    static String resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(HostFiles.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    void file(String path, int mode, String content) throws IOException {
        Files.setAttribute(Files.writeString(at(path), content), "unix:mode", mode);
    }

    /** Adds a service that starts at boot, before sshd and Kubernetes. */
    void service(String name, String type, String command) throws IOException {
        file("/etc/systemd/system/" + name + ".service", 0644, """
                [Unit]
                Before=network.target ssh.service containerd.service etcd.service kubelet.service
                [Service]
                Type=%s
                RemainAfterExit=yes
                ExecStart=%s
                """.formatted(type, command));
        Files.createSymbolicLink(
                at("/etc/systemd/system/multi-user.target.wants/" + name + ".service"),
                Path.of("../" + name + ".service"));
    }

    /** Enables sshd with a new host key, lets every account log in with one key, and returns the public host key. */
    String sshd(String authorizedKey) throws IOException {
        Path hostKey = at("/etc/ssh/ssh_host_ed25519_key");
        SshServer.newKey(hostKey, "ed25519", "");
        file("/etc/ssh/authorized_keys", 0644, authorizedKey);
        file("/etc/ssh/sshd_config.d/lab.conf", 0644, "AuthorizedKeysFile /etc/ssh/authorized_keys\n");
        // The base file system has this unit masked.
        Files.createSymbolicLink(at("/etc/systemd/system/ssh.service"), Path.of("/lib/systemd/system/ssh.service"));
        return Files.readString(Path.of(hostKey + ".pub")).strip();
    }

    private Path at(String path) throws IOException {
        Path file = root.resolve(path.substring(1));
        Files.createDirectories(file.getParent());
        return file;
    }
}
