package dev.jangada.restore.shared;

import dev.jangada.problem.Warning;
import dev.jangada.restore.Outcome;

enum SharedWarning implements Warning {
    /** The result is the same, and this machine can still resume and undo it. Refusing would keep the application down. */
    JOURNAL_NOT_SHARED;

    @Override
    public Outcome outcome() {
        return Outcome.NOTED;
    }
}
