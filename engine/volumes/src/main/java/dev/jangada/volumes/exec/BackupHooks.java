package dev.jangada.volumes.exec;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.Pods;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Runs the pre and post hooks of Pods around the reading of a volume. A post hook is written to a journal before its pre hook starts, so
 * that it runs after a failure, an interrupt, or in the next run after a kill.
 *
 * <p>Several threads can use one instance. The caller ensures that only one process uses the journal at a time.
 */
public final class BackupHooks {

    private final LiveSource cluster;
    private final PodExec exec;
    private final boolean allowed;
    private final Path journal;
    private final Function<String, ConnectedHost> nodes;

    /** The UIDs of the Pods that are between their hooks. */
    private final Set<String> busy = new HashSet<>();

    /**
     * Prepares the hooks of one run.
     *
     * @param allowed whether the settings allow hooks
     * @param journal a directory for this class alone; created when it is needed
     * @param nodes returns the host of a node as root, or throws a {@link Problem}; only used for hooks that freeze
     */
    public BackupHooks(LiveSource cluster, boolean allowed, Path journal, Function<String, ConnectedHost> nodes) {
        this.cluster = cluster;
        this.exec = PodExec.of(cluster);
        this.allowed = allowed;
        this.journal = journal;
        this.nodes = nodes;
    }

    /**
     * What a backup would do with the hooks of a volume's Pods.
     *
     * @param hooks a line for each hook that would run
     * @param warnings why others would not
     */
    public record Plan(List<LocalizedMessage> hooks, List<LocalizedMessage> warnings) {}

    private record PodHooks(AnnotatedPod pod, Optional<Hook> pre, Optional<Hook> post) {}

    /** Describes the hooks of the Pods that use a volume, without running them. */
    public static Plan plan(List<KubeObject> pods, boolean allowed) {
        var hooks = new ArrayList<LocalizedMessage>();
        var warnings = new ArrayList<LocalizedMessage>();
        for (PodHooks each : read(pods, allowed, warnings::add)) {
            each.pre().ifPresent(hook -> hooks.add(hook.description(AnnotationMessage.HOOK_PRE)));
            each.post().ifPresent(hook -> hooks.add(hook.description(AnnotationMessage.HOOK_POST)));
        }
        return new Plan(hooks, warnings);
    }

    private static List<PodHooks> read(List<KubeObject> pods, boolean allowed, Consumer<LocalizedMessage> warnings) {
        var found = new ArrayList<PodHooks>();
        for (AnnotatedPod pod : pods.stream()
                .map(AnnotatedPod::of)
                .filter(AnnotatedPod::isRunning)
                .toList()) {
            PodHooks hooks;
            try {
                hooks = new PodHooks(pod, Hook.of(pod, Hook.PRE_PREFIX), Hook.of(pod, Hook.POST_PREFIX));
            } catch (Problem invalid) {
                warnings.accept(
                        allowed
                                ? LocalizedMessage.of(HookWarning.HOOK_INVALID, invalid.localized())
                                : LocalizedMessage.of(HookWarning.HOOKS_NOT_ALLOWED, pod.toString()));
                continue;
            }
            try {
                if (hooks.pre().isEmpty() && hooks.post().isEmpty()) {
                    continue;
                }
                if (allowed) {
                    hooks.pre().ifPresent(pre -> Freeze.claims(pod, pre));
                    found.add(hooks);
                } else {
                    warnings.accept(LocalizedMessage.of(HookWarning.HOOKS_NOT_ALLOWED, pod.toString()));
                }
            } catch (Problem refused) {
                warnings.accept(skipped(refused));
            }
        }
        return found;
    }

    private static LocalizedMessage skipped(Problem reason) {
        return LocalizedMessage.of(HookWarning.HOOKS_SKIPPED, reason.localized());
    }

    /** Whether a journal has post hooks, of a run in progress or of an earlier one. */
    public static boolean hasPending(Path journal) {
        return !PendingHook.files(journal).isEmpty();
    }

    /**
     * The Pods of the post hooks in a journal, as NAMESPACE/NAME.
     *
     * @param clusterUid only those of this cluster
     */
    public static List<String> pendingPods(Path journal, Optional<String> clusterUid) {
        return PendingHook.files(journal).stream()
                .map(PendingHook::read)
                .filter(pending -> clusterUid.map(pending.cluster()::equals).orElse(true))
                .map(pending -> pending.hook().container().podName())
                .sorted()
                .toList();
    }

    /** {@link #finishPending(Consumer)} for a run without volumes. */
    public static void finishPending(LiveSource cluster, Path journal, Consumer<LocalizedMessage> warnings) {
        new BackupHooks(cluster, false, journal, node -> {
                    throw new IllegalStateException("only a pre hook needs " + node);
                })
                .finishPending(warnings);
    }

    /**
     * Runs the post hooks that an earlier run did not finish, even if hooks are no longer allowed. Call it before the first {@link #begin}.
     *
     * @param warnings receives the outcome of each
     */
    public void finishPending(Consumer<LocalizedMessage> warnings) {
        for (Path file : PendingHook.files(journal)) {
            try {
                PendingHook pending = PendingHook.read(file);
                if (pending.cluster().equals(clusterUid())) {
                    finishEarlier(pending, warnings);
                }
            } catch (Problem failed) {
                warnings.accept(failed.localized());
            }
        }
    }

    private void finishEarlier(PendingHook pending, Consumer<LocalizedMessage> warnings) {
        Container container = pending.hook().container();
        ResourceKind pods = AnnotatedPod.kind(cluster, "Pod");
        Predicate<KubeObject> needsHook =
                pod -> pod.uid().equals(pending.pod()) && !AnnotatedPod.of(pod).hasEnded();
        // Dropping the hook can leave the application locked and ends the alarm, so two answers must agree.
        if (cluster.get(pods, container.namespace(), container.pod())
                        .filter(needsHook)
                        .isEmpty()
                && cluster.getByList(pods, container.namespace(), container.pod())
                        .filter(needsHook)
                        .isEmpty()) {
            pending.delete();
        } else if (finish(pending, false, warnings)) {
            warnings.accept(LocalizedMessage.of(HookWarning.HOOK_RAN_LATE, container.podName()));
        }
    }

    /** The Pod, unless it has stopped or another one has its name. */
    private Optional<KubeObject> current(String namespace, String name, String uid) {
        return cluster.get(AnnotatedPod.kind(cluster, "Pod"), namespace, name)
                .filter(pod -> pod.uid().equals(uid) && AnnotatedPod.of(pod).isRunning());
    }

    /**
     * Runs a post hook, and returns whether it succeeded. It stays in the journal unless it is known to have ended.
     *
     * @param repeat whether the next run must run it again in any case
     */
    private boolean finish(PendingHook pending, boolean repeat, Consumer<LocalizedMessage> warnings) {
        Optional<LocalizedMessage> failure;
        try {
            failure = pending.hook().run(exec);
        } catch (Problem unknown) {
            warnings.accept(LocalizedMessage.of(
                    HookWarning.HOOK_PENDING, pending.hook().container().podName(), unknown.localized()));
            return false;
        }
        failure.ifPresent(reason -> warnings.accept(LocalizedMessage.of(HookWarning.HOOK_POST_FAILED, reason)));
        if (!repeat) {
            pending.delete();
        }
        return failure.isEmpty();
    }

    private String clusterUid() {
        return cluster.provenance().clusterUid().orElse("");
    }

    /**
     * Runs the pre hooks of the Pods that use a volume. Waits while another thread is between the hooks of one of them.
     *
     * @param warnings receives the hooks that were skipped or have failed, also while the result is closed
     * @return runs the post hooks when it is closed
     * @throws Problem if a pre hook with {@code on-error: Fail} fails; the post hooks have run then
     */
    public Running begin(List<KubeObject> pods, Consumer<LocalizedMessage> warnings) {
        List<PodHooks> all = read(pods, allowed, warnings);
        var running = new Running(all.stream().map(each -> each.pod().uid()).toList(), warnings);
        reserve(running.uids);
        try {
            all.forEach(running::begin);
            return running;
        } catch (RuntimeException | Error e) {
            running.close();
            throw e;
        }
    }

    private synchronized void reserve(List<String> uids) {
        try {
            while (!Collections.disjoint(busy, uids)) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while waiting for the hooks of another volume");
        }
        busy.addAll(uids);
    }

    private synchronized void release(List<String> uids) {
        uids.forEach(busy::remove);
        notifyAll();
    }

    /** The time between the pre and the post hooks. */
    public final class Running implements AutoCloseable {

        private final List<String> uids;
        private final Consumer<LocalizedMessage> warnings;
        private final Deque<Runnable> afterwards = new ArrayDeque<>();

        /** The UIDs of the Pods whose pre hook was not seen to end. It can still freeze or lock something after the post hook. */
        private final Set<String> unfinished = new HashSet<>();

        private boolean begun;
        private boolean failed;
        private boolean closed;

        private Running(List<String> uids, Consumer<LocalizedMessage> warnings) {
            this.uids = uids;
            this.warnings = warnings;
        }

        /** Whether the volume is read with hooks: it has some, and no pre hook failed or was refused. */
        public boolean withHooks() {
            return begun && !failed;
        }

        private void begin(PodHooks hooks) {
            AnnotatedPod pod = hooks.pod();
            try {
                // The list of Pods may be hours old, and a StatefulSet reuses names.
                if (current(pod.namespace(), pod.name(), pod.uid()).isEmpty()) {
                    throw new Problem(ExitCode.FAILED, AnnotationMessage.HOOK_POD_GONE, pod.toString());
                }
                hooks.pre().filter(Freeze::isIn).ifPresent(pre -> guard(pod, pre));
            } catch (Problem refused) {
                failed = true;
                warnings.accept(skipped(refused));
                return;
            }
            hooks.post()
                    .map(post -> PendingHook.create(journal, clusterUid(), pod.uid(), post))
                    .ifPresent(pending -> afterwards.push(() -> finish(
                            pending,
                            unfinished.contains(pod.uid()),
                            failure -> warnings.accept(unlessGone(pod, failure)))));
            begun = true;
            hooks.pre().ifPresent(pre -> runPreHook(pod, pre));
        }

        /** A Pod that was evicted meanwhile holds no lock. */
        private LocalizedMessage unlessGone(AnnotatedPod pod, LocalizedMessage failure) {
            try {
                return current(pod.namespace(), pod.name(), pod.uid())
                                .filter(now -> Pods.isRunning(now.tree()))
                                .isPresent()
                        ? failure
                        : skipped(new Problem(ExitCode.FAILED, AnnotationMessage.HOOK_POD_GONE, pod.toString()));
            } catch (Problem unknown) {
                return failure;
            }
        }

        private void runPreHook(AnnotatedPod pod, Hook pre) {
            unfinished.add(pod.uid());
            pre.attempt(exec, () -> unfinished.remove(pod.uid())).ifPresent(failure -> {
                if (pre.required()) {
                    throw new Problem(ExitCode.FAILED, AnnotationMessage.HOOK_PRE_FAILED, failure);
                }
                failed = true;
                warnings.accept(failure);
            });
        }

        private void guard(AnnotatedPod pod, Hook pre) {
            ConnectedHost node = nodes.apply(pod.tree().at("/spec/nodeName").asText());
            Freeze freeze = Freeze.of(
                    pod,
                    pre,
                    node,
                    claim -> cluster.get(AnnotatedPod.kind(cluster, "PersistentVolumeClaim"), pod.namespace(), claim)
                            .map(found -> found.tree().at("/spec/volumeName").asText())
                            .orElse(""));
            afterwards.push(() -> {
                freeze.thaw();
                if (!unfinished.contains(pod.uid())) {
                    freeze.stopGuards();
                }
            });
            afterwards.push(freeze.startGuards(pre.timeout())::close);
        }

        /** Runs the post hooks, the last Pod's first. Failures become warnings, because the data that was read is valid. */
        @Override
        public void close() {
            if (closed) {
                return;
            }
            closed = true;
            try {
                // An interrupt reaches neither the other thread nor join().
                CompletableFuture.runAsync(this::runPostHooks, Thread::startVirtualThread)
                        .join();
            } finally {
                release(uids);
            }
        }

        private void runPostHooks() {
            for (Runnable step : afterwards) {
                try {
                    step.run();
                } catch (Problem problem) {
                    warnings.accept(problem.localized());
                }
            }
        }
    }
}
