package dev.jangada.repair.hostfiles;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import java.util.List;

/** The messages of this package. */
enum FilesMessage implements Message {
    BROKEN_FILE,
    BROKEN_FILES,
    BROKEN_CONFIGURATION,
    BROKEN_REMEDY,
    RESET,
    RESET_REMEDY,
    MANY_MISSING,
    FILE_STATE,
    DIFF_LINE,
    EXITED,
    NOT_WORKING,
    NOT_DEFINED,
    OUTDATED,
    NO_COPY,
    FIX_BY_HAND,
    JOIN_AGAIN,
    OTHER_HOST,
    UPGRADED,
    MOVED,
    NEW_AUTHORITY,
    NEW_ENCRYPTION,
    DATA_MOVED,
    FORCES_NEW_CLUSTER,
    STRAY,
    STRAY_RUNS,
    STRAY_REMEDY,
    STRAY_ADVICE,
    RESTORE_TITLE,
    RESTORE,
    MOVE_TITLE,
    MOVE,
    JOIN_ONLY_TITLE,
    JOIN_ONLY,
    NOT_SAVED,
    NO_JOIN_ONLY;

    LocalizedMessage of(Object... arguments) {
        return new LocalizedMessage(this, List.of(arguments));
    }
}
