package dev.jangada.volumes.exec;

import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.ExecResult;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A command from Velero's annotations. Source of names and defaults: Velero, internal/hook/item_hook_handler.go.
 *
 * @param annotation the key of the annotation with the command
 * @param required whether {@code on-error} is {@code Fail}
 */
record Hook(String annotation, Container container, List<String> command, Duration timeout, boolean required) {

    static final String PRE_PREFIX = "pre.hook.backup.velero.io/";
    static final String POST_PREFIX = "post.hook.backup.velero.io/";
    static final String RESTORE_PREFIX = "post.hook.restore.velero.io/";

    /** The old spelling of {@link #PRE_PREFIX}. */
    private static final String LEGACY_PRE_PREFIX = "hook.backup.velero.io/";

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration MAX_TIMEOUT = Duration.ofDays(7);
    private static final Pattern DURATION_PART = Pattern.compile("(\\d*\\.?\\d+) ?(ms|s|min|m|h|$) ?");
    private static final Map<String, Integer> MILLIS_PER_UNIT =
            Map.of("ms", 1, "", 1000, "s", 1000, "m", 60_000, "min", 60_000, "h", 3_600_000);

    /**
     * Reads a hook.
     *
     * @param prefix {@link #PRE_PREFIX}, {@link #POST_PREFIX} or {@link #RESTORE_PREFIX}
     * @throws Problem if an annotation is invalid
     */
    static Optional<Hook> of(AnnotatedPod pod, String prefix) {
        String key = prefix + "command";
        if (pod.annotation(key).isEmpty()) {
            return prefix.equals(PRE_PREFIX) ? of(pod, LEGACY_PRE_PREFIX) : Optional.empty();
        }
        boolean restore = prefix.equals(RESTORE_PREFIX);
        String onError = pod.annotation(prefix + "on-error");
        return Optional.of(new Hook(
                key,
                pod.container(prefix + "container"),
                CommandLine.ofHook(pod.annotation(key))
                        .orElseThrow(() -> pod.invalid(key, AnnotationMessage.ANNOTATION_INVALID_HOOK, "")),
                duration(pod.annotation(prefix + (restore ? "exec-timeout" : "timeout")))
                        .orElse(DEFAULT_TIMEOUT),
                restore ? onError.equalsIgnoreCase("Fail") : !onError.equalsIgnoreCase("Continue")));
    }

    /** A duration as Go writes it, or a number of seconds. Empty for other values, which Velero ignores too. */
    static Optional<Duration> duration(String value) {
        var part = DURATION_PART.matcher(value.toLowerCase(Locale.ROOT));
        double millis = 0;
        for (int at = 0; at < value.length(); at = part.end()) {
            if (!part.region(at, value.length()).lookingAt()) {
                return Optional.empty();
            }
            millis += Double.parseDouble(part.group(1)) * MILLIS_PER_UNIT.getOrDefault(part.group(2), 0);
        }
        return Optional.of(Duration.ofMillis((long) Math.min(millis, (double) MAX_TIMEOUT.toMillis())))
                .filter(Duration::isPositive);
    }

    /** The line for a plan. It omits the arguments, which can contain passwords. */
    LocalizedMessage description(AnnotationMessage message) {
        return LocalizedMessage.of(message, container.podName(), command.getFirst(), container.name());
    }

    /**
     * Runs the hook.
     *
     * @return why it failed, if it has ended
     * @throws Problem if it is unknown whether it ran to its end
     */
    Optional<LocalizedMessage> run(PodExec exec) {
        ExecResult result = exec.run(container, command, timeout);
        return result.succeeded()
                ? Optional.empty()
                : Optional.of(LocalizedMessage.of(
                        HookWarning.HOOK_FAILED, container.podName(), annotation, ExecFailure.reason(result)));
    }

    /** Like {@link #run}, with every failure as the result. */
    Optional<LocalizedMessage> attempt(PodExec exec) {
        return attempt(exec, () -> {});
    }

    /** The same, and calls {@code ended} if the command is known to have ended. */
    Optional<LocalizedMessage> attempt(PodExec exec, Runnable ended) {
        try {
            Optional<LocalizedMessage> failure = run(exec);
            ended.run();
            return failure;
        } catch (Problem unknown) {
            return Optional.of(LocalizedMessage.of(HookWarning.HOOK_FAILED, container.podName(), annotation, unknown));
        }
    }
}
