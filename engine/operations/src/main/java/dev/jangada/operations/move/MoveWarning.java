package dev.jangada.operations.move;

import dev.jangada.problem.Warning;

/** The dangers that the plan of a move names. */
public enum MoveWarning implements Warning {
    MOVE_PVC_EXCLUDED(Outcome.HELD_BACK),
    MOVE_PATHS_EXCLUDED(Outcome.HELD_BACK),
    MOVE_OBJECTS_EXCLUDED(Outcome.HELD_BACK),
    MOVE_HOST_PATH(Outcome.HELD_BACK),
    MOVE_PVC_NOT_BOUND(Outcome.HELD_BACK),
    MOVE_CANNOT_STAY_STOPPED(Outcome.HELD_BACK),
    MOVE_COPY_ACTS(Outcome.HELD_BACK),
    MOVE_SAME_DNS_OWNER(Outcome.HELD_BACK),
    MOVE_WRITES_NOT_SAVED(Outcome.HELD_BACK),
    MOVE_DATA_NOT_CARRIED(Outcome.HELD_BACK),
    MOVE_NOT_BACKED_UP(Outcome.HELD_BACK),
    MOVE_TEMPLATES_STAY(Outcome.HELD_BACK),
    MOVE_OVERWRITES_WRITES(Outcome.PUT_RIGHT),
    MOVE_ADDRESS_FOLLOWS(Outcome.PUT_RIGHT),
    MOVE_FINISHES_FIRST(Outcome.PUT_RIGHT),
    MOVE_CLASS_CHANGES(Outcome.PUT_RIGHT);

    private final Outcome outcome;

    MoveWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
