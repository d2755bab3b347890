package dev.jangada.operations.move;

import dev.jangada.kube.model.ObjectKey;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.restore.Plan;
import dev.jangada.restore.consequence.Consequence;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a move would copy and stop, as the clusters are now.
 *
 * @param volumes those that are copied
 * @param omitted the PVCs whose data the settings of the backups exclude
 * @param workloads those that the switch stops
 * @param ofStopping what the user must know before they are stopped
 * @param objects the plan of the next restore, without volume data; empty if only volumes move, or the last one is unfinished
 * @param obstacles why the move cannot begin
 * @param canInsist whether it would begin if the user insisted
 */
public record MovePlan(
        List<Volume> volumes,
        Set<ObjectKey> omitted,
        List<ObjectKey> workloads,
        List<Consequence> ofStopping,
        Optional<Plan> objects,
        List<LocalizedMessage> obstacles,
        boolean canInsist,
        List<LocalizedMessage> warnings) {

    /**
     * A PVC whose data is copied.
     *
     * @param bytes the size of its files if they were measured, else its capacity
     * @param node where its new volume must be; empty for any
     */
    public record Volume(
            ObjectKey pvc, long bytes, boolean isMeasured, String storageClass, String newClass, String node) {}
}
