package dev.jangada.kube.cluster.exec;

import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.ResourcePath;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.cluster.client.RetryMode;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Reads the logs of containers, through the API server. */
public final class PodLog {

    /** Databases print hundreds of lines of stack traces and pages after the reason for a crash. */
    private static final int MAX_TAIL_LINES = 1000;

    private static final int MAX_BYTES = 4 << 20;

    private PodLog() {}

    /** The end of a log; empty if the account may not read it, or the kubelet does not have it. */
    public static Optional<String> tail(LiveSource cluster, Container container) {
        String path = "/api/v1/namespaces/%s/pods/%s/log?container=%s&tailLines=%s&limitBytes=%s"
                .formatted(
                        ResourcePath.encoded(container.namespace()),
                        ResourcePath.encoded(container.pod()),
                        ResourcePath.encoded(container.name()),
                        MAX_TAIL_LINES,
                        MAX_BYTES);
        try {
            return Optional.of(new String(cluster.client().fetch(path, "*/*", RetryMode.ONCE), StandardCharsets.UTF_8));
        } catch (ApiStatusException refused) {
            return Optional.empty();
        }
    }
}
