package dev.jangada.cli.restore;

import dev.jangada.problem.Warning;

/** The dangers of a finished move, and of going back. */
public enum MoveEndWarning implements Warning {
    MOVE_RUNS_TWICE(Outcome.HELD_BACK),
    MOVE_RUNS_ON_WRONG_SIDE(Outcome.HELD_BACK),
    MOVE_NOT_CHECKED(Outcome.HELD_BACK),
    /** That is what --discard-changes asks for, and the target keeps the files. */
    MOVE_BACK_LOSES(Outcome.NOTED),
    /** Only the list is missing; the target keeps the files. */
    MOVE_WRITES_UNKNOWN(Outcome.NOTED);

    private final Outcome outcome;

    MoveEndWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
