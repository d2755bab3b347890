package dev.jangada.restore.target;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.ResourcePath;
import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiRequest;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.problem.Problem;
import java.util.Set;
import java.util.function.Function;

/**
 * Writes single objects outside a restore plan. Every method throws a {@link Problem} if the server refuses the request or does not
 * respond. Safe for use by several threads.
 */
public final class ClusterWriter {
    private final LiveSource live;
    private final Requests requests;

    /** Uses a running cluster, which the caller closes. */
    public ClusterWriter(LiveSource live) {
        this.live = live;
        this.requests = new Requests(live.client(), new Throttle());
    }

    /**
     * Creates an object whose name nobody else uses.
     *
     * @param refused makes the problem from the server's message
     * @return at least the metadata of the new object
     */
    public KubeObject create(ResourceKind kind, KubeObject object, Function<String, Problem> refused) {
        String path = ResourcePath.collection(kind, object.namespace()) + Requests.QUERY;
        ApiRequest request = ApiRequest.of("POST", path, ApiClient.JSON, object.json());
        Backoff.Pauses pauses =
                RestoreTarget.POLLING.withLimit(live.client().timeout()).start();
        while (true) {
            try {
                return requests.sendNonIdempotent(request, () -> live.get(kind, object.namespace(), object.name()))
                        .object();
            } catch (ApiStatusException refusal) {
                // Controllers are still preparing a new namespace, or two requests update the same quota.
                boolean passes = Refusal.isOfDefaultServiceAccount(refusal)
                        || Refusal.isOfQuotaUpdate(refusal)
                        || Refusal.uncountedQuota(refusal).isPresent();
                if (!passes || pauses.isOver()) {
                    throw refused.apply(refusal.getMessage());
                }
                pauses.sleep();
            }
        }
    }

    /** Applies a JSON merge patch. Does nothing if the object does not exist. */
    public void patch(ResourceKind kind, String namespace, String name, JsonNode patch) {
        String path = ResourcePath.object(kind, namespace, name) + Requests.QUERY;
        send(ApiRequest.of("PATCH", path, ApiRequest.MERGE_PATCH, Json.bytes(patch)), Set.of(Refusal.NOT_FOUND));
    }

    /** Deletes an object, without waiting. Does nothing if it is gone, even if another object has its name now. */
    public void delete(ResourceKind kind, String namespace, String name, String uid) {
        delete(kind, namespace, name, Json.object().put("uid", uid));
    }

    /** Deletes an object, without waiting, and returns whether it was still exactly as it had been read. If not, it stays. */
    public boolean deleteUnchanged(ResourceKind kind, KubeObject object) {
        return delete(
                kind,
                object.namespace(),
                object.name(),
                Json.object().put("uid", object.uid()).put("resourceVersion", object.resourceVersion()));
    }

    private boolean delete(ResourceKind kind, String namespace, String name, ObjectNode preconditions) {
        ObjectNode options = Json.object();
        // Without it, a Job would leave its Pods behind.
        options.put("propagationPolicy", "Background");
        options.set("preconditions", preconditions);
        return send(
                ApiRequest.of(
                        "DELETE", ResourcePath.object(kind, namespace, name), ApiClient.JSON, Json.bytes(options)),
                Set.of(Refusal.NOT_FOUND, Refusal.CONFLICT));
    }

    /** Returns false after a harmless refusal. */
    private boolean send(ApiRequest request, Set<Integer> harmless) {
        try {
            var _ = requests.sendIdempotent(request);
            return true;
        } catch (ApiStatusException refusal) {
            if (!harmless.contains(refusal.status())) {
                throw live.client().problems().of(refusal, request);
            }
            return false;
        }
    }
}
