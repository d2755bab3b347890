package dev.jangada.restore.source;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.transform.HelmRelease;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.volumes.VolumeBodies;
import java.util.HashSet;
import java.util.List;

/** Makes the changes to an object that the consequences of its plan entry announce, so that planner and applier agree on them. */
final class Adjustments {
    private Adjustments() {}

    /** The changes that refer to the object as the source has it. Resource modifiers can override them. */
    static void beforeMappings(ObjectNode object, List<Consequence> consequences) {
        var omitted = new HashSet<ObjectKey>();
        for (Consequence consequence : consequences) {
            switch (consequence.type()) {
                case DEFAULT_KEPT -> DefaultMark.remove(object);
                case HELM_COPY_OMITS -> omitted.add(consequence.object());
                case VOLUME_RETAINED -> retain(object);
                case COPY_UNTRACKED ->
                    removeKeys(object, List.of(consequence.detail().split(", ")));
                default -> {}
            }
        }
        if (!omitted.isEmpty()) {
            HelmRelease.remove(object, omitted);
        }
    }

    /** Stops a workload last, so that the start gives it the replicas that resource modifiers have set. */
    static void afterMappings(ObjectKey original, ObjectNode object, List<Consequence> consequences) {
        if (consequences.stream().anyMatch(consequence -> consequence.type() == ConsequenceType.HELD_STOPPED)) {
            WorkloadSuspension.stopAll().apply(original, object);
        }
    }

    private static void retain(ObjectNode object) {
        removeKeys(object, List.of(VolumeBodies.RECLAIM_POLICY));
        ObjectNode spec = object.withObjectProperty("spec");
        spec.put(spec.has("deletionPolicy") ? "deletionPolicy" : "persistentVolumeReclaimPolicy", "Retain");
    }

    private static void removeKeys(ObjectNode object, List<String> keys) {
        ObjectNode metadata = object.withObjectProperty("metadata");
        for (String field : List.of("labels", "annotations")) {
            if (metadata.path(field) instanceof ObjectNode map
                    && map.remove(keys).isEmpty()) {
                metadata.remove(field);
            }
        }
    }
}
