package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.volumes.VolumeBodies;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The labels and annotations with which a restore keeps its state in the cluster, where it survives the loss of the journal. */
public final class DataMarks {
    /** Label with the ID of a restore, on its helper Pods and temporary PVCs, and on the PVCs that wait for their data. */
    public static final String RESTORE_LABEL = "jangada.dev/restore";

    /** Label of the helper Pods and other temporary objects of a backup. */
    public static final String BACKUP_HELPER = "jangada.dev/temporary";

    /** Annotation of a temporary PVC, with the name of the PVC that gets its volume. */
    static final String TEMPORARY_FOR = "jangada.dev/temporary-for";

    /** Annotation of a PVC with the real name that exists only until its volume is provisioned, with the ID of the restore. */
    static final String PROVISIONING = "jangada.dev/provisioning";

    /** Annotation of a PVC whose data is partly overwritten, or of a volume that is partly filled, with the ID of the restore that wrote last. */
    static final String INCOMPLETE_ANNOTATION = "jangada.dev/incomplete-data";

    /** Annotation of an incomplete PVC, with the node on which its hostPath volume is written. */
    static final String NODE_ANNOTATION = "jangada.dev/data-node";

    /** Annotation of a stopped workload, with the names of the PVCs that it waits for, separated by commas. */
    static final String STOPPED_FOR = "jangada.dev/stopped-for";

    /** Annotation of a volume that has got backed-up files, or that an undo has given back to its PVC, with the ID of the restore. */
    static final String RESTORED_BY = "jangada.dev/restored-by";

    private DataMarks() {}

    /** Whether a volume has begun with the files of a backup. */
    public static boolean hasRestoredFiles(KubeObject volume) {
        return ReservedVolumes.wasFilled(volume)
                || !annotation(volume.tree(), RESTORED_BY).isEmpty();
    }

    /** The ID of the restore that an object is labelled with; empty if there is none. */
    public static String restoreOf(KubeObject object) {
        return object.tree().path("metadata").path("labels").path(RESTORE_LABEL).asText("");
    }

    /** Whether a Pod or PVC belongs to the work of a restore, or to that of a backup, which only reads. */
    public static boolean isHelper(KubeObject pod) {
        JsonNode labels = pod.tree().at("/metadata/labels");
        return labels.has(RESTORE_LABEL) || labels.has(BACKUP_HELPER);
    }

    /** Removes the marks of an unfinished restore from a PVC or volume. */
    public static void remove(ObjectNode object) {
        if (object.at("/metadata/labels") instanceof ObjectNode labels) {
            labels.remove(RESTORE_LABEL);
        }
        if (object.at("/metadata/annotations") instanceof ObjectNode annotations) {
            annotations.remove(List.of(INCOMPLETE_ANNOTATION, NODE_ANNOTATION, PROVISIONING));
        }
    }

    /** The ID of the restore that has written a part of the data of a PVC or volume; empty if the data is complete. */
    public static String incompleteSince(KubeObject object) {
        return incompleteSince(object.tree());
    }

    /** As {@link #incompleteSince(KubeObject)}. */
    public static String incompleteSince(JsonNode object) {
        return annotation(object, INCOMPLETE_ANNOTATION);
    }

    /** Whether a volume is a different directory on every node: a hostPath without a node affinity. */
    public static boolean isOnEveryNode(JsonNode volume) {
        return volume.path("spec").has("hostPath") && !volume.path("spec").has("nodeAffinity");
    }

    /** Whether a name is that of a temporary PVC, of a restore or of a backup. */
    public static boolean isTemporaryName(String name) {
        return name.matches(".*-jangada-[0-9a-f]{8}");
    }

    /** Whether a PVC exists only to fill a volume for another one. */
    public static boolean isTemporary(KubeObject pvc) {
        return !annotation(pvc.tree(), TEMPORARY_FOR).isEmpty();
    }

    /**
     * The temporary PVC of a restore for a PVC. Some provisioners name directories after it, so it begins with the real name.
     * Its ending keeps it out of later restores, if a backup catches it.
     */
    static ObjectKey temporaryPvc(ObjectKey pvc, String restore) {
        int maxPrefix = 40;
        String prefix = pvc.name()
                .substring(0, Math.min(maxPrefix, pvc.name().length()))
                .replaceAll("[-.]+$", "");
        return new ObjectKey(
                RestoredKinds.PVC, pvc.namespace(), prefix + "-jangada-" + shortHash(restore + "/" + pvc.name()));
    }

    /** A PersistentVolume that is reserved for the temporary PVC of a restore instead of its own. */
    public static KubeObject forTemporaryPvc(KubeObject volume, String restore) {
        ObjectNode tree = volume.tree();
        ObjectNode claimRef = tree.withObject("/spec/claimRef");
        var pvc = new ObjectKey(
                RestoredKinds.PVC,
                claimRef.path("namespace").asText(),
                claimRef.path("name").asText());
        claimRef.put("name", temporaryPvc(pvc, restore).name());
        return KubeObject.of(tree);
    }

    /** A volume that an undo takes from a temporary PVC is released again, and stays incomplete, so that no restore binds it unchecked. */
    public static void keepUnchecked(ObjectNode volume, JsonNode live) {
        ObjectKey held = ReservedVolumes.claim(live);
        if (isTemporaryName(held.name())
                && volume.path("spec").has("claimRef")
                && !ReservedVolumes.claim(volume).equals(held)) {
            volume.withObject("/spec/claimRef").put("uid", UUID.randomUUID().toString());
            VolumeBodies.retain(volume);
            if (!incompleteSince(live).isEmpty()) {
                annotations(volume).put(INCOMPLETE_ANNOTATION, incompleteSince(live));
            }
        }
    }

    static String shortHash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                .toString()
                .substring(0, 8);
    }

    /** The helper Pods and temporary PVCs that a restore has left in a namespace. */
    public static List<KubeObject> leftovers(ObjectSource cluster, String namespace, String restore) {
        Predicate<KubeObject> isOwn = object -> restoreOf(object).equals(restore);
        return Stream.concat(
                        TargetObjects.list(cluster, RestoredKinds.PVC, namespace, isOwn.and(DataMarks::isTemporary))
                                .stream(),
                        TargetObjects.list(cluster, PodTemplates.POD, namespace, isOwn).stream())
                .toList();
    }

    static String annotation(JsonNode object, String name) {
        return object.path("metadata").path("annotations").path(name).asText("");
    }

    static ObjectNode annotations(ObjectNode object) {
        return object.withObjectProperty("metadata").withObjectProperty("annotations");
    }

    static ObjectNode labels(ObjectNode object) {
        return object.withObjectProperty("metadata").withObjectProperty("labels");
    }

    static String volumeName(KubeObject pvc) {
        return pvc.tree().at("/spec/volumeName").asText("");
    }
}
