package dev.jangada.backup.replay;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.BaseBackup;
import dev.jangada.backup.changes.ChangeFilter;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Damage;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.changes.Timeline;
import dev.jangada.backup.etcd.WorkingSnapshot;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.backup.moment.Moment;
import dev.jangada.backup.read.BackupEtcdSnapshot;
import dev.jangada.etcd.storage.mvcc.RollForward;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of checking the change log against a new backup: the previous etcd snapshot plus the recorded changes must have the HashKV of
 * the new snapshot.
 *
 * @param backup the new backup
 * @param base the previous backup
 * @param revision the compared revision: that of the new snapshot, or the last stored one if the recorder has not uploaded it yet
 * @param hashKv the HashKV of the new snapshot at that revision
 * @param damage what is wrong with the log; empty if the hashes are equal
 */
public record ChangeProof(Backup backup, BaseBackup base, long revision, long hashKv, Optional<Problem> damage) {

    /**
     * Checks the log. If it does not cover the time since a previous backup, no snapshot is read.
     *
     * @param etcd the snapshot of the new backup
     * @return empty if there is nothing to check
     * @throws Problem if the check cannot run, which says nothing about the log
     */
    public static Optional<ChangeProof> of(
            Repository repository, Backup backup, EtcdSnapshotInfo etcd, Path workFolder) {
        // A recorder always leaves its last files there. Without one, a backup pays only for this listing.
        if (repository.recent().list().isEmpty()) {
            return Optional.empty();
        }
        ChangeLog log = ChangeLog.open(repository, backup.cluster());
        Point point = log.live()
                .flatMap(timeline -> lastCommonPoint(timeline, backup, etcd))
                .orElse(null);
        if (point == null) {
            return Optional.empty();
        }
        BaseBackup base = log.base(point, earlier -> earlier.time().isBefore(backup.time()))
                .orElse(null);
        if (base == null || base.revision() >= point.revision()) {
            return Optional.empty();
        }
        long expected = hashKv(repository, backup, etcd, point.revision(), workFolder);
        try (WorkingSnapshot older =
                        BackupEtcdSnapshot.of(repository, base.backup()).extract(workFolder);
                var forward = new RollForward(older.mvcc(), etcd.compactRevision(), workFolder)) {
            Optional<Problem> damage = compare(log, base, point, forward, expected)
                    .map(why -> new Problem(
                            why,
                            ExitCode.CORRUPT,
                            ReplayMessage.LOG_DAMAGED,
                            base.backup().sourceName(),
                            backup.sourceName(),
                            why));
            return Optional.of(new ChangeProof(backup, base, point.revision(), expected, damage));
        }
    }

    /** The newest state that both the timeline and the snapshot have. */
    private static Optional<Point> lastCommonPoint(Timeline timeline, Backup backup, EtcdSnapshotInfo etcd) {
        Point stored = timeline.last();
        // A restore can keep the cluster ID, and the recorder may not have noticed it yet.
        boolean wasRestored = !timeline.clusterId().equals(etcd.clusterId())
                || etcd.revision() < stored.revision() && backup.time().isAfter(stored.time());
        return wasRestored || stored.revision() < etcd.compactRevision()
                ? Optional.empty()
                : Optional.of(new Point(timeline.id(), Math.min(stored.revision(), etcd.revision()), backup.time()));
    }

    private static long hashKv(
            Repository repository, Backup backup, EtcdSnapshotInfo etcd, long revision, Path workFolder) {
        if (revision == etcd.revision()) {
            return etcd.hashKv();
        }
        try (WorkingSnapshot snapshot =
                BackupEtcdSnapshot.of(repository, backup).extract(workFolder)) {
            return snapshot.mvcc().hashKv(revision).hash();
        }
    }

    private static Optional<Problem> compare(
            ChangeLog log, BaseBackup base, Point point, RollForward forward, long expected) {
        try {
            log.read(point.timeline(), base.revision(), point.revision(), ChangeFilter.ALL)
                    .forEachRemaining(forward::append);
        } catch (Problem problem) {
            Damage.require(problem);
            return Optional.of(problem);
        }
        long found = forward.hashKv().hash();
        return found == expected
                ? Optional.empty()
                : Optional.of(
                        new Problem(ExitCode.CORRUPT, ReplayMessage.HASH_DIFFERS, point.revision(), found, expected));
    }

    /** The warning for a moment whose recorded changes have failed their check; empty if they passed, or were not checked. */
    public static Optional<Problem> failureOf(Backups backups, Moment moment) {
        Backup base = moment.base().backup();
        if (moment.timeline().isEmpty() || !moment.hasChanges()) {
            return Optional.empty();
        }
        Map<Id, Snapshot> snapshots = backups.repository().snapshots().all((_, _) -> {});
        Instant nextBackup = snapshots.entrySet().stream()
                .flatMap(entry -> Backup.of(entry.getKey(), entry.getValue()).stream())
                .filter(backup -> backup.cluster().equals(base.cluster()) && backup.withEtcd())
                .map(Backup::time)
                .filter(moment.time()::isBefore)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
        return EvidenceStore.list(snapshots, Optional.of(base.cluster())).stream()
                .filter(entry -> entry.kind() == Evidence.Kind.CHANGES && !entry.good())
                .map(entry -> entry.about().time())
                .filter(time -> time.isAfter(base.time()) && !time.isAfter(nextBackup))
                .findFirst()
                .map(time -> new Problem(
                        ExitCode.DONE, ReplayMessage.MOMENT_DOUBTFUL, moment.sourceName(), time, base.sourceName()));
    }

    /**
     * The audit record.
     *
     * @param tool the program with its version
     */
    public Evidence evidence(Instant begun, Duration took, String tool) {
        return Evidence.of(
                Evidence.Kind.CHANGES,
                backup,
                begun,
                took,
                damage.isEmpty() ? Evidence.Verdict.OK : Evidence.Verdict.FAILED,
                tool,
                Map.of("baseRevision", base.revision(), "revision", revision, "hashKv", hashKv),
                List.of(damage.map(problem -> problem.localized().toString())
                        .orElse(base.backup().sourceName() + " plus the recorded changes has the same HashKV")));
    }
}
