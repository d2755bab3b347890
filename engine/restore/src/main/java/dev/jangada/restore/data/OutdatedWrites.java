package dev.jangada.restore.data;

import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.restore.DataStep;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The PVCs whose data a resumed restore would replace, although it may be newer than the user's confirmation. New volumes are not among
 * them: they get files only while they are empty.
 *
 * @param takenOver those that another restore has written since, or that someone has declared complete
 * @param used those that were not kept from their Pods in the meantime
 */
public record OutdatedWrites(List<ObjectKey> takenOver, List<ObjectKey> used) {

    public OutdatedWrites {
        takenOver = List.copyOf(takenOver);
        used = List.copyOf(used);
    }

    /**
     * Looks at the PVCs of a restore that has begun.
     *
     * @throws dev.jangada.problem.Problem if the cluster cannot be read
     */
    public static OutdatedWrites of(Plan plan, RestoreFolder folder, ObjectSource cluster) {
        RestoreProgress progress = RestoreProgress.of(folder.journal());
        var takenOver = new ArrayList<ObjectKey>();
        var used = new ArrayList<ObjectKey>();
        plan.entries((entry, number) -> {
            if (!replacesData(entry, number, progress)) {
                return;
            }
            // Any other PVC of that name is never written or deleted.
            entry.live()
                    .ifPresent(planned -> cluster.get(entry.kind(), entry.namespace(), entry.name())
                            .filter(pvc -> pvc.uid().equals(planned.uid()))
                            .ifPresent(pvc -> {
                                String writer = DataMarks.incompleteSince(pvc);
                                boolean hasLostMark = entry.has(PlannedData.Use.OVERWRITE)
                                        && progress.dataStep(number, DataStep.WRITING)
                                                .isPresent();
                                if (!writer.equals(folder.id())
                                        && !pvc.resourceVersion().equals(planned.resourceVersion())
                                        && (hasLostMark || !writer.isEmpty())) {
                                    takenOver.add(pvc.key());
                                } else if (!isKeptFromPods(pvc, cluster)) {
                                    used.add(pvc.key());
                                }
                            }));
        });
        return new OutdatedWrites(takenOver, used);
    }

    /**
     * The PVCs of a restore that only overwrites volumes, if all have been deleted and created again. It then has nothing left to finish or to undo.
     *
     * @throws dev.jangada.problem.Problem if the cluster cannot be read
     */
    public static List<ObjectKey> allReplaced(Plan plan, ObjectSource cluster) {
        var replaced = new ArrayList<ObjectKey>();
        var hasOtherWork = new AtomicBoolean();
        plan.entries((entry, _) -> {
            if (entry.has(PlannedData.Use.OVERWRITE) && isReplaced(entry, cluster)) {
                replaced.add(entry.target());
            } else {
                hasOtherWork.set(true);
            }
        });
        return hasOtherWork.get() ? List.of() : replaced;
    }

    private static boolean isReplaced(PlanEntry entry, ObjectSource cluster) {
        return entry.live()
                .flatMap(planned ->
                        cluster.find(entry.target()).filter(pvc -> !pvc.uid().equals(planned.uid())))
                .isPresent();
    }

    private static boolean replacesData(PlanEntry entry, int number, RestoreProgress progress) {
        if (!entry.writesData() || progress.isDone(number)) {
            return false;
        }
        return entry.has(PlannedData.Use.OVERWRITE)
                ? entry.data().flatMap(PlannedData::files).isPresent()
                        && progress.dataStep(number, DataStep.WRITTEN).isEmpty()
                : entry.replacement().isPresent()
                        && progress.dataStep(number, DataStep.KEPT).isEmpty();
    }

    /** Pods that are being deleted belong to the stop. */
    private static boolean isKeptFromPods(KubeObject pvc, ObjectSource cluster) {
        VolumeUsers users = VolumeUsers.of(cluster, pvc.key());
        return users.running().stream().allMatch(HeldPvcs::isTerminating)
                && (!users.stopped().isEmpty()
                        || !DataMarks.incompleteSince(pvc).isEmpty());
    }
}
