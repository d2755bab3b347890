package dev.jangada.operations.recover;

import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.procedure.ProcedurePlan;
import dev.jangada.hosts.procedure.UnfinishedProcedure;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.recover.procedure.Procedures;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One connection to each host with etcd or a control plane, and the workers, which are connected when they are needed.
 *
 * @param inventory the Kubespray inventory, if the hosts come from one
 */
record RecoveryHosts(SshConnector connector, HostConnections connections, Optional<Path> inventory)
        implements AutoCloseable {
    /** For a second attempt, after all logins have timed out. */
    private static final Duration SLOW_LOGIN_TIMEOUT = Duration.ofSeconds(30);

    /** @throws Problem if the cluster has no hosts with etcd */
    static RecoveryHosts connect(Cluster cluster) {
        ClusterHosts all = RecoveryScope.requireHosts(cluster);
        RecoveryHosts first = connect(cluster, all, Procedures.CONNECT_TIMEOUT);
        if (!Procedures.withEtcdOrControlPlane(all).stream().allMatch(first::hasTimedOut)) {
            return first;
        }
        first.connector.close();
        cluster.notices()
                .warn(
                        RecoveryMessage.SLOW_LOGINS,
                        Procedures.CONNECT_TIMEOUT.toSeconds(),
                        SLOW_LOGIN_TIMEOUT.toSeconds());
        return connect(cluster, all, SLOW_LOGIN_TIMEOUT);
    }

    private static RecoveryHosts connect(Cluster cluster, ClusterHosts all, Duration timeout) {
        List<Host> needed = Procedures.withEtcdOrControlPlane(all);
        List<Host> workers =
                all.hosts().stream().filter(host -> !needed.contains(host)).toList();
        SshConnector connector = cluster.hosts().connector(all, timeout);
        return new RecoveryHosts(
                connector, HostConnections.connect(needed, workers, connector::connect), all.inventory());
    }

    private boolean hasTimedOut(Host host) {
        return connections.problem(host.name()).filter(SshConnector::isTimeout).isPresent();
    }

    /** The procedures that have locked the hosts. */
    List<UnfinishedProcedure<ProcedurePlan>> locks() {
        return UnfinishedProcedure.locks(connections, Procedures::readPlan);
    }

    /** @throws Problem unless a host with etcd or a control plane has the name */
    void requireKnown(String name) {
        requireKnown(name, connections.all());
    }

    void requireKnownOrWorkers(List<String> names) {
        List<Host> all = Stream.concat(connections.all().stream(), connections.workers().stream())
                .toList();
        names.forEach(name -> requireKnown(name, all));
    }

    private static void requireKnown(String name, List<Host> known) {
        List<String> names = known.stream().map(Host::name).toList();
        if (!names.contains(name)) {
            throw new Problem(ExitCode.USAGE, RecoveryMessage.UNKNOWN_HOST, name, String.join(", ", names));
        }
    }

    @Override
    public void close() {
        try (connector) {
            connections.close();
        }
    }
}
