package dev.jangada.operations.move;

import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.operations.move.progress.MovePhase;
import dev.jangada.operations.move.progress.MovedAway;
import dev.jangada.operations.restore.ReadinessResult;
import dev.jangada.problem.Problem;
import dev.jangada.restore.data.Application;
import dev.jangada.restore.data.VolumeUsers;

/** Stops the target, gives the source the newer data, and starts it. Before a switch, it only ends the move. */
final class GoingBack {

    private final MoveRun run;
    private final MoveState state;
    private final Sides sides;
    private final MoveJournal journal;
    private final Move.Return way;
    private final NewerData newer;

    GoingBack(MoveRun run, Move.Return way, boolean isForced) {
        this.run = run;
        this.state = run.state();
        this.sides = state.sides();
        this.journal = state.journal();
        this.way = way;
        this.newer = new NewerData(run, isForced);
    }

    ReadinessResult run() {
        state.share();
        boolean hasStoppedSource = !journal.phase().isSourceRunning();
        boolean mustStopTarget =
                sides.isOneCluster() ? state.steps().hasBegunSwap() && hasStoppedSource : journal.mayTargetRun();
        if (journal.mayTargetRun() && journal.phase() != MovePhase.RETURNING) {
            run.destination().requireSource();
            journal.carry(way == Move.Return.WITH_DATA && newer.prepare());
        }
        if (hasStoppedSource) {
            state.enter(MovePhase.RETURNING);
        }
        if (mustStopTarget) {
            stopTarget();
        } else if (!sides.isOneCluster()) {
            stopCopy(hasStoppedSource);
        }
        boolean carries = journal.carries() && way == Move.Return.WITH_DATA;
        if (carries && journal.carried().isEmpty()) {
            saveOrStay();
        }
        if (!newer.hasBegunWriting()) {
            run.destination().revert();
        }
        if (carries) {
            newer.write();
        } else if (journal.carries()) {
            newer.discard();
        }
        ReadinessResult result = hasStoppedSource ? startSource() : new ReadinessResult.NothingToCheck();
        state.enter(MovePhase.RETURNED);
        return result;
    }

    private void stopTarget() {
        if (way == Move.Return.WITHOUT_TARGET && !sides.isOneCluster()) {
            sides.stopTargetIfItAnswers();
            return;
        }
        try (LiveSource source = sides.openSource();
                LiveSource target = sides.openTarget()) {
            run.stop(sides.application(target), sides.targetName());
            if (!sides.isOneCluster()) {
                sides.application(target).withdrawAddresses();
                sides.application(source).skipRunsOf(sides.application(target));
                run.markMoved(sides.application(target), sides.sourceName());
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
                }
            }
        }
    }

    private ReadinessResult startSource() {
        return run.step(MoveMessage.STEP_START, sides.sourceName(), () -> {
            try (LiveSource live = sides.openSource()) {
                Application source = sides.application(live);
                if (!sides.isOneCluster()) {
                    source.annotateNamespaces(MovedAway::unmark);
                }
                return run.start(live, source.stopped());
            }
        });
    }
}
