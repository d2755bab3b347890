package dev.jangada.operations.recover;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.concurrent.Workers;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.facts.RancherInstallation;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Platform;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.restore.hosts.HostsOfPlatform;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Keeps repairs and recoveries away from control planes that a distribution or a provider manages. */
final class RecoveryScope {

    private RecoveryScope() {}

    /**
     * The hosts of the cluster.
     *
     * @throws Problem if none has etcd
     */
    static ClusterHosts requireHosts(Cluster cluster) {
        Optional<ClusterHosts> hosts = cluster.hosts().find();
        if (hosts.isPresent() && !hosts.get().with(HostRole.ETCD).isEmpty()) {
            return hosts.get();
        }
        requireNoOwnRecovery(cluster);
        // There may be no backup yet.
        HostsOfPlatform.platform(cluster).ifPresent(RecoveryScope::refuse);
        throw new Problem(ExitCode.USAGE, hosts.isEmpty() ? RecoveryMessage.NO_HOSTS : RecoveryMessage.NO_ETCD_HOSTS);
    }

    /** The backups decide, because the cluster is down when it needs them. */
    private static void requireNoOwnRecovery(Cluster cluster) {
        if (!cluster.repository().isConfigured()) {
            return;
        }
        Optional<Platform> platform;
        boolean isTagged;
        try (Repository repository = cluster.repository().open()) {
            var backups = new Backups(repository);
            List<Backup> all = backups.list(cluster.name());
            isTagged = all.stream().anyMatch(Backup::needsOwnRecovery);
            platform = all.stream()
                    .max(Comparator.comparing(Backup::withEtcd).thenComparing(Backup::time))
                    .flatMap(newest -> platform(backups, newest));
        } catch (Problem unreadable) {
            cluster.notices().warn(unreadable);
            return;
        }
        platform.ifPresent(RecoveryScope::refuse);
        if (isTagged) {
            throw ownProcedure();
        }
    }

    /** What ran the cluster of a backup, unless that was kubeadm. */
    static Optional<Platform> platform(Backups backups, Backup backup) {
        return backups.manifest(backup)
                .hostFiles()
                .bestServer()
                .map(server -> server.installation().platform())
                .or(() -> {
                    try (ObjectSource objects = backups.open(backup)) {
                        return Platform.of(objects);
                    }
                });
    }

    private static void refuse(Platform platform) {
        throw platform.isManaged()
                ? new Problem(ExitCode.USAGE, RecoveryMessage.MANAGED, platform.title())
                : ownProcedure();
    }

    /** @throws Problem if a host has k3s or RKE2 */
    static void requireNoRancher(HostConnections hosts) {
        Collection<ConnectedHost> reachable = hosts.reachable().values();
        Workers.forEach(List.copyOf(reachable), Math.max(1, reachable.size()), host -> {
            if (hasRancher(host)) {
                throw ownProcedure();
            }
        });
    }

    private static boolean hasRancher(ConnectedHost host) {
        try {
            return RancherInstallation.on(host).isPresent();
        } catch (Problem reportedByTheDiagnosis) {
            return false;
        }
    }

    /** @throws Problem if a backup is of another distribution, whose hosts may be new and empty */
    static void requireKubeadm(Backups backups, Backup backup) {
        if (backups.manifest(backup).etcd().filter(EtcdSnapshotInfo::isSqlite).isPresent()
                || platform(backups, backup).filter(found -> !found.isManaged()).isPresent()) {
            throw ownProcedure();
        }
    }

    private static Problem ownProcedure() {
        return new Problem(ExitCode.REFUSED, RecoveryMessage.OWN_PROCEDURE);
    }
}
