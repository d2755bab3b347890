package dev.jangada.restore.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.ResourcePath;
import dev.jangada.kube.cluster.client.ApiRequest;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.target.Refusal;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.RestoreTarget;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Waits for ResourceQuotas that refuse objects because their controller has not counted that kind yet. The controller knows a new kind after
 * half a minute, and counts it at its next full round, up to five minutes later, or when the quota's limits change
 * (resource_quota_controller.go). So quotas that this restore has created are changed and changed back.
 */
final class QuotaWait {

    private static final GroupKind QUOTA = new GroupKind("", "ResourceQuota");
    /** A limit on a resource that does not exist. */
    private static final String DUMMY_LIMIT = "count/none.jangada.dev";

    private static final Duration BETWEEN_CHANGES = Duration.ofSeconds(5);
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(500);

    private static final Duration BETWEEN_POD_CHECKS = Duration.ofSeconds(1);
    private static final int MAX_POD_CHECKS = 30;

    private final RestoreTarget target;
    private final Requests requests;
    private final DriftDetector drift;
    private final Consumer<Reason> listener;
    private final Map<ObjectKey, Waiting> waits = new ConcurrentHashMap<>();

    /** When the wait for a quota began, and when the quota was changed last, by System.nanoTime. */
    private static final class Waiting {

        private final long since = System.nanoTime();
        private long changed = since;

        /** Whether the quota should be changed now; true for only one of several threads. */
        private synchronized boolean isDue() {
            long now = System.nanoTime();
            boolean due = now - changed >= BETWEEN_CHANGES.toNanos();
            changed = due ? now : changed;
            return due;
        }
    }

    /** Waits for quotas of one target; the listener receives which. */
    QuotaWait(RestoreTarget target, Requests requests, DriftDetector drift, Consumer<Reason> listener) {
        this.target = target;
        this.requests = requests;
        this.drift = drift;
        this.listener = listener;
    }

    /**
     * Waits a moment before a refused object is tried again.
     *
     * @param failure the refusal, which names the quota
     * @return why it is not to be tried again; empty if it is
     */
    Optional<Reason> await(String namespace, ApiStatusException failure) {
        var quota =
                new ObjectKey(QUOTA, namespace, Refusal.uncountedQuota(failure).orElse(""));
        Waiting waiting = waits.computeIfAbsent(quota, _ -> new Waiting());
        if (System.nanoTime() - waiting.since > target.client().timeout().toNanos()) {
            return Optional.of(Reason.of(RestoreMessage.QUOTA_NOT_COUNTED, quota.name()));
        }
        if (waiting.isDue()) {
            listener.accept(Reason.of(RestoreMessage.AWAITING_QUOTA, quota.toString()));
            recount(quota);
        }
        Backoff.sleep(BETWEEN_ATTEMPTS);
        return Optional.empty();
    }

    /** Waits until controllers have stopped creating Pods in a namespace, before a quota that would reject some of them is restored. */
    static void awaitPods(RestoreTarget target, String namespace) {
        Selection selection = Selection.ALL.withNamespaces(List.of(Glob.of(namespace)), List.of());
        try {
            long before = -1;
            for (int check = 0; check < MAX_POD_CHECKS; check++) {
                Backoff.sleep(BETWEEN_POD_CHECKS);
                long pods = target.kind(new GroupKind("", "Pod"))
                        .map(kind ->
                                target.source().read(kind, selection, _ -> {}).objects())
                        .orElse(0L);
                if (pods == before) {
                    return;
                }
                before = pods;
            }
        } catch (Problem cannotList) {
            System.getLogger(QuotaWait.class.getName())
                    .log(System.Logger.Level.DEBUG, "Pods in " + namespace, cannotList);
        }
    }

    private void recount(ObjectKey quota) {
        try {
            Optional<ResourceKind> kind = target.kind(QUOTA);
            Optional<KubeObject> live =
                    kind.isEmpty() ? Optional.empty() : target.find(kind.get(), quota.namespace(), quota.name());
            if (live.filter(drift::isCreatedSinceStart).isPresent()) {
                setLimit(kind.orElseThrow(), live.get(), "0");
                setLimit(kind.orElseThrow(), live.get(), null);
            }
        } catch (ApiStatusException failure) {
            // The controller counts at its next full round.
            System.getLogger(QuotaWait.class.getName())
                    .log(System.Logger.Level.DEBUG, "{0}: {1}", quota, failure.getMessage());
        }
    }

    private void setLimit(ResourceKind kind, KubeObject quota, @Nullable String limit) throws ApiStatusException {
        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("uid", quota.uid());
        patch.putObject("spec").putObject("hard").put(DUMMY_LIMIT, limit);
        var _ = requests.sendIdempotent(ApiRequest.of(
                "PATCH",
                ResourcePath.object(kind, quota.namespace(), quota.name()) + Requests.QUERY,
                ApiRequest.MERGE_PATCH,
                Json.bytes(patch)));
    }
}
