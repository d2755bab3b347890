package dev.jangada.lab.hosts;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.lab.Api;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.EtcdGateway;
import dev.jangada.lab.EtcdVersion;
import dev.jangada.lab.HostNetwork;
import dev.jangada.lab.KernelHost;
import dev.jangada.lab.LabException;
import dev.jangada.lab.LabHost;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Run;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Real hosts in a network of their own, {@code node1} and so on, in one of the {@link Layout layouts}: sshd, and etcd 3.6 with TLS on the masters; if
 * it is wanted, Kubernetes with real kubelets and containers. Needs root; the hosts and their disks are gone when it is closed, and end with this JVM.
 */
public final class HostCluster implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path folder;
    private final Installation installation;
    private final SshFiles ssh;
    private final Layout layout;
    private Inventory inventory;
    private List<Node> nodes;
    private Api api;
    private final boolean hasEtcd;
    private final Map<String, SystemdHost> hosts = new LinkedHashMap<>();
    private final List<KernelHost> kernelHosts = new ArrayList<>();
    private final Map<String, EtcdGateway> members = new LinkedHashMap<>();

    private HostCluster(Path folder, HostClusterOptions options, boolean detached) {
        this.folder = folder;
        this.hasEtcd = options.etcd;
        this.layout = options.layout;
        this.installation = options.layout == Layout.KUBEADM
                ? KubeadmInstallation.open(folder, options, detached)
                : new KubesprayImitation(
                        new HostLauncher(folder, HostNetwork.create(folder, detached), options, detached), options);
        HostLauncher launcher = installation.launcher();
        this.nodes = launcher.nodes();
        this.ssh = launcher.ssh();
        this.inventory = new Inventory(folder, nodes, options.layout, ssh, installation.adminKubeconfig());
        launcher.boot(options.disk, installation::write).forEach((node, host) -> hosts.put(node.name(), host));
        this.api = connect();
    }

    /** Creates the clients for all etcd members, and returns the one for the first API server. */
    private Api connect() {
        for (Node node : nodes.stream().filter(Node::master).toList()) {
            var context = installation.etcdAuthority().context(installation.etcdAdmin(node));
            members.put(node.name(), new EtcdGateway(node.clientUrl(), Optional.of(context)));
        }
        Authority authority = installation.authority();
        return new Api(
                nodes.getFirst().apiServerUrl(),
                authority.context(authority.client("kubernetes-super-admin", "system:masters")));
    }

    /**
     * Starts hosts and waits until people can log in and etcd is healthy.
     *
     * @throws LabException with the reason, if one does not start
     */
    public static HostCluster start(Consumer<HostClusterOptions> choices) {
        return start(Run.newFolder("hosts-"), choices, false);
    }

    /** Starts hosts in a folder; detached ones outlive this JVM. */
    public static HostCluster start(Path folder, Consumer<HostClusterOptions> choices, boolean detached) {
        var options = new HostClusterOptions();
        choices.accept(options);
        if (options.layout == Layout.KUBEADM && options.etcd && !options.kubernetes) {
            throw new LabException("with kubeadm etcd runs in a pod, and so needs Kubernetes");
        }
        if (options.layout != Layout.SERVICE && options.version != EtcdVersion.V3_6) {
            throw new LabException("another version of etcd is laid out as a service only");
        }
        if (options.layout != Layout.SERVICE && options.eventsEtcd) {
            throw new LabException("an etcd for events is laid out as a service only");
        }
        try {
            var cluster = new HostCluster(folder, options, detached);
            if (options.etcd) {
                cluster.awaitEtcd();
            }
            cluster.installation.finish(cluster);
            return cluster;
        } catch (RuntimeException e) {
            Run.close(folder);
            throw e;
        }
    }

    /** All hosts, in the order of their numbers. */
    public List<SystemdHost> hosts() {
        return List.copyOf(hosts.values());
    }

    /** The network of the hosts. */
    public HostNetwork network() {
        return installation.launcher().network();
    }

    /** The address of the hosts' network. */
    public String subnet() {
        return network().address(0);
    }

    /** A host by its name, for example {@code node1}. */
    public SystemdHost host(String name) {
        return known(hosts, name);
    }

    /** The member of etcd on a master, as a client with its administrator's certificate; it answers only while etcd runs. */
    public EtcdGateway etcd(String name) {
        return known(members, name);
    }

    /** Runs etcdctl on this machine against the member on a control plane node. Hosts that kubeadm installed have no etcdctl. */
    public CommandResult etcdctl(String name, String... arguments) {
        Node node = nodes.get(hosts().indexOf(host(name)));
        Identity admin = installation.etcdAdmin(node);
        try {
            Path files = Files.createTempDirectory(folder, "etcdctl-");
            var command = new ArrayList<>(List.of(
                    Parts.path("etcdctl").toString(),
                    "--endpoints=" + node.clientUrl(),
                    "--cacert="
                            + Files.writeString(
                                    files.resolve("ca.crt"),
                                    etcdAuthority().self().certificatePem()),
                    "--cert=" + Files.writeString(files.resolve("admin.crt"), admin.certificatePem()),
                    "--key=" + Files.writeString(files.resolve("admin.key"), admin.keyPem())));
            command.addAll(List.of(arguments));
            return CommandResult.of(command, new byte[0]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static <T> T known(Map<String, T> all, String name) {
        T found = all.get(name);
        if (found == null) {
            throw new LabException("there is no " + name + " among " + all.keySet());
        }
        return found;
    }

    /** The API server of the first master, with the rights of {@code super-admin.conf}; it answers only if Kubernetes runs. */
    public Api api() {
        return api;
    }

    /** The URLs of the API servers on all control plane nodes. */
    public List<String> apiServerUrls() {
        return nodes.stream().filter(Node::master).map(Node::apiServerUrl).toList();
    }

    /**
     * The administrator's kubeconfig for this machine, where Kubespray puts it with {@code kubeconfig_localhost}. It names the first host,
     * or with {@link Layout#KUBEADM} the virtual IP address.
     */
    public Path kubeconfig() {
        return inventory.kubeconfig();
    }

    /** Signs Kubernetes' certificates. */
    public Authority authority() {
        return installation.authority();
    }

    /** Signs etcd's certificates. */
    public Authority etcdAuthority() {
        return installation.etcdAuthority();
    }

    /** Waits until every member of etcd runs and knows the leader. */
    public void awaitEtcd() {
        members.forEach((name, member) -> Wait.until(
                TIMEOUT,
                () -> hasLeader(member),
                () -> new LabException("etcd on " + name + " has no leader in " + TIMEOUT.toSeconds() + " s:\n"
                        + host(name)
                                .run("journalctl", "--unit=etcd", "--unit=kubelet", "--lines=20", "--no-pager")
                                .stdout())));
    }

    /**
     * Boots all hosts that are off, and waits until etcd is healthy if it runs on them. Members that boot at the same time would wait 15 seconds for each other
     * to compare their data: they leave that out this once.
     */
    public void bootAll() {
        List<SystemdHost> off = hosts().stream().filter(host -> !host.isOn()).toList();
        Concurrently.map(off, host -> {
            host.boot();
            return host;
        });
        if (!hasEtcd) {
            return;
        }
        List<SystemdHost> waiting = off.stream()
                .filter(host -> host.has(EtcdService.MAIN.unitFile()))
                .toList();
        Concurrently.map(waiting, host -> host.shell(EtcdService.START_AT_ONCE));
        awaitEtcd();
        Concurrently.map(waiting, host -> host.shell(EtcdService.START_AS_USUAL));
    }

    /**
     * Cuts the power of hosts and boots them with other addresses, as a DHCP server would give them. The inventory, the SSH files and the
     * clients of this class follow; the files of Kubernetes and etcd keep the old addresses.
     *
     * @param lastBytes the last byte of each new address in the cluster's own network, by host name; hosts may swap theirs
     */
    public void changeAddresses(Map<String, Integer> lastBytes) {
        HostNetwork network = network();
        nodes = nodes.stream()
                .map(node -> Optional.ofNullable(lastBytes.get(node.name()))
                        .map(last -> new Node(node.name(), network.address(last), node.master(), node.number()))
                        .orElse(node))
                .toList();
        List<Node> moved = nodes.stream()
                .filter(node -> lastBytes.containsKey(node.name()))
                .toList();
        for (Node node : moved) {
            var _ = host(node.name()).shell("echo nameserver " + node.address() + " >/etc/resolv.conf");
            host(node.name()).cutPower();
        }
        Concurrently.map(moved, node -> {
            host(node.name()).bootAt(node.address());
            return node;
        });
        writeClientFiles();
        api.close();
        members.values().forEach(EtcdGateway::close);
        api = connect();
    }

    private void writeClientFiles() {
        ssh.writeClientFiles(nodes);
        try {
            inventory = new Inventory(folder, nodes, layout, ssh, Files.readString(kubeconfig()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds workers with their own kernel to a cluster that kubeadm has installed, and waits until they are ready. */
    public List<KernelHost> addKernelNodes(int count) {
        HostLauncher launcher = installation.launcher();
        List<Node> added = IntStream.rangeClosed(nodes.size() + 1, nodes.size() + count)
                .mapToObj(launcher::node)
                .toList();
        added.forEach(ssh::add);
        nodes = Stream.concat(nodes.stream(), added.stream()).toList();
        writeClientFiles();
        String pause = HostLauncher.SHARED + "/pause-image";
        var _ = hosts().getFirst()
                .shell("ctr --namespace k8s.io images export --local " + pause + " " + ContainerStore.PAUSE);
        List<KernelHost> booted = List.copyOf(Concurrently.map(added, node -> launcher.bootKernel(node, authority()))
                .values());
        ClusterSetup.awaitNodes(api, added, Instant.EPOCH);
        Concurrently.map(booted, host -> host.shell("ctr --namespace k8s.io images import --local " + pause));
        kernelHosts.addAll(booted);
        return booted;
    }

    /** The workers with their own kernel, which {@link #hosts} does not have. */
    public List<KernelHost> kernelHosts() {
        return List.copyOf(kernelHosts);
    }

    private static boolean hasLeader(EtcdGateway member) {
        try {
            return !member.status().path("leader").asText("0").equals("0");
        } catch (LabException notYet) {
            return false;
        }
    }

    /** The host whose member of etcd leads. */
    public SystemdHost leader() {
        for (Map.Entry<String, EtcdGateway> member : members.entrySet()) {
            ObjectNode status = member.getValue().status();
            if (status.path("leader").equals(status.path("header").path("member_id"))) {
                return host(member.getKey());
            }
        }
        throw new LabException("etcd has no leader");
    }

    /** Waits until all nodes of Kubernetes are ready from now on, for example after a host was without power. */
    public void awaitNodes() {
        ClusterSetup.awaitNodes(api, nodes, Instant.now());
    }

    /** The private key with which root can log in on all hosts. */
    public Path privateKey() {
        return ssh.privateKey();
    }

    /** The public keys of all hosts, as {@code ssh} keeps them. */
    public Path knownHosts() {
        return ssh.knownHosts();
    }

    /** A configuration for {@code ssh -F}, with which the names of the hosts are enough. */
    public Path sshConfiguration() {
        return ssh.configuration();
    }

    /** The inventory that Kubespray would have, with {@code group_vars} beside it. */
    public Path inventory() {
        return inventory.file();
    }

    /** Makes a file of {@code lab/parts} available on all hosts of a cluster with Kubernetes, and returns its path there. */
    public String share(String part) {
        return installation.launcher().share(part);
    }

    /** Does something with all hosts at once, for example cuts their power. */
    public void all(Consumer<SystemdHost> action) {
        Concurrently.map(hosts(), host -> {
            action.accept(host);
            return host;
        });
    }

    /** The same, also with those that have their own kernel. */
    public void onEachNode(Function<LabHost, String> action) {
        Concurrently.map(
                Stream.<LabHost>concat(hosts().stream(), kernelHosts.stream()).toList(), action);
    }

    /** Cuts the power of all hosts, and deletes their disks and their network. */
    @Override
    public void close() {
        api.close();
        members.values().forEach(EtcdGateway::close);
        Run.close(folder);
    }
}
