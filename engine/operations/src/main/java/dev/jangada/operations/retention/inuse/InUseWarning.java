package dev.jangada.operations.retention.inuse;

import dev.jangada.problem.Warning;

enum InUseWarning implements Warning {
    /** Refusing would leave the backup just as exposed to the rules of another machine, and for longer. */
    USE_NOT_STORED(Outcome.NOTED),
    /** It only keeps a backup. */
    USE_NOT_ENDED(Outcome.NOTED);

    private final Outcome outcome;

    InUseWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
