package dev.jangada.kubespray.preflight;

import dev.jangada.concurrent.Workers;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.network.AddressRange;
import dev.jangada.kubespray.picture.RequiredPort;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;

/**
 * Tries the connections between hosts that a cluster needs. Before an install nothing listens there, so meanwhile each host listens on its
 * free ports.
 */
final class ConnectionTest {

    /** In larger clusters, workers do not try all others: each tries the control plane, etcd and the next host. */
    private static final int SMALL_CLUSTER = 20;

    private static final int PARALLEL = 20;

    /** How long a host may listen. */
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final PlannedCluster cluster;
    private final Map<String, ConnectedHost> hosts;
    private final List<RequiredPort> ports;
    private final HostFindings findings;
    private final Map<String, PortList> open = new LinkedHashMap<>();

    private ConnectionTest(PlannedCluster cluster, Map<String, ConnectedHost> hosts, HostFindings findings) {
        this.cluster = cluster;
        this.hosts = hosts;
        this.ports = RequiredPort.of(cluster);
        this.findings = findings;
    }

    /** A host and a port to connect to. */
    private record Target(String host, String address, String port) {}

    /**
     * Tries all connections.
     *
     * @param hosts the hosts that are connected with root's rights, by their names
     */
    static void run(PlannedCluster cluster, Map<String, ConnectedHost> hosts, HostFindings findings) {
        new ConnectionTest(cluster, hosts, findings).run();
    }

    private void run() {
        var isOver = new CountDownLatch(1);
        // Closing it waits until no host listens any more.
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                hosts.forEach((name, host) -> {
                    var list = new PortList(isOver);
                    open.put(name, list);
                    threads.execute(() -> listen(host, list));
                });
                open.values().forEach(PortList::await);
                Workers.<Map.Entry<String, ConnectedHost>, Runnable>inOrder(
                        new ArrayList<>(hosts.entrySet()),
                        PARALLEL,
                        host -> connect(host.getKey(), host.getValue()),
                        Runnable::run);
            } finally {
                isOver.countDown();
            }
        }
    }

    private void listen(ConnectedHost host, PortList list) {
        try {
            String address = address(host.name(), "ip").map(String::valueOf).orElse("0.0.0.0");
            var words = new ArrayList<>(List.of(address));
            ports.stream()
                    // A running cluster listens itself.
                    .filter(port -> findings.isAbout(host.name()) && port.to().contains(host.name()))
                    .map(RequiredPort::number)
                    .distinct()
                    .forEach(words::add);
            var _ = host.run(
                    Preflight.script("listen.sh", words.toArray(String[]::new))
                            .withInput(list::input)
                            .within(LIMIT),
                    list);
        } catch (Problem lost) {
            // Without a list, no host tries to connect to it. Its own check reports the reason.
            return;
        } finally {
            list.end();
        }
    }

    /** Tries all connections from a host; the result reports them. */
    private Runnable connect(String from, ConnectedHost host) {
        List<Target> targets = targets(from);
        if (targets.isEmpty()) {
            return () -> {};
        }
        try {
            List<String> failed = host.output(Preflight.script(
                            "connect.sh",
                            targets.stream()
                                    .flatMap(target -> List.of(target.address(), target.port()).stream())
                                    .toArray(String[]::new)))
                    .lines()
                    .toList();
            return () -> targets.stream()
                    .filter(target -> failed.contains(target.address() + " " + target.port()))
                    .forEach(target -> findings.add(
                            Severity.ERROR, PreflightRule.CLOSED_PORT, from, target.host(), target.port()));
        } catch (Problem problem) {
            return () -> findings.add(Severity.ERROR, PreflightRule.HOST_NOT_CHECKED, from, problem);
        }
    }

    private List<Target> targets(String from) {
        var targets = new ArrayList<Target>();
        for (RequiredPort port : ports) {
            if (port.from().contains(from)) {
                port.to().stream()
                        .filter(to -> isTried(from, to) && isOpen(to, port.number()))
                        .forEach(to -> address(to, "access_ip")
                                .ifPresent(address -> targets.add(new Target(to, address.toString(), port.number()))));
            }
        }
        return targets.stream().distinct().toList();
    }

    private boolean isOpen(String host, String port) {
        PortList list = open.get(host);
        return list != null && list.contains(port);
    }

    private boolean isTried(String from, String to) {
        List<String> all = cluster.hosts();
        return !from.equals(to)
                && (findings.isAbout(from) || findings.isAbout(to))
                && (all.size() <= SMALL_CLUSTER
                        || cluster.hosts(HostRole.CONTROL_PLANE).contains(to)
                        || cluster.hosts(HostRole.ETCD).contains(to)
                        || all.get((all.indexOf(from) + 1) % all.size()).equals(to));
    }

    /** The address in a variable, or else the usual one of the host. */
    private Optional<AddressRange> address(String host, String variable) {
        return cluster.values(host)
                .text(variable)
                .flatMap(AddressRange::address)
                .or(() -> cluster.address(host));
    }
}
