package dev.jangada.volumes.restore;

import dev.jangada.problem.Warning;
import dev.jangada.restore.Outcome;

/** What restores of volume data warn of. */
public enum VolumeRestoreWarning implements Warning {
    LONE_REPLICA(Outcome.HELD_BACK),
    PART_OF_DATABASE(Outcome.HELD_BACK),
    SERVER_VOLUME_LEFT_OUT(Outcome.HELD_BACK),
    SERVER_VOLUME_SURVIVES(Outcome.HELD_BACK),
    SERVER_VOLUMES_APART(Outcome.HELD_BACK),
    PART_WAS_EXCLUDED(Outcome.HELD_BACK),
    ONLY_DUMP_IS_CONSISTENT(Outcome.HELD_BACK),
    WAL_GAP(Outcome.HELD_BACK),
    WAL_UNREADABLE(Outcome.HELD_BACK),
    /** An empty volume makes only some servers clone their primary. */
    STANDBY_AHEAD(Outcome.HELD_BACK),
    /** Each chart and operator has its own way to do that. */
    GALERA_NEEDS_BOOTSTRAP(Outcome.HELD_BACK),
    /** That is the safe order: the primary has all data. */
    STANDBY_BEHIND(Outcome.NOTED),
    /** Each copy is consistent, and members are made to catch up. */
    MEMBERS_APART(Outcome.NOTED),
    /** Only the application knows whether its rows refer to these files. */
    FILES_BEHIND(Outcome.NOTED),
    /** The same. */
    FILES_BEHIND_WAL(Outcome.NOTED),
    /** No backup has more. */
    WAL_ENDS_EARLIER(Outcome.NOTED),
    /** The volume is then restored like any other. */
    WAL_NOT_STORED(Outcome.NOTED),
    /** The storage decides that. The restore fails if an owner has lost access. */
    OWNER_NOT_KEPT(Outcome.NOTED),
    /** The storage decides that. */
    METADATA_NOT_KEPT(Outcome.NOTED),
    /** Sockets and devices have no data. */
    ENTRIES_NOT_CREATED(Outcome.NOTED),
    /** It does not affect the restore. */
    NO_BACKUP_FOR_RECORD(Outcome.NOTED);

    private final Outcome outcome;

    VolumeRestoreWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
