package dev.jangada.volumes.store;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.restore.Coded;

/** Whether the data in a volume backup is from one point in time. */
public enum Consistency implements Coded {
    /** Written by the application's own command, which finished without an error. */
    DUMP("dump"),
    /** No Pod used the volume, or no file changed while it was read. */
    UNCHANGED("unchanged"),
    /** One point in time, as after a power failure. */
    SNAPSHOT("snapshot"),
    /** The state at an instant at which its Pod was frozen, as after a crash. */
    PAUSED("paused"),
    /** Copied in PostgreSQL's backup mode, with the log that makes it consistent. */
    BACKUP_MODE("backup-mode"),
    /** Copied while it changed. */
    LIVE("live");

    private final String code;

    Consistency(String code) {
        this.code = code;
    }

    @Override
    public String code() {
        return code;
    }

    /**
     * Reads a stored consistency.
     *
     * @param exact empty, except where releases 1.1 and 1.2 stored {@link #PAUSED} or {@link #BACKUP_MODE} beside the code of a snapshot
     */
    static Consistency parse(String code, String exact) {
        return Coded.parse(Consistency.class, exact.isEmpty() ? code : exact);
    }

    /** The code for tables and plans. Hooks are mentioned, but do not raise it: Jangada cannot know what they achieve. */
    public LocalizedMessage label(boolean withHooks) {
        return LocalizedMessage.of(withHooks ? StoreMessage.WITH_HOOKS : StoreMessage.WITHOUT_HOOKS, code);
    }

    /** The line below a table that has {@link #UNCHANGED}. */
    public static LocalizedMessage unchangedNote() {
        return LocalizedMessage.of(StoreMessage.UNCHANGED_NOTE);
    }

    /** What it means for a restore, in a sentence or two. */
    public LocalizedMessage meaning() {
        return LocalizedMessage.of(
                switch (this) {
                    case DUMP -> StoreMessage.MEANS_DUMP;
                    case UNCHANGED -> StoreMessage.MEANS_UNCHANGED;
                    case SNAPSHOT -> StoreMessage.MEANS_SNAPSHOT;
                    case PAUSED -> StoreMessage.MEANS_PAUSED;
                    case BACKUP_MODE -> StoreMessage.MEANS_BACKUP_MODE;
                    case LIVE -> StoreMessage.MEANS_LIVE;
                });
    }
}
