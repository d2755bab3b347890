package dev.jangada.backup.changes;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.BackupManifestJson;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.read.SnapshotTree;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the backups that belong to a timeline. Each manifest is read at most once. Thread-safe. */
final class BaseBackups {

    private final Repository repository;
    private final List<Timeline> timelines;
    private final List<Backup> oldestFirst;
    private final Map<Id, Optional<EtcdSnapshotInfo>> etcdSnapshots = new ConcurrentHashMap<>();

    BaseBackups(Catalog catalog, String cluster, List<Timeline> timelines) {
        this.repository = catalog.repository();
        this.timelines = timelines;
        this.oldestFirst = catalog.snapshots().entrySet().stream()
                .flatMap(entry -> Backup.of(entry.getKey(), entry.getValue()).stream())
                .filter(backup -> backup.cluster().equals(cluster) && backup.withEtcd())
                .toList();
    }

    /** The backups of the cluster that have an etcd snapshot. */
    List<Backup> oldestFirst() {
        return oldestFirst;
    }

    /**
     * Returns a backup as a base if its revision is in a span. It belongs to the timeline if the recorder has named it, or if it was taken
     * from the same etcd cluster during the span. The cluster ID alone is not enough, because a restore can keep it.
     */
    Optional<BaseBackup> in(Timeline timeline, Span span, Backup backup) {
        Long named = timeline.header().bases().get(backup.original().toString());
        if (named != null) {
            return span.includes(named) ? Optional.of(new BaseBackup(backup, named)) : Optional.empty();
        }
        if (!span.includes(backup.time())) {
            return Optional.empty();
        }
        EtcdSnapshotInfo etcd = etcdSnapshots
                .computeIfAbsent(backup.id(), _ -> etcdSnapshot(backup))
                .orElse(null);
        if (etcd == null || !etcd.clusterId().equals(timeline.clusterId()) || !span.includes(etcd.revision())) {
            return Optional.empty();
        }
        var base = new BaseBackup(backup, etcd.revision());
        boolean isClaimed = timelines.stream().anyMatch(other -> claims(other, timeline, base));
        return isClaimed ? Optional.empty() : Optional.of(base);
    }

    /**
     * Whether a backup belongs to the timeline that has replaced this one. After a clock was set back, each of the two also has the times of
     * the other's backups.
     */
    private static boolean claims(Timeline other, Timeline timeline, BaseBackup base) {
        Point first = other.first();
        return other.replaces(timeline)
                && (other.header().bases().containsKey(base.backup().original().toString())
                        || (!base.backup().time().isBefore(first.time()) && base.revision() >= first.revision()));
    }

    /** Empty if the manifest is damaged: an older backup then serves as the base. */
    private Optional<EtcdSnapshotInfo> etcdSnapshot(Backup backup) {
        SnapshotTree tree = repository.tree(backup.tree());
        try (InputStream manifest = tree.read(BackupLayout.MANIFEST);
                InputStream kinds = tree.read(BackupLayout.KINDS)) {
            return BackupManifestJson.read(backup.sourceName(), manifest.readAllBytes(), kinds.readAllBytes())
                    .etcd();
        } catch (IOException damaged) {
            return Optional.empty();
        } catch (Problem e) {
            Damage.require(e);
            return Optional.empty();
        }
    }
}
