package dev.jangada.operations.restore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.volumes.database.DatabaseServer;
import dev.jangada.volumes.store.VolumeBackup;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the workloads with a dump that a restore starts without their data.
 *
 * @param entries those of the plan that have {@link PlanEntry#data()}
 * @param backups the backup of a PVC of the source
 */
record EmptyDatabases(
        ObjectSource source,
        ObjectSource target,
        List<PlanEntry> entries,
        Function<ObjectKey, Optional<VolumeBackup>> backups) {

    /** The types of volumes that keep nothing when their Pod goes. */
    private static final List<String> TEMPORARY =
            List.of("emptyDir", "ephemeral", "configMap", "secret", "projected", "downwardAPI", "image");

    /**
     * Whether a workload or Pod of the source has none of its data after the restore.
     *
     * @param namespace its namespace in the target
     */
    boolean startsEmpty(KubeObject workload, String namespace) {
        JsonNode tree = workload.tree();
        List<PlanEntry> pvcs = entries.stream()
                .filter(entry -> entry.source().namespace().equals(workload.namespace())
                        && PodTemplates.mounts(tree, entry.source().name()))
                .toList();
        if (!VolumeUsers.isActive(workload)) {
            return false;
        }
        return pvcs.isEmpty()
                ? isServerWithoutStorage(tree) && !exists(owner(workload), namespace)
                : pvcs.stream().anyMatch(EmptyDatabases::isEmpty)
                        && pvcs.stream().noneMatch(this::mayHaveDatabase);
    }

    private static boolean isEmpty(PlanEntry pvc) {
        return pvc.has(PlannedData.Use.NEW_VOLUME) && !pvc.writesData();
    }

    /** It may be a replica that has survived, or the empty volume may be only a cache. */
    private boolean mayHaveDatabase(PlanEntry pvc) {
        return !isEmpty(pvc)
                && backups.apply(pvc.source())
                        .map(backup -> backup.summary().database().isPresent())
                        .orElse(true);
    }

    /** The dump command of any other Pod without storage reads a database that is elsewhere. */
    private static boolean isServerWithoutStorage(JsonNode workload) {
        JsonNode pod = PodTemplates.of(workload).path("spec");
        return workload.at("/spec/volumeClaimTemplates").isEmpty()
                && pod.path("volumes")
                        .valueStream()
                        .allMatch(volume -> TEMPORARY.stream().anyMatch(volume::has))
                && pod.path("containers").valueStream().anyMatch(DatabaseServer::isStartedBy);
    }

    /** The Pods of a Deployment have other names in the target. */
    private ObjectKey owner(KubeObject workload) {
        ObjectKey owner = PodTemplates.controller(workload).orElse(workload.key());
        return get(source, owner, owner.namespace())
                .flatMap(PodTemplates::controller)
                .orElse(owner);
    }

    private boolean exists(ObjectKey object, String namespace) {
        return get(target, object, namespace).isPresent();
    }

    private static Optional<KubeObject> get(ObjectSource objects, ObjectKey key, String namespace) {
        return objects.kinds().find(key.groupKind()).flatMap(kind -> objects.get(kind, namespace, key.name()));
    }
}
