package dev.jangada.operations.move;

import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.operations.move.progress.MovePhase;
import dev.jangada.operations.restore.ReadinessResult;
import dev.jangada.operations.retention.inuse.SourcesInUse;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.PlanHeader.ClusterIdentity;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreSummary;
import dev.jangada.restore.data.Application;
import dev.jangada.restore.shared.SharedMessage;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies an application to the target while it runs, and switches to that copy. */
final class GoingForward {

    private final MoveRun run;
    private final MoveState state;
    private final Set<ObjectKey> omitted;
    private final boolean isForced;
    private @Nullable MoveBackup newest;

    /** @param omitted the PVCs whose data stays behind */
    GoingForward(MoveRun run, Set<ObjectKey> omitted, boolean isForced) {
        this.run = run;
        this.state = run.state();
        this.omitted = omitted;
        this.isForced = isForced;
    }

    void prepare() {
        if (state.sides().journal().isEmpty()) {
            state.create();
        } else if (state.journal().hasTargetWritten()) {
            saveTarget();
        }
        Sides sides = state.sides();
        try (LiveSource source = sides.openSource();
                LiveSource target = sides.openTarget()) {
            state.journal().begin(sides.request(), omitted, ClusterIdentity.of(source), ClusterIdentity.of(target));
        }
        state.enter(MovePhase.COPYING);
        run.destination().copy(this::backUp, /* isLast= */ false);
        state.enter(MovePhase.PREPARED);
        // Only now is no earlier copy left to be resumed.
        Optional.ofNullable(newest)
                .ifPresent(copied -> new SourcesInUse(sides.source())
                        .endAllBut(state.repository(), state.operation(), use -> use.isOf(copied.backup())));
    }

    /** After going back, the target may have the only copy of what it wrote. */
    private void saveTarget() {
        Sides sides = state.sides();
        try (LiveSource live = sides.openTarget()) {
            List<ObjectKey> pvcs =
                    List.copyOf(sides.writtenBackups(live, state.journal()).keySet());
            MoveBackup saved = run.step(
                    MoveMessage.STEP_SAVE,
                    sides.targetName(),
                    () -> MoveBackup.create(
                            sides.target(),
                            state.targetRepository(),
                            pvcs,
                            run.listener().backup()));
            sides.target()
                    .notices()
                    .announce(new Problem(
                            ExitCode.DONE,
                            MoveMessage.MOVE_WRITES_SAVED,
                            sides.targetName(),
                            saved.source().toString()));
        } catch (Problem failure) {
            if (Interruption.caused(failure)) {
                throw failure;
            }
            if (!isForced) {
                throw new Problem(
                        failure,
                        ExitCode.REFUSED,
                        MoveWarning.MOVE_WRITES_NOT_SAVED,
                        sides.targetName(),
                        failure,
                        sides.command("--force"));
            }
            sides.target().notices().warn(failure);
        }
    }

    ReadinessResult switchOver() {
        if (state.sides()
                .journal()
                .flatMap(journal -> journal.time(MovePhase.PREPARED))
                .isEmpty()) {
            // The first copy can take hours, whose changes must not be left for the downtime.
            prepare();
        }
        MoveJournal journal = state.journal();
        if (journal.phase().isSourceRunning()) {
            prepare();
        }
        if (journal.phase() == MovePhase.RETURNING) {
            throw new Problem(
                    ExitCode.REFUSED,
                    MoveMessage.MOVE_IS_RETURNING,
                    state.sides().command("--back"));
        }
        state.share();
        Optional<RestoreSummary> swap = state.steps().last(Steps.Kind.SWAP).map(RestoreSummary::of);
        if (!journal.mayTargetRun() && swap.filter(RestoreSummary::complete).isPresent()) {
            state.enter(MovePhase.STARTING);
        }
        if (!journal.mayTargetRun()) {
            if (swap.isPresent()) {
                // A started workload may have written to old and to new volumes, so only the user can choose.
                state.sides().requireTargetStopped();
            }
            try {
                stopAndCopy();
            } catch (Problem failure) {
                throw Interruption.caused(failure) ? failure : afterGoingBack(failure);
            }
        }
        ReadinessResult result = run.startTarget();
        if (result.isReady()) {
            // Only a copy that is interrupted is ever undone.
            state.steps().begun(Steps.Kind.OBJECTS).forEach(RestoreFolder::expireSecrets);
            state.enter(MovePhase.MOVED);
        }
        return result;
    }

    private void stopAndCopy() {
        Sides sides = state.sides();
        if (state.journal().phase() != MovePhase.SWITCHING) {
            state.enter(MovePhase.SWITCHING);
        }
        try (LiveSource live = sides.openSource()) {
            Application source = sides.application(live);
            run.stop(source, sides.sourceName());
            run.destination()
                    .copy(
                            () -> {
                                MoveBackup last = backUp();
                                last.requireUnchanged();
                                Sides.requireNone(source.running(), sides.sourceName());
                                return last;
                            },
                            /* isLast= */ true);
            if (!sides.isOneCluster()) {
                Sides.requireNone(source.running(), sides.sourceName());
                state.journal()
                        .leave(Stream.concat(source.stopped().stream(), source.pvcs().stream())
                                .filter(object -> !object.kind().equals("Job"))
                                .map(KubeObject::key));
            }
        }
        state.enter(MovePhase.STARTING);
    }

    private Problem afterGoingBack(Problem failure) {
        try {
            boolean isReady = new GoingBack(
                            run,
                            new Move.Return(/* discards= */ true, /* isTargetDown= */ false, /* isForced= */ false))
                    .run()
                    .isReady();
            return new Problem(
                    failure,
                    ExitCode.FAILED,
                    MoveMessage.MOVE_WENT_BACK,
                    failure,
                    state.sides().sourceName(),
                    isReady ? 1 : 0);
        } catch (Problem second) {
            return Interruption.caused(second) || second.is(SharedMessage.JOURNAL_TAKEN_OVER)
                    ? second
                    : new Problem(failure, ExitCode.FAILED, MoveMessage.MOVE_STAYS_STOPPED, failure, second);
        }
    }

    private MoveBackup backUp() {
        Sides sides = state.sides();
        return run.step(MoveMessage.STEP_BACK_UP, sides.request().names(), () -> {
            try (LiveSource live = sides.openSource()) {
                List<ObjectKey> pvcs = sides.pvcs(live).stream()
                        .map(KubeObject::key)
                        .filter(pvc -> !state.journal().isOmitted(pvc))
                        .toList();
                MoveBackup made = MoveBackup.create(
                        sides.source(), state.repository(), pvcs, run.listener().backup());
                keep(made);
                return made;
            }
        });
    }

    /** While the source runs, a move may be left at that. Once it is stopped, only the end of the move frees the backup. */
    private void keep(MoveBackup made) {
        newest = made;
        var uses = new SourcesInUse(state.sides().source());
        var source = new SourcesInUse.Source(made.backup());
        if (state.journal().phase().isSourceRunning()) {
            uses.keepForNow(state.repository(), state.operation(), source);
        } else {
            uses.keep(state.repository(), state.operation(), source);
        }
    }
}
