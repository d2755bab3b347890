package dev.jangada.lab.kubespray;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.HostNetwork;
import dev.jangada.lab.Parts;
import dev.jangada.lab.SshServer;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Collectors;

/** Starts the network, the mirror and the hosts of a {@link KubesprayLab}, and writes the files for their clients. */
final class LabBuilder {

    /** The last parts of the addresses of {@code node1} and the following hosts. */
    private static final List<Integer> HOST_NUMBERS = List.of(11, 12, 13, 14, 15);

    private static final int MIRROR_NUMBER = 2;

    private final KubesprayLab lab;
    private final Path checkout;
    private final boolean detached;
    private final Path hostImage;
    private final Path mirrorContent;
    private final Path pythonPackages;
    private final HostNetwork network;
    private final String mirror;

    LabBuilder(KubesprayLab lab, Path checkout, boolean detached) {
        this.checkout = checkout;
        this.lab = lab;
        this.detached = detached;
        List<Path> built = run(Parts.root().resolve("lab/tools/kubespray/build").toString(), checkout.toString())
                .lines()
                .map(line -> Path.of(line.split(" ", 2)[1]))
                .toList();
        this.hostImage = built.get(0);
        this.mirrorContent = built.get(1);
        this.pythonPackages = built.get(2);
        this.network = HostNetwork.create(lab.folder(), detached);
        this.mirror = network.address(MIRROR_NUMBER);
    }

    void start() throws IOException {
        Files.createDirectories(lab.privateKey().getParent());
        SshServer.newKey(lab.privateKey(), "ed25519", "");
        Authority authority = Authority.create("mirror-ca");
        startMirror(authority.server("mirror", mirror));
        for (int number : HOST_NUMBERS) {
            startHost(number);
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
        Files.copy(mirrorContent.resolve("kubernetes-versions"), lab.folder().resolve("kubernetes-versions"));
        Path caFile = Files.writeString(
                lab.folder().resolve("mirror-ca.crt"), authority.self().certificatePem());
        append(lab.settings(), """
                  directory: %s
                  packages: %s
                  mirror: https://%s
                  mirrorCaFile: %s
                """.formatted(checkout, pythonPackages, mirror, caFile));
    }

    private void startMirror(Identity certificate) throws IOException {
        Path folder = lab.folder().resolve("mirror");
        HostFiles files = connectedFiles(folder, "mirror", mirror);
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
        var _ = SystemdHost.start(
                folder,
                host -> host.connected(network, "mirror", mirror).shown(mirrorContent, "/srv/mirror"),
                detached);
    }

    private void startHost(int number) throws IOException {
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
        // containerd cannot keep its overlays on an overlay, and reset.yml cannot delete a mount point in /var/lib.
        Path state = folder.resolve("var-lib");
        var _ = run("cp", "-a", hostImage.resolve("var/lib").toString(), state.toString());
        var _ = SystemdHost.start(
                folder,
                host -> host.connected(network, name, address)
                        .containers()
                        .programs(hostImage)
                        .kept(state, "/var/lib"),
                detached);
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
