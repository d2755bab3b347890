package dev.jangada.volumes.mount;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.concurrent.Workers;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mover.Streams;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the host of each Kubernetes node, and connects to it when it is first needed. Safe for use by several threads. */
public final class NodeHosts implements AutoCloseable {
    /** The sandbox image of containerd 2.0, for clusters whose nodes do not reveal their own. */
    private static final String DEFAULT_PAUSE_IMAGE = "registry.k8s.io/pause:3.10";

    /** How long a host that could not be reached is not tried again, so that its volumes do not each wait for a timeout. */
    private static final Duration RECONNECT_DELAY = Duration.ofMinutes(1);

    /** So many nodes are tried before the hosts count as unusable, because a single node may be down. */
    private static final int MAX_PROBES = 3;

    private final Map<String, Node> nodes = new TreeMap<>();
    private final List<Host> hosts;
    private final Function<String, ConnectedHost> connect;
    private final Optional<NodeTransport> transport;
    private final Map<String, Connection> connections = new ConcurrentHashMap<>();

    /** The nodes that were cordoned already, and have lost no Pod since. */
    private final Set<String> quietlyCordoned = ConcurrentHashMap.newKeySet();

    /**
     * Lists the nodes, without connecting to a host.
     *
     * @param hosts the hosts in the settings or the inventory, including workers; may be empty
     * @param connect connects to a host as the login user, or throws a {@link Problem}
     * @throws Problem if the nodes cannot be listed
     */
    public NodeHosts(VolumeApi api, List<Host> hosts, Function<Host, ConnectedHost> connect) {
        this(hosts, connect);
        list(api);
    }

    /**
     * Lists the nodes, which need no configured hosts.
     *
     * @param transport is closed with this object
     * @throws Problem if the nodes cannot be listed
     */
    public NodeHosts(VolumeApi api, NodeTransport transport) {
        this.hosts = List.of();
        this.connect = transport::connect;
        this.transport = Optional.of(transport);
        list(api);
    }

    private NodeHosts(List<Host> hosts, Function<Host, ConnectedHost> connect) {
        this.hosts = List.copyOf(hosts);
        this.connect = node -> connect.apply(host(node));
        this.transport = Optional.empty();
    }

    /** All nodes, by name. */
    public List<Node> all() {
        return List.copyOf(nodes.values());
    }

    /** Why data has taken a slower way than the settings intend. */
    public Optional<Problem> fallback() {
        return transport.flatMap(NodeTransport::fallback);
    }

    private void list(VolumeApi api) {
        api.list(VolumeApi.NODE, Selection.ALL, node -> {
            nodes.put(VolumeApi.name(node), Node.of(node));
            if (node.at("/spec/unschedulable").asBoolean()) {
                quietlyCordoned.add(VolumeApi.name(node));
            }
        });
    }

    /** The hosts for the Node objects of a backup. They may have been reinstalled since, so their machine IDs are not compared. */
    public static NodeHosts ofBackup(List<KubeObject> nodes, List<Host> hosts, Function<Host, ConnectedHost> connect) {
        var found = new NodeHosts(hosts, connect);
        nodes.forEach(node -> found.nodes.put(node.name(), Node.of(node.tree()).onAnyMachine()));
        return found;
    }

    /**
     * The configured host of a node: the one with its name, else with one of its addresses, else with its name without the domain.
     *
     * @throws Problem with the next step, if there is none
     */
    public Host host(String node) {
        if (hosts.isEmpty()) {
            throw new Problem(ExitCode.FAILED, MountMessage.NO_HOSTS);
        }
        return findHost(node).orElseThrow(() -> new Problem(ExitCode.FAILED, MountMessage.NODE_WITHOUT_HOST, node));
    }

    /** Fails like {@link #host}, if the node needs a host. */
    public void requireHost(String node) {
        if (transport.isEmpty()) {
            var _ = host(node);
        }
    }

    /** On how many nodes volumes are read at the same time. */
    public int parallel() {
        return transport.map(NodeTransport::parallel).orElse(Streams.MAX_PARALLEL);
    }

    /** Whether commands can run on only {@link #parallel} nodes at once. */
    public boolean usesJobs() {
        return transport.isPresent();
    }

    /** Tells that the work on a node is probably done. */
    public void release(String node) {
        transport.ifPresent(nodes -> nodes.release(node));
    }

    /**
     * Does short work for many volumes, node by node, so that no node's Job is started twice. If all Jobs can exist at once, they stay
     * for what follows.
     *
     * @param nodeOf empty for a volume that is left out
     */
    public <T> void visit(List<T> volumes, Function<T, Optional<String>> nodeOf, BiConsumer<String, List<T>> work) {
        var byNode = new LinkedHashMap<String, List<T>>();
        volumes.forEach(volume -> nodeOf.apply(volume)
                .ifPresent(node ->
                        byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(volume)));
        Workers.forEach(byNode.entrySet(), parallel(), node -> {
            work.accept(node.getKey(), node.getValue());
            if (byNode.size() > parallel()) {
                release(node.getKey());
            }
        });
    }

    /** As {@link #host}; empty if there is none. */
    public Optional<Host> findHost(String node) {
        List<String> addresses =
                Optional.ofNullable(nodes.get(node)).map(Node::addresses).orElse(List.of());
        Predicate<String> isOfNode =
                text -> text.equalsIgnoreCase(node) || addresses.stream().anyMatch(text::equalsIgnoreCase);
        return only(host -> host.name().equalsIgnoreCase(node))
                .or(() -> only(host -> Stream.of(host.name(), host.address(), HostConnections.address(host))
                        .anyMatch(isOfNode)))
                .or(() -> only(host -> isShortFor(host.name(), node) || isShortFor(node, host.name())));
    }

    private Optional<Host> only(Predicate<Host> wanted) {
        List<Host> found = hosts.stream().filter(wanted).toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    private static boolean isShortFor(String name, String qualified) {
        return qualified.toLowerCase(Locale.ROOT).startsWith(name.toLowerCase(Locale.ROOT) + ".");
    }

    /**
     * Connects to the host of a node, or returns the open connection if it still works.
     *
     * @throws Problem if there is no such host, it cannot be reached, sudo refuses, or it is another machine than the node
     */
    public NodeHost connect(String node) {
        return connections.computeIfAbsent(node, Connection::new).get();
    }

    /**
     * Connects to one usable node.
     *
     * @param none the failure if there is no such node
     * @throws Problem if the first few cannot be reached
     */
    public void probe(Message none) {
        var failures = new ArrayList<Problem>();
        for (String node :
                nodes.keySet().stream().filter(this::isUsable).limit(MAX_PROBES).toList()) {
            try {
                var _ = connect(node);
                return;
            } catch (Problem problem) {
                failures.add(problem);
            }
        }
        throw failures.isEmpty() ? new Problem(ExitCode.FAILED, none) : failures.getFirst();
    }

    /**
     * Checks that a host is the node whose name or address it has. A host that is no node passes.
     *
     * @throws Problem if it is another machine
     */
    public void requireSameMachine(Host host, ConnectedHost connected) {
        nodes.keySet().stream()
                .filter(node -> findHost(node).equals(Optional.of(host)))
                .forEach(node -> verified(NodeHost.inspect(node, connected.asRoot())));
    }

    /** A kubeconfig and an inventory of different clusters often have the same names, such as node1. */
    private NodeHost verified(NodeHost host) {
        String node = host.node();
        Set<String> reported =
                Optional.ofNullable(nodes.get(node)).map(Node::identifiers).orElse(Set.of());
        if (!reported.isEmpty() && Collections.disjoint(reported, host.identifiers())) {
            throw new Problem(
                    ExitCode.REFUSED,
                    MountMessage.OTHER_MACHINE,
                    host.root().name(),
                    node,
                    findHost(node).map(Host::address).orElse(node));
        }
        return host;
    }

    /** The names of the nodes on which a PV can be mounted, sorted. */
    public List<String> canMount(JsonNode volume) {
        return nodes.values().stream()
                .filter(node -> node.canMount(volume))
                .map(Node::name)
                .toList();
    }

    /** Whether a node is ready and has a host, so that a helper Pod is of use there. */
    public boolean isUsable(String name) {
        Node node = nodes.get(name);
        return node != null
                && node.isReady()
                && (transport.isPresent() || findHost(name).isPresent());
    }

    List<String> unusable() {
        return nodes.keySet().stream().filter(node -> !isUsable(node)).toList();
    }

    /** Notes that a Pod has stopped on a node while its volume was read. */
    public void noteLostPod(String node) {
        quietlyCordoned.remove(node);
    }

    /** The nodes that have been cordoned since they were listed, or are cordoned and have lost a Pod. They may be rebooted at any moment. */
    List<String> draining(VolumeApi api) {
        var cordoned = new ArrayList<String>();
        api.list(
                VolumeApi.NODE,
                Selection.ALL.withSelectors(LabelSelector.ALL, FieldSelector.of("spec.unschedulable=true")),
                node -> cordoned.add(VolumeApi.name(node)));
        cordoned.removeAll(quietlyCordoned);
        return cordoned;
    }

    List<String> tainted() {
        return nodes.values().stream().filter(Node::isTainted).map(Node::name).toList();
    }

    /** A pause image that the nodes have already, so that clusters without a registry can start a helper Pod. */
    String pauseImage() {
        return nodes.values().stream()
                .flatMap(node -> node.pauseImage().stream())
                .findFirst()
                .or(() -> nodes.keySet().stream()
                        .filter(this::isUsable)
                        .findFirst()
                        .flatMap(this::configuredPauseImage))
                .orElse(DEFAULT_PAUSE_IMAGE);
    }

    private Optional<String> configuredPauseImage(String node) {
        try {
            return connect(node).pauseImage();
        } catch (Problem reportedIfTheNodeIsNeeded) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        connections.values().forEach(Connection::close);
        transport.ifPresent(NodeTransport::close);
    }

    private final class Connection {
        private final String node;
        private volatile @Nullable ConnectedHost login;
        private @Nullable NodeHost inspected;
        private @Nullable Problem failure;
        private Instant failedAt = Instant.EPOCH;

        Connection(String node) {
            this.node = node;
        }

        synchronized NodeHost get() {
            if (inspected != null && responds(inspected.root())) {
                return inspected;
            }
            if (failure != null && Instant.now().isBefore(failedAt.plus(RECONNECT_DELAY))) {
                throw failure;
            }
            close();
            inspected = null;
            try {
                ConnectedHost connected = connect.apply(node);
                login = connected;
                inspected = verified(NodeHost.inspect(node, connected.asRoot()));
                return inspected;
            } catch (Problem problem) {
                failure = problem;
                failedAt = Instant.now();
                throw problem;
            }
        }

        private static boolean responds(ConnectedHost host) {
            try {
                return host.run(Command.of("true")).exit() == 0;
            } catch (Problem lost) {
                return false;
            }
        }

        void close() {
            Optional.ofNullable(login).ifPresent(ConnectedHost::close);
        }
    }
}
