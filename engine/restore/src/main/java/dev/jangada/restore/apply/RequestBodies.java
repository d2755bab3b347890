package dev.jangada.restore.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.sanitize.JobSelector;
import dev.jangada.kube.model.sanitize.NeededStatus;
import dev.jangada.kube.model.sanitize.OwnerReferences;
import dev.jangada.kube.model.sanitize.VolumeFinalizers;
import dev.jangada.kube.model.sanitize.VolumeSnapshots;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.apply.OwnerUids.Owners;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.volumes.VolumeBodies;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Makes the bodies of requests out of the desired object, the source's and the live one. */
public final class RequestBodies {

    private static final GroupKind JOB = new GroupKind("batch", "Job");

    /** Metadata that the server sets when it creates an object. */
    private static final List<String> SERVER_METADATA = List.of(
            "uid",
            "resourceVersion",
            "creationTimestamp",
            "generation",
            "managedFields",
            "selfLink",
            "deletionTimestamp",
            "deletionGracePeriodSeconds");

    private RequestBodies() {}

    /**
     * The body that creates an object.
     *
     * @param owners its owners, with their uids in the target
     * @param keepAddresses whether a Service gets the cluster IPs that it had
     * @param claimUid of a PersistentVolume, uid of the claim in the target that waits for it
     */
    public static ObjectNode forCreate(
            KubeObject desired, KubeObject source, Owners owners, boolean keepAddresses, Optional<String> claimUid) {
        ObjectNode tree = desired.tree();
        VolumeSnapshots.referToExistingSnapshot(tree);
        tree.remove("status");
        if (NeededStatus.isCustom(desired.groupKind()) && source.apiVersion().equals(desired.apiVersion())) {
            // Kinds with a status subresource ignore it; in the others it is part of the object.
            copy(source.tree(), tree, "status");
        }
        tree.withObjectProperty("metadata").remove(SERVER_METADATA);
        setOwners(tree, owners);
        if (keepAddresses && desired.groupKind().equals(RestoredKinds.SERVICE)) {
            copy(source.tree().path("spec"), tree.path("spec"), "clusterIP", "clusterIPs");
        }
        if (desired.groupKind().equals(JOB)) {
            // The selector has the former uid, which the server refuses.
            JobSelector.remove(tree);
        }
        if (desired.groupKind().equals(RestoredKinds.PV)) {
            VolumeBodies.prepareCreate(tree, claimUid);
        } else if (desired.groupKind().equals(RestoredKinds.PVC)) {
            VolumeBodies.removeBindMarks(tree);
        }
        return tree;
    }

    /**
     * The body that replaces a live object.
     *
     * @param bound whether it is a PersistentVolume or VolumeSnapshotContent whose claim or VolumeSnapshot exists
     */
    static ObjectNode forReplace(KubeObject desired, KubeObject live, Owners owners, boolean bound) {
        ObjectNode tree = desired.tree();
        setOwners(tree, owners);
        JsonNode current = live.tree();
        ObjectNode metadata = tree.withObjectProperty("metadata");
        metadata.remove(SERVER_METADATA);
        metadata.put("uid", live.uid()).put("resourceVersion", live.resourceVersion());
        keepSystemFinalizers(metadata, current.path("metadata").path("finalizers"));
        if (current.has("status")) {
            // Kinds without a status subresource would lose it.
            tree.set("status", current.path("status"));
        }
        if (desired.groupKind().equals(RestoredKinds.PV)) {
            VolumeBodies.prepareReplace(tree, current, bound);
            DataMarks.keepUnchecked(tree, current);
        }
        keepSnapshot(tree, current, desired.groupKind(), bound);
        return tree;
    }

    /** The body of a server-side apply. With the uid it fails if another object has taken the name meanwhile. */
    static ObjectNode forApply(KubeObject desired, KubeObject live, Owners owners, boolean bound) {
        ObjectNode tree = desired.tree();
        OwnerReferences.remove(tree);
        ObjectNode metadata = tree.withObjectProperty("metadata");
        metadata.put("uid", live.uid());
        if (!owners.references().isEmpty()) {
            owners.references().forEach(metadata.putArray("ownerReferences")::add);
        }
        if (desired.groupKind().equals(RestoredKinds.PV)) {
            VolumeBodies.prepareReplace(tree, live.tree(), bound);
        }
        keepSnapshot(tree, live.tree(), desired.groupKind(), bound);
        return tree;
    }

    /** Keeps the fields by which an object names its snapshot on the storage; they are immutable. */
    private static void keepSnapshot(ObjectNode tree, JsonNode current, GroupKind kind, boolean bound) {
        if (kind.equals(VolumeSnapshots.SNAPSHOT) || (kind.equals(VolumeSnapshots.CONTENT) && bound)) {
            for (String field : List.of("source", "volumeSnapshotRef")) {
                if (current.path("spec").has(field)) {
                    tree.withObjectProperty("spec")
                            .set(field, current.path("spec").path(field));
                }
            }
        }
    }

    /** Whether a text occurs in an object's JSON. Much faster than a search in its tree. */
    public static boolean containsText(KubeObject object, String text) {
        return new String(object.json(), StandardCharsets.ISO_8859_1).contains(text);
    }

    /**
     * The {@code managedFields} of an object in the source; empty if it has none.
     *
     * @param status whether the object's status is restored too
     */
    static ArrayNode fieldManagers(KubeObject source, boolean status) {
        ArrayNode managers = Json.object().putArray("managedFields");
        if (containsText(source, "\"managedFields\"")) {
            for (JsonNode manager : source.tree().path("metadata").path("managedFields")) {
                if (status || !manager.path("subresource").asText().equals("status")) {
                    managers.add(manager);
                }
            }
        }
        return managers;
    }

    /** Sets the owner references; the annotation with the owners goes only if the references have all of them. */
    private static void setOwners(ObjectNode tree, Owners owners) {
        ObjectNode metadata = tree.withObjectProperty("metadata");
        metadata.remove("ownerReferences");
        if (!owners.references().isEmpty()) {
            if (owners.missing().isEmpty()) {
                OwnerReferences.remove(tree);
            }
            owners.references().forEach(metadata.putArray("ownerReferences")::add);
        }
    }

    /** Keeps the live object's finalizers of Kubernetes itself: they protect what would be lost without them. */
    private static void keepSystemFinalizers(ObjectNode metadata, JsonNode current) {
        for (JsonNode finalizer : current) {
            String name = finalizer.asText();
            boolean ofSystem = name.contains("kubernetes.io/") || !name.contains("/") || VolumeFinalizers.contain(name);
            if (!ofSystem) {
                continue;
            }
            ArrayNode finalizers = metadata.withArrayProperty("finalizers");
            if (finalizers.valueStream().noneMatch(present -> present.asText().equals(name))) {
                finalizers.add(name);
            }
        }
    }

    private static void copy(JsonNode from, JsonNode to, String... fields) {
        if (to instanceof ObjectNode target) {
            for (String field : fields) {
                if (from.has(field)) {
                    target.set(field, from.path(field));
                }
            }
        }
    }
}
