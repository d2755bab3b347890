package dev.jangada.drill.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Workers;
import dev.jangada.drill.check.PagedList;
import dev.jangada.drill.controlplane.DrillControlPlane;
import dev.jangada.kube.cluster.ResourcePath;
import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiRequest;
import dev.jangada.kube.cluster.client.ApiResponse;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.restore.target.RedactedMessage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * What one API server does with the objects of one kind: it lists them, and validates each with an unchanged update as a dry run. Memory is
 * needed only for the objects that it refuses or warns about.
 */
final class KindScan {

    /** Keeps a rehearsal of a large cluster within minutes. Further objects are still read. */
    static final int MAX_UPDATES = 5000;

    /** A server whose admission plugins are not ready takes ten seconds for each error. */
    private static final int MAX_SERVER_ERRORS = 4;

    private static final String ADMISSION_NOT_READY = "not yet ready to handle request";
    private static final int PARALLEL_UPDATES = 4;

    /** Another writer changed or deleted the object after the list. */
    private static final Set<Integer> OUTDATED = Set.of(404, 409);

    private final ResourceKind kind;
    private final Affected objects = new Affected();
    private final Map<NamespacedName, String> refused = new ConcurrentHashMap<>();
    private final Map<NamespacedName, List<String>> warnings = new ConcurrentHashMap<>();
    private final Set<NamespacedName> unanswered = ConcurrentHashMap.newKeySet();
    private Optional<ApiStatusException> failure = Optional.empty();

    private KindScan(ResourceKind kind) {
        this.kind = kind;
    }

    /**
     * Scans a kind.
     *
     * @param reader receives each object, on the caller's thread
     */
    static KindScan of(DrillControlPlane plane, long revision, ResourceKind kind, Consumer<JsonNode> reader) {
        var scan = new KindScan(kind);
        PagedList list = PagedList.of(plane, ResourcePath.collection(kind, ""), revision);
        try (var workers = new Workers(PARALLEL_UPDATES)) {
            for (Optional<ObjectNode> next = list.next(); next.isPresent(); next = list.next()) {
                ObjectNode object =
                        next.get().put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
                reader.accept(object);
                scan.objects.add(name(object));
                if (scan.objects.count() <= MAX_UPDATES) {
                    workers.run(() -> scan.update(plane.client(), object));
                }
            }
        } catch (ApiStatusException e) {
            scan.failure = Optional.of(e);
        }
        return scan;
    }

    private void update(ApiClient api, ObjectNode object) {
        NamespacedName name = name(object);
        if (unanswered.size() >= MAX_SERVER_ERRORS) {
            unanswered.add(name);
            return;
        }
        String path = ResourcePath.object(kind, name.namespace(), name.name()) + "?dryRun=All";
        try (ApiResponse response = api.send(
                ApiRequest.of("PUT", path, ApiClient.JSON, Json.bytes(object)).withinSizeLimit())) {
            if (response.ok()) {
                // Reading to the end keeps the connection open for the next request.
                var _ = response.body().readAllBytes();
                if (!response.warnings().isEmpty()) {
                    warnings.put(name, response.warnings());
                }
                return;
            }
            ApiStatusException error = response.failure();
            if (error.isTransient() || error.getMessage().contains(ADMISSION_NOT_READY)) {
                unanswered.add(name);
            } else if (!OUTDATED.contains(error.status())) {
                refused.put(name, RedactedMessage.of(error, KubeObject.of(object)));
            }
        } catch (IOException e) {
            throw api.problems().of(e);
        }
    }

    static NamespacedName name(JsonNode object) {
        return new NamespacedName(
                object.at("/metadata/namespace").asText(),
                object.at("/metadata/name").asText());
    }

    ResourceKind kind() {
        return kind;
    }

    /** The objects that the server returned. */
    Affected objects() {
        return objects;
    }

    /** The server's error, if it could not list all objects. */
    Optional<ApiStatusException> failure() {
        return failure;
    }

    /** The server's reason for each object that it refused to update. */
    Map<NamespacedName, String> refused() {
        return refused;
    }

    /** The server's warnings for each object that has any. */
    Map<NamespacedName, List<String>> warnings() {
        return warnings;
    }

    /** The objects that were not validated because of server errors. */
    Set<NamespacedName> unanswered() {
        return unanswered;
    }
}
