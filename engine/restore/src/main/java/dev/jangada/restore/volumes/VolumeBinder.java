package dev.jangada.restore.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Workers;
import dev.jangada.kube.cluster.ResourcePath;
import dev.jangada.kube.cluster.client.ApiRequest;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.target.Refusal;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.RestoreTarget;
import dev.jangada.restore.target.Throttle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Completes the binding of restored PersistentVolumes and gives them back their reclaim policies, while the restore continues with other
 * objects. The volume controller binds only a few volumes a second, and Pods wait for their claims by themselves.
 *
 * <p>The policy that a volume gets is also in its annotation {@link VolumeBodies#RECLAIM_POLICY}, so a later run can complete it.
 */
public final class VolumeBinder implements AutoCloseable {

    /** Each check lists all volumes, so it must not come too often. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

    private static final Duration MAX_CLOSE_WAIT = Duration.ofSeconds(5);
    /** Shorter waits are not reported. */
    private static final Duration UNREPORTED_WAIT = Duration.ofSeconds(2);

    private final RestoreTarget target;
    private final Requests requests;
    private final Throttle throttle;
    private final Consumer<Reason> listener;
    private final Duration timeout;
    /** Names of volumes that are not bound yet, with the numbers of their entries. */
    private final Map<String, Integer> unbound = new ConcurrentHashMap<>();

    private final Map<Integer, Reason> failures = new ConcurrentHashMap<>();
    private final CountDownLatch allWritten = new CountDownLatch(1);
    private @Nullable Thread worker;
    private volatile @Nullable RuntimeException failure;

    /**
     * A binder without volumes.
     *
     * @param listener receives how many volumes the restore waits for at its end
     * @param timeout how long it waits for the next volume to be bound, when everything else is restored
     */
    public VolumeBinder(
            RestoreTarget target, Requests requests, Throttle throttle, Consumer<Reason> listener, Duration timeout) {
        this.target = target;
        this.requests = requests;
        this.throttle = throttle;
        this.listener = listener;
        this.timeout = timeout;
    }

    /**
     * Adds a volume that was written and names a claim.
     *
     * @param entry the number of its entry in the plan
     */
    public synchronized void add(String volume, int entry) {
        unbound.put(volume, entry);
        if (worker == null) {
            worker = Thread.ofVirtual().name("volumes").start(this::work);
        }
    }

    /**
     * Waits for the remaining volumes, when everything else is restored.
     *
     * @return the entries whose volumes were not bound in time, or did not get their policy
     * @throws CancellationException if the thread is interrupted
     */
    public Map<Integer, Reason> awaitAll() {
        allWritten.countDown();
        Thread working;
        synchronized (this) {
            working = worker;
        }
        if (working != null) {
            try {
                if (!working.join(UNREPORTED_WAIT)) {
                    listener.accept(Reason.of(RestoreMessage.AWAITING_VOLUMES, Integer.toString(unbound.size())));
                    working.join();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CancellationException("interrupted while volumes were bound");
            }
        }
        RuntimeException thrown = failure;
        if (thrown != null) {
            throw thrown;
        }
        return failures;
    }

    private void work() {
        try {
            long progressed = System.nanoTime();
            Duration pause = Duration.ofMillis(20);
            while (true) {
                boolean last = allWritten.getCount() == 0;
                long began = System.nanoTime();
                boolean overdue = last && began - progressed >= timeout.toNanos();
                if (completeBound(last)) {
                    progressed = System.nanoTime();
                } else if (!last) {
                    progressed = began;
                }
                if (last && (unbound.isEmpty() || overdue)) {
                    unbound.values().forEach(entry -> failures.put(entry, Reason.of(RestoreMessage.NOT_BOUND)));
                    return;
                }
                // Most volumes are bound within a moment, and a check of many takes a while itself.
                Duration longer = pause.plus(pause.dividedBy(2)).plusNanos(System.nanoTime() - began);
                pause = longer.compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : longer;
                if (last) {
                    Thread.sleep(pause);
                } else {
                    var _ = allWritten.await(pause.toNanos(), TimeUnit.NANOSECONDS);
                }
            }
        } catch (InterruptedException e) {
            return;
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    /**
     * Checks all volumes that wait, and completes those that are bound.
     *
     * @param last whether no more claims will be created
     * @return whether fewer volumes wait than before
     */
    private boolean completeBound(boolean last) {
        Optional<ResourceKind> kind = target.kind(RestoredKinds.PV);
        // Volumes that are added while the list is read are checked next time.
        var wanted = new HashMap<>(unbound);
        if (kind.isEmpty() || wanted.isEmpty()) {
            return false;
        }
        var bound = new ArrayList<KubeObject>();
        var unclaimed = new ArrayList<String>();
        var existing = new HashSet<String>();
        var _ = target.source().read(kind.get(), only(wanted), volume -> {
            if (!wanted.containsKey(volume.name())) {
                return;
            }
            existing.add(volume.name());
            JsonNode claimRef = volume.tree().path("spec").path("claimRef");
            if (isBoundOrFree(volume)) {
                bound.add(volume);
            } else if (last
                    && claimRef.path("uid").asText("").isEmpty()
                    && VolumeState.findClaim(target, claimRef).isEmpty()) {
                unclaimed.add(volume.name());
            }
        });
        try (var workers = new Workers(throttle)) {
            bound.forEach(volume -> workers.run(() -> {
                completeClaim(volume);
                restorePolicy(kind.get(), volume).ifPresent(reason -> failures.put(wanted.get(volume.name()), reason));
                unbound.remove(volume.name());
            }));
        }
        for (String volume : unclaimed) {
            failures.put(wanted.get(volume), Reason.of(RestoreMessage.NOT_CLAIMED));
            unbound.remove(volume);
        }
        List<String> deleted = wanted.keySet().stream()
                .filter(name -> !existing.contains(name))
                .toList();
        deleted.forEach(unbound::remove);
        return !bound.isEmpty() || !unclaimed.isEmpty() || !deleted.isEmpty();
    }

    private static Selection only(Map<String, ?> names) {
        return names.size() == 1
                ? Selection.ALL.withNames(names.keySet().stream().map(Glob::of).toList(), List.of())
                : Selection.ALL;
    }

    /** Whether the volume controller has bound a volume to the claim that it names, or it names none. Only then is the policy Delete safe. */
    private static boolean isBoundOrFree(KubeObject volume) {
        JsonNode tree = volume.tree();
        JsonNode claimRef = tree.at("/spec/claimRef");
        return claimRef.isMissingNode()
                || (tree.at("/status/phase").asText().equals("Bound")
                        && !claimRef.path("uid").asText("").isEmpty());
    }

    /**
     * Writes the claim's side of the binding, as the volume controller does (bindClaimToVolume): the controller itself comes to a claim that
     * is older than its volume only every 15 seconds.
     */
    private void completeClaim(KubeObject volume) {
        JsonNode claimRef = volume.tree().path("spec").path("claimRef");
        Optional<ResourceKind> claims = target.kind(RestoredKinds.PVC);
        if (claims.isEmpty() || claimRef.path("uid").asText("").isEmpty()) {
            return;
        }
        ObjectNode patch = Json.object();
        patch.putObject("metadata")
                .put("uid", claimRef.path("uid").asText())
                .putObject("annotations")
                .put(VolumeBodies.BIND_COMPLETED, "yes");
        patch.putObject("spec").put("volumeName", volume.name());
        try {
            var _ = requests.sendIdempotent(ApiRequest.of(
                    "PATCH",
                    ResourcePath.object(
                                    claims.get(),
                                    claimRef.path("namespace").asText(),
                                    claimRef.path("name").asText())
                            + Requests.QUERY,
                    ApiRequest.MERGE_PATCH,
                    Json.bytes(patch)));
        } catch (ApiStatusException failure) {
            // The controller does it at its next round.
            System.getLogger(VolumeBinder.class.getName())
                    .log(System.Logger.Level.DEBUG, "claim of {0}: {1}", volume.name(), failure.getMessage());
        }
    }

    private Optional<Reason> restorePolicy(ResourceKind kind, KubeObject volume) {
        String policy = VolumeBodies.deferredPolicy(volume);
        if (policy.isEmpty() || VolumeBodies.isRetainedForDeletion(volume)) {
            return Optional.empty();
        }
        if (!isBoundOrFree(volume)) {
            return Optional.of(Reason.of(RestoreMessage.NOT_BOUND));
        }
        try {
            var _ = requests.sendNonIdempotent(
                    ApiRequest.of(
                            "PATCH",
                            ResourcePath.object(kind, "", volume.name()) + Requests.QUERY,
                            ApiRequest.MERGE_PATCH,
                            Json.bytes(VolumeBodies.policyPatch(volume, policy))),
                    () -> target.find(kind, "", volume.name())
                            .filter(now -> VolumeBodies.deferredPolicy(now).isEmpty()));
            return Optional.empty();
        } catch (ApiStatusException failure) {
            return failure.status() == Refusal.CONFLICT
                    ? restorePolicyOfNewVersion(kind, volume)
                    : Optional.of(Reason.of(RestoreMessage.REFUSED, failure.getMessage()));
        }
    }

    /** Tries again if someone, such as the volume controller, has changed the volume meanwhile. */
    private Optional<Reason> restorePolicyOfNewVersion(ResourceKind kind, KubeObject volume) {
        return target.get(kind, "", volume.name())
                .filter(now -> !now.resourceVersion().equals(volume.resourceVersion()))
                .flatMap(now -> restorePolicy(kind, now));
    }

    /** Stops the work if the restore has ended early. */
    @Override
    public void close() {
        Thread working;
        synchronized (this) {
            working = worker;
        }
        if (working != null) {
            working.interrupt();
            boolean interrupted = Thread.interrupted();
            try {
                var _ = working.join(MAX_CLOSE_WAIT);
            } catch (InterruptedException e) {
                interrupted = true;
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
