package dev.jangada.volumes.backup;

import dev.jangada.problem.Warning;

/** What a volume backup warns of. Most follow the name of a PVC. */
public enum VolumeBackupWarning implements Warning {
    /** The files are copied instead, with a pause if they change. */
    COPIED_WITHOUT_SNAPSHOT(Outcome.PUT_RIGHT),
    SNAPSHOT_SKIPPED(Outcome.PUT_RIGHT),
    LEFTOVERS_DELETED(Outcome.PUT_RIGHT),
    /** Retention keeps the copy before it, and a restore does not use this one. */
    NOW_EMPTY(Outcome.HELD_BACK),
    /** A restore refuses it. */
    NOT_RESTORABLE_IN_PLACE(Outcome.HELD_BACK),
    /** No application keeps its data in them. */
    ENTRIES_SKIPPED(Outcome.NOTED),
    /** The user has asked for that. A part of a database has a warning of its own. */
    PATHS_EXCLUDED(Outcome.NOTED);

    private final Outcome outcome;

    VolumeBackupWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
