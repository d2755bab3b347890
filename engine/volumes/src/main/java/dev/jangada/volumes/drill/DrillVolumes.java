package dev.jangada.volumes.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.storage.StorageClassFacts;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.HelperPod;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.TemporaryObjects;
import dev.jangada.volumes.mount.VolumeApi;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Chooses the storage of a drill's PVCs. It must be new, and go away with them. */
final class DrillVolumes {

    private static final String DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class";

    private final ObjectSource objects;
    private final Map<String, JsonNode> classes = new ConcurrentHashMap<>();
    private final Set<String> withFreeVolumes = ConcurrentHashMap.newKeySet();

    /** @param objects the backup */
    DrillVolumes(VolumeApi api, ObjectSource objects) {
        this.objects = objects;
        var _ = api.listIfAllowed(StorageClassFacts.KIND, Selection.ALL, found -> {
            if (!found.tree().path("provisioner").asText().equals("kubernetes.io/no-provisioner")) {
                classes.put(found.name(), found.tree());
            }
        });
        api.list(VolumeApi.PV, Selection.ALL, volume -> {
            if (!volume.path("spec").has("claimRef")) {
                withFreeVolumes.add(volume.at("/spec/storageClassName").asText(""));
            }
        });
    }

    /**
     * The manifests of new PVCs, by the names of the backed-up ones.
     *
     * @throws Problem if no StorageClass is safe for one of them
     */
    Map<String, ObjectNode> claims(StoredWorkload workload, String namespace) {
        return Pods.claims(workload.pod()).values().stream()
                .distinct()
                .collect(Collectors.toMap(name -> name, name -> claim(workload, name, namespace)));
    }

    private ObjectNode claim(StoredWorkload workload, String name, String namespace) {
        JsonNode original = stored(VolumeApi.PVC, workload.namespace(), name)
                .orElseThrow(() ->
                        new Problem(ExitCode.FAILED, WorkloadMessage.OBJECT_NOT_IN_BACKUP, VolumeApi.PVC.kind(), name));
        String originalClass = original.at("/spec/storageClassName").asText("");
        JsonNode chosen = Optional.ofNullable(classes.get(originalClass))
                .or(() -> classes.values().stream()
                        .filter(each ->
                                VolumeApi.annotation(each, DEFAULT_CLASS).equals("true"))
                        .findFirst())
                .orElseThrow(() -> new Problem(ExitCode.FAILED, WorkloadMessage.NO_STORAGE_CLASS, name));
        requireSafe(chosen);
        ObjectNode claim = TemporaryObjects.named(VolumeApi.PVC, namespace, name);
        ObjectNode spec = claim.putObject("spec").put("storageClassName", VolumeApi.name(chosen));
        spec.putArray("accessModes")
                .add(
                        VolumeApi.name(chosen).equals(originalClass) && HelperPod.isShared(original)
                                ? "ReadWriteMany"
                                : "ReadWriteOnce");
        spec.withObject("/resources/requests").set("storage", original.at("/spec/resources/requests/storage"));
        return claim;
    }

    private void requireSafe(JsonNode storageClass) {
        var facts = StorageClassFacts.of(storageClass);
        if (withFreeVolumes.contains(facts.name())) {
            throw new Problem(ExitCode.FAILED, WorkloadMessage.CLASS_HAS_FREE_VOLUMES, facts.name());
        }
        if (facts.mayReuseDirectory()) {
            throw new Problem(ExitCode.FAILED, WorkloadMessage.CLASS_REUSES_DIRECTORIES, facts.name());
        }
        ObjectNode volume = Json.object();
        volume.withObject("/metadata/annotations")
                .set(TemporaryObjects.PROVISIONED_BY, storageClass.path("provisioner"));
        if (facts.deletionOf(volume) != StorageClassFacts.Deletion.DELETES) {
            throw new Problem(ExitCode.FAILED, WorkloadMessage.CLASS_KEEPS_FILES, facts.name());
        }
    }

    private Optional<JsonNode> stored(ResourceKind kind, String namespace, String name) {
        return objects.kinds()
                .find(kind.groupKind())
                .flatMap(found -> objects.get(found, namespace, name))
                .map(KubeObject::tree);
    }
}
