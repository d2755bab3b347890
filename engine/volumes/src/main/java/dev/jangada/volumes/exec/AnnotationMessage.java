package dev.jangada.volumes.exec;

import dev.jangada.problem.Message;
import dev.jangada.problem.Remark;
import java.util.stream.Stream;

/** User messages about hooks and database dumps. */
public enum AnnotationMessage implements Message {
    ANNOTATION_INVALID_HOOK,
    ANNOTATION_INVALID_DUMP,
    ANNOTATION_UNKNOWN_CONTAINER,
    COMMAND_EXITED,
    COMMAND_EXITED_WITH_ERRORS,
    COMMAND_WITHOUT_EXIT_CODE,
    HOOK_PRE,
    HOOK_POST,
    HOOK_RESTORE,
    HOOKS_NOT_ALLOWED,
    HOOKS_SKIPPED,
    HOOK_POD_GONE,
    HOOK_FREEZE_REFUSED,
    HOOK_FAILED,
    HOOK_PRE_FAILED,
    HOOK_POST_FAILED,
    HOOK_PENDING,
    HOOK_RAN_LATE,
    HOOK_JOURNAL_UNREADABLE,
    HOOK_INIT_UNSUPPORTED,
    HOOK_WITHOUT_POD,
    HOOK_WAIT_TIMED_OUT,
    DUMP_NOT_ALLOWED,
    DUMP_NO_READY_POD,
    DUMP_FAILED,
    DUMP_TRUNCATED,
    DUMP_END_NOT_CONFIRMED,
    DUMP_EMPTY,
    DUMP_ROLLED_BACK,
    DUMP_OMITS_DATABASE,
    DUMP_ROW_TOO_LARGE,
    DUMP_SHRANK,
    DATABASE_COPIED_LIVE,
    HOOKS_STILL_PENDING,
    DUMP_PRINTED_ERRORS,
    ANNOTATION_INVALID_CHOICE,
    DATABASE_NOT_DUMPED,
    DATABASE_NOT_PAUSED,
    DATABASE_WITHOUT_COMMAND,
    BACKUP_MODE_FAILED,
    BACKUP_MODE_OUTSIDE,
    BACKUP_MODE_DISK,
    BACKUP_MODE_LOG_LOST,
    LOAD_REFUSED,
    LOAD_FAILED,
    LOAD_UNREADABLE,
    LOAD_ROW_TOO_LARGE,
    LOAD_OPLOG_TOO_LARGE,
    DUMP_SPANS_TIME;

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
                        DUMP_OMITS_DATABASE)
                .map(Message::code)
                .anyMatch(warning.code()::equals);
    }
}
