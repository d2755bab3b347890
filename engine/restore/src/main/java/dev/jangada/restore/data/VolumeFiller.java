package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.concurrent.HostWorkers;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.restore.DataStep;
import dev.jangada.restore.EntryResult;
import dev.jangada.restore.Plan.Numbered;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.target.RestoreTarget;
import dev.jangada.restore.volumes.VolumeBinder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Gives PVCs new volumes with their backed-up files. Each volume is provisioned for a temporary PVC, while the real PVC names it and so
 * holds back its Pods. Every step can be repeated. For one thread.
 */
public final class VolumeFiller {

    /** A shorter wait for helper Pods is not reported. */
    private static final Duration UNREPORTED_WAIT = Duration.ofSeconds(10);

    /** How long the other objects wait for a provisioner, which may be among them. */
    private static final Duration FIRST_PROVISIONING = Duration.ofSeconds(15);

    private static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

    private final DataRun run;
    private final ObjectSource source;
    private final Transform transform;
    private final HeldPvcs held;
    private final RealPvcs real;
    private final EmptyVolumes volumes;

    /** The PVCs that {@link #hold} has yet to put into groups. */
    private final List<Claim> added = new ArrayList<>();

    /** The groups whose volumes must first be provisioned for the real PVCs. They are held after that. */
    private final List<Group> unprovisioned = new ArrayList<>();

    /** The groups that are held, and wait for their helper Pods and {@link #fill}. */
    private final List<Group> mounting = new ArrayList<>();

    /** The PVCs whose workloads must not be written, including those whose provisioning has failed. */
    private final Set<ObjectKey> notProvisioned = new HashSet<>();

    private boolean hasTriedToProvision;

    /**
     * A PVC that gets data.
     *
     * @param original the PVC in the source
     * @param desired the PVC as the target should have it, without a volume
     * @param creator creates a variant of the desired PVC, with its owners and field managers
     */
    public record Claim(
            Numbered numbered, KubeObject original, KubeObject desired, Function<KubeObject, EntryResult> creator) {
        ObjectKey key() {
            return numbered.entry().target();
        }

        int number() {
            return numbered.number();
        }

        PlannedData data() {
            return numbered.entry().data().orElseThrow();
        }

        /** Whether its volume is only reserved, and the PVC is left to others. */
        boolean onlyReserves() {
            return data().replacement().isPresent();
        }
    }

    /** The PVCs of one helper Pod. */
    private final class Group {
        private final Placement placement;
        private final String namespace;
        /** Those that have no result yet. */
        private final List<Claim> claims;

        private Optional<ObjectKey> helper = Optional.empty();

        /** Why its PVCs could not all be created. It is tried again only if that was a quota. */
        private Optional<DataFailure> refusal = Optional.empty();

        Group(Placement placement, List<Claim> claims) {
            this.placement = placement;
            this.namespace = claims.getFirst().key().namespace();
            this.claims = new ArrayList<>(claims);
        }

        List<Claim> pending() {
            return claims.stream().filter(real::isPending).toList();
        }

        List<String> temporaryNames() {
            return claims.stream().map(claim -> held.temporary(claim).name()).toList();
        }
    }

    /**
     * A filler without PVCs.
     *
     * @param source has the workloads whose Pods will mount the volumes
     * @param binder completes the binding, and restores the reclaim policies
     */
    public VolumeFiller(DataRun run, ObjectSource source, Transform transform, VolumeBinder binder) {
        this.run = run;
        this.source = source;
        this.transform = transform;
        this.held = new HeldPvcs(run, binder);
        this.real = new RealPvcs(run, held);
        this.volumes = new EmptyVolumes(run, source);
    }

    HeldPvcs held() {
        return held;
    }

    /** Adds a PVC for {@link #hold}. */
    public void add(Claim claim) {
        added.add(claim);
    }

    /**
     * Creates the PVCs so that no Pod can start on them, and their helper Pods. If a quota has no room for both PVCs of each volume, the
     * data is written now, because workloads must not be restored before their PVCs exist.
     */
    public void hold() {
        if (!added.isEmpty()) {
            // Their namespace may not have existed at the last one.
            run.journal.checkpoint();
        }
        Map<Boolean, List<Group>> groups = groups().stream()
                .collect(Collectors.partitioningBy(group -> group.pending().isEmpty()));
        added.clear();
        unprovisioned.addAll(groups.getOrDefault(false, List.of()));
        hold(new ArrayList<>(groups.getOrDefault(true, List.of())));
    }

    /** As {@link #provision}, but only once and briefly, and what has no volume by then is left for that. */
    public Set<ObjectKey> tryToProvision() {
        if (!hasTriedToProvision && !unprovisioned.isEmpty()) {
            hasTriedToProvision = true;
            provision(Collections.min(List.of(FIRST_PROVISIONING, run.timeout)), /* isLastTry= */ false);
        }
        return Set.copyOf(notProvisioned);
    }

    /**
     * Provisions the volumes that need their real PVCs, and then holds those.
     *
     * @return the PVCs that have no volume, whose workloads must not be written
     */
    public Set<ObjectKey> provision() {
        provision(run.timeout, /* isLastTry= */ true);
        return Set.copyOf(notProvisioned);
    }

    private void provision(Duration timeout, boolean isLastTry) {
        var waiting = new LinkedHashMap<Group, List<Claim>>();
        unprovisioned.forEach(group -> waiting.put(group, group.pending()));
        waiting.values().forEach(claims -> claims.forEach(claim -> notProvisioned.add(claim.key())));
        waiting.forEach((group, claims) ->
                attempt(group, () -> group.helper = real.begin(claims, group.placement, formerNode(group))));
        Backoff.Pauses pauses = RestoreTarget.POLLING.withLimit(timeout).start();
        if (isLastTry && !waiting.isEmpty()) {
            run.listener.onWait(Reason.of(RestoreMessage.AWAITING_PROVISIONERS, Integer.toString(waiting.size())));
        }
        Set<Group> bound = awaitBound(waiting, pauses);
        waiting.forEach((group, claims) -> attempt(group, () -> {
            if (bound.contains(group)) {
                real.finish(claims);
                group.helper = Optional.empty();
                claims.forEach(claim -> notProvisioned.remove(claim.key()));
                return;
            }
            String why = isLastTry
                    ? run.whyPending(
                            group.namespace,
                            group.helper,
                            claims.stream().map(claim -> claim.key().name()).toList())
                    : "";
            real.suspend(claims);
            if (isLastTry) {
                throw new DataFailure(RestoreMessage.DATA_NOT_PROVISIONED, why);
            }
        }));
        unprovisioned.removeIf(group -> group.claims.isEmpty() || bound.contains(group));
        hold(new ArrayList<>(waiting.keySet().stream()
                .filter(group -> bound.contains(group) && !group.claims.isEmpty())
                .toList()));
    }

    /** Returns the groups in which all these PVCs have got their volumes in time. */
    private Set<Group> awaitBound(Map<Group, List<Claim>> waiting, Backoff.Pauses pauses) {
        var bound = new HashSet<Group>();
        while (!pauses.isOver()
                && waiting.keySet().stream().anyMatch(group -> !group.claims.isEmpty() && !bound.contains(group))) {
            pauses.sleep();
            for (var entry : waiting.entrySet()) {
                Group group = entry.getKey();
                attempt(group, () -> {
                    if (!group.claims.isEmpty()
                            && entry.getValue().stream().filter(real::isBound).count()
                                    == entry.getValue().size()) {
                        bound.add(group);
                    }
                });
            }
        }
        return bound;
    }

    /** While a quota refuses some groups, the others are filled, which deletes their temporary PVCs and so makes room. */
    private void hold(List<Group> waiting) {
        Backoff.Pauses pauses =
                RestoreTarget.POLLING.withLimit(HeldPvcs.QUOTA_TIMEOUT).start();
        boolean freedRoom = false;
        while (!waiting.isEmpty()) {
            waiting.forEach(group -> attempt(group, () -> prepare(group)));
            waiting.removeIf(group -> group.claims.isEmpty() || mounting.contains(group));
            if (waiting.isEmpty() && mounting.stream().allMatch(group -> group.refusal.isEmpty())) {
                return;
            }
            if (!mounting.isEmpty()) {
                fill();
                freedRoom = true;
                pauses = RestoreTarget.POLLING.withLimit(HeldPvcs.QUOTA_TIMEOUT).start();
            } else if (freedRoom && !pauses.isOver()) {
                pauses.sleep();
            } else {
                waiting.forEach(this::holdWithoutVolume);
                return;
            }
        }
    }

    private List<Group> groups() {
        var byNamespace = new TreeMap<String, Map<String, Claim>>();
        added.forEach(claim -> byNamespace
                .computeIfAbsent(claim.original().namespace(), _ -> new TreeMap<>())
                .put(claim.key().name(), claim));
        var groups = new ArrayList<Group>();
        byNamespace.forEach((namespace, claims) -> {
            var pvcs = new TreeMap<String, KubeObject>();
            claims.forEach((name, claim) -> pvcs.put(name, claim.desired()));
            for (Placement placement : Placement.of(source, namespace, pvcs, transform)) {
                groups.add(new Group(
                        placement,
                        claims.values().stream()
                                .filter(claim ->
                                        placement.pvcs().contains(claim.key().name()))
                                .toList()));
            }
        });
        return groups;
    }

    /** Runs a step, and records its failure for the PVCs of the group that have no result yet. */
    private void attempt(Group group, Runnable step) {
        try {
            step.run();
        } catch (DataFailure failure) {
            group.claims.forEach(
                    claim -> run.journal.writeResult(EntryResult.failed(claim.number(), failure.reason())));
            group.claims.clear();
        }
    }

    private void prepare(Group group) {
        group.refusal = Optional.empty();
        var names = new LinkedHashMap<Claim, String>();
        try {
            for (Claim claim : group.claims) {
                Optional<String> written = held.writtenVolume(claim);
                names.put(claim, written.isPresent() ? written.get() : held.provision(claim));
            }
        } catch (DataFailure failure) {
            group.refusal = Optional.of(failure);
            if (!DataFailure.isOfQuota(failure.reason())) {
                holdWithoutVolume(group);
            }
            return;
        }
        names.forEach((claim, volume) -> {
            try {
                held.hold(claim, volume);
            } catch (DataFailure failure) {
                if (DataFailure.isOfQuota(failure.reason())) {
                    // The same quota keeps everybody else from creating the PVC.
                    group.refusal = Optional.of(failure);
                } else {
                    run.journal.writeResult(EntryResult.failed(claim.number(), failure.reason()));
                    group.claims.remove(claim);
                    held.discardTemporary(claim);
                }
            }
        });
        List<Claim> unwritten = group.claims.stream()
                .filter(claim -> held.writtenVolume(claim).isEmpty())
                .toList();
        if (!unwritten.isEmpty()) {
            List<KubeObject> pvcs =
                    unwritten.stream().map(held::requireTemporary).toList();
            group.helper = Optional.of(run.startHelper(pvcs, placement(group), formerNode(group)));
            unwritten.forEach(claim -> run.expect(claim.data()));
        }
        if (!group.claims.isEmpty()) {
            mounting.add(group);
        }
    }

    /** A group that gets no volumes still gets its PVCs if possible, or a StatefulSet would create empty ones. */
    private void holdWithoutVolume(Group group) {
        attempt(group, () -> {
            for (Claim claim : group.claims) {
                if (held.writtenVolume(claim).isEmpty()) {
                    held.discardTemporary(claim);
                    held.hold(claim, held.temporary(claim).name());
                }
            }
            throw group.refusal.orElseThrow();
        });
    }

    /** A hostPath without a node affinity is another directory on another node, so its write continues where it began. */
    private Placement placement(Group group) {
        return group.claims.stream()
                .flatMap(claim -> run.journal.progress().dataStep(claim.number(), DataStep.NODE).stream())
                .map(JsonNode::asText)
                .findFirst()
                .or(() -> group.claims.stream()
                        .flatMap(claim -> claim.data().replacement().stream())
                        .map(PlannedData.Replacement::node)
                        .filter(node -> !node.isEmpty())
                        .findFirst())
                .map(group.placement::on)
                .orElse(group.placement);
    }

    private String formerNode(Group group) {
        KubeObject original = group.claims.getFirst().original();
        ObjectNode tree = original.tree();
        transform.apply(original.key(), tree);
        return DataMarks.annotation(tree, SELECTED_NODE);
    }

    /** Writes the data of the held PVCs as their helper Pods start, and binds each PVC when its data is complete. */
    public void fill() {
        fill(_ -> {});
    }

    /** @param whenFilled gets each PVC as soon as all volumes of its Pod are complete, on any thread */
    void fill(Consumer<Claim> whenFilled) {
        boolean reported = false;
        Backoff.Pauses pauses = RestoreTarget.POLLING.start();
        try (HostWorkers workers = run.workers()) {
            while (!mounting.isEmpty()) {
                for (Group group : List.copyOf(mounting)) {
                    Optional<KubeObject> helper = group.helper.flatMap(run::running);
                    if (helper.isPresent() || group.helper.isEmpty()) {
                        mounting.remove(group);
                        workers.add(
                                helper.map(DataRun::node).orElse(""),
                                () -> attempt(group, () -> fill(group, helper, whenFilled)));
                    }
                }
                // A helper Pod may wait for the place of one that is still needed.
                Duration idle = workers.idleTime();
                if (idle.compareTo(run.timeout) > 0) {
                    mounting.forEach(group -> attempt(group, () -> {
                        throw notMounted(group);
                    }));
                    mounting.clear();
                } else if (!mounting.isEmpty()) {
                    if (!reported && idle.compareTo(UNREPORTED_WAIT) > 0) {
                        run.listener.onWait(
                                Reason.of(RestoreMessage.AWAITING_HELPERS, Integer.toString(mounting.size())));
                        reported = true;
                    }
                    workers.runFor(pauses.next());
                }
            }
            workers.finish();
        }
    }

    /** A restored PersistentVolume is bound even if its storage was deleted. Only the mount shows that. */
    private DataFailure notMounted(Group group) {
        List<String> restored = group.claims.stream()
                .filter(claim -> claim.data().use() == PlannedData.Use.IF_EMPTY)
                .map(claim -> DataMarks.volumeName(claim.desired()))
                .toList();
        return restored.isEmpty()
                ? run.notRunning(group.helper.orElseThrow(), group.temporaryNames())
                : new DataFailure(
                        RestoreMessage.DATA_VOLUME_UNMOUNTABLE,
                        String.join(", ", restored),
                        run.whyPending(group.namespace, group.helper, group.temporaryNames()));
    }

    private void fill(Group group, Optional<KubeObject> helper, Consumer<Claim> whenFilled) {
        try {
            // It may have been evicted while other volumes were written.
            helper.ifPresent(run::requireRunning);
            for (Claim claim : group.claims) {
                if (held.writtenVolume(claim).isEmpty()) {
                    volumes.fill(
                            claim,
                            held.requireTemporary(claim),
                            helper.orElseThrow(() -> new DataFailure(RestoreMessage.DRIFTED)));
                }
            }
        } catch (DataFailure failure) {
            run.removeHelpers(group.namespace, group.temporaryNames());
            throw failure;
        }
        run.removeHelpers(group.namespace, group.temporaryNames());
        List<Claim> filled = List.copyOf(group.claims);
        while (!group.claims.isEmpty()) {
            held.handOver(group.claims.getFirst());
            group.claims.removeFirst();
        }
        filled.forEach(whenFilled);
    }
}
