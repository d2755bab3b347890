package dev.jangada.operations.restore;

import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.evidence.SourceUse.Operation;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.retention.inuse.SourcesInUse;
import dev.jangada.operations.source.ChosenMoment;
import dev.jangada.operations.source.ClusterStateSource.Origin;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreSummary;
import dev.jangada.restore.Restores;
import dev.jangada.volumes.store.VolumeBackup;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the source of a restore from retention for as long as the restore can be resumed.
 *
 * @param origin empty if it reads from no backup
 * @param volumes the volume backups that it writes
 */
public record RestoreSource(
        Cluster cluster, PlannedRestore restore, Optional<Origin> origin, List<VolumeBackup> volumes) {

    /**
     * Deletes the folder of a restore, and leaves its source to the retention rules.
     *
     * @return what may be left of it in its cluster
     * @throws Problem if the restore is running, or its files cannot be deleted
     */
    public static List<Problem> remove(Cluster cluster, RestoreFolder folder) {
        boolean isFetched = SharedRestores.isFetched(folder);
        List<Problem> left = new SharedRestores(cluster).withdraw(folder);
        cluster.restores().remove(folder);
        endUses(cluster, folder.id(), isFetched);
        return left;
    }

    private static void endUses(Cluster cluster, String id, boolean isFetched) {
        if (isFetched) {
            new SourcesInUse(cluster).endAnywhere(operation(id));
        } else {
            new SourcesInUse(cluster).end(operation(id));
        }
    }

    /** Must precede the first change. */
    void keep() {
        origin.ifPresent(from -> new SourcesInUse(cluster)
                .keep(from.repository(), operation(restore.folder().id()), source(from)));
    }

    /** Follows an execution. An interrupted restore keeps its source without a limit, and one that can retry failures for a while. */
    void settle() {
        RestoreSummary summary = RestoreSummary.of(restore.folder());
        if (restore.folder().state().isRunning()
                || (summary.began().isPresent() && summary.ended().isEmpty())) {
            return;
        }
        var uses = new SourcesInUse(cluster);
        Operation own = operation(restore.folder().id());
        if (summary.count(Outcome.FAILED) > 0) {
            origin.ifPresent(from -> uses.keepForNow(from.repository(), own, source(from)));
            return;
        }
        origin.ifPresent(from -> uses.end(from.repository(), own));
        if (summary.ended().isPresent()) {
            Restores.undoneBy(restore.plan())
                    .forEach(undone -> endUses(
                            cluster,
                            undone,
                            restore.restores().has(undone)
                                    && SharedRestores.isFetched(
                                            restore.restores().open(undone))));
        }
    }

    private SourcesInUse.Source source(Origin from) {
        boolean withChanges = ChosenMoment.of(restore.source())
                .flatMap(ChosenMoment::timeline)
                .isPresent();
        return new SourcesInUse.Source(from.backup(), withChanges, volumes);
    }

    private static Operation operation(String id) {
        return new Operation(SourceUse.Type.RESTORE, id);
    }
}
