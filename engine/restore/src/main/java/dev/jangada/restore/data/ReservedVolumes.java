package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.volumes.ClaimMatch;
import dev.jangada.restore.volumes.VolumeBodies;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The filled volumes that wait for a PVC by its name. Kubernetes binds such a volume before it provisions one, no matter which client creates the PVC. */
public final class ReservedVolumes {

    /** Annotation of a volume that was filled for a name, with the ID of the restore. It stays when the volume is bound. */
    private static final String FILLED_BY = "jangada.dev/filled-by";

    private final Map<ObjectKey, KubeObject> unclaimed = new HashMap<>();

    /** Lists the volumes of a cluster. */
    public ReservedVolumes(ObjectSource cluster) {
        cluster.kinds().find(RestoredKinds.PV).ifPresent(kind -> {
            var _ = cluster.read(kind, Selection.ALL, volume -> {
                if (wasFilled(volume) && claimUid(volume.tree()).isEmpty()) {
                    unclaimed.put(claim(volume.tree()), volume);
                }
            });
        });
    }

    /** The volume that waits for a PVC. */
    public Optional<KubeObject> waitingFor(ObjectKey pvc) {
        return Optional.ofNullable(unclaimed.get(pvc));
    }

    /** Why a PVC has not taken the volume that waits for it; empty if none waits, or it is about to. */
    public Optional<Reason> whyUnclaimed(KubeObject pvc) {
        return waitingFor(pvc.key())
                .flatMap(volume -> ClaimMatch.mismatch(volume, pvc).or(() -> ClaimMatch.obstacle(volume, pvc)))
                .map(why -> Reason.quoting(RestoreMessage.DATA_NOT_CLAIMED, locale -> List.of(why.in(locale))));
    }

    /** Whether a restore has filled a volume for the name of its PVC. */
    public static boolean wasFilled(KubeObject volume) {
        return !filledBy(volume).isEmpty();
    }

    /** The ID of that restore; empty if there is none. */
    public static String filledBy(KubeObject volume) {
        return DataMarks.annotation(volume.tree(), FILLED_BY);
    }

    /** Reserves a volume that is filled. One that is bound by now stays so. */
    static void mark(ObjectNode volume, ObjectKey pvc, String restore) {
        if (!claim(volume).equals(pvc)) {
            DataMarks.remove(volume);
            DataMarks.annotations(volume).put(FILLED_BY, restore);
            VolumeBodies.reserve(volume, pvc, Optional.empty());
        }
    }

    /** Makes a volume that no PVC has claimed look as if its PVC had been deleted, so that its reclaim policy applies. */
    static void release(TargetObjects objects, String name) {
        objects.updateVolume(name, volume -> {
            if (claimUid(volume).isEmpty()) {
                volume.withObject("/spec/claimRef").put("uid", UUID.randomUUID().toString());
                // The PVC may have got the same directory with another volume.
                if (objects.mayShareDirectories(
                        volume.at("/spec/storageClassName").asText(""))) {
                    VolumeBodies.retain(volume);
                }
            }
        });
    }

    static ObjectKey claim(JsonNode volume) {
        JsonNode reference = volume.at("/spec/claimRef");
        return new ObjectKey(
                RestoredKinds.PVC,
                reference.path("namespace").asText(""),
                reference.path("name").asText(""));
    }

    static String claimUid(JsonNode volume) {
        return volume.at("/spec/claimRef/uid").asText("");
    }
}
