package dev.jangada.restore.data;

import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.Plan.Numbered;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanHeader;
import java.util.List;

/** Does the {@link VolumeStep}s of some PVCs, each step for all that need it, and journals their results. */
public final class VolumeRunner {

    private final VolumeTasks tasks;
    private final SetOverwriter overwriter;
    private final LostVolumes lost;
    private final VolumeReplacer replacer;

    private VolumeRunner(DataRun run, PlanHeader header, VolumeFiller filler, VolumeTasks tasks) {
        this.tasks = tasks;
        this.overwriter = new SetOverwriter(run, tasks);
        this.lost = new LostVolumes(run, filler.held(), tasks);
        this.replacer = new VolumeReplacer(run, header, filler, tasks);
    }

    /**
     * Overwrites PVCs of one namespace in one stop of their workloads. If one fails, all do, and none starts before all are written, because a
     * restored replica would catch up from the others.
     *
     * @param entries those that are not done
     */
    public static void overwrite(DataRun run, PlanHeader header, VolumeFiller filler, List<Numbered> entries) {
        List<ObjectKey> set = entries.stream()
                .map(Numbered::entry)
                .filter(entry -> VolumeStep.of(entry).contains(VolumeStep.WRITE))
                .map(PlanEntry::target)
                .toList();
        List<VolumeTask> all = entries.stream()
                .map(entry -> new VolumeTask(run, header, entry, set))
                .toList();
        var runner = new VolumeRunner(run, header, filler, new VolumeTasks(run.journal, all, /* isSet= */ true));
        all.forEach(runner.overwriter::skipWhatIsDone);
        runner.overwriter.givingBackIfInterrupted(runner::run);
    }

    /**
     * Gives PVCs of any namespaces new volumes, or their previous ones. A failure concerns only its PVC, whose workloads stay stopped.
     *
     * @param entries those with a {@link PlanEntry#replacement}, whether or not they are done
     */
    public static void replace(DataRun run, PlanHeader header, VolumeFiller filler, List<Numbered> entries) {
        List<VolumeTask> all = entries.stream()
                .map(entry ->
                        new VolumeTask(run, header, entry, List.of(entry.entry().target())))
                .toList();
        var runner = new VolumeRunner(run, header, filler, new VolumeTasks(run.journal, all, /* isSet= */ false));
        runner.tasks.forEach(all, runner.replacer::skipWhatIsDone);
        runner.run();
    }

    private void run() {
        for (VolumeStep step : VolumeStep.values()) {
            run(step, tasks.all);
        }
    }

    private void run(VolumeStep step, List<VolumeTask> among) {
        List<VolumeTask> due = among.stream().filter(task -> task.needs(step)).toList();
        if (due.isEmpty()) {
            return;
        }
        switch (step) {
            case CHECK -> tasks.inParallel(due, task -> task.inPlace.prepare());
            case TEST_CLASS -> lost.requireWorkingClasses(due, /* mayPostpone= */ true);
            case SAVE_AHEAD -> overwriter.saveAhead(due);
            case REQUIRE_STOPPED -> tasks.forEach(due, replacer::requireStopped);
            case STOP -> stop(due);
            case MOUNT_OLD -> lost.probe(due, this::finishEarly);
            case WRITE -> overwriter.write(due);
            case FILL -> replacer.fill(due, this::finishEarly);
            case BIND -> tasks.forEach(due, replacer::bind);
            case BIND_PREVIOUS -> tasks.forEach(due, replacer::bindPrevious);
            case START -> start(due);
        }
    }

    private void stop(List<VolumeTask> due) {
        tasks.inParallel(due, task -> task.inPlace.findUsers());
        // One at a time, because the PVCs of a StatefulSet all write to it.
        tasks.forEach(due, task -> task.inPlace.stop());
        tasks.inParallel(due, task -> task.inPlace.awaitStopped());
    }

    private void start(List<VolumeTask> due) {
        if (tasks.isSet) {
            overwriter.start(due);
        } else {
            tasks.forEach(due, replacer::start);
        }
    }

    /** A workload need not wait for the volumes of others. */
    private void finishEarly(VolumeTask task) {
        run(VolumeStep.BIND, List.of(task));
        run(VolumeStep.START, List.of(task));
    }
}
