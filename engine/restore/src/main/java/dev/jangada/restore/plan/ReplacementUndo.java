package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.Action;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.data.ReservedVolumes;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.restore.target.RestoreTarget;
import dev.jangada.restore.volumes.VolumeBodies;
import java.util.ArrayList;
import java.util.Optional;

/** Plans to undo the entries of a {@link ReplacementPlanner}, however far they have come. */
final class ReplacementUndo {

    private final RestoreTarget target;
    private final OverwritePlanner overwrites;
    private final String restore;
    private final ReservedVolumes reserved;

    ReplacementUndo(RestoreTarget target, OverwritePlanner overwrites, String restore) {
        this.target = target;
        this.overwrites = overwrites;
        this.restore = restore;
        this.reserved = new ReservedVolumes(target.source());
    }

    /** The entry that undoes one; empty if nothing of it is left. */
    Optional<PlanEntry> of(PlanEntry done, Optional<KubeObject> live) {
        ObjectKey key = done.target();
        ObjectNode previous = done.replacement().orElseThrow().pvc().deepCopy();
        if (done.has(PlannedData.Use.RESERVE)) {
            VolumeBodies.removeVolume(previous);
        }
        var replacement = new PlannedData.Replacement(previous, "");
        String bound =
                live.map(pvc -> pvc.tree().at("/spec/volumeName").asText("")).orElse("");
        boolean isOwn = live.map(DataMarks::restoreOf).filter(restore::equals).isPresent()
                || volume(bound)
                        .filter(found -> ReservedVolumes.filledBy(found).equals(restore))
                        .isPresent();
        boolean hasPrevious = volume(replacement.volumeName()).isPresent();
        boolean isSwapped = !bound.equals(replacement.volumeName());
        PlanEntry.Builder cannot = PlanEntry.builder(Action.CANNOT, done.kind(), key, key);
        if (done.has(PlannedData.Use.PREVIOUS_VOLUME) || (isOwn && !hasPrevious)) {
            return Optional.of(cannot.reason(Reason.of(RestoreMessage.DATA_NO_PREVIOUS_VOLUME))
                    .build());
        }
        if (hasPrevious && isSwapped && !isOwn && !bound.isEmpty()) {
            return Optional.of(
                    cannot.reason(Reason.of(RestoreMessage.CHANGED_SINCE)).build());
        }
        if (live.filter(pvc -> !DataMarks.incompleteSince(pvc).isEmpty()).isPresent()) {
            return Optional.of(
                    cannot.reason(Reason.of(RestoreMessage.DATA_NOT_SAVED)).build());
        }
        VolumeUsers users = VolumeUsers.withAutoscalers(target.source(), key);
        var consequences = new ArrayList<Consequence>();
        reserved.waitingFor(key)
                .filter(waiting -> ReservedVolumes.filledBy(waiting).equals(restore))
                .ifPresent(waiting ->
                        consequences.add(new Consequence(ConsequenceType.RESERVATION_ENDS, key, waiting.name())));
        if (hasPrevious && isSwapped) {
            if (users.obstacle().isPresent()) {
                return Optional.of(cannot.reason(users.obstacle()).build());
            }
            consequences.add(new Consequence(ConsequenceType.VOLUME_RETURNS, key, bound));
            consequences.addAll(overwrites.ofSwapping(users));
        } else {
            users.stopped()
                    .forEach(workload ->
                            consequences.add(new Consequence(ConsequenceType.PODS_START, workload.key(), "")));
        }
        if (!hasPrevious) {
            VolumeBodies.removeVolume(previous);
        }
        return Optional.of(live.map(pvc -> overwrites.builder(Action.CHANGE, key, pvc))
                        .orElseGet(() -> PlanEntry.builder(Action.CHANGE, done.kind(), key, key))
                        .data(Optional.of(PlannedData.of(PlannedData.Use.PREVIOUS_VOLUME, Optional.empty())
                                .with(replacement)))
                        .consequences(consequences)
                        .build())
                .filter(_ -> !consequences.isEmpty());
    }

    private Optional<KubeObject> volume(String name) {
        return target.kind(RestoredKinds.PV).filter(_ -> !name.isEmpty()).flatMap(kind -> target.get(kind, "", name));
    }
}
