package dev.jangada.lab.kubespray;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.DetachedCluster;
import dev.jangada.lab.HostNetwork;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Five empty Debian hosts, {@code node1} to {@code node5}, and a mirror that is also their name server, in a network with no way out. All
 * state is in the folder, so that a test can also use the hosts of {@code lab/hosts up --kubespray}.
 *
 * @param folder where the disks of the hosts and the files for their clients are
 */
public record KubesprayLab(Path folder) {

    /** The account that Ansible logs in to; it can use sudo without a password. */
    public static final String USER = "ops";

    /** The name of the mirror's host. It logs all requests in {@code /var/log/mirror.log}. */
    public static final String MIRROR = "mirror";

    /**
     * Starts the hosts, which needs root. The first start builds their file system and the mirror.
     *
     * @param checkout a Git checkout of Kubespray; it is only read
     * @param detached whether the hosts outlive this JVM
     * @throws LabException if the checkout is not Kubespray, or a host does not start
     */
    public static KubesprayLab start(Path folder, Path checkout, boolean detached) {
        var lab = new KubesprayLab(folder);
        HostNetwork network = HostNetwork.create(folder, detached);
        try {
            new LabBuilder(lab, network).write(checkout.toAbsolutePath().normalize());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        HostBooter.bootAll(lab, network, detached);
        return lab;
    }

    /**
     * Boots detached hosts again from their disks, with the same addresses, after {@link DetachedCluster#stop}.
     *
     * @throws LabException if the folder has no such hosts, or their addresses are in use
     */
    public void boot() {
        if (!exists()) {
            throw new LabException("there are no hosts for Kubespray in " + folder
                    + "; start some with: lab/hosts up --kubespray DIR");
        }
        String subnet = address(MIRROR).replaceFirst("\\d+$", "0");
        if (!HostNetwork.isFree(subnet)) {
            throw new LabException("the network " + subnet
                    + " of the hosts is in use; if they are running, stop them with: lab/hosts stop");
        }
        HostBooter.bootAll(this, HostNetwork.create(folder, subnet, true), true);
    }

    /** Whether the folder has such hosts, running or not. */
    public boolean exists() {
        return Files.exists(builtList());
    }

    /** The names of all hosts, the mirror first. */
    List<String> hosts() {
        return lines(knownHosts()).stream().map(line -> line.split(",", 2)[0]).toList();
    }

    /** The output of {@code lab/tools/kubespray/build} when the hosts were created. */
    Path builtList() {
        return folder.resolve("built");
    }

    /** A directory of {@link #builtList}: {@code host}, {@code mirror} or {@code packages}. */
    Path built(String name) {
        return lines(builtList()).stream()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> Path.of(line.substring(name.length() + 1)))
                .findFirst()
                .orElseThrow();
    }

    /** The address of a host. */
    public String address(String host) {
        return lines(knownHosts()).stream()
                .filter(line -> line.startsWith(host + ","))
                .map(line -> line.substring(host.length() + 1, line.indexOf(' ')))
                .findFirst()
                .orElseThrow(() -> new LabException("there is no host " + host + " in " + folder));
    }

    /** Runs a shell command on a host as root. */
    public CommandResult run(String host, String command) {
        return CommandResult.of(
                List.of(
                        Parts.path("ssh").toString(),
                        "-F",
                        sshConfiguration().toString(),
                        "-o",
                        "ConnectTimeout=10",
                        host,
                        command),
                new byte[0]);
    }

    /** The Kubernetes versions that the mirror has, oldest first. */
    public List<String> kubernetesVersions() {
        return lines(built("mirror").resolve("kubernetes-versions"));
    }

    /** A home directory whose {@code .ssh} has the private key and the host keys. */
    public Path home() {
        return folder.resolve("home");
    }

    /** The private key for all hosts. */
    public Path privateKey() {
        return home().resolve(".ssh/id_ed25519");
    }

    /** The public keys of all hosts. */
    public Path knownHosts() {
        return home().resolve(".ssh/known_hosts");
    }

    /** A configuration for {@code ssh -F} that logs in to the hosts by name, as root. */
    public Path sshConfiguration() {
        return folder.resolve("ssh_config");
    }

    /** The variables that an inventory needs for these hosts, as YAML. */
    public Path variables() {
        return folder.resolve("variables.yml");
    }

    /** The keys that the section {@code kubespray} of {@code jangada.yaml} needs: the checkout, its Python packages and the mirror. */
    public Path settings() {
        return folder.resolve("settings.yaml");
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
