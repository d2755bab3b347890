package dev.jangada.operations.move;

import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.operations.restore.PlannedRestore;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.plan.VolumeMovePlanner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Fills new volumes under temporary PVCs, and at last gives them to the real ones. */
record OtherVolumes(Sides sides, StepRestores restores) implements Destination {

    @Override
    public void copy(Supplier<MoveBackup> backups, boolean isLast) {
        Optional<RestoreFolder> swap = restores.steps().last(Steps.Kind.SWAP);
        // Once a PVC has its new volume, no backup has the old state of all.
        Optional<MoveBackup> backup = swap.isPresent() ? Optional.empty() : Optional.of(backups.get());
        restores.listener().step(LocalizedMessage.of(MoveMessage.STEP_FILL), () -> {
            try (LiveSource live = sides.openTarget()) {
                RestoreFolder folder = swap.orElseGet(() -> plan(backup.orElseThrow(), live, isLast));
                restores.requireNone(restores.apply(folder, live, live));
                return folder;
            }
        });
    }

    private RestoreFolder plan(MoveBackup backup, LiveSource live, boolean isLast) {
        RestoreFolder folder = restores.steps().create(isLast ? Steps.Kind.SWAP : Steps.Kind.VOLUMES);
        List<PlannedData.Replacement> replacements = sides.replacements(live).entrySet().stream()
                .filter(each -> backup.find(each.getKey()).isPresent())
                .map(Map.Entry::getValue)
                .toList();
        var _ = new VolumeMovePlanner(live, sides.request().options(), sides.key())
                .plan(
                        folder,
                        backup.source().toString(),
                        isLast ? PlannedData.Use.MOVE : PlannedData.Use.PREPARE,
                        replacements,
                        backup);
        return folder;
    }

    @Override
    public void requireSource() {
        restores.steps().last(Steps.Kind.SWAP).ifPresent(swap -> {
            try (PlannedRestore undo = restores.planUndo(swap)) {
                undo.plan().entries((entry, _) -> {
                    if (entry.action() == Action.CANNOT) {
                        throw new Problem(
                                ExitCode.REFUSED,
                                MoveMessage.MOVE_CANNOT_RETURN,
                                entry.target().path(),
                                entry.reason().orElseThrow().toProblem(ExitCode.REFUSED));
                    }
                });
            }
        });
    }

    /** Gives the PVCs their old volumes again, deletes the temporary ones, and puts back the claim templates. */
    @Override
    public void revert() {
        Steps steps = restores.steps();
        steps.last(Steps.Kind.SWAP).or(() -> steps.last(Steps.Kind.VOLUMES)).ifPresent(restores::undo);
        new MovedTemplates(sides, restores.journal()).back();
    }
}
