package dev.jangada.operations.restore;

import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.restore.Plan;
import dev.jangada.restore.plan.ReplacementPlanner;
import java.util.Optional;

/** Plans new volumes with backed-up data for a cluster that has lost its storage, or that is rebuilt from Git. */
public final class ReplaceVolumes {

    private ReplaceVolumes() {}

    /**
     * Changes nothing; {@link ApplyRestore} applies the plan.
     *
     * @throws Problem if the backup or the cluster cannot be read, or no PVC is selected
     */
    public static PlannedRestore plan(
            Cluster cluster, SourceName from, SourceName.Live to, ReplacementPlanner.Request request) {
        try (var opened = new OpenSources();
                var forPlanning = new OpenSources()) {
            ObjectSource backup = (request.isNewCluster() ? opened : forPlanning)
                    .add(cluster.sources().open(SourceVolumes.requireBackup(from)));
            LiveSource live = opened.add(cluster.sources().openLive(to));
            SourceVolumes volumes = SourceVolumes.of(backup).orElseThrow();
            volumes.catalog().damaged().forEach(cluster.notices()::warn);
            volumes.failures()
                    .flatMap(failures -> failures.check(from, request.selection()::wantsNamespace, request.isForced()))
                    .ifPresent(cluster.notices()::warn);
            ObjectSource objects = request.isNewCluster() ? backup : live;
            var data = new SourceData(cluster, volumes, objects, live, Optional.empty());
            var planner =
                    new ReplacementPlanner(objects, live, cluster.restores().key(), data, request);
            return opened.handOver(PlannedRestore.ofItself(
                    cluster.restores(), cluster.restores().create(), objects, live, folder -> {
                        Plan plan = planner.plan(
                                folder,
                                volumes.sourceWithLog(
                                        backup.provenance().source(), request.selection()::wantsNamespace));
                        if (!request.isForced()) {
                            data.requireNoneBad(plan);
                        }
                        return plan;
                    }));
        }
    }
}
