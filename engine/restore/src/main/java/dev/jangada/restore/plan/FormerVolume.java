package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.StorageLocation;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.apply.DriftDetector;
import dev.jangada.restore.data.DataMarks;
import java.util.Optional;

/**
 * What has become of the volume that a PVC has in the source, as far as the objects show.
 *
 * @param tree the PersistentVolume: the target's, or else the source's as it would be restored. Missing if neither has it
 * @param hasNode whether a node of the target can mount it
 */
record FormerVolume(String name, Fate fate, JsonNode tree, boolean hasNode) {

    enum Fate {
        /** The PVC had no volume, or neither side has the object. */
        UNKNOWN,
        /** The target has it, bound to the PVC or ready to be. */
        USABLE,
        /** The target has it, for another PVC. */
        TAKEN,
        /** The target has it, but it is being deleted, or a restore has filled it only partly. */
        UNUSABLE,
        /** Only the object is known to be gone. */
        RESTORABLE,
        /** The provisioner has deleted the files. */
        DELETED,
        /** The provisioner has renamed the directory. */
        ARCHIVED
    }

    /** Whether the provisioner has removed the storage that the object points to. */
    boolean isRemoved() {
        return fate == Fate.DELETED || fate == Fate.ARCHIVED;
    }

    /** Other storage was set up by hand, and does not go with its object. */
    boolean isProvisioned() {
        return isProvisioned(tree);
    }

    /** Whether the target has it, and it still names a PVC that was deleted. */
    boolean isReleased() {
        return fate == Fate.USABLE && tree.at("/spec/claimRef").hasNonNull("uid");
    }

    boolean isDirectoryOnNode() {
        return location().filter(StorageLocation::isOnNode).isPresent();
    }

    Optional<StorageLocation> location() {
        return StorageLocation.of(tree.path("spec"));
    }

    /** Where an administrator can look for the files. */
    String whereabouts() {
        return location().map(StorageLocation::toString).orElse(name);
    }

    /** The fate of a volume that the target has, for a PVC of the target. */
    static Fate ofLive(KubeObject volume, ObjectKey pvc) {
        JsonNode tree = volume.tree();
        JsonNode claimRef = tree.at("/spec/claimRef");
        if (claimRef.isObject()
                && !(claimRef.path("namespace").asText().equals(pvc.namespace())
                        && claimRef.path("name").asText().equals(pvc.name()))) {
            return Fate.TAKEN;
        }
        // Its PVC is gone, so the provisioner may be deleting the files right now.
        boolean isDying = claimRef.hasNonNull("uid") && isDeletedWithPvc(tree);
        return isDying
                        || DriftDetector.isTerminating(volume)
                        || !DataMarks.incompleteSince(volume).isEmpty()
                ? Fate.UNUSABLE
                : Fate.USABLE;
    }

    /** The fate of a volume that has gone from the cluster together with its PVC. */
    static Fate ofReleased(JsonNode volume, StorageClasses classes) {
        if (!isDeletedWithPvc(volume)) {
            return Fate.RESTORABLE;
        }
        return switch (classes.of(volume).deletionOf(volume)) {
            case DELETES -> Fate.DELETED;
            case ARCHIVES -> Fate.ARCHIVED;
            case RETAINS -> Fate.RESTORABLE;
        };
    }

    static boolean isProvisioned(JsonNode volume) {
        return volume.at("/metadata/annotations").has("pv.kubernetes.io/provisioned-by");
    }

    private static boolean isDeletedWithPvc(JsonNode volume) {
        return isProvisioned(volume)
                && volume.at("/spec/persistentVolumeReclaimPolicy").asText().equals("Delete");
    }
}
