package dev.jangada.volumes.pause;

import dev.jangada.problem.Warning;

/** What a backup warns of if it could not pause. */
public enum PauseWarning implements Warning {
    /** It only gives the reason. A database or a rewritten file has a warning of its own. */
    NOT_PAUSED(Outcome.NOTED),
    /** The volumes are copied in the safe order instead. */
    NO_COMMON_INSTANT(Outcome.PUT_RIGHT);

    private final Outcome outcome;

    PauseWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
