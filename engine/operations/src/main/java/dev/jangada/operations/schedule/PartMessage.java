package dev.jangada.operations.schedule;

import dev.jangada.problem.Message;

/** The messages of the parts of a scheduled run. */
enum PartMessage implements Message {
    BAD_SECTOR_GONE,
    VOLUMES_REPEATED,
    BACKUP_REPEATED,
    STATE_DIRECTORY,
    STATUS_FILE_IGNORED,
    INCOMPLETE_BACKUP,
    BACKUP_NOT_SOUND,
    NOTHING_PRUNED,
    MADE_ROOM,
    TRYING_AGAIN,
    INCOMPLETE_VOLUMES,
    DRILL_FAILED,
    DRILL_NOT_RUN,
    VOLUMES_UNFINISHED,
    STATUS_FILE_STAYS,
    COPY_UNFINISHED,
    COPY_STEP_FAILED,
    COPY_NOT_READABLE,
    APPEND_ONLY,
    LEFT_TO_SERVER,
    PAUSE_LENGTH,
    RUN_PAUSED,
    STEP_PAUSED
}
