package dev.jangada.operations.model;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeGap;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.changes.RecorderSwitch;
import dev.jangada.backup.create.CreateProgress;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.repository.Repository;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Feeds the real writer of the change log. It replaces the recorder's threads, whose timers run in real time, and decides as they do
 * when to begin a timeline and when to take a backup.
 */
record FakeRecorder(FakeCluster watched) {

    /**
     * Stores everything up to now.
     *
     * @return the stored moment; empty if etcd cannot be followed
     */
    Optional<Point> catchUp(Cluster cluster, boolean folds) {
        if (watched.isEtcdRefusing) {
            return Optional.empty();
        }
        try (Repository repository = cluster.repository().open()) {
            ChangeWriter writer = ChangeWriter.open(
                    repository, Machine.NAME, cluster.stateFolder().resolve("spool"), ChangeWriter.DEFAULT_SPOOL_BYTES);
            if (!follow(writer, repository)) {
                return Optional.empty();
            }
            writer.flush();
            RecorderSwitch.switchOn(repository, Machine.NAME);
            ChangeLog log = ChangeLog.open(repository, Machine.NAME);
            if (log.storedUpTo().flatMap(log::base).isEmpty()) {
                backUp(cluster, repository, writer);
            }
            writer.confirm(cluster.clock().instant());
            writer.flush();
            writer.storedUpTo()
                    .ifPresent(end -> new StatusPublisher(cluster, Machine.NAME, repository, cluster.clock())
                            .recorded(end.time()));
            if (folds) {
                var _ = writer.fold(cluster.clock().instant(), cluster.tool());
            }
            return writer.storedUpTo();
        }
    }

    private boolean follow(ChangeWriter writer, Repository repository) {
        FakeKeys keys = watched.keys();
        String id = Long.toHexString(keys.clusterId());
        Instant now = repository.clock().instant();
        Optional<ChangeWriter.Tail> tail = writer.tail()
                .filter(end -> end.clusterId().equals(id) && !end.point().time().isAfter(now));
        Optional<List<Change>> changes =
                tail.flatMap(end -> keys.after(end.point().revision()));
        if (changes.isPresent()) {
            changes.get().forEach(change -> writer.append(List.of(change.withTime(now))));
            writer.confirm(now);
        } else if (isOtherCluster(new Backups(repository))) {
            return false;
        } else if (tail.isPresent()) {
            writer.skipTo(keys.revision(), now, ChangeGap.COMPACTED);
        } else {
            var _ = writer.begin(id, keys.revision(), now);
        }
        return true;
    }

    private boolean isOtherCluster(Backups backups) {
        String uid = Objects.requireNonNull(watched.objects().get("Namespace//kube-system"))
                .at("/metadata/uid")
                .asText();
        return backups.clusterHistory(backups.list(Optional.of(Machine.NAME)))
                .changeTo(uid)
                .isPresent();
    }

    private void backUp(Cluster cluster, Repository repository, ChangeWriter writer) {
        try (CreateBackup backup =
                CreateBackup.plan(cluster, CreateBackup.Request.SCHEDULED, Optional.of(() -> repository))) {
            writer.base(
                    backup.run(() -> CreateProgress.NONE).created().backup(),
                    watched.keys().revision());
        }
    }
}
