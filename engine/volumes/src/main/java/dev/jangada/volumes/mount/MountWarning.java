package dev.jangada.volumes.mount;

import dev.jangada.problem.Warning;

/** What is said about temporary objects that remain. The next run deletes them. */
public enum MountWarning implements Warning {
    NOT_DELETED(Outcome.PUT_RIGHT),
    LEFTOVERS_UNKNOWN(Outcome.PUT_RIGHT);

    private final Outcome outcome;

    MountWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
