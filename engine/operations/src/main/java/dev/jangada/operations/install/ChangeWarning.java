package dev.jangada.operations.install;

import dev.jangada.problem.Warning;

/** What a change of a cluster warns of. */
public enum ChangeWarning implements Warning {
    /** A change that destroys the data is refused without {@code --without-backup}. */
    NODE_DATA_NOT_BACKED_UP(Outcome.HELD_BACK),
    /** The same, if the backup of any volume has failed. */
    NODE_DATA_UNKNOWN(Outcome.HELD_BACK),
    /** The change does not touch these volumes. */
    VOLUMES_NOT_IN_BACKUP(Outcome.NOTED);

    private final Outcome outcome;

    ChangeWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
