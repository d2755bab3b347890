package dev.jangada.operations.install;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.run.Action;
import dev.jangada.kubespray.run.ClusterLock;
import dev.jangada.kubespray.run.ClusterRuns;
import dev.jangada.kubespray.run.InstalledHosts;
import dev.jangada.settings.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The hosts of a cluster that is about to be changed.
 *
 * @param name the name of the cluster in the settings; the path of the inventory if they have none, or describe another cluster
 * @param ssh connects to them; shared by all steps of the change
 * @param installed what was installed on them when the change was planned
 * @param runs the earlier runs of Kubespray on this machine
 */
record TargetCluster(
        String name,
        ClusterInventory inventory,
        ClusterHosts hosts,
        SshConnector ssh,
        InstalledHosts installed,
        ClusterRuns runs) {

    /** The connection that holds the lock must outlast a restart of the host's network. */
    private static final Duration LOCK_IDLE_TIMEOUT = Duration.ofMinutes(2);

    /** Reads what is installed on all hosts. */
    static TargetCluster read(ClusterInventory inventory, ClusterHosts hosts, SshConnector ssh) {
        String name = name(inventory.cluster().settings(), inventory.path());
        inventory.report(ChangeMessage.CONNECTING, hosts.hosts().size());
        ClusterRuns runs = inventory.cluster().kubesprayRuns();
        InstalledHosts installed =
                readInstalled(inventory.planned(), hosts, ssh).without(runs.halfAdded(name));
        return new TargetCluster(name, inventory, hosts, ssh, installed, runs);
    }

    static InstalledHosts readInstalled(PlannedCluster planned, ClusterHosts hosts, SshConnector ssh) {
        return InstalledHosts.read(
                hosts.hosts(),
                host -> planned.values(host).text("etcd_data_dir").orElse("/var/lib/etcd"),
                ssh);
    }

    /** The settings can describe another cluster than an inventory that was passed, and their name must not confirm a reset then. */
    static String name(Settings settings, Path inventory) {
        Path place = inventory.toAbsolutePath().normalize();
        boolean isOfSettings = settings.cluster()
                .inventory()
                .map(path -> path.toAbsolutePath().normalize().equals(place))
                .orElse(settings.hosts().isEmpty());
        return settings.cluster().name().filter(_ -> isOfSettings).orElse(place.toString());
    }

    PlannedCluster planned() {
        return inventory.planned();
    }

    /**
     * Does something while no other run changes the cluster, on this machine or another.
     *
     * @throws Problem if another run does
     */
    <R> R withLock(Action action, Supplier<R> work) {
        runs.requireNone(name);
        try (SshConnector connector = inventory.cluster().hosts().connector(hosts, LOCK_IDLE_TIMEOUT);
                ConnectedHost host = connector.connect(first());
                var _ = ClusterLock.take(host, action, installed.lastRun(host.name()))) {
            return work.get();
        }
    }

    /**
     * Does something on the first control plane node.
     *
     * @throws Problem if the host does not answer
     */
    <R> R onControlPlane(Function<? super ConnectedHost, R> work) {
        try (ConnectedHost host = ssh.connect(first())) {
            return work.apply(host);
        }
    }

    /** The first control plane node that answers and is installed; before the installation, the first one. */
    private Host first() {
        return installed.among(planned().hosts(HostRole.CONTROL_PLANE), HostRole.CONTROL_PLANE).stream()
                .findFirst()
                .map(hosts::named)
                .orElseGet(() -> first(planned(), hosts));
    }

    /** The first host of the control plane group, wherever the inventory lists it. */
    static Host first(PlannedCluster planned, ClusterHosts hosts) {
        return hosts.named(planned.hosts(HostRole.CONTROL_PLANE).getFirst());
    }
}
