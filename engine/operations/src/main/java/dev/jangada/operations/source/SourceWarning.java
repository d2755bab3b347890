package dev.jangada.operations.source;

import dev.jangada.problem.Warning;

/** What is known against the backup that a restore or a recovery reads. */
public enum SourceWarning implements Warning {
    /** As {@code latest}, the backup is refused. Whoever names it has chosen it. */
    BACKUP_FAILED_DRILL(Outcome.HELD_BACK),
    LATEST_DAMAGED(Outcome.HELD_BACK),
    VOLUME_DATA_DAMAGED(Outcome.HELD_BACK),
    VOLUME_DATA_HELD(Outcome.HELD_BACK),
    VOLUME_DATA_UNPROTECTED(Outcome.HELD_BACK),
    WORKLOAD_FAILED_DRILL(Outcome.HELD_BACK),
    VOLUME_PACKS_MISSING(Outcome.HELD_BACK),
    /** A gap in what is restored makes the restore incomplete. */
    BACKUP_INCOMPLETE(Outcome.NOTED),
    HOLDS_SELECTION(Outcome.NOTED),
    NEWER_BACKUP_OF_NAMESPACES(Outcome.NOTED),
    VOLUME_DATA_MAY_BE_OLDER(Outcome.NOTED);

    private final Outcome outcome;

    SourceWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
