package dev.jangada.operations.status;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.HostStatus;
import dev.jangada.backup.status.StatusRequest;
import dev.jangada.concurrent.Workers;
import dev.jangada.etcd.client.MemberStatus;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.survey.LogFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * How far back the write-ahead logs of the etcd members reach. It is an estimate from the names of their files and the raft indexes in
 * manifests; no log is read.
 *
 * @param since the oldest backup after which a log has every change; empty if no log reaches back to the newest backup
 */
public record WalReach(Optional<Backup> since) {

    /** A host that is slower is skipped: the diagnosis must not wait for this. */
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(1);

    /** Finds the reach; empty if it is unknown, or if the newest etcd snapshot is from another etcd cluster. */
    static Optional<WalReach> of(ClusterStatus status, ClusterStatus.Connections open, Duration limit) {
        List<HostStatus> hosts = status.controlPlane().hosts();
        if (hosts.isEmpty()
                || status.backups().filter(seen -> seen.unreadable().isEmpty()).isEmpty()) {
            return Optional.empty();
        }
        var firstIndexes = new ArrayList<Long>();
        Workers.inOrder(
                hosts,
                hosts.size(),
                host -> firstIndex(host, open.hosts(), StatusRequest.scaled(LIST_TIMEOUT, limit)),
                first -> first.ifPresent(firstIndexes::add));
        try {
            return firstIndexes.stream()
                    .min(Long::compare)
                    .flatMap(first -> open.repository().flatMap(stored -> of(status, new Backups(stored), first)));
        } catch (Problem damagedManifest) {
            // A verification reports it.
            return Optional.empty();
        }
    }

    private static Optional<Long> firstIndex(HostStatus host, HostConnections connections, Duration timeout) {
        try {
            return host.facts()
                    .flatMap(HostFacts::clusterEtcd)
                    .flatMap(etcd -> connections
                            .get(host.host().name())
                            .asRoot()
                            .output(Command.of("ls", "--", etcd.logDirectory()).within(timeout))
                            .lines()
                            .filter(LogFile::isName)
                            .map(LogFile::firstIndex)
                            .min(Long::compare));
        } catch (Problem noLog) {
            return Optional.empty();
        }
    }

    private static Optional<WalReach> of(ClusterStatus status, Backups backups, long firstIndex) {
        List<Backup> all = backups.list(Optional.of(status.cluster()));
        List<Backup> withEtcd = backups.time(all).correctlyDated(all).stream()
                .filter(Backup::withEtcd)
                .toList();
        return withEtcd.reversed().stream()
                .findFirst()
                .flatMap(backup -> backups.manifest(backup).etcd())
                .filter(newest -> mayContinue(status, newest))
                .map(newest -> new WalReach(oldest(
                        withEtcd,
                        backup -> backups.manifest(backup)
                                .etcd()
                                .filter(etcd -> etcd.clusterId().equals(newest.clusterId())
                                        && etcd.raftIndex() >= firstIndex
                                        && etcd.raftIndex() <= newest.raftIndex())
                                .isPresent())));
    }

    /** False if the members that respond show that etcd was restored after a snapshot. */
    private static boolean mayContinue(ClusterStatus status, EtcdSnapshotInfo snapshot) {
        List<MemberStatus> members = status.etcd().stream()
                .flatMap(etcd -> etcd.members().stream())
                .flatMap(member -> member.status().stream())
                .toList();
        return members.isEmpty()
                || members.stream()
                        .anyMatch(member ->
                                Long.toHexString(member.header().clusterId()).equals(snapshot.clusterId())
                                        && member.raftAppliedIndex() >= snapshot.raftIndex());
    }

    /** A binary search, because each manifest costs requests to the store. */
    private static Optional<Backup> oldest(List<Backup> backups, Predicate<Backup> isReached) {
        int low = 0;
        int high = backups.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (isReached.test(backups.get(middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return backups.stream().skip(low).findFirst();
    }
}
