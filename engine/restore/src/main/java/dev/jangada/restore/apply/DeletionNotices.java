package dev.jangada.restore.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiRequest;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.Json;
import dev.jangada.restore.target.Requests;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells the recorder of continuous backup that the deletions in a namespace belong to a restore, so that it raises no alarm. The notice is a
 * Lease, because the recorder sees its key even if values are encrypted, and no restore or comparison includes it. A restore works without
 * the permission to create it. Thread-safe.
 */
public final class DeletionNotices {
    /** The name of the Lease in each namespace that loses objects. */
    public static final String NAME = "jangada-restore";

    /** The name of the Lease for cluster-scoped objects, which is in {@code kube-system}. */
    public static final String CLUSTER_NAME = "jangada-restore-cluster";

    /** The name of the Lease in an empty namespace that is deleted itself. */
    public static final String NAMESPACE_NAME = "jangada-restore-namespace";

    /** How long a Lease counts. A killed restore leaves it behind. */
    public static final Duration LEASE_VALIDITY = Duration.ofMinutes(5);

    private static final System.Logger LOGGER = System.getLogger(DeletionNotices.class.getName());

    private final Requests requests;
    private final Map<String, Instant> created = new ConcurrentHashMap<>();
    private final Set<String> deletedNamespaces = ConcurrentHashMap.newKeySet();

    DeletionNotices(Requests requests) {
        this.requests = requests;
    }

    /** @param namespace empty for a cluster-scoped object */
    void announce(String namespace) {
        created.compute(namespace, (_, last) -> {
            Instant now = Instant.now();
            if (last != null && now.isBefore(last.plus(LEASE_VALIDITY.dividedBy(2)))) {
                return last;
            }
            create(namespace, name(namespace));
            return now;
        });
    }

    /** Announces the deletion of a namespace, which the other Leases never cover. */
    void announceDeletionOf(String namespace) {
        deletedNamespaces.add(namespace);
        create(namespace, NAMESPACE_NAME);
    }

    private void create(String namespace, String name) {
        // The recorder does not read the updates of Leases.
        withdraw(namespace, name);
        ObjectNode lease =
                Json.object().put("apiVersion", "coordination.k8s.io/v1").put("kind", "Lease");
        lease.putObject("metadata").put("name", name);
        send(ApiRequest.of("POST", collection(namespace) + Requests.QUERY, ApiClient.JSON, Json.bytes(lease)));
    }

    private void withdraw(String namespace, String name) {
        send(ApiRequest.of("DELETE", collection(namespace) + "/" + name, ApiClient.JSON, Json.bytes(Json.object())));
    }

    private static String name(String namespace) {
        return namespace.isEmpty() ? CLUSTER_NAME : NAME;
    }

    private static String collection(String namespace) {
        return "/apis/coordination.k8s.io/v1/namespaces/" + (namespace.isEmpty() ? "kube-system" : namespace)
                + "/leases";
    }

    private void send(ApiRequest request) {
        try {
            var _ = requests.sendIdempotent(request);
        } catch (ApiStatusException refused) {
            LOGGER.log(System.Logger.Level.DEBUG, refused.getMessage());
        }
    }

    /** Removes the Leases. */
    void end() {
        created.keySet().forEach(namespace -> withdraw(namespace, name(namespace)));
        deletedNamespaces.forEach(namespace -> withdraw(namespace, NAMESPACE_NAME));
    }
}
