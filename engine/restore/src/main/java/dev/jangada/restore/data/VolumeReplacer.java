package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.restore.DataStep;
import dev.jangada.restore.EntryResult;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.volumes.VolumeBodies;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps that give PVCs new, filled volumes, or their previous ones again. */
record VolumeReplacer(DataRun run, PlanHeader header, VolumeFiller filler, VolumeTasks tasks) {

    /** A resumed restore tries the old volume again, because the storage may have come back. */
    void skipWhatIsDone(VolumeTask task) {
        if (!task.needs(VolumeStep.STOP)) {
            return;
        }
        Optional<KubeObject> pvc = task.swap().planned();
        if (pvc.isEmpty()) {
            task.skip(VolumeStep.REQUIRE_STOPPED, VolumeStep.STOP);
        }
        if (task.needs(VolumeStep.MOUNT_OLD)
                && (reserved(task).isPresent()
                        || pvc.filter(found -> !HeldPvcs.isTerminating(found)
                                        && !DataMarks.volumeName(found).isEmpty())
                                .isEmpty())) {
            task.skip(VolumeStep.CHECK, VolumeStep.TEST_CLASS, VolumeStep.MOUNT_OLD);
        }
    }

    /** The volume that this restore has filled and reserved. */
    private Optional<String> reserved(VolumeTask task) {
        return filler.held()
                .writtenVolume(task.claim())
                .flatMap(run.objects::volume)
                .filter(volume -> ReservedVolumes.filledBy(volume).equals(run.id))
                .map(KubeObject::name);
    }

    void requireStopped(VolumeTask task) {
        VolumeUsers.of(run.objects.target().source(), task.key()).running().stream()
                .findFirst()
                .ifPresent(user -> {
                    throw VolumeOverwriter.cameBack(user);
                });
    }

    /** @param whenFilled gets each PVC as soon as all volumes of its Pod are complete, on any thread. A quota can prevent that */
    void fill(List<VolumeTask> due, Consumer<VolumeTask> whenFilled) {
        var waiting = new ReservedVolumes(run.objects.target().source());
        tasks.forEach(due, task -> {
            releaseOther(waiting, task);
            if (task.replacement().storageClass().isEmpty()) {
                throw new DataFailure(RestoreMessage.DATA_NO_PROVISIONER);
            }
            if (task.claim().data().isForRealPvc()) {
                // The provisioner needs the name.
                task.swap().planned().ifPresent(task.swap()::delete);
            }
            filler.add(task.claim());
        });
        filler.hold();
        var _ = filler.provision();
        filler.fill(claim ->
                due.stream().filter(task -> task.number == claim.number()).forEach(whenFilled));
    }

    /** Two volumes must not wait for one name. */
    private void releaseOther(ReservedVolumes waiting, VolumeTask task) {
        waiting.waitingFor(task.key())
                .filter(other -> !ReservedVolumes.filledBy(other).equals(run.id)
                        && !other.name().equals(task.replacement().volumeName()))
                .ifPresent(other -> ReservedVolumes.release(run.objects, other.name()));
    }

    void bind(VolumeTask task) {
        task.skip(VolumeStep.BIND);
        // The filler has journaled why a PVC has no volume.
        reserved(task).ifPresentOrElse(volume -> bind(task, volume), () -> task.skip(VolumeStep.START));
    }

    private void bind(VolumeTask task, String volume) {
        run.leases.require(task.key().namespace());
        if (task.swap()
                .planned()
                .filter(pvc -> !DataMarks.volumeName(pvc).equals(volume))
                .isPresent()) {
            stopAgain(task, volume);
        }
        task.swap().bindTo(volume);
        // Files that have survived must outlast an undo, which releases a volume that is not claimed.
        if (!isKept(task) || !task.entry.has(PlannedData.Use.RESERVE)) {
            run.objects.updateVolume(volume, VolumeBodies::restorePolicy);
        }
    }

    /** GitOps may have started a workload during the fill. If its Pod runs, the old volume is not lost after all. */
    private void stopAgain(VolumeTask task, String volume) {
        List<VolumeStep> steps = VolumeStep.of(task.entry);
        if (steps.contains(VolumeStep.REQUIRE_STOPPED)) {
            requireStopped(task);
        }
        for (KubeObject pod : VolumeUsers.pods(run.objects.target().source(), task.key())) {
            if (steps.contains(VolumeStep.MOUNT_OLD)
                    && pod.tree().at("/status/phase").asText().equals("Running")) {
                ReservedVolumes.release(run.objects, volume);
                run.journal.writeDataStep(task.number, DataStep.WRITTEN, NullNode.getInstance());
                throw VolumeOverwriter.cameBack(pod);
            }
        }
        task.inPlace.findUsers();
        task.inPlace.stop();
        task.inPlace.awaitStopped();
    }

    void bindPrevious(VolumeTask task) {
        releaseOther(new ReservedVolumes(run.objects.target().source()), task);
        String previous = task.replacement().volumeName();
        if (!previous.isEmpty()) {
            task.inPlace.unmount();
            task.swap().bindTo(previous);
            run.objects.updateVolume(previous, volume -> {
                VolumeBodies.restorePolicy(volume);
                // The next backup must not take its older files for a loss.
                DataMarks.annotations(volume).put(DataMarks.RESTORED_BY, run.id);
            });
        }
    }

    private static boolean isKept(VolumeTask task) {
        return task.journaled(DataStep.KEPT).isPresent();
    }

    /** Whether a volume has got files from the backup. */
    private static boolean isRestored(VolumeTask task) {
        return !isKept(task)
                && task.journaled(DataStep.WRITTEN).isPresent()
                && task.entry
                        .data()
                        .flatMap(PlannedData::files)
                        .filter(files -> files.bytes() > 0)
                        .isPresent();
    }

    /** An application can destroy newer files that its older ones do not know. So this fails once, and a resume is the user's decision. */
    private void requireOneAge(VolumeTask task, VolumeUsers users) {
        List<VolumeTask> ofPod = tasks.all.stream()
                .filter(other -> other.entry.has(PlannedData.Use.IF_LOST) && users.sharesPodWith(other.key()))
                .toList();
        String restored = names(ofPod.stream().filter(VolumeReplacer::isRestored));
        String kept = names(ofPod.stream().filter(VolumeReplacer::isKept));
        if (!restored.isEmpty()
                && !kept.isEmpty()
                && task.journaled(DataStep.MIXED).isEmpty()) {
            run.journal.writeDataStep(task.number, DataStep.MIXED, TextNode.valueOf(kept));
            throw new DataFailure(
                    RestoreMessage.DATA_MIXED, restored, kept, task.key().namespace(), header.origin());
        }
    }

    /** The new database may have writes of its own, so this fails once too. */
    private void requireSameDatabase(VolumeTask task) {
        if (task.hasOtherDatabase && task.journaled(DataStep.MIXED).isEmpty()) {
            run.journal.writeDataStep(task.number, DataStep.MIXED, TextNode.valueOf(task.entry.name()));
            throw new DataFailure(
                    RestoreMessage.DATA_OTHER_DATABASE,
                    task.entry.name(),
                    task.key().namespace(),
                    header.origin());
        }
    }

    private static String names(Stream<VolumeTask> some) {
        return some.map(task -> task.entry.name()).collect(Collectors.joining(" "));
    }

    /** Starts the workloads that wait for no other PVC. The result comes last, so a resumed restore starts them too. */
    void start(VolumeTask task) {
        task.skip(VolumeStep.START);
        run.leases.require(task.key().namespace());
        task.inPlace.unmount();
        Optional<KubeObject> pvc = run.objects.find(task.key());
        String incomplete = pvc.map(DataMarks::incompleteSince).orElse("");
        if (!incomplete.isEmpty()) {
            throw new DataFailure(RestoreMessage.DATA_INCOMPLETE, incomplete);
        }
        requireSameDatabase(task);
        requireOneAge(task, task.inPlace.readUsers());
        // Another PVC of this restore may be missing only for the moment.
        task.inPlace.start(
                other -> tasks.all.stream().anyMatch(each -> each.key().equals(other))
                        || run.objects.find(other).isPresent());
        Outcome outcome = task.entry.has(PlannedData.Use.RESERVE) ? Outcome.CREATED : Outcome.CHANGED;
        boolean isSame = isKept(task) && task.swap().planned().isPresent();
        run.journal.writeResult(EntryResult.done(
                task.number,
                isSame ? Outcome.SAME : outcome,
                pvc.orElseGet(() -> task.claim().original()),
                List.of()));
    }
}
