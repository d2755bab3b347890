package dev.jangada.restore.target;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.ResourcePath;
import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiResponse;
import dev.jangada.kube.cluster.client.ApiRetries;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.cluster.client.RetryMode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KindCatalog;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.problem.Problem;
import dev.jangada.restore.PlanHeader.ClusterIdentity;
import dev.jangada.restore.RestoreStart;
import dev.jangada.restore.RestoredKinds;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;

/** The target of a restore: a running cluster, or another source, which a restore can only be planned against. */
public final class RestoreTarget {

    /** Pauses between checks of something in the cluster that will soon change. */
    public static final Backoff POLLING =
            Backoff.doubling(Duration.ofMillis(20), Duration.ofMillis(500)).withFactor(1.5);

    private final ObjectSource source;
    private volatile KindCatalog kinds;

    /** The target with the kinds that it serves now. */
    public RestoreTarget(ObjectSource source) {
        this.source = source;
        this.kinds = source.kinds();
    }

    /** The target as a source, to read all objects of a kind. */
    public ObjectSource source() {
        return source;
    }

    /** Whether this is a running cluster. */
    public boolean isLive() {
        return source.as(LiveSource.class).isPresent();
    }

    /**
     * The client of the running cluster.
     *
     * @throws IllegalStateException if this is none
     */
    public ApiClient client() {
        return live().client();
    }

    private LiveSource live() {
        return source.as(LiveSource.class)
                .orElseThrow(() -> new IllegalStateException("the target is no running cluster"));
    }

    /** The kind as it is served now, at its preferred version; empty if it is not. */
    public Optional<ResourceKind> kind(GroupKind kind) {
        return kinds.find(kind);
    }

    /** The kinds that are served now. */
    public KindCatalog kinds() {
        return kinds;
    }

    /**
     * Asks the server whether it serves a new kind by now. Only the kind's group and version are read, which is quick.
     *
     * @throws dev.jangada.problem.Problem if the server does not answer
     */
    public boolean discover(ResourceKind kind) {
        Optional<ResourceKind> served = live().discover(kind.group(), kind.version()).stream()
                .filter(each -> each.groupKind().equals(kind.groupKind()))
                .findFirst();
        served.ifPresent(each -> kinds = new KindCatalog(
                source.provenance().source(),
                Stream.concat(kinds.all().stream(), Stream.of(each)).toList()));
        return served.isPresent();
    }

    /**
     * One object, or empty if there is none.
     *
     * @throws dev.jangada.problem.Problem if the target does not answer, or refuses
     */
    public Optional<KubeObject> get(ResourceKind kind, String namespace, String name) {
        return source.get(kind, namespace, name);
    }

    /**
     * One object of the running cluster, or empty if there is none. For callers that continue with other objects if the server refuses.
     *
     * @throws ApiStatusException if the server refuses
     * @throws dev.jangada.problem.Problem if it does not answer
     */
    public Optional<KubeObject> find(ResourceKind kind, String namespace, String name) throws ApiStatusException {
        String path = ResourcePath.object(kind, namespace, name);
        try {
            return Optional.of(KubeObject.of(client().fetch(path, ApiClient.JSON, RetryMode.READING)));
        } catch (ApiStatusException failure) {
            if (failure.status() == Refusal.NOT_FOUND) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    /** Like {@link #find}, but a list must confirm that the object does not exist. For volumes that must be retained before a deletion. */
    public Optional<KubeObject> findConfirmed(ResourceKind kind, String namespace, String name)
            throws ApiStatusException {
        return find(kind, namespace, name).or(() -> live().getByList(kind, namespace, name));
    }

    /** What identifies this target in a plan. */
    public ClusterIdentity identity() {
        return ClusterIdentity.of(source);
    }

    /**
     * The cluster's own time and resourceVersion, by which objects that were written since can be told from older ones.
     *
     * @return empty if the cluster does not say
     * @throws Problem if it does not answer
     */
    public Optional<RestoreStart> now() {
        String path = kind(RestoredKinds.NAMESPACE)
                        .map(kind -> ResourcePath.collection(kind, ""))
                        .orElse("/version")
                + "?limit=1";
        ApiRetries retries = client().retries();
        while (true) {
            // The time is in the answer's Date header, which a user who may not list namespaces gets too.
            try (ApiResponse response = client().get(path, ApiClient.JSON, false)) {
                return response.date()
                        .map(date -> new RestoreStart(date.truncatedTo(ChronoUnit.SECONDS), revision(response)));
            } catch (IOException e) {
                Problem problem = client().problems().of(e);
                if (!client().problems().isTransient(e) || !retries.waitBeforeRetryWithoutResponse(problem)) {
                    throw problem;
                }
            }
        }
    }

    private static Optional<Long> revision(ApiResponse response) {
        try {
            JsonNode list = Json.mapper().readTree(response.body());
            return RestoreStart.revision(
                    list.path("metadata").path("resourceVersion").asText());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
