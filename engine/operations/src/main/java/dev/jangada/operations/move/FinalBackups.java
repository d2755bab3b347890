package dev.jangada.operations.move;

import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.move.progress.MovePhase;
import dev.jangada.operations.move.progress.MovedAway;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.VolumeRun;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Ends a move with ordinary backups of its clusters. Until then, a recovery of the one would lack the application or its new volumes, and a
 * recovery of the other would start it a second time.
 */
record FinalBackups(MoveState state, MoveListener listener) {

    /** @return why a cluster has no such backup */
    List<Problem> create(boolean isTargetDown) {
        Sides sides = state.sides();
        MoveJournal journal = state.journal();
        var failures = new ArrayList<Problem>();
        if (journal.needsBackups()) {
            boolean runsInTarget = journal.mayTargetRun();
            if (runsInTarget || (!sides.isOneCluster() && !isTargetDown)) {
                backUp(/* isTarget= */ true, isTargetDown).ifPresent(failures::add);
            }
            if (!runsInTarget || !sides.isOneCluster()) {
                backUp(/* isTarget= */ false, isTargetDown).ifPresent(failures::add);
            }
            if (failures.isEmpty()) {
                journal.endBackups();
            }
        }
        return failures;
    }

    private Optional<Problem> backUp(boolean isTarget, boolean isTargetDown) {
        Sides sides = state.sides();
        Cluster cluster = isTarget ? sides.target() : sides.source();
        String name = isTarget ? sides.targetName() : sides.sourceName();
        Supplier<Repository> repository = isTarget ? state::targetRepository : state::repository;
        boolean runs = isTarget == state.journal().mayTargetRun();
        // The volumes of the other side have not changed since the move read them.
        CreateBackup.Request request = CreateBackup.Request.DEFAULT.withVolumes(
                runs ? CreateBackup.Volumes.AS_CONFIGURED : CreateBackup.Volumes.OMITTED);
        try {
            return listener.step(LocalizedMessage.of(MoveMessage.STEP_BACK_UP_CLUSTER, name), () -> {
                if (!sides.isOneCluster()) {
                    mark(isTarget, runs);
                }
                try (CreateBackup backup =
                        CreateBackup.plan(cluster.withAllNamespaces(), request, Optional.of(repository))) {
                    CreateBackup.Result result = backup.run(listener.backup());
                    // A recovery takes neither a partial backup nor one of an unconfirmed cluster for the latest one.
                    MoveBackup.requireAllObjects(result);
                    result.created().whyUnconfirmed().ifPresent(why -> {
                        throw why;
                    });
                    result.volumes().ifPresent(this::requireMovedVolumes);
                    return Optional.empty();
                }
            });
        } catch (Problem failure) {
            if (Interruption.caused(failure)) {
                throw failure;
            }
            return Optional.of(new Problem(
                    failure,
                    ExitCode.INCOMPLETE,
                    MoveWarning.MOVE_NOT_BACKED_UP,
                    name,
                    failure,
                    isTargetDown
                            ? sides.command("--back", "--target-is-down")
                            : sides.command(state.journal().mayTargetRun() ? "--switch" : "--back")));
        }
    }

    private void mark(boolean isTarget, boolean runs) {
        Sides sides = state.sides();
        Instant since = state.journal()
                .time(isTarget ? MovePhase.RETURNED : MovePhase.STARTING)
                .orElse(Instant.MIN);
        String other = isTarget ? sides.sourceName() : sides.targetName();
        try (LiveSource live = isTarget ? sides.openTarget() : sides.openSource()) {
            sides.application(live)
                    .annotateNamespaces(
                            runs ? MovedAway::unmark : annotations -> MovedAway.mark(annotations, other, since));
        }
    }

    /** The gaps of other applications are for the status to report. */
    private void requireMovedVolumes(VolumeRun run) {
        List<String> namespaces = state.sides().request().namespaces();
        run.gaps().stream()
                .filter(gap -> namespaces.contains(gap.name().namespace()))
                .map(VolumeRun.Missing::reason)
                .findFirst()
                .or(run::failure)
                .ifPresent(why -> {
                    throw new Problem(
                            ExitCode.FAILED,
                            MoveMessage.MOVE_NOT_READ,
                            state.sides().request().names(),
                            why.localized());
                });
    }
}
