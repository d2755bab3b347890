package dev.jangada.operations.restore;

import dev.jangada.problem.Warning;

/** The danger that a cluster deletes the disks that another one has taken over. */
public enum SourceClusterWarning implements Warning {
    SOURCE_VOLUMES_RETAINED(Outcome.PUT_RIGHT),
    SOURCE_VOLUMES_REFUSED(Outcome.HELD_BACK),
    /** The usual reason is that the cluster is gone. */
    SOURCE_VOLUMES_UNKNOWN(Outcome.NOTED);

    private final Outcome outcome;

    SourceClusterWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
