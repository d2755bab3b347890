package dev.jangada.kube.cluster;

import dev.jangada.kube.cluster.client.ClientMessage;
import dev.jangada.problem.Problem;

/** Recognises the problems of the API client for other modules, which must not use its package. */
public final class ApiErrors {

    private ApiErrors() {}

    /** Whether the user lacks a permission. */
    public static boolean isForbidden(Problem problem) {
        return problem.is(ClientMessage.FORBIDDEN);
    }

    /** Whether no response came in time. */
    public static boolean isTimeout(Problem problem) {
        return problem.is(ClientMessage.TIMED_OUT);
    }

    /** Whether the credentials could not be obtained, were rejected, or lack a permission. */
    public static boolean isAboutCredentials(Problem problem) {
        return problem.is(
                ClientMessage.UNAUTHENTICATED,
                ClientMessage.FORBIDDEN,
                ClientMessage.BAD_CREDENTIALS,
                ClientMessage.CREDENTIAL_PLUGIN_FAILED,
                ClientMessage.PLUGIN_NOT_ALLOWED);
    }

    /** Whether there is no kubeconfig, or only one without contexts. */
    public static boolean isWithoutContexts(Problem problem) {
        return problem.is(ClientMessage.NO_KUBECONFIG, ClientMessage.EMPTY_KUBECONFIG, ClientMessage.NO_CONTEXTS);
    }
}
