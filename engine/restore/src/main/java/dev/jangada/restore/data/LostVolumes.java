package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.concurrent.HostWorkers;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.DataStep;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.target.RestoreTarget;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/** The steps that find out which volumes are lost, and keep or fill the others. */
final class LostVolumes {

    private final DataRun run;
    private final HeldPvcs held;
    private final VolumeTasks tasks;
    private final MountProbes probes;
    private final Set<String> workingClasses = new HashSet<>(Set.of(""));

    LostVolumes(DataRun run, HeldPvcs held, VolumeTasks tasks) {
        this.run = run;
        this.held = held;
        this.tasks = tasks;
        this.probes = new MountProbes(run);
    }

    /** @param mayPostpone whether the workloads still run, so that a quota may have room later */
    void requireWorkingClasses(List<VolumeTask> due, boolean mayPostpone) {
        var broken = new HashMap<String, DataFailure>();
        tasks.forEach(due, task -> {
            String storageClass = task.replacement().storageClass();
            DataFailure known = broken.get(storageClass);
            if (known != null) {
                throw known;
            }
            try {
                if (!workingClasses.contains(storageClass)) {
                    probes.requireWorkingClass(held.temporaryManifest(task.claim()), task.inPlace.placement());
                    workingClasses.add(storageClass);
                }
            } catch (DataFailure failure) {
                // A quota concerns only its namespace.
                if (failure.reason().message() == RestoreMessage.DATA_CLASS_BROKEN) {
                    broken.put(storageClass, failure);
                }
                if (!mayPostpone || !DataFailure.isOfQuota(failure.reason())) {
                    throw failure;
                }
            }
        });
    }

    /**
     * Keeps or fills the volumes that can be mounted. The others are lost.
     *
     * @param whenComplete gets each of the former, on any thread
     */
    void probe(List<VolumeTask> due, Consumer<VolumeTask> whenComplete) {
        requireWorkingClasses(due, /* mayPostpone= */ false);
        var helpers = new ConcurrentSkipListMap<VolumeTask, ObjectKey>(Comparator.comparingInt(task -> task.number));
        tasks.inParallel(due, task -> {
            if (!probes.isGone(task.inPlace.pvc())) {
                helpers.put(task, task.inPlace.startHelper());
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
                tasks.forEach(
                        helpers.keySet(),
                        task -> run.running(Objects.requireNonNull(helpers.get(task)))
                                .ifPresent(helper -> {
                                    helpers.remove(task);
                                    workers.add(DataRun.node(helper), () -> {
                                        tasks.forEach(List.of(task), _ -> useOldVolume(task, helper));
                                        whenComplete.accept(task);
                                    });
                                }));
                helpers.keySet().removeIf(task -> !tasks.isOpen(task));
            }
            workers.finish();
        }
        tasks.forEach(
                helpers.keySet(),
                task -> probes.requireFailedMount(
                        Objects.requireNonNull(helpers.get(task)),
                        task.entry.name(),
                        task.replacement()
                                .pvc()
                                .at("/spec/storageClassName")
                                .asText()
                                .equals(task.replacement().storageClass())));
        tasks.forEach(helpers.keySet(), task -> task.inPlace.unmount());
    }

    /** Volumes that reach the same files take turns, or one could take the first files of another for data that has survived. */
    private void useOldVolume(VolumeTask task, KubeObject helper) {
        if (probes.sharesFiles(helper, task.inPlace.pvc())) {
            synchronized (probes) {
                keepOrFill(task, helper);
            }
        } else {
            keepOrFill(task, helper);
        }
        task.skip(VolumeStep.FILL, VolumeStep.BIND);
    }

    private void keepOrFill(VolumeTask task, KubeObject helper) {
        run.requireRunning(helper);
        KubeObject pvc = task.inPlace.pvc();
        var volume = TextNode.valueOf(DataMarks.volumeName(pvc));
        boolean isEmpty =
                probes.isEmpty(helper, pvc, task.claim().data().files().orElseThrow());
        held.discardTemporary(task.claim());
        if (isEmpty) {
            try {
                task.inPlace.expect();
                task.inPlace.write();
            } catch (DataFailure failure) {
                // A workload that was started meanwhile must not run on a part of its data.
                task.inPlace.stop();
                throw failure;
            }
            task.inPlace.recordWritten();
            task.inPlace.markComplete();
        } else if (!task.journaled(DataStep.WRITTEN).equals(Optional.of(volume))) {
            task.hasOtherDatabase = probes.hasOtherDatabase(
                    helper, pvc, task.claim().data().files().orElseThrow());
            run.journal.writeDataStep(task.number, DataStep.KEPT, volume);
        }
    }
}
