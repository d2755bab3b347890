package dev.jangada.restore.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.sanitize.VolumeFinalizers;
import dev.jangada.kube.model.sanitize.VolumeSnapshots;
import java.util.List;
import java.util.Optional;

/**
 * What is sent to the server for PersistentVolumes and PersistentVolumeClaims.
 *
 * <p>Kubernetes deletes the data of a volume if its reclaim policy is Delete and it names a claim by a uid that does not exist. So no volume
 * is written with the uid of a former claim, and until a volume is bound its policy is Retain.
 */
public final class VolumeBodies {

    /** Annotation with the reclaim policy that a volume gets when it is bound. */
    public static final String RECLAIM_POLICY = "jangada.dev/reclaim-policy";

    /** Annotation with the uid of a PVC that is about to be deleted. While the volume is bound to that PVC, its policy stays Retain. */
    private static final String RETAINED_FOR = "jangada.dev/retained-for";

    /** The fields of a claim's spec that tie it to existing storage. */
    public static final List<String> VOLUME_FIELDS = List.of("volumeName", "dataSource", "dataSourceRef");

    private static final String POLICY_FIELD = "persistentVolumeReclaimPolicy";
    private static final String RETAIN = "Retain";

    /** The volume controller's mark on a claim that it has bound; it never binds a claim with that mark again. */
    static final String BIND_COMPLETED = "pv.kubernetes.io/bind-completed";

    private static final List<String> BIND_MARKS = List.of(BIND_COMPLETED, "pv.kubernetes.io/bound-by-controller");

    private VolumeBodies() {}

    /**
     * Prepares a volume that is created.
     *
     * @param claimUid uid of the claim in the target that waits for the volume. The volume controller gives up a claim that was bound before
     *     if its volume does not name this uid
     */
    public static void prepareCreate(ObjectNode volume, Optional<String> claimUid) {
        if (volume.path("spec").path("claimRef") instanceof ObjectNode reference) {
            reference.remove(List.of("uid", "resourceVersion"));
            claimUid.ifPresent(uid -> reference.put("uid", uid));
            retain(volume);
        }
    }

    /** Removes the volume controller's marks from a claim, so that it is bound again. */
    public static void removeBindMarks(ObjectNode claim) {
        if (claim.path("metadata").path("annotations") instanceof ObjectNode annotations) {
            annotations.remove(BIND_MARKS);
        }
    }

    /** Removes what ties a claim to existing storage: its former volume, or a snapshot or claim to copy. */
    public static void removeVolume(ObjectNode claim) {
        if (claim.path("spec") instanceof ObjectNode spec) {
            spec.remove(VOLUME_FIELDS);
        }
    }

    /**
     * Points a volume to another claim, and sets the policy Retain until the two are bound.
     *
     * @param claimUid the claim's uid, if it exists and names the volume
     */
    public static void reserve(ObjectNode volume, ObjectKey claim, Optional<String> claimUid) {
        ObjectNode reference = volume.withObjectProperty("spec")
                .putObject("claimRef")
                .put("apiVersion", "v1")
                .put("kind", "PersistentVolumeClaim")
                .put("namespace", claim.namespace())
                .put("name", claim.name());
        claimUid.ifPresent(uid -> reference.put("uid", uid));
        retain(volume);
    }

    /**
     * Prepares a volume that replaces a live one. The reference to a bound claim stays as it is: without the uid the volume controller
     * would give up the claim.
     */
    public static void prepareReplace(ObjectNode volume, JsonNode live, boolean bound) {
        JsonNode held = live.path("spec").path("claimRef");
        JsonNode wanted = volume.path("spec").path("claimRef");
        if (isSameReference(held, wanted) && volume.path("spec") instanceof ObjectNode spec) {
            spec.set("claimRef", held);
        } else if (wanted instanceof ObjectNode reference) {
            reference.remove(List.of("uid", "resourceVersion"));
        }
        if (!bound && volume.path("spec").has("claimRef")) {
            retain(volume);
        }
    }

    /** Whether two references name the same object, whatever its uid. */
    public static boolean isSameReference(JsonNode one, JsonNode other) {
        return one.isObject()
                && one.path("namespace").equals(other.path("namespace"))
                && one.path("name").equals(other.path("name"));
    }

    /** Sets the policy Retain until the volume is bound, and remembers the policy that it is to have then. */
    public static void retain(ObjectNode volume) {
        String policy = policy(volume);
        if (!policy.equals(RETAIN) && volume.path("spec") instanceof ObjectNode spec) {
            spec.put(POLICY_FIELD, RETAIN);
            volume.withObjectProperty("metadata")
                    .withObjectProperty("annotations")
                    .put(RECLAIM_POLICY, policy);
        }
    }

    /** Whether the own policy of a PersistentVolume or VolumeSnapshotContent is Retain. */
    public static boolean isRetained(KubeObject volume) {
        JsonNode tree = volume.tree();
        return tree.at("/spec/deletionPolicy").asText(policy(tree)).equals(RETAIN)
                && !tree.at("/metadata/annotations").has(RECLAIM_POLICY);
    }

    private static String policy(JsonNode volume) {
        return volume.path("spec").path(POLICY_FIELD).asText(RETAIN);
    }

    /**
     * A patch that sets the policy Retain before the volume or its PVC is deleted; empty if that is the volume's own policy. A volume that
     * is only temporarily retained gets the whole patch, because {@link VolumeBinder} may restore its policy after it was read.
     *
     * @param claimUid the PVC's uid; empty if the volume has no PVC
     */
    static Optional<ObjectNode> retainPatch(KubeObject volume, String claimUid) {
        String current = policy(volume.tree());
        String own = current.equals(RETAIN) ? deferredPolicy(volume) : current;
        if (own.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode patch = Json.object();
        ObjectNode metadata = patch.putObject("metadata").put("uid", volume.uid());
        metadata.putObject("annotations")
                .put(RECLAIM_POLICY, own)
                .put(RETAINED_FOR, claimUid.isEmpty() ? null : claimUid);
        patch.putObject("spec").put(POLICY_FIELD, RETAIN);
        return Optional.of(patch);
    }

    /** Whether a volume is bound to a PVC that is about to be deleted. */
    static boolean isRetainedForDeletion(KubeObject volume) {
        JsonNode tree = volume.tree();
        JsonNode claimUid = tree.path("metadata").path("annotations").path(RETAINED_FOR);
        return claimUid.isTextual() && claimUid.equals(tree.at("/spec/claimRef/uid"));
    }

    /**
     * A patch that points a volume to its claim again, and sets the policy Retain until the two are bound.
     *
     * @param claimUid the claim's uid, if it exists
     */
    public static ObjectNode rebindPatch(KubeObject live, JsonNode claimRef, Optional<String> claimUid) {
        ObjectNode patch = Json.object();
        ObjectNode metadata = patch.putObject("metadata");
        metadata.put("uid", live.uid()).put("resourceVersion", live.resourceVersion());
        ObjectNode spec = patch.putObject("spec");
        spec.putObject("claimRef")
                .put("apiVersion", "v1")
                .put("kind", "PersistentVolumeClaim")
                .put("namespace", claimRef.path("namespace").asText())
                .put("name", claimRef.path("name").asText())
                .put("uid", claimUid.orElse(null))
                .putNull("resourceVersion");
        String policy = policy(live.tree());
        if (!policy.equals(RETAIN)) {
            spec.put(POLICY_FIELD, RETAIN);
            metadata.putObject("annotations").put(RECLAIM_POLICY, policy);
        }
        return patch;
    }

    /** Takes back {@link #retain}. That is safe for a volume that is bound, or is available and names no uid. */
    public static void restorePolicy(ObjectNode volume) {
        String policy = deferredPolicy(KubeObject.of(volume));
        if (!policy.isEmpty()) {
            volume.withObject("/metadata/annotations").remove(List.of(RECLAIM_POLICY, RETAINED_FOR));
            volume.withObjectProperty("spec").put(POLICY_FIELD, policy);
        }
    }

    /** A patch that gives a bound volume its own policy. */
    static ObjectNode policyPatch(KubeObject volume, String policy) {
        ObjectNode patch = Json.object();
        ObjectNode metadata = patch.putObject("metadata");
        metadata.put("uid", volume.uid()).put("resourceVersion", volume.resourceVersion());
        metadata.putObject("annotations").putNull(RECLAIM_POLICY).putNull(RETAINED_FOR);
        patch.putObject("spec").put(POLICY_FIELD, policy);
        return patch;
    }

    /** The policy that a volume gets when it is bound; empty if it has it already. */
    static String deferredPolicy(KubeObject volume) {
        return volume.tree()
                .path("metadata")
                .path("annotations")
                .path(RECLAIM_POLICY)
                .asText("");
    }

    /**
     * A PersistentVolume or VolumeSnapshotContent for comparisons: as it will be when it is bound, and without the finalizers that every
     * provisioner adds.
     */
    public static KubeObject normalize(KubeObject volume) {
        ObjectNode tree = volume.tree();
        String policy = deferredPolicy(volume);
        if (tree.path("metadata") instanceof ObjectNode metadata
                && metadata.path("annotations") instanceof ObjectNode annotations) {
            annotations.remove(List.of(RECLAIM_POLICY, RETAINED_FOR));
            if (annotations.isEmpty()) {
                metadata.remove("annotations");
            }
        }
        VolumeFinalizers.remove(tree);
        if (!policy.isEmpty()) {
            boolean snapshot = volume.groupKind().equals(VolumeSnapshots.CONTENT);
            tree.withObjectProperty("spec").put(snapshot ? "deletionPolicy" : POLICY_FIELD, policy);
        }
        return KubeObject.of(tree);
    }
}
