package dev.jangada.repair.procedure;

import dev.jangada.hosts.procedure.LockStep;
import dev.jangada.hosts.procedure.StepKind.Scope;
import java.util.List;

/** The step types that every plan can have. {@link RepairProcedure} runs the lock and the checks itself. */
final class SharedSteps {

    static final RepairStepType LOCK =
            RepairStepType.of(LockStep.CODE, RepairMessage.LOCK_TITLE, RepairMessage.LOCK, Scope.ALL_AT_ONCE, _ -> {});

    static final RepairStepType RESTART = RepairStepType.of(
                    "restart",
                    RepairMessage.RESTART_TITLE,
                    RepairMessage.RESTART,
                    Scope.ALL_AT_ONCE,
                    context -> Restart.of(context).run())
            .withoutUndo()
            .afterAbort(context -> Restart.of(context).runAfterAbort());

    /** An abort does not stop them again, because that would cause an outage. */
    static final RepairStepType START = RepairStepType.of(
                    "start-services",
                    RepairMessage.START_TITLE,
                    RepairMessage.START,
                    Scope.ALL_AT_ONCE,
                    context -> Restart.of(context).run())
            .irreversible(RepairMessage.STILL_STARTED);

    static final RepairStepType CHECK = RepairStepType.of(
                    "check-cluster", RepairMessage.CHECK_TITLE, RepairMessage.CHECK, Scope.WORKSTATION, _ -> {})
            .withoutUndo();

    static final RepairStepType UNLOCK = RepairStepType.of(
                    LockStep.UNLOCK_CODE, RepairMessage.UNLOCK_TITLE, RepairMessage.UNLOCK, Scope.ALL_AT_ONCE, _ -> {})
            .withoutUndo();

    static final List<RepairStepType> ALL = List.of(LOCK, RESTART, START, CHECK, UNLOCK);

    private SharedSteps() {}
}
