package dev.jangada.operations.restore;

import dev.jangada.problem.Warning;

/** Why a restore is not applied or resumed. The last argument of each continues it. */
public enum ApplyWarning implements Warning {
    /** The repository whose key would encrypt the saved Secrets cannot be opened. */
    SECRETS_NOT_ENCRYPTED(Outcome.HELD_BACK),
    DIRECTORIES_LOST(Outcome.HELD_BACK),
    DIRECTORIES_NOT_CHECKED(Outcome.HELD_BACK),
    RESUME_UNDONE(Outcome.HELD_BACK),
    RESUME_TAKEN_OVER(Outcome.HELD_BACK),
    /** The command line shows the plan, and asks again. */
    RESUME_USED(Outcome.HELD_BACK);

    private final Outcome outcome;

    ApplyWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
