package dev.jangada.volumes.store;

import dev.jangada.kube.cluster.restore.Coded;
import dev.jangada.problem.LocalizedMessage;
import java.util.stream.Stream;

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

    /** The nearest value that Jangada 1.0.0 can read. It takes a record with an unknown code for damaged. */
    Consistency compatible() {
        return this == PAUSED || this == BACKUP_MODE ? SNAPSHOT : this;
    }

    /**
     * Reads a stored consistency.
     *
     * @param exact the code of one that differs from its {@link #compatible} value; that of a later release is ignored
     */
    static Consistency parse(String compatible, String exact) {
        return Stream.of(values())
                .filter(known -> known.storedCode().equals(exact))
                .findFirst()
                .orElseGet(() -> Coded.parse(Consistency.class, compatible));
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
