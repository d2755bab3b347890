package dev.jangada.volumes.database;

import dev.jangada.problem.Message;
import dev.jangada.problem.Remark;
import java.util.stream.Stream;

/** User messages about databases and their dumps. */
public enum DatabaseMessage implements Message {
    BACKUP_MODE_FAILED,
    BACKUP_MODE_OUTSIDE,
    BACKUP_MODE_DISK,
    BACKUP_MODE_LOG_LOST,
    DATABASE_COPIED_LIVE,
    DATABASE_NOT_DUMPED,
    DATABASE_NOT_PAUSED,
    DATABASE_WITHOUT_COMMAND,
    DATABASE_MISPLACED,
    DATABASE_PARTLY_EXCLUDED,
    UNLOGGED_TABLES_SKIPPED,
    UNLOGGED_TABLES_NOT_DUMPED,
    LOAD_SERVER_NOT_STARTED,
    FILES_REWRITTEN,
    DUMP_NOT_ALLOWED,
    DUMP_NO_READY_POD,
    DUMP_FAILED,
    DUMP_TRUNCATED,
    DUMP_END_NOT_CONFIRMED,
    DUMP_EMPTY,
    DUMP_SHRANK,
    DUMP_PRINTED_ERRORS,
    DUMP_SPANS_TIME,
    DUMP_ROLLED_BACK,
    DUMP_OMITS_DATABASE,
    DUMP_ROW_TOO_LARGE,
    LOAD_REFUSED,
    LOAD_FAILED,
    LOAD_UNREADABLE,
    LOAD_ROW_TOO_LARGE,
    LOAD_OPLOG_TOO_LARGE,
    SERVER_NOT_ANSWERING,
    SERVER_RECOVERING,
    LOGIN_DENIED,
    NOT_SUPERUSER,
    PROGRAM_MISSING,
    SERVER_READ_ONLY,
    CLIENTS_CONNECTED,
    DROP_PREVENTED,
    PACKET_TOO_SMALL,
    FILE_NOT_OPENED;

    /** The warnings about a live database differ only in their advice. */
    @Override
    public String code() {
        return this == DATABASE_NOT_PAUSED || this == DATABASE_WITHOUT_COMMAND
                ? DATABASE_COPIED_LIVE.code()
                : Message.super.code();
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
