package dev.jangada.operations.move;

import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.BackupVolumes;
import dev.jangada.operations.restore.TargetNodes;
import dev.jangada.operations.retention.inuse.SourcesInUse;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.data.Application;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.restore.plan.OverwritePlanner;
import dev.jangada.volumes.plan.VolumePlan;
import dev.jangada.volumes.store.VolumeName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Takes what the application has written since the switch to the volumes of the source, through the repository of the target. */
final class NewerData {

    private final MoveRun run;
    private final MoveState state;
    private final Sides sides;
    private final MoveJournal journal;
    private final StepRestores restores;
    private final boolean isForced;

    NewerData(MoveRun run, boolean isForced) {
        this.run = run;
        this.state = run.state();
        this.sides = state.sides();
        this.journal = state.journal();
        this.restores = run.restores(sides.target(), sides.source(), state::targetRepository);
        this.isForced = isForced;
    }

    /**
     * Checks what can be known while the target runs, and backs it up, so that little is left for the downtime.
     *
     * @return whether there is any volume to take back
     */
    boolean prepare() {
        try {
            // Those of an earlier return must never be undone.
            begun().forEach(state.steps()::forget);
            List<ObjectKey> pvcs = pvcs();
            if (!pvcs.isEmpty()) {
                requireUnusedSource();
                requireWritableSource(pvcs);
                MoveBackup first = backUp(pvcs);
                if (!sides.isOneCluster()) {
                    try (LiveSource live = sides.openSource()) {
                        var trial = new MoveJournal.Carried(first.source().toString(), first.volumes());
                        byNamespace(pvcs).forEach(set -> plan(trial, set, live));
                    }
                }
            }
            return !pvcs.isEmpty();
        } catch (Problem failure) {
            throw Interruption.caused(failure) ? failure : notCarried(failure);
        }
    }

    Problem notCarried(Problem failure) {
        return new Problem(
                failure,
                ExitCode.REFUSED,
                MoveWarning.MOVE_DATA_NOT_CARRIED,
                failure,
                sides.command("--back", "--discard-changes"));
    }

    /** A PVC that the move has omitted began empty in the target, and must not replace its data in the source. */
    private List<ObjectKey> pvcs() {
        try (LiveSource source = sides.openSource();
                LiveSource target = sides.openTarget()) {
            if (sides.isOneCluster()) {
                return List.copyOf(sides.movedPvcs(target));
            }
            Set<ObjectKey> inSource =
                    sides.pvcs(source).stream().map(KubeObject::key).collect(Collectors.toSet());
            var pvcs = new ArrayList<ObjectKey>();
            for (KubeObject pvc : sides.pvcs(target)) {
                if (inSource.contains(pvc.key()) && !journal.isOmitted(pvc.key())) {
                    pvcs.add(pvc.key());
                } else if (!isForced) {
                    throw new Problem(
                            ExitCode.REFUSED,
                            MoveMessage.MOVE_PVC_STAYS,
                            pvc.key().path(),
                            sides.sourceName(),
                            sides.command("--back", "--force"));
                }
            }
            return pvcs;
        }
    }

    /** What someone has started on the volumes of the source may have newer data than the target. */
    void requireUnusedSource() {
        if (sides.isOneCluster() && isSourceUntouched()) {
            return;
        }
        try (LiveSource live = sides.openSource()) {
            Application source = sides.application(live);
            source.workloads().stream()
                    .filter(VolumeUsers::isActive)
                    .findFirst()
                    .ifPresent(active -> {
                        if (!isForced) {
                            throw new Problem(
                                    ExitCode.REFUSED,
                                    MoveMessage.MOVE_SOURCE_STARTED,
                                    active.key().toString(),
                                    sides.sourceName(),
                                    sides.command("--back", "--force"));
                        }
                        run.stop(source, sides.sourceName());
                    });
        }
    }

    /** With other exclusions, the write would omit newer files, or delete those that never left the source. */
    private void requireWritableSource(List<ObjectKey> pvcs) {
        if (sides.isOneCluster()) {
            return;
        }
        try (LiveSource source = sides.openSource()) {
            TargetNodes.obstacle(sides.source(), source).ifPresent(obstacle -> {
                throw obstacle.toProblem(ExitCode.REFUSED);
            });
        }
        Map<VolumeName, Set<String>> here = excludedPaths(sides.source());
        Map<VolumeName, Set<String>> there = excludedPaths(sides.target());
        for (ObjectKey pvc : pvcs) {
            var name = new VolumeName(pvc.namespace(), pvc.name());
            if (!here.getOrDefault(name, Set.of()).equals(there.getOrDefault(name, Set.of()))) {
                throw new Problem(
                        ExitCode.REFUSED,
                        MoveMessage.MOVE_OTHER_EXCLUSIONS,
                        pvc.path(),
                        sides.sourceName(),
                        sides.targetName());
            }
        }
    }

    private static Map<VolumeName, Set<String>> excludedPaths(Cluster cluster) {
        return new BackupVolumes(cluster)
                .plan().plan().copies().stream()
                        .collect(Collectors.toMap(VolumePlan.Copy::name, copy -> Set.copyOf(copy.excludedPaths())));
    }

    /** Backs up the stopped target. Within a cluster, no later backup would read its volumes. */
    void save() {
        MoveBackup last = backUp(pvcs());
        last.requireUnchanged();
        sides.requireTargetStopped();
        new SourcesInUse(sides.target())
                .keep(state.targetRepository(), state.operation(), new SourcesInUse.Source(last.backup()));
        journal.carry(last.source().toString(), last.volumes());
    }

    private MoveBackup backUp(List<ObjectKey> pvcs) {
        return run.step(
                MoveMessage.STEP_SAVE,
                sides.targetName(),
                () -> MoveBackup.create(
                        sides.target(),
                        state.targetRepository(),
                        pvcs,
                        run.listener().backup()));
    }

    /** Whether the target still has its volumes, and those of the source have got nothing. */
    boolean isSourceUntouched() {
        return !hasBegunWriting()
                && (!sides.isOneCluster() || state.steps().last(Steps.Kind.UNDO).isEmpty());
    }

    /** Whether the PVCs have their old volumes again, and those may have got some of the data. */
    boolean hasBegunWriting() {
        return journal.hasOpenData() && !begun().isEmpty();
    }

    private List<RestoreFolder> begun() {
        return state.steps().begun(Steps.Kind.RETURN);
    }

    /** Overwrites the volumes of the source, whose files are saved first. */
    void write() {
        MoveJournal.Carried carried = journal.carried().orElseThrow();
        Reason ofThisBackup = Reason.of(RestoreMessage.OVERWRITES, carried.backup());
        change(MoveMessage.STEP_RETURN, MoveMessage.MOVE_DATA_NOT_WRITTEN, "--discard-changes", () -> {
            try (LiveSource live = sides.openSource()) {
                var left = new TreeSet<>(carried.volumes().keySet());
                for (RestoreFolder step : begun()) {
                    Plan plan = Plan.open(step.plan());
                    if (plan.header().notes().contains(ofThisBackup)) {
                        restores.requireNone(restores.apply(step, live, live));
                        plan.entries((entry, _) -> left.remove(entry.target()));
                    }
                }
                byNamespace(left)
                        .forEach(set -> restores.requireNone(restores.apply(plan(carried, set, live), live, live)));
            }
        });
    }

    private static Collection<List<ObjectKey>> byNamespace(Collection<ObjectKey> pvcs) {
        return pvcs.stream()
                .collect(Collectors.groupingBy(ObjectKey::namespace, TreeMap::new, Collectors.toList()))
                .values();
    }

    /** A plan with an obstacle is never begun, so that the next command plans again. */
    private RestoreFolder plan(MoveJournal.Carried carried, List<ObjectKey> pvcs, LiveSource live) {
        RestoreFolder folder = state.steps().create(Steps.Kind.RETURN);
        List<OverwritePlanner.Overwrite> overwrites = pvcs.stream()
                .map(pvc -> new OverwritePlanner.Overwrite(
                        pvc,
                        pvc,
                        new PlannedData(
                                PlannedData.Use.OVERWRITE, carried.find(pvc), List.of(), /* savesCurrent= */ true)))
                .toList();
        new OverwritePlanner(live, sides.key())
                .plan(folder, carried.backup(), overwrites, List.of(), carried)
                .entries((entry, _) -> {
                    if (entry.action() == Action.CANNOT) {
                        throw new Problem(
                                ExitCode.REFUSED,
                                MoveMessage.MOVE_NOT_WRITABLE,
                                entry.target().path(),
                                entry.reason().orElseThrow().toProblem(ExitCode.REFUSED));
                    }
                });
        return folder;
    }

    /** Gives the source the data of the switch again, if a write has begun. A user who insists has restored it in another way. */
    void discard() {
        if (hasBegunWriting()) {
            journal.beginDiscarding();
            if (!isForced || hasIncompleteVolume()) {
                change(MoveMessage.STEP_DISCARD, MoveMessage.MOVE_DATA_NOT_DISCARDED, "--force", () -> {
                    for (RestoreFolder step : begun().reversed()) {
                        restores.undo(step);
                        state.steps().forget(step);
                        state.share();
                    }
                });
            }
        }
        if (journal.hasOpenData()) {
            end();
        }
    }

    private boolean hasIncompleteVolume() {
        try (LiveSource live = sides.openSource()) {
            return sides.application(live).pvcs().stream()
                    .anyMatch(pvc -> !DataMarks.incompleteSince(pvc).isEmpty());
        }
    }

    /** @param option the way out that the failure names */
    private void change(MoveMessage title, MoveMessage failed, String option, Runnable work) {
        try {
            run.step(title, sides.sourceName(), () -> {
                work.run();
                return title;
            });
        } catch (Problem failure) {
            throw Interruption.caused(failure)
                    ? failure
                    : new Problem(failure, ExitCode.FAILED, failed, failure, sides.command("--back", option));
        }
    }

    /** From here on, the source may have newer data. */
    void end() {
        boolean isSaved = journal.carried().isPresent();
        journal.carry(false);
        if (isSaved) {
            new SourcesInUse(sides.target()).endAnywhere(state.operation());
        }
    }
}
