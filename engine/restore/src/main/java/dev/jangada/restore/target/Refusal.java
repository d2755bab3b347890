package dev.jangada.restore.target;

import dev.jangada.kube.cluster.client.ApiStatusException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells refusals of the API server apart that have the same status code, by their messages. */
public final class Refusal {

    /** The user lacks a right, or an admission plugin refuses the object. */
    public static final int FORBIDDEN = 403;

    /** The object, or its kind, does not exist. */
    public static final int NOT_FOUND = 404;

    /** The object exists already, or has been changed meanwhile. */
    public static final int CONFLICT = 409;

    /** The object is not valid. */
    public static final int INVALID = 422;

    /** The server is overloaded. */
    static final int TOO_MANY_REQUESTS = 429;

    private static final Pattern UNCOUNTED_QUOTA = Pattern.compile("status unknown for quota: ([^, ]+)");

    private Refusal() {}

    /** Whether the server could not reach an admission webhook. */
    public static boolean isOfWebhook(ApiStatusException failure) {
        return failure.getMessage().contains("failed calling webhook");
    }

    /** Whether a retry may succeed. Ports and addresses that are in use are refused with status 500, but stay in use. */
    static boolean passes(ApiStatusException failure) {
        return failure.isTransient()
                && !failure.getMessage().contains("provided port is already allocated")
                && !failure.getMessage().contains("range is full");
    }

    /** Whether the object's namespace is being deleted. */
    static boolean isOfTermination(ApiStatusException failure) {
        return failure.status() == FORBIDDEN && failure.getMessage().contains("because it is being terminated");
    }

    /** Whether two requests updated a ResourceQuota's status at the same time; the object itself has no conflict. */
    public static boolean isOfQuotaUpdate(ApiStatusException failure) {
        return failure.status() == CONFLICT && failure.getMessage().contains("on resourcequotas ");
    }

    /** The ResourceQuota that refuses an object because its controller has not counted that kind yet; empty if that is not the reason. */
    public static Optional<String> uncountedQuota(ApiStatusException failure) {
        return Optional.of(UNCOUNTED_QUOTA.matcher(failure.getMessage()))
                .filter(quota -> failure.status() == FORBIDDEN && quota.find())
                .map(quota -> quota.group(1));
    }

    /** Whether a Pod is refused because its namespace has no default ServiceAccount yet. */
    public static boolean isOfDefaultServiceAccount(ApiStatusException failure) {
        return failure.status() == FORBIDDEN && failure.getMessage().contains("serviceaccount \"default\" not found");
    }

    /** Whether the kind is not served, rather than the object missing. */
    public static boolean isOfUnservedKind(ApiStatusException failure) {
        return failure.status() == NOT_FOUND
                && (failure.getMessage().contains("could not find the requested resource")
                        || failure.getMessage().contains("page not found"));
    }

    /** Whether a dry run says nothing about the real write: a webhook has side effects, or a quota has not counted yet. */
    public static boolean isOfDryRunOnly(ApiStatusException failure) {
        return failure.getMessage().contains("does not support dry run")
                || uncountedQuota(failure).isPresent();
    }
}
