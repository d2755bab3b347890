package dev.jangada.restore.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.ResourcePath;
import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiRequest;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.sanitize.VolumeSnapshots;
import dev.jangada.restore.ExistingPolicy;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.apply.OwnerUids.Owners;
import dev.jangada.restore.target.RedactedMessage;
import dev.jangada.restore.target.Refusal;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.Requests.Accepted;
import dev.jangada.restore.volumes.VolumeBodies;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Updates existing objects. A planner uses it for dry runs, so that both send the same requests. */
public final class ObjectUpdater {

    private final Requests requests;
    private final RestoreOptions options;
    private final String query;
    private final TargetLookup target;

    /** Looks up objects of the target. */
    public interface TargetLookup {

        /** The live object, if it is as an update whose answer was lost makes it. */
        Optional<KubeObject> findUpdated(UpdateStrategy strategy, ResourceKind kind, KubeObject desired)
                throws ApiStatusException;

        /** The object with the namespace and name in a reference, whatever its uid. */
        Optional<KubeObject> findReferenced(GroupKind kind, JsonNode reference) throws ApiStatusException;
    }

    /**
     * An updater of objects in one cluster.
     *
     * @param parameters more query parameters, each with its ampersand
     */
    public ObjectUpdater(Requests requests, RestoreOptions options, String parameters, TargetLookup target) {
        this.requests = requests;
        this.options = options;
        this.query = Requests.QUERY + parameters;
        this.target = target;
    }

    /**
     * Updates an object with one request. {@link UpdateStrategy#RECREATE} replaces it here.
     *
     * @throws ApiStatusException if the server refuses
     */
    public Accepted update(
            UpdateStrategy strategy, ResourceKind kind, KubeObject desired, KubeObject live, Owners owners)
            throws ApiStatusException {
        return switch (strategy) {
            case MERGE -> merge(kind, desired, live, owners);
            case REPLACE, RECREATE -> replace(kind, desired, live, owners);
            case PATCH_NODE ->
                patch(strategy, kind, desired, nodePatch(desired, live, options.existing() != ExistingPolicy.SKIP));
            case REBIND_VOLUME -> patch(strategy, kind, desired, rebindPatch(desired, live));
        };
    }

    private Accepted merge(ResourceKind kind, KubeObject desired, KubeObject live, Owners owners)
            throws ApiStatusException {
        String force = options.has(RestoreFlag.FORCE_CONFLICTS) ? "&force=true" : "";
        ObjectNode body = RequestBodies.forApply(desired, live, owners, isBound(live));
        return requests.sendIdempotent(
                ApiRequest.of("PATCH", path(kind, desired) + force, ApiRequest.APPLY_PATCH, Json.bytes(body)));
    }

    private Accepted replace(ResourceKind kind, KubeObject desired, KubeObject live, Owners owners)
            throws ApiStatusException {
        byte[] body = Json.bytes(RequestBodies.forReplace(desired, live, owners, isBound(live)));
        return requests.sendNonIdempotent(
                ApiRequest.of("PUT", path(kind, desired), ApiClient.JSON, body),
                () -> target.findUpdated(UpdateStrategy.REPLACE, kind, desired));
    }

    /** Whether the object is a PersistentVolume or VolumeSnapshotContent whose claim or VolumeSnapshot exists. */
    private boolean isBound(KubeObject live) throws ApiStatusException {
        boolean volume = live.groupKind().equals(RestoredKinds.PV);
        if (!volume && !live.groupKind().equals(VolumeSnapshots.CONTENT)) {
            return false;
        }
        JsonNode reference = live.tree().path("spec").path(volume ? "claimRef" : "volumeSnapshotRef");
        String uid = reference.path("uid").asText("");
        return !uid.isEmpty()
                && target.findReferenced(volume ? RestoredKinds.PVC : VolumeSnapshots.SNAPSHOT, reference)
                        .filter(found -> found.uid().equals(uid))
                        .isPresent();
    }

    private Accepted patch(UpdateStrategy strategy, ResourceKind kind, KubeObject desired, ObjectNode patch)
            throws ApiStatusException {
        return requests.sendNonIdempotent(
                ApiRequest.of("PATCH", path(kind, desired), ApiRequest.MERGE_PATCH, Json.bytes(patch)),
                () -> target.findUpdated(strategy, kind, desired));
    }

    private ObjectNode rebindPatch(KubeObject desired, KubeObject live) throws ApiStatusException {
        JsonNode claimRef = desired.tree().path("spec").path("claimRef");
        return VolumeBodies.rebindPatch(
                live,
                claimRef,
                target.findReferenced(RestoredKinds.PVC, claimRef).map(KubeObject::uid));
    }

    private String path(ResourceKind kind, KubeObject object) {
        return ResourcePath.object(kind, object.namespace(), object.name()) + query;
    }

    /** Why an update was refused. */
    public static Reason reasonFor(UpdateStrategy strategy, ApiStatusException failure, KubeObject desired) {
        if (failure.status() != Refusal.CONFLICT) {
            return RedactedMessage.reasonFor(failure, desired);
        }
        return strategy == UpdateStrategy.MERGE && !failure.getMessage().contains("uid")
                ? Reason.of(RestoreMessage.CONFLICTS, RedactedMessage.of(failure, desired))
                : Reason.of(RestoreMessage.DRIFTED);
    }

    /** Whether {@link UpdateStrategy#PATCH_NODE} would change anything. */
    public static boolean wouldChangeNode(KubeObject desired, KubeObject live, boolean overwrite) {
        ObjectNode patch = nodePatch(desired, live, overwrite);
        JsonNode current = live.tree().path("metadata");
        return patch.has("spec")
                || Stream.of("labels", "annotations")
                        .anyMatch(map -> patch.path("metadata").path(map).properties().stream()
                                .anyMatch(field -> !field.getValue()
                                        .equals(current.path(map).path(field.getKey()))));
    }

    /** Adds missing labels, annotations and taints; overwrites existing labels and annotations only if asked. */
    private static ObjectNode nodePatch(KubeObject desired, KubeObject live, boolean overwrite) {
        JsonNode wanted = desired.tree();
        JsonNode current = live.tree();
        ObjectNode patch = Json.object();
        ObjectNode metadata = patch.putObject("metadata");
        metadata.put("uid", live.uid()).put("resourceVersion", live.resourceVersion());
        for (String map : List.of("labels", "annotations")) {
            ObjectNode added = metadata.putObject(map);
            wanted.path("metadata").path(map).properties().forEach(field -> {
                if (overwrite || !current.path("metadata").path(map).has(field.getKey())) {
                    added.set(field.getKey(), field.getValue());
                }
            });
        }
        ArrayNode taints = Json.object().putArray("taints");
        current.path("spec").path("taints").forEach(taints::add);
        int before = taints.size();
        wanted.path("spec").path("taints").forEach(taint -> {
            boolean present = taints.valueStream()
                    .anyMatch(other -> other.path("key").equals(taint.path("key"))
                            && other.path("effect").equals(taint.path("effect")));
            if (!present) {
                taints.add(taint);
            }
        });
        if (taints.size() > before) {
            patch.putObject("spec").set("taints", taints);
        }
        return patch;
    }
}
