package dev.jangada.volumes.exec;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Runs Velero's post-restore hooks in the Pods that use restored volumes. */
public final class RestoreHooks {

    private static final String INIT_IMAGE = "init.hook.restore.velero.io/container-image";

    /** How long to wait for a Pod, unless it has {@code wait-timeout}. Velero waits without a limit. */
    private static final Duration DEFAULT_WAIT_TIMEOUT = Duration.ofMinutes(10);

    private static final Backoff POLLING_BACKOFF = Backoff.doubling(Duration.ofMillis(200), Duration.ofSeconds(3));

    private RestoreHooks() {}

    /**
     * What a restore would do with the hooks of a Pod.
     *
     * @param hook the line for the hook that would run
     * @param warnings why others would not
     */
    public record Plan(Optional<LocalizedMessage> hook, List<LocalizedMessage> warnings) {}

    /**
     * A hook that failed or did not run.
     *
     * @param required whether the restore is partial because of it ({@code on-error: Fail})
     */
    public record Failure(LocalizedMessage reason, boolean required) {}

    /**
     * Describes the hooks of a Pod, or of a workload's Pod template.
     *
     * @param allowed whether the settings allow hooks
     */
    public static Plan plan(KubeObject object, boolean allowed) {
        AnnotatedPod pod = AnnotatedPod.of(object);
        var warnings = new ArrayList<LocalizedMessage>();
        if (!pod.annotation(INIT_IMAGE).isEmpty()) {
            warnings.add(LocalizedMessage.of(
                    allowed ? HookWarning.HOOK_INIT_UNSUPPORTED : HookWarning.HOOKS_NOT_ALLOWED, pod.toString()));
        }
        try {
            Optional<Hook> hook = Hook.of(pod, Hook.RESTORE_PREFIX);
            if (allowed) {
                return new Plan(hook.map(each -> each.description(AnnotationMessage.HOOK_RESTORE)), warnings);
            }
            hook.ifPresent(_ -> warnings.add(LocalizedMessage.of(HookWarning.HOOKS_NOT_ALLOWED, pod.toString())));
        } catch (Problem invalid) {
            warnings.add(
                    allowed
                            ? LocalizedMessage.of(HookWarning.RESTORE_HOOK_INVALID, invalid.localized())
                            : LocalizedMessage.of(HookWarning.HOOKS_NOT_ALLOWED, pod.toString()));
        }
        return new Plan(Optional.empty(), warnings);
    }

    /**
     * Waits for the Pods that use restored PVCs, and runs the hook of each once. Call it only if the settings allow hooks.
     *
     * @param claims the PVCs for which {@link #plan} announced a hook; each is waited for until a Pod uses it
     * @throws Problem if the Pods cannot be listed
     */
    public static List<Failure> run(LiveSource cluster, String namespace, Set<String> claims) {
        var failures = new ArrayList<Failure>();
        var unused = new TreeSet<>(claims);
        var handled = new HashSet<String>();
        Backoff.Pauses pauses = POLLING_BACKOFF.start();
        while (true) {
            // Taken before the list, so that the time in other hooks does not expire a Pod that was not looked at
            // again.
            Duration waited = pauses.elapsed();
            boolean waiting = false;
            for (AnnotatedPod pod : users(cluster, namespace, claims)) {
                pod.claims().forEach(unused::remove);
                if (handled.contains(pod.name())) {
                    continue;
                }
                if (handle(cluster, pod, waited, failures)) {
                    handled.add(pod.name());
                } else {
                    waiting = true;
                }
            }
            if (!waiting && (unused.isEmpty() || waited.compareTo(DEFAULT_WAIT_TIMEOUT) > 0)) {
                unused.forEach(claim -> failures.add(
                        new Failure(LocalizedMessage.of(HookWarning.HOOK_WITHOUT_POD, namespace + "/" + claim), true)));
                return failures;
            }
            pauses.sleep(pauses.next());
        }
    }

    private static List<AnnotatedPod> users(LiveSource cluster, String namespace, Set<String> claims) {
        var pods = new ArrayList<AnnotatedPod>();
        Selection selection = Selection.ALL.withNamespaces(List.of(Glob.of(namespace)), List.of());
        var _ = cluster.read(AnnotatedPod.kind(cluster, "Pod"), selection, object -> {
            AnnotatedPod pod = AnnotatedPod.of(object);
            // Helper Pods and finished Jobs use the PVC too, but have no hook or never run again.
            if (!pod.isTerminating()
                    && !pod.tree().at("/status/phase").asText().matches("Succeeded|Failed")
                    && !pod.annotation(Hook.RESTORE_PREFIX + "command").isEmpty()
                    && !Collections.disjoint(pod.claims(), claims)) {
                pods.add(pod);
            }
        });
        return pods;
    }

    /** Runs the hook of a Pod or gives up on it; returns false if its container is still waited for. */
    private static boolean handle(LiveSource cluster, AnnotatedPod pod, Duration waited, List<Failure> failures) {
        Hook hook;
        try {
            hook = Hook.of(pod, Hook.RESTORE_PREFIX).orElseThrow();
        } catch (Problem invalid) {
            failures.add(new Failure(LocalizedMessage.of(HookWarning.RESTORE_HOOK_INVALID, invalid.localized()), true));
            return true;
        }
        JsonNode status = pod.status(hook.container());
        boolean needsReady =
                pod.annotation(Hook.RESTORE_PREFIX + "wait-for-ready").matches("(?i)true|t|1");
        if (status.path("state").has("running")
                && (!needsReady || status.path("ready").asBoolean())) {
            hook.attempt(PodExec.of(cluster)).ifPresent(reason -> failures.add(new Failure(reason, hook.required())));
            return true;
        }
        Duration limit = Hook.duration(pod.annotation(Hook.RESTORE_PREFIX + "wait-timeout"))
                .orElse(DEFAULT_WAIT_TIMEOUT);
        if (waited.compareTo(limit) <= 0) {
            return false;
        }
        failures.add(new Failure(
                LocalizedMessage.of(HookWarning.HOOK_WAIT_TIMED_OUT, pod.toString(), limit.toSeconds()),
                hook.required()));
        return true;
    }
}
