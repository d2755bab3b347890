package dev.jangada.operations.move;

import dev.jangada.backup.Backups;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.restore.ApplyRestore;
import dev.jangada.operations.restore.PlannedRestore;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceOpener;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.restore.Plan;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreReport;
import dev.jangada.restore.RestoreSummary;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Applies the restores of one move. When it takes data back, source and target change places.
 *
 * @param repository that of the source
 */
record StepRestores(
        MoveJournal journal,
        Cluster source,
        Cluster target,
        Supplier<Repository> repository,
        Duration volumeTimeout,
        MoveListener listener) {

    /** The Secrets that a step has saved are encrypted with the key of the source's repository. */
    private SourceOpener sources() {
        return new SourceOpener(target.api(), source::repository, target.moments(), target.hints());
    }

    Steps steps() {
        return new Steps(journal.folder());
    }

    /** Opens a backup of the move, without the warning that it has only selected objects. */
    ObjectSource openBackup(SourceName name) {
        var backups = new Backups(repository.get());
        return backups.open(backups.find(SourceVolumes.requireBackup(name).id(), Optional.empty()));
    }

    /** Applies or resumes the plan in a folder, and returns what has failed. The caller closes both sides. */
    List<RestoreReport.Failure> apply(RestoreFolder folder, ObjectSource objects, LiveSource live) {
        return apply(new PlannedRestore(
                target.restores(), folder, Plan.open(folder.plan()), objects, live, List.of(), List.of()));
    }

    private List<RestoreReport.Failure> apply(PlannedRestore restore) {
        return ApplyRestore.of(target, restore, /* isRehearsal= */ false)
                .runAsStep(repository, journal, volumeTimeout, listener.restore(), journal::checkpoint)
                .failures();
    }

    /** Undoes a restore. An earlier attempt is resumed first, because a new plan does not see the steps that it has left half done. */
    void undo(RestoreFolder done) {
        steps().last(Steps.Kind.UNDO)
                .map(RestoreSummary::of)
                .filter(undo -> undo.ended().isEmpty())
                .ifPresent(undo -> {
                    try (var again = PlannedRestore.open(
                            sources(), target.restores(), undo.plan(), SourceName.Live.CURRENT, undo::folder)) {
                        var _ = apply(again);
                    }
                });
        try (var undo = planUndo(done)) {
            requireNone(apply(undo));
        }
    }

    PlannedRestore planUndo(RestoreFolder done) {
        return PlannedRestore.undo(
                sources(),
                target.restores(),
                done,
                SourceName.Live.CURRENT,
                /* force= */ false,
                () -> steps().create(Steps.Kind.UNDO));
    }

    /** @throws Problem if there are failures, after the listener has got them */
    void requireNone(List<RestoreReport.Failure> failures) {
        if (!failures.isEmpty()) {
            listener.failed(failures);
            throw new Problem(ExitCode.FAILED, MoveMessage.MOVE_NOT_RESTORED, failures.size());
        }
    }
}
