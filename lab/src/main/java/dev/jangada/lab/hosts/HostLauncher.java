package dev.jangada.lab.hosts;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.HostNetwork;
import dev.jangada.lab.KernelHost;
import dev.jangada.lab.Parts;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.pki.Authority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** Boots the hosts of one cluster in their network, with sshd and the programs that their layout needs. */
final class HostLauncher {

    /** A directory that all hosts of a cluster share. */
    static final String SHARED = "/mnt/lab";

    /** The last byte of the first host's address. */
    private static final int FIRST_ADDRESS = 11;

    /** All hosts share the processors of one machine: with one thread and fewer garbage collections, Go services need less CPU time. */
    private static final String GO_RUNTIME = """
            [Manager]
            DefaultEnvironment=GOMAXPROCS=1 GOGC=300
            """;

    private final Path folder;
    private final HostNetwork network;
    private final HostClusterOptions options;
    private final boolean detached;
    private final List<Node> nodes;
    private final SshFiles ssh;
    private final Path programs;
    private final Path shared;

    HostLauncher(Path folder, HostNetwork network, HostClusterOptions options, boolean detached) {
        this.folder = folder;
        this.network = network;
        this.options = options;
        this.detached = detached;
        this.nodes = IntStream.rangeClosed(1, options.masters + options.workers)
                .mapToObj(this::node)
                .toList();
        this.ssh = new SshFiles(folder, nodes);
        this.programs = Programs.of(folder, options.layout, options.version, hasContainers());
        this.shared = directory(folder.resolve("shared"));
    }

    /** The host with a number, from 1. */
    Node node(int number) {
        return new Node(
                options.namePrefix + number,
                network.address(FIRST_ADDRESS + number - 1),
                number <= options.masters,
                number);
    }

    private static Path directory(Path path) {
        try {
            return Files.createDirectories(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized String share(String part) {
        if (!Files.exists(shared.resolve(part))) {
            Programs.add(part, shared);
        }
        return SHARED + "/" + part;
    }

    HostNetwork network() {
        return network;
    }

    List<Node> nodes() {
        return nodes;
    }

    List<Node> masters() {
        return nodes.stream().filter(Node::master).toList();
    }

    SshFiles ssh() {
        return ssh;
    }

    private boolean hasContainers() {
        return options.kubernetes || options.layout == Layout.KUBEADM;
    }

    private FirstFiles firstFiles(Node node) {
        var files = new FirstFiles(folder.resolve(node.name()).resolve("files"));
        ssh.write(node, files);
        return files.file("/usr/lib/systemd/system.conf.d/lab.conf", 0644, FirstFiles.Owner.ROOT, GO_RUNTIME);
    }

    /** Boots a worker with its own kernel and a new disk. */
    KernelHost bootKernel(Node node, Authority authority) {
        KernelNodeFiles.write(node, authority, nodes.getFirst().apiServerUrl(), firstFiles(node));
        var _ = CommandResult.of(
                        List.of(
                                "sh",
                                "-c",
                                Programs.resource("make-kernel-disk"),
                                "make-kernel-disk",
                                folder.resolve(node.name()).toString(),
                                Parts.path("systemd-host").toString(),
                                Parts.path("kernel-node").toString(),
                                programs.toString()),
                        new byte[0])
                .orFail();
        return new KernelHost(folder, node.name(), network, node.address(), ssh.configuration(), detached);
    }

    /**
     * Boots all hosts with new disks.
     *
     * @param megabytes the size of each disk, or 0 to keep the files in a directory of this machine
     * @param content writes what a host has on its disk
     */
    Map<Node, SystemdHost> boot(int megabytes, BiConsumer<Node, FirstFiles> content) {
        return Concurrently.map(nodes, node -> {
            Path own = folder.resolve(node.name());
            content.accept(node, firstFiles(node));
            return SystemdHost.start(
                    own,
                    host -> {
                        host.connected(network, node.name(), node.address())
                                .disk(megabytes)
                                .programs(programs);
                        options.mounted.forEach(path -> host.kept(directory(own.resolve("mounted" + path)), path));
                        if (hasContainers()) {
                            host.containers()
                                    .kept(shared, SHARED)
                                    .kept(ContainerStore.copy(own.resolve("containerd")), "/var/lib/containerd");
                        }
                    },
                    detached);
        });
    }
}
