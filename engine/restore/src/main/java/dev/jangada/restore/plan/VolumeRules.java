package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.sanitize.VolumeSnapshots;
import dev.jangada.restore.Action;
import dev.jangada.restore.ExistingPolicy;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.apply.DriftDetector;
import dev.jangada.restore.plan.ExistingObjectRules.Decision;
import dev.jangada.restore.volumes.ClaimMatch;
import dev.jangada.restore.volumes.VolumeBodies;
import dev.jangada.restore.volumes.VolumeState;
import java.util.Optional;

/** Plans what is special about PersistentVolumes, PersistentVolumeClaims, VolumeSnapshots and their contents. */
final class VolumeRules {

    private final PlanContext context;

    VolumeRules(PlanContext context) {
        this.context = context;
    }

    /**
     * Why an object is not written, whatever the target has; empty for other kinds.
     *
     * @param exists whether it exists in the target
     */
    Optional<Reason> obstacle(GroupKind kind, KubeObject desired, boolean exists) {
        boolean volume = kind.equals(RestoredKinds.PV);
        if (!volume && !kind.equals(RestoredKinds.PVC)) {
            return exists || context.options().has(RestoreFlag.VERBATIM)
                    ? Optional.empty()
                    : snapshotObstacle(kind, desired);
        }
        return switch (context.options().volumes()) {
            case SKIP -> Optional.of(Reason.of(RestoreMessage.VOLUMES_SKIPPED));
            case PROVISION ->
                volume && desired.tree().path("spec").has("claimRef")
                        ? Optional.of(Reason.of(RestoreMessage.VOLUME_PROVISIONED))
                        : Optional.empty();
            case REATTACH -> {
                if (exists) {
                    yield Optional.empty();
                }
                yield volume ? volumeObstacle(desired) : claimObstacle(desired);
            }
        };
    }

    /** A new volume must match the claim that exists already. */
    private Optional<Reason> volumeObstacle(KubeObject desired) {
        return waitingClaim(desired).flatMap(claim -> ClaimMatch.obstacle(desired, claim));
    }

    /** The claim in the target that waits for a new volume. */
    Optional<KubeObject> waitingClaim(KubeObject volume) {
        JsonNode claimRef = volume.tree().path("spec").path("claimRef");
        String namespace = claimRef.path("namespace").asText("");
        boolean exists = context.inventory().hasNamespace(namespace)
                && context.inventory().hasClaim(namespace, claimRef.path("name").asText(""));
        return exists
                ? VolumeState.findClaim(context.target(), claimRef).filter(claim -> !DriftDetector.isTerminating(claim))
                : Optional.empty();
    }

    /** The volume that a new claim names must exist or be restored, and not belong to another claim. */
    private Optional<Reason> claimObstacle(KubeObject desired) {
        String volume = desired.tree().path("spec").path("volumeName").asText("");
        if (volume.isEmpty() || context.options().has(RestoreFlag.VERBATIM)) {
            return Optional.empty();
        }
        if (!context.inventory().hasVolume(volume)) {
            return context.objects().isRestored(new ObjectKey(RestoredKinds.PV, "", volume))
                    ? Optional.empty()
                    : Optional.of(Reason.of(RestoreMessage.VOLUME_MISSING, volume));
        }
        return context.inventory()
                .claimOf(volume)
                .filter(claim -> !claim.isNamed(desired.namespace(), desired.name()))
                .map(claim ->
                        Reason.of(RestoreMessage.VOLUME_OF_OTHER, volume, claim.namespace() + "/" + claim.name()));
    }

    /** A VolumeSnapshot must get its own snapshot on the storage, and not a new one of today's data. */
    private Optional<Reason> snapshotObstacle(GroupKind kind, KubeObject desired) {
        if (!VolumeSnapshots.isSnapshotKind(kind)) {
            return Optional.empty();
        }
        if (VolumeSnapshots.takesNewSnapshot(desired.tree())) {
            return Optional.of(Reason.of(RestoreMessage.SNAPSHOT_UNKNOWN));
        }
        if (!kind.equals(VolumeSnapshots.SNAPSHOT)) {
            return Optional.empty();
        }
        String name = desired.tree()
                .path("spec")
                .path("source")
                .path("volumeSnapshotContentName")
                .asText();
        Optional<KubeObject> existing = context.target()
                .kind(VolumeSnapshots.CONTENT)
                .flatMap(contents -> context.target().get(contents, "", name));
        if (existing.isPresent()) {
            JsonNode reference = existing.get().tree().path("spec").path("volumeSnapshotRef");
            boolean own = reference.path("namespace").asText().equals(desired.namespace())
                    && reference.path("name").asText().equals(desired.name());
            return own || !VolumeState.exists(context.target(), VolumeSnapshots.SNAPSHOT, reference)
                    ? Optional.empty()
                    : Optional.of(snapshotOfOther(name, reference));
        }
        var content = new ObjectKey(VolumeSnapshots.CONTENT, "", name);
        boolean restored = context.objects().isRestored(content)
                && context.objects()
                        .get(content)
                        .filter(object -> !VolumeSnapshots.takesNewSnapshot(
                                context.sanitizer().fields(object).tree()))
                        .isPresent();
        return restored ? Optional.empty() : Optional.of(Reason.of(RestoreMessage.SNAPSHOT_CONTENT_MISSING, name));
    }

    private static Reason snapshotOfOther(String content, JsonNode reference) {
        return Reason.of(
                RestoreMessage.SNAPSHOT_OF_OTHER,
                content,
                reference.path("namespace").asText() + "/"
                        + reference.path("name").asText());
    }

    /** Decides about an existing PersistentVolume, PVC or VolumeSnapshotContent; empty if it is treated as any other object. */
    Optional<Decision> decideExisting(KubeObject desired, KubeObject live) {
        if (desired.groupKind().equals(VolumeSnapshots.CONTENT)) {
            return decideExistingContent(desired, live);
        }
        if (desired.groupKind().equals(RestoredKinds.PVC)) {
            return decideExistingPvc(desired, live);
        }
        if (!desired.groupKind().equals(RestoredKinds.PV)) {
            return Optional.empty();
        }
        return switch (VolumeState.of(context.target(), desired, live)) {
            case NEEDS_REBIND -> {
                JsonNode claimRef = desired.tree().path("spec").path("claimRef");
                Optional<KubeObject> claim = VolumeState.findClaim(context.target(), claimRef);
                Optional<Reason> obstacle = claim.flatMap(found -> ClaimMatch.obstacle(live, found));
                yield Optional.of(obstacle.map(Decision::cannot)
                        .orElseGet(() -> new Decision(
                                Action.CHANGE,
                                Optional.of(UpdateStrategy.REBIND_VOLUME),
                                claim.flatMap(found -> ClaimMatch.mismatch(live, found)))));
            }
            case BOUND_TO_OTHER -> Optional.of(Decision.cannot(Reason.of(RestoreMessage.VOLUME_HELD)));
            case ORDINARY -> Optional.empty();
        };
    }

    /** No update can move a PVC to another volume, so the reason names the steps that can. */
    private Optional<Decision> decideExistingPvc(KubeObject desired, KubeObject live) {
        String wanted = desired.tree().at("/spec/volumeName").asText("");
        String bound = live.tree().at("/spec/volumeName").asText("");
        if (wanted.isEmpty() || bound.isEmpty() || wanted.equals(bound)) {
            return Optional.empty();
        }
        Action action = context.options().existing() == ExistingPolicy.SKIP ? Action.SKIP : Action.CANNOT;
        return Optional.of(new Decision(
                action, Optional.empty(), Optional.of(Reason.of(RestoreMessage.PVC_HAS_OTHER_VOLUME, bound, wanted))));
    }

    /** The content of a deleted VolumeSnapshot is never bound again, so a new one is created. */
    private Optional<Decision> decideExistingContent(KubeObject desired, KubeObject live) {
        JsonNode reference = live.tree().path("spec").path("volumeSnapshotRef");
        boolean waits = live.tree().path("spec").path("source").has("snapshotHandle")
                && reference.path("uid").asText("").isEmpty();
        if (waits || VolumeSnapshots.takesNewSnapshot(desired.tree())) {
            return Optional.empty();
        }
        if (VolumeState.exists(context.target(), VolumeSnapshots.SNAPSHOT, reference)) {
            return VolumeBodies.isSameReference(
                            reference, desired.tree().path("spec").path("volumeSnapshotRef"))
                    ? Optional.empty()
                    : Optional.of(Decision.cannot(snapshotOfOther(live.name(), reference)));
        }
        return Optional.of(Decision.change(UpdateStrategy.RECREATE));
    }
}
