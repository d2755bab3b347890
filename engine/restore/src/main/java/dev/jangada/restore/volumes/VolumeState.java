package dev.jangada.restore.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.target.RestoreTarget;
import java.util.Optional;

/** What a PersistentVolume in the target needs so that the restored PersistentVolumeClaim gets it. */
public enum VolumeState {
    /** The volume is free, or still names a deleted claim of the same name: it must be pointed to the new claim. */
    NEEDS_REBIND,
    /** The volume is bound to another claim that exists: it must not be touched. */
    BOUND_TO_OTHER,
    /** Nothing special: the volume is treated as any other object. */
    ORDINARY;

    /** Compares the volume in the target with the one that is restored. */
    public static VolumeState of(RestoreTarget target, KubeObject desired, KubeObject live) {
        JsonNode wanted = desired.tree().path("spec").path("claimRef");
        if (wanted.isMissingNode()) {
            return ORDINARY;
        }
        JsonNode held = live.tree().path("spec").path("claimRef");
        if (held.isMissingNode()) {
            return NEEDS_REBIND;
        }
        boolean sameClaim = VolumeBodies.isSameReference(held, wanted);
        if (exists(target, RestoredKinds.PVC, held)) {
            return sameClaim ? ORDINARY : BOUND_TO_OTHER;
        }
        // The data of another deleted claim may still be wanted. Without a uid the volume waits for this claim already.
        return sameClaim && !held.path("uid").asText("").isEmpty() ? NEEDS_REBIND : ORDINARY;
    }

    /** Whether the object of a reference exists. One of the same name with another uid is another object. */
    public static boolean exists(RestoreTarget target, GroupKind kind, JsonNode reference) {
        String uid = reference.path("uid").asText("");
        return find(target, kind, reference)
                .filter(found -> uid.isEmpty() || found.uid().equals(uid))
                .isPresent();
    }

    /** The claim with the name in a reference, whatever its uid. */
    public static Optional<KubeObject> findClaim(RestoreTarget target, JsonNode claimRef) {
        return find(target, RestoredKinds.PVC, claimRef);
    }

    private static Optional<KubeObject> find(RestoreTarget target, GroupKind groupKind, JsonNode reference) {
        return target.kind(groupKind)
                .flatMap(kind -> target.get(
                        kind,
                        reference.path("namespace").asText(),
                        reference.path("name").asText()));
    }
}
