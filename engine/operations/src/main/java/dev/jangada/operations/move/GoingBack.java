package dev.jangada.operations.move;

import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.operations.move.progress.MovePhase;
import dev.jangada.operations.restore.ReadinessResult;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.data.VolumeUsers;

/** Stops the target, gives the source the newer data, and starts it. Before a switch, it only ends the move. */
final class GoingBack {

    private final MoveRun run;
    private final MoveState state;
    private final Sides sides;
    private final MoveJournal journal;
    private final Move.Return way;
    private final NewerData newer;

    GoingBack(MoveRun run, Move.Return way) {
        this.run = run;
        this.state = run.state();
        this.sides = state.sides();
        this.journal = state.journal();
        this.way = way;
        this.newer = new NewerData(run, way.isForced());
    }

    ReadinessResult run() {
        state.share();
        boolean hasStoppedSource = !journal.phase().isSourceRunning();
        boolean mustStopTarget =
                sides.isOneCluster() ? state.steps().hasBegunSwap() && hasStoppedSource : journal.mayTargetRun();
        boolean canSave = !way.discards() && (!way.isTargetDown() || sides.isOneCluster());
        if (journal.mayTargetRun() && journal.phase() != MovePhase.RETURNING) {
            run.destination().requireSource();
            journal.carry(canSave && newer.prepare());
        }
        boolean carries = journal.carries()
                && !way.discards()
                && (canSave || journal.carried().isPresent());
        if (carries) {
            newer.requireUnusedSource();
        }
        if (hasStoppedSource) {
            state.enter(MovePhase.RETURNING);
        }
        if (mustStopTarget) {
            stopTarget();
        } else if (!sides.isOneCluster()) {
            stopCopy(hasStoppedSource);
        }
        if (carries) {
            carry(canSave);
        } else {
            revert();
            newer.discard();
        }
        ReadinessResult result = hasStoppedSource ? startSource() : new ReadinessResult.NothingToCheck();
        state.enter(MovePhase.RETURNED);
        return result;
    }

    /** After an interruption, someone may have started the target, so its data is saved again. */
    private void carry(boolean canSave) {
        boolean isUntouched = newer.isSourceUntouched();
        if (canSave && isUntouched) {
            saveOrStay();
        }
        revert();
        newer.write();
        if (canSave && !sides.isOneCluster()) {
            if (!isUntouched) {
                newer.save();
                newer.write();
            }
            sides.requireTargetStopped();
        }
        newer.end();
    }

    private void revert() {
        if (!newer.hasBegunWriting()) {
            run.destination().revert();
        }
    }

    private void stopTarget() {
        if (way.isTargetDown() && !sides.isOneCluster()) {
            sides.stopTargetIfItAnswers();
            return;
        }
        try (LiveSource source = sides.openSource();
                LiveSource target = sides.openTarget()) {
            run.stop(sides.application(target), sides.targetName());
            if (!sides.isOneCluster()) {
                sides.application(target).withdrawAddresses();
                sides.application(source).skipRunsOf(sides.application(target));
            }
        }
    }

    /** Nothing has changed in the source yet, so the application need not stay down. */
    private void saveOrStay() {
        try {
            newer.save();
        } catch (Problem failure) {
            if (Interruption.caused(failure)) {
                throw failure;
            }
            state.enter(MovePhase.STARTING);
            newer.end();
            if (run.startTarget().isReady()) {
                state.enter(MovePhase.MOVED);
            }
            throw newer.notCarried(failure);
        }
    }

    /** A controller in the target may have started the copy before any switch. Ending such a move needs no target that answers. */
    private void stopCopy(boolean startsSource) {
        ObjectCopier copier = run.copier();
        boolean runs;
        try (LiveSource target = sides.openTarget()) {
            runs = sides.application(target).workloads().stream()
                    .anyMatch(workload -> copier.owns(workload.key()) && VolumeUsers.isActive(workload));
        } catch (Problem down) {
            if (Interruption.caused(down)) {
                throw down;
            }
            return;
        }
        if (runs) {
            try (LiveSource source = sides.openSource();
                    LiveSource target = sides.openTarget()) {
                if (startsSource || sides.application(source).running().isPresent()) {
                    run.stop(sides.application(target), sides.targetName());
                } else if (!sides.application(source).stopped().isEmpty()) {
                    throw new Problem(
                            ExitCode.REFUSED,
                            MoveMessage.MOVE_SWITCHED_ELSEWHERE,
                            sides.targetName(),
                            sides.sourceName());
                }
            }
        }
    }

    private ReadinessResult startSource() {
        return run.step(MoveMessage.STEP_START, sides.sourceName(), () -> {
            try (LiveSource live = sides.openSource()) {
                return run.start(live, sides.application(live).stopped());
            }
        });
    }
}
