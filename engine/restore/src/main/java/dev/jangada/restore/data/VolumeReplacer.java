package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.concurrent.HostWorkers;
import dev.jangada.concurrent.Workers;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.DataStep;
import dev.jangada.restore.EntryResult;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.Plan.Numbered;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.target.RestoreTarget;
import dev.jangada.restore.volumes.VolumeBodies;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives PVCs of any namespaces new, filled volumes, or their previous ones again. A failure concerns only its PVC, whose workloads stay
 * stopped. Every step can be repeated. See {@code docs/design/volume-restore.md}.
 */
public final class VolumeReplacer {

    private static final int PARALLEL_PVCS = 8;

    private final DataRun run;
    private final TargetObjects objects;
    private final VolumeFiller filler;
    private final MountProbes probes;
    private final List<Part> all;
    private final PlanHeader header;

    /** The parts that have no result in this run yet. */
    private final Set<Part> open = ConcurrentHashMap.newKeySet();

    /** One PVC. */
    private final class Part {
        private final PlanEntry entry;
        private final int number;
        private final PlannedData.Replacement replacement;
        private final PvcSwap swap;
        private final VolumeOverwriter inPlace;
        private final VolumeFiller.Claim claim;

        Part(PlanHeader header, Numbered numbered) {
            this.entry = numbered.entry();
            this.number = numbered.number();
            this.replacement = entry.replacement().orElseThrow();
            this.swap = new PvcSwap(objects, entry);
            this.inPlace = new VolumeOverwriter(run, header, numbered, List.of(entry.target()));
            ObjectNode desired = swap.manifest();
            VolumeBodies.removeVolume(desired);
            this.claim = new VolumeFiller.Claim(
                    numbered, KubeObject.of((ObjectNode) replacement.pvc()), KubeObject.of(desired), _ -> {
                        throw new IllegalStateException("a reserved volume needs no PVC");
                    });
        }

        /** The volume that this restore has filled and reserved. */
        Optional<String> reserved() {
            return filler.held()
                    .writtenVolume(claim)
                    .flatMap(objects::volume)
                    .filter(volume -> ReservedVolumes.filledBy(volume).equals(run.id))
                    .map(KubeObject::name);
        }

        /** A resumed restore asks again, because the storage may have come back. */
        boolean needsProbe() {
            return entry.has(PlannedData.Use.IF_LOST)
                    && reserved().isEmpty()
                    && swap.planned()
                            .filter(pvc -> !HeldPvcs.isTerminating(pvc)
                                    && !DataMarks.volumeName(pvc).isEmpty())
                            .isPresent();
        }
    }

    /** A replacer for entries that have a {@link PlanEntry#replacement}, whether or not they are done. */
    public VolumeReplacer(DataRun run, PlanHeader header, VolumeFiller filler, List<Numbered> entries) {
        this.run = run;
        this.objects = run.objects;
        this.filler = filler;
        this.header = header;
        this.probes = new MountProbes(run);
        this.all = entries.stream().map(entry -> new Part(header, entry)).toList();
    }

    /** Does the work, and writes the results to the journal. */
    public void run() {
        all.stream().filter(part -> !run.journal.progress().isDone(part.number)).forEach(open::add);
        var probed = new ArrayList<Part>();
        forEach(all, part -> {
            if (part.needsProbe()) {
                probed.add(part);
            }
        });
        inParallel(probed, part -> part.inPlace.prepare());
        var stopping = new ArrayList<Part>();
        forEach(all, part -> {
            if (losesVolume(part)) {
                requireNotMovedInUse(part);
                stopping.add(part);
            }
        });
        inParallel(stopping, part -> part.inPlace.findUsers());
        // One at a time, because the PVCs of a StatefulSet all write to it.
        forEach(stopping, part -> part.inPlace.stop());
        inParallel(stopping, part -> part.inPlace.awaitStopped());
        requireWorkingClasses(probed);
        probe(probed);
        var waiting = new ReservedVolumes(objects.target().source());
        forEach(all, part -> {
            // Two volumes must not wait for one name.
            waiting.waitingFor(part.entry.target())
                    .filter(other -> !ReservedVolumes.filledBy(other).equals(run.id)
                            && !other.name().equals(part.replacement.volumeName()))
                    .ifPresent(other -> ReservedVolumes.release(objects, other.name()));
            if (part.entry.has(PlannedData.Use.PREVIOUS_VOLUME)) {
                swapBack(part);
            } else {
                requestVolume(part);
            }
        });
        filler.hold();
        var _ = filler.provision();
        Consumer<Part> swapIn = part -> part.reserved().ifPresent(volume -> swapIn(part, volume));
        filler.fill(claim -> forEach(
                all.stream().filter(part -> part.number == claim.number()).toList(), swapIn));
        // A quota can make the filler write some volumes earlier. It has recorded why the others have none.
        forEach(all, swapIn);
    }

    private static boolean losesVolume(Part part) {
        if (part.entry.has(PlannedData.Use.PREVIOUS_VOLUME)) {
            return part.entry.has(ConsequenceType.VOLUME_RETURNS)
                    && part.swap.planned().isPresent();
        }
        return !part.entry.has(PlannedData.Use.PREPARE) && part.swap.planned().isPresent();
    }

    /** Does a step for those of some parts that are open, and records its failures. */
    private void forEach(Collection<Part> parts, Consumer<Part> step) {
        for (Part part : List.copyOf(parts)) {
            try {
                if (open.contains(part)) {
                    step.accept(part);
                }
            } catch (DataFailure failure) {
                open.remove(part);
                run.journal.writeResult(EntryResult.failed(part.number, failure.reason()));
            }
        }
    }

    /** The same for a step that mostly waits for the API server. */
    private void inParallel(List<Part> parts, Consumer<Part> step) {
        Workers.forEach(parts, PARALLEL_PVCS, part -> forEach(List.of(part), step));
    }

    private void requireWorkingClasses(List<Part> parts) {
        var working = new HashSet<>(Set.of(""));
        var broken = new HashMap<String, DataFailure>();
        forEach(parts, part -> {
            String storageClass = part.replacement.storageClass();
            DataFailure known = broken.get(storageClass);
            if (known != null) {
                throw known;
            }
            try {
                if (!working.contains(storageClass)) {
                    probes.requireWorkingClass(filler.held().temporaryManifest(part.claim), part.inPlace.placement());
                    working.add(storageClass);
                }
            } catch (DataFailure failure) {
                // A quota concerns only its namespace.
                if (failure.reason().message() == RestoreMessage.DATA_CLASS_BROKEN) {
                    broken.put(storageClass, failure);
                }
                throw failure;
            }
        });
    }

    /** Finishes the parts whose volumes can be mounted. Those that stay open are lost. */
    private void probe(List<Part> parts) {
        var helpers = new ConcurrentSkipListMap<Part, ObjectKey>(Comparator.comparingInt(part -> part.number));
        inParallel(parts, part -> {
            KubeObject pvc = part.inPlace.pvc();
            if (!probes.isGone(pvc)) {
                helpers.put(part, part.inPlace.startHelper());
            }
        });
        if (!helpers.isEmpty()) {
            run.listener.onWait(Reason.of(
                    RestoreMessage.AWAITING_OLD_VOLUMES,
                    Integer.toString(helpers.size()),
                    Long.toString(run.timeout.toSeconds())));
        }
        Backoff.Pauses pauses = RestoreTarget.POLLING.start();
        try (HostWorkers workers = run.workers()) {
            // Storage that is still bringing back volumes may bring back more.
            while (!helpers.isEmpty() && workers.idleTime().compareTo(run.timeout) < 0) {
                workers.runFor(pauses.next());
                forEach(
                        helpers.keySet(),
                        part -> run.running(Objects.requireNonNull(helpers.get(part)))
                                .ifPresent(helper -> {
                                    helpers.remove(part);
                                    workers.add(
                                            DataRun.node(helper),
                                            () -> forEach(List.of(part), _ -> useOldVolume(part, helper)));
                                }));
                helpers.keySet().retainAll(open);
            }
            workers.finish();
        }
        forEach(
                helpers.keySet(),
                part -> probes.requireFailedMount(
                        Objects.requireNonNull(helpers.get(part)),
                        part.entry.name(),
                        part.replacement
                                .pvc()
                                .at("/spec/storageClassName")
                                .asText()
                                .equals(part.replacement.storageClass())));
        forEach(helpers.keySet(), part -> part.inPlace.unmount());
    }

    /** Volumes that reach the same files take turns, or one could take the first files of another for data that has survived. */
    private void useOldVolume(Part part, KubeObject helper) {
        if (probes.sharesFiles(helper, part.inPlace.pvc())) {
            synchronized (probes) {
                keepOrFill(part, helper);
            }
        } else {
            keepOrFill(part, helper);
        }
    }

    private void keepOrFill(Part part, KubeObject helper) {
        run.requireRunning(helper);
        KubeObject pvc = part.inPlace.pvc();
        var volume = TextNode.valueOf(DataMarks.volumeName(pvc));
        boolean isEmpty = probes.isEmpty(helper, pvc, part.claim.data().files().orElseThrow());
        filler.held().discardTemporary(part.claim);
        if (isEmpty) {
            try {
                part.inPlace.expect();
                part.inPlace.write();
            } catch (DataFailure failure) {
                // A workload that was started meanwhile must not run on a part of its data.
                part.inPlace.stop();
                throw failure;
            }
            part.inPlace.recordWritten();
            part.inPlace.markComplete();
        } else if (!run.journal
                .progress()
                .dataStep(part.number, DataStep.WRITTEN)
                .equals(Optional.of(volume))) {
            run.journal.writeDataStep(part.number, DataStep.KEPT, volume);
        }
        finish(part);
    }

    private void requestVolume(Part part) {
        if (part.replacement.storageClass().isEmpty()) {
            throw new DataFailure(RestoreMessage.DATA_NO_PROVISIONER);
        }
        if (part.claim.data().isForRealPvc()) {
            // The provisioner needs the name.
            part.swap.planned().ifPresent(part.swap::delete);
        }
        filler.add(part.claim);
    }

    private void swapIn(Part part, String volume) {
        run.leases.require(part.entry.namespace());
        if (part.swap
                .planned()
                .filter(pvc -> !DataMarks.volumeName(pvc).equals(volume))
                .isPresent()) {
            stopAgain(part, volume);
        }
        part.swap.bindTo(volume);
        // Files that have survived must outlast an undo, which releases a volume that is not claimed.
        if (!isKept(part) || !part.entry.has(PlannedData.Use.RESERVE)) {
            objects.updateVolume(volume, VolumeBodies::restorePolicy);
        }
        finish(part);
    }

    /** GitOps may have started a workload during the fill. If its Pod runs, the old volume is not lost after all. */
    private void stopAgain(Part part, String volume) {
        requireNotMovedInUse(part);
        for (KubeObject pod : VolumeUsers.pods(objects.target().source(), part.entry.target())) {
            if (part.entry.has(PlannedData.Use.IF_LOST)
                    && pod.tree().at("/status/phase").asText().equals("Running")) {
                ReservedVolumes.release(objects, volume);
                run.journal.writeDataStep(part.number, DataStep.WRITTEN, NullNode.getInstance());
                throw VolumeOverwriter.cameBack(pod);
            }
        }
        part.inPlace.findUsers();
        part.inPlace.stop();
        part.inPlace.awaitStopped();
    }

    private void requireNotMovedInUse(Part part) {
        if (part.entry.has(PlannedData.Use.MOVE)) {
            VolumeUsers.of(objects.target().source(), part.entry.target()).running().stream()
                    .findFirst()
                    .ifPresent(user -> {
                        throw VolumeOverwriter.cameBack(user);
                    });
        }
    }

    private void swapBack(Part part) {
        String previous = part.replacement.volumeName();
        if (!previous.isEmpty()) {
            part.inPlace.unmount();
            part.swap.bindTo(previous);
            objects.updateVolume(previous, volume -> {
                VolumeBodies.restorePolicy(volume);
                // The next backup must not take its older files for a loss.
                DataMarks.annotations(volume).put(DataMarks.RESTORED_BY, run.id);
            });
        }
        finish(part);
    }

    private boolean isKept(Part part) {
        return run.journal.progress().dataStep(part.number, DataStep.KEPT).isPresent();
    }

    /** Whether a volume has got files from the backup. */
    private boolean isRestored(Part part) {
        return !isKept(part)
                && run.journal
                        .progress()
                        .dataStep(part.number, DataStep.WRITTEN)
                        .isPresent()
                && part.claim.data().files().filter(files -> files.bytes() > 0).isPresent();
    }

    /** An application can destroy newer files that its older ones do not know. So this fails once, and a resume is the user's decision. */
    private void requireOneAge(Part part, VolumeUsers users) {
        List<Part> ofPod = all.stream()
                .filter(other -> other.entry.has(PlannedData.Use.IF_LOST) && users.sharesPodWith(other.entry.target()))
                .toList();
        String restored = names(ofPod.stream().filter(this::isRestored));
        String kept = names(ofPod.stream().filter(this::isKept));
        if (!restored.isEmpty()
                && !kept.isEmpty()
                && run.journal.progress().dataStep(part.number, DataStep.MIXED).isEmpty()) {
            run.journal.writeDataStep(part.number, DataStep.MIXED, TextNode.valueOf(kept));
            throw new DataFailure(RestoreMessage.DATA_MIXED, restored, kept, part.entry.namespace(), header.origin());
        }
    }

    private static String names(Stream<Part> parts) {
        return parts.map(part -> part.entry.name()).collect(Collectors.joining(" "));
    }

    /** Starts the workloads that wait for no other PVC. The result comes last, so a resumed restore starts them too. */
    private void finish(Part part) {
        ObjectKey key = part.entry.target();
        run.leases.require(key.namespace());
        part.inPlace.unmount();
        Optional<KubeObject> pvc = objects.find(key);
        String incomplete = pvc.map(DataMarks::incompleteSince).orElse("");
        if (!incomplete.isEmpty()) {
            throw new DataFailure(RestoreMessage.DATA_INCOMPLETE, incomplete);
        }
        requireOneAge(part, part.inPlace.readUsers());
        // Another PVC of this restore may be missing only for the moment.
        Predicate<ObjectKey> exists =
                other -> all.stream().anyMatch(each -> each.entry.target().equals(other))
                        || objects.find(other).isPresent();
        part.inPlace.start(exists);
        Outcome outcome = part.entry.has(PlannedData.Use.RESERVE) ? Outcome.CREATED : Outcome.CHANGED;
        boolean isSame = isKept(part) && part.swap.planned().isPresent();
        open.remove(part);
        run.journal.writeResult(EntryResult.done(
                part.number, isSame ? Outcome.SAME : outcome, pvc.orElse(part.claim.original()), List.of()));
    }
}
