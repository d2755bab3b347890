package dev.jangada.restore.target;

import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiRequest;
import dev.jangada.kube.cluster.client.ApiResponse;
import dev.jangada.kube.cluster.client.ApiRetries;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.cluster.client.RetryMode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends writes to the API server until each is accepted or refused, also if answers are lost, the server is overloaded, or an admission
 * webhook is down for a moment. Safe for use by several threads.
 */
public final class Requests {

    /** The field manager under which the server records what Jangada writes. */
    public static final String FIELD_MANAGER = "jangada";

    /** The beginning of every write's query, which names {@link #FIELD_MANAGER}. */
    public static final String QUERY = "?fieldManager=" + FIELD_MANAGER;

    /** A webhook that is down fails all objects, and restoring more of them does not bring it up. */
    private static final Duration WEBHOOK_TIMEOUT = Duration.ofSeconds(3);

    private final ApiClient client;
    private final Throttle throttle;
    /** Failures that did not pass although their retries were used up; later requests do not wait for the same again. */
    private final Set<String> permanent = ConcurrentHashMap.newKeySet();

    /** Requests to one server; the throttle learns from its answers. */
    public Requests(ApiClient client, Throttle throttle) {
        this.client = client;
        this.throttle = throttle;
    }

    /**
     * The server's answer to a write that it accepted.
     *
     * @param object the object as the server has it now, perhaps only its metadata
     * @param warnings the server's warnings
     */
    public record Accepted(KubeObject object, List<String> warnings) {}

    /** Finds out whether a write was done whose answer was lost. */
    @FunctionalInterface
    public interface LostResponseCheck {

        /** The object as the write has made it; empty if the write was not done. */
        Optional<KubeObject> find() throws ApiStatusException;
    }

    /**
     * Sends a request that can safely be repeated.
     *
     * @throws ApiStatusException if the server refuses it
     * @throws Problem if the server does not answer
     */
    public Accepted sendIdempotent(ApiRequest request) throws ApiStatusException {
        return sendNonIdempotent(request, Optional::empty);
    }

    /**
     * Sends a request that must not be done twice. If an answer was lost, it is sent again only if the check does not find that it was
     * done.
     *
     * @throws ApiStatusException if the server refuses it
     * @throws Problem if the server does not answer, or is unavailable for too long
     */
    public Accepted sendNonIdempotent(ApiRequest request, LostResponseCheck check) throws ApiStatusException {
        return send(request.withinSizeLimit(), check);
    }

    private Accepted send(ApiRequest request, LostResponseCheck check) throws ApiStatusException {
        ApiRetries retries = client.retries();
        ApiRetries webhookRetries = client.retries(WEBHOOK_TIMEOUT);
        boolean mayBeDone = false;
        while (true) {
            try (ApiResponse response = client.send(request)) {
                if (response.ok()) {
                    throttle.onAccepted();
                    return new Accepted(KubeObject.of(response.body().readAllBytes()), response.warnings());
                }
                ApiStatusException failure = response.failure();
                if (failure.status() == Refusal.TOO_MANY_REQUESTS) {
                    throttle.onTooManyRequests();
                } else {
                    // A server that ran out of time may have done it all the same.
                    boolean undecided = failure.isTransient() && !Refusal.isOfWebhook(failure);
                    mayBeDone |= undecided;
                    boolean maybeOurs = failure.status() == Refusal.NOT_FOUND || failure.status() == Refusal.CONFLICT;
                    if (mayBeDone && (maybeOurs || undecided)) {
                        Optional<KubeObject> done = check.find();
                        if (done.isPresent()) {
                            return new Accepted(done.get(), List.of());
                        }
                    }
                }
                waitForRetry(request, failure, Refusal.isOfWebhook(failure) ? webhookRetries : retries);
            } catch (IOException e) {
                Problem problem = client.problems().of(e);
                if (!client.problems().isTransient(e) || !retries.waitBeforeRetryWithoutResponse(problem)) {
                    throw problem;
                }
                if (!(e instanceof ConnectException)) {
                    mayBeDone = true;
                    Optional<KubeObject> done = check.find();
                    if (done.isPresent()) {
                        return new Accepted(done.get(), List.of());
                    }
                }
            }
        }
    }

    /** Waits before a refused request is sent again; throws if that is of no use. */
    private void waitForRetry(ApiRequest request, ApiStatusException failure, ApiRetries retries)
            throws ApiStatusException {
        if (!Refusal.passes(failure) || permanent.contains(failure.getMessage())) {
            throw failure;
        }
        Problem problem = client.problems().of(failure, request);
        if (retries.waitBeforeRetry(failure, problem)) {
            return;
        }
        if (failure.isTransient() && !isServerReady()) {
            throw problem;
        }
        permanent.add(failure.getMessage());
        throw failure;
    }

    /** Whether only one kind or object is in trouble, and not the whole server. */
    private boolean isServerReady() {
        try {
            var _ = client.fetch("/readyz", ApiClient.ANY, RetryMode.ONCE);
            return true;
        } catch (ApiStatusException e) {
            // A server that refuses this user works.
            return !e.isTransient();
        } catch (Problem e) {
            return false;
        }
    }
}
