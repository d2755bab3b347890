package dev.jangada.operations.drill;

import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.restore.RestoreStorage;
import dev.jangada.operations.restore.TargetNodes;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.drill.WorkloadDrill;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.store.Origin;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The running cluster and its nodes, on which the data of workloads is started. */
final class DrillTarget implements AutoCloseable {

    private final Cluster cluster;
    private final SourceVolumes volumes;
    private final LiveSource live;
    private final TargetNodes nodes;

    DrillTarget(Cluster cluster, SourceVolumes volumes) {
        this.cluster = cluster;
        this.volumes = volumes;
        this.live = cluster.sources().openLive(new SourceName.Live(Optional.empty()));
        try {
            this.nodes = new TargetNodes(cluster, live, Optional.of(volumes.repository()));
        } catch (RuntimeException e) {
            live.close();
            throw e;
        }
    }

    /**
     * Removes what earlier drills have left. See {@link WorkloadDrill.Context} for the parameters.
     *
     * @param origin the name of the backed-up cluster
     * @throws Problem if their volumes remain
     */
    WorkloadDrill prepare(ObjectSource objects, String origin, boolean hasAllObjects, Consumer<String> output) {
        var drill = new WorkloadDrill(new WorkloadDrill.Context(
                new VolumeApi(live),
                nodes.hosts(),
                RestoreStorage.of(
                        cluster, volumes.store(), volumes.catalog(), Origin.undo(origin, "drill", cluster.tool())),
                new SystemDirectories(cluster.settings().volumes().allowHostPaths()),
                objects,
                hasAllObjects,
                cluster.stateFolder(),
                output,
                image -> volumes.images(cluster.notices()::warn)
                        .filter(images -> images.has(image))
                        .isPresent(),
                volumes::describe));
        List<String> left = drill.awaitEarlierVolumes();
        if (!left.isEmpty()) {
            throw new Problem(ExitCode.FAILED, DrillOperationMessage.DRILL_VOLUMES_LEFT, String.join(" ", left));
        }
        return drill;
    }

    @Override
    public void close() {
        try (live) {
            nodes.close();
        }
    }
}
