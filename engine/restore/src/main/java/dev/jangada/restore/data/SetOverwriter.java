package dev.jangada.restore.data;

import dev.jangada.concurrent.HostWorkers;
import dev.jangada.concurrent.Interruption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The steps that overwrite the volumes of a set of PVCs. */
record SetOverwriter(DataRun run, VolumeTasks tasks) {

    /** In a larger set, the PVCs that no Pod uses get one helper Pod at a time, so that the nodes do not run out of Pods. */
    private static final int MAX_MOUNTED_AHEAD = 32;

    void skipWhatIsDone(VolumeTask task) {
        if (!task.inPlace.isPending()) {
            task.skip(VolumeStep.CHECK, VolumeStep.SAVE_AHEAD, VolumeStep.STOP, VolumeStep.WRITE);
        }
    }

    /** After an interrupt, the workloads stay stopped only if their data is incomplete. */
    void givingBackIfInterrupted(Runnable steps) {
        try {
            steps.run();
        } catch (RuntimeException e) {
            if (Interruption.caused(e)) {
                cleanUp(e, () -> {
                    if (!isTakenOver() && tasks.all.stream().allMatch(task -> task.inPlace.isUsable())) {
                        tasks.all.forEach(task -> task.inPlace.dropHelper());
                        tasks.all.forEach(task -> task.inPlace.giveBack());
                    }
                });
            }
            throw e;
        }
    }

    void saveAhead(List<VolumeTask> due) {
        // A Pod on incomplete data must stop at once.
        if (!all(due, VolumeOverwriter::isComplete)) {
            return;
        }
        try {
            boolean alsoUnused = due.size() > 1 && due.size() <= MAX_MOUNTED_AHEAD;
            forEach(due, volume -> volume.mountAhead(alsoUnused));
            var saved = new ConcurrentLinkedQueue<VolumeOverwriter>();
            onTheirNodes(due, volume -> {
                if (volume.worksAhead()) {
                    volume.workAhead();
                    saved.add(volume);
                }
            });
            if (!saved.isEmpty()) {
                // That can take hours, in which Pods come and go.
                forEach(due, VolumeOverwriter::prepare);
            }
        } catch (RuntimeException e) {
            // The applications still run, and a helper Pod would keep their disks on its node.
            cleanUp(e, () -> due.forEach(task -> task.inPlace.dropHelper()));
            throw e;
        }
    }

    void write(List<VolumeTask> due) {
        due.forEach(task -> task.inPlace.expect());
        if (all(due, VolumeOverwriter::isMountedAhead)) {
            onTheirNodes(due, VolumeOverwriter::write);
        } else {
            writeOneAtATime(due);
        }
        // Only now, so that a resumed restore compares all volumes again: a Pod may have run on one meanwhile.
        forEach(due, VolumeOverwriter::recordWritten);
    }

    private void writeOneAtATime(List<VolumeTask> due) {
        // A quota or a node may allow only one helper Pod, and a killed run has left one.
        forEach(due, VolumeOverwriter::unmount);
        forEach(due, volume -> {
            volume.write();
            if (!volume.equals(due.getLast().inPlace)) {
                // The files are on the disk, so the next Pod can start while the kubelet unmounts them.
                volume.dropHelper();
            }
        });
    }

    /** It also follows a failure, after which the workloads start if no volume is incomplete. */
    void start(List<VolumeTask> due) {
        forEach(due, VolumeOverwriter::markComplete);
        if (isTakenOver()) {
            // Whatever else has failed, the workloads and helper Pods are no longer those of this restore.
            due.forEach(task -> run.journal.writeResult(task.inPlace.resultWithoutLease()));
            return;
        }
        boolean mayStart = true;
        for (VolumeTask task : due) {
            mayStart &= tasks.attempt(task, _ -> task.inPlace.release());
        }
        if (mayStart) {
            due.forEach(task -> tasks.attempt(task, _ -> task.inPlace.start()));
        }
        due.forEach(task -> run.journal.writeResult(task.inPlace.result(tasks.failure(task))));
    }

    private boolean isTakenOver() {
        return run.leases.isLost(tasks.all.getFirst().key().namespace());
    }

    private static void cleanUp(RuntimeException cause, Runnable work) {
        try {
            Interruption.postponedFor(work);
        } catch (RuntimeException second) {
            cause.addSuppressed(second);
        }
    }

    private boolean all(List<VolumeTask> some, Predicate<VolumeOverwriter> test) {
        var results = new ArrayList<Boolean>();
        forEach(some, volume -> results.add(test.test(volume)));
        return !results.contains(false);
    }

    /** Works on several volumes at once. After a failure, no other is begun. */
    private void onTheirNodes(List<VolumeTask> some, Consumer<VolumeOverwriter> work) {
        try (HostWorkers workers = run.workers()) {
            tasks.forEach(some, task -> workers.add(task.inPlace.helperNode(), () -> forEach(List.of(task), work)));
            workers.finish();
        }
    }

    private void forEach(List<VolumeTask> some, Consumer<VolumeOverwriter> work) {
        tasks.forEach(some, task -> work.accept(task.inPlace));
    }
}
