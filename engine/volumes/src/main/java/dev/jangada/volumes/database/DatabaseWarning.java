package dev.jangada.volumes.database;

import dev.jangada.problem.Message;
import dev.jangada.problem.Remark;
import dev.jangada.problem.Warning;
import java.util.stream.Stream;

/** What backups of databases warn of. A backup with one that is held back is partial. */
public enum DatabaseWarning implements Warning {
    DATABASE_COPIED_LIVE(Outcome.HELD_BACK),
    DATABASE_NOT_DUMPED(Outcome.HELD_BACK),
    /** The user has switched pauses off, so only a restore holds the copy back. */
    DATABASE_NOT_PAUSED(Outcome.HELD_BACK),
    DATABASE_WITHOUT_COMMAND(Outcome.HELD_BACK),
    DATABASE_MISPLACED(Outcome.HELD_BACK),
    DATABASE_PARTLY_EXCLUDED(Outcome.HELD_BACK),
    FILES_REWRITTEN(Outcome.HELD_BACK),
    DUMP_OMITS_DATABASE(Outcome.HELD_BACK),
    DUMP_ROW_TOO_LARGE(Outcome.HELD_BACK),
    UNLOGGED_TABLES_NOT_DUMPED(Outcome.HELD_BACK),
    /** The user has switched the commands off. */
    UNLOGGED_TABLES_SKIPPED(Outcome.NOTED),
    /** Such a server offers nothing better without a lock, and only the application knows which records are related. */
    DUMP_SPANS_TIME(Outcome.NOTED),
    /** The user's command has succeeded, and nothing shows that its output is incomplete. */
    DUMP_END_NOT_CONFIRMED(Outcome.NOTED),
    /** The same. */
    DUMP_PRINTED_ERRORS(Outcome.NOTED),
    /** A loss of nearly all data opens a hold instead. */
    DUMP_SHRANK(Outcome.NOTED);

    private final Outcome outcome;

    DatabaseWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }

    /** The warnings about a live database differ only in their advice. */
    @Override
    public String code() {
        return this == DATABASE_NOT_PAUSED || this == DATABASE_WITHOUT_COMMAND
                ? DATABASE_COPIED_LIVE.code()
                : Warning.super.code();
    }

    /** Whether a stored warning says that a database was copied live. */
    public static boolean isAboutLiveDatabase(Remark warning) {
        return Stream.of(
                        DATABASE_COPIED_LIVE,
                        DATABASE_NOT_DUMPED,
                        DATABASE_NOT_PAUSED,
                        DATABASE_WITHOUT_COMMAND,
                        DUMP_OMITS_DATABASE,
                        FILES_REWRITTEN)
                .map(Message::code)
                .anyMatch(warning.code()::equals);
    }
}
