package dev.jangada.restore.consequence;

import dev.jangada.problem.Warning.Outcome;

/** What a restore does about a type of consequence, unless the user insists. */
public enum Handling {
    /** The object is changed on its way, or the restore takes an extra step. */
    PUT_RIGHT(Outcome.PUT_RIGHT),
    /** The workload, or those that use the object, are restored stopped. What acts by itself and cannot be stopped is omitted. */
    STOP(Outcome.HELD_BACK),
    /** The object is not written. */
    OMIT(Outcome.HELD_BACK),
    /** The restore does not begin, unless it deletes the object: that is confirmed by number. */
    REFUSE(Outcome.HELD_BACK),
    /** The user must type the number of deletions. */
    CONFIRM(Outcome.HELD_BACK),
    /** The object cannot work, whatever the user says, so the restore is incomplete. */
    INCOMPLETE(Outcome.HELD_BACK),
    /** The plan names it. */
    NOTED(Outcome.NOTED);

    private final Outcome outcome;

    Handling(Outcome outcome) {
        this.outcome = outcome;
    }

    Outcome outcome() {
        return outcome;
    }

    /** Whether something waits for {@code jangada restore start --force}. */
    public boolean holdsObjectsBack() {
        return this == STOP || this == OMIT;
    }
}
