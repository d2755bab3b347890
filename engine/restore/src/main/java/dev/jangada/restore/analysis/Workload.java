package dev.jangada.restore.analysis;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import java.util.List;

/**
 * What other objects depend on in a workload.
 *
 * @param replicas the number of Pods that it wants; 1 for a DaemonSet that is not stopped, 0 if it does not exist
 * @param firstOrdinal the ordinal of the first Pod of a StatefulSet
 * @param pvcsDeletedWhenScaled the names of its volumeClaimTemplates, if it is a StatefulSet with {@code whenScaled: Delete}
 * @param stopped whether it is restored stopped, to be started later
 */
record Workload(
        int replicas, int firstOrdinal, JsonNode podLabels, List<String> pvcsDeletedWhenScaled, boolean stopped) {
    /** Reads a workload, which is a missing node if it does not exist. */
    static Workload of(GroupKind kind, JsonNode tree) {
        JsonNode spec = tree.path("spec");
        boolean deletesPvcs = spec.path("persistentVolumeClaimRetentionPolicy")
                .path("whenScaled")
                .asText()
                .equals("Delete");
        return new Workload(
                tree.isMissingNode() ? 0 : replicas(kind, tree),
                spec.path("ordinals").path("start").asInt(),
                (kind.equals(Kinds.POD) ? tree : spec.path("template"))
                        .path("metadata")
                        .path("labels"),
                deletesPvcs
                        ? spec.path("volumeClaimTemplates")
                                .valueStream()
                                .map(template -> template.at("/metadata/name").asText())
                                .toList()
                        : List.of(),
                WorkloadSuspension.isStopped(kind, tree));
    }

    private static int replicas(GroupKind kind, JsonNode tree) {
        JsonNode spec = tree.path("spec");
        if (kind.equals(Kinds.DAEMON_SET)) {
            return WorkloadSuspension.isStopped(kind, tree) ? 0 : 1;
        }
        if (kind.equals(Kinds.JOB)) {
            return spec.path("suspend").asBoolean() || isFinished(tree)
                    ? 0
                    : spec.path("parallelism").asInt(1);
        }
        if (kind.equals(Kinds.POD)) {
            return isFinished(tree) ? 0 : 1;
        }
        return spec.path("replicas").asInt(1);
    }

    /** Whether the status of a Pod or Job says that it has ended. */
    static boolean isFinished(JsonNode tree) {
        return PodTemplates.hasEnded(tree) || PodTemplates.hasFinished(tree);
    }

    Workload withReplicas(int other) {
        return new Workload(other, firstOrdinal, podLabels, pvcsDeletedWhenScaled, stopped);
    }

    /** Whether a StatefulSet wants the Pod with this ordinal. */
    boolean hasOrdinal(int ordinal) {
        return ordinal >= firstOrdinal && ordinal - firstOrdinal < replicas;
    }
}
