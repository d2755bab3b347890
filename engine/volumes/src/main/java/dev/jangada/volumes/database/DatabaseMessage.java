package dev.jangada.volumes.database;

import dev.jangada.problem.Message;

/** User messages about databases and their dumps. */
public enum DatabaseMessage implements Message {
    BACKUP_MODE_FAILED,
    BACKUP_MODE_OUTSIDE,
    BACKUP_MODE_DISK,
    BACKUP_MODE_LOG_LOST,
    LOAD_SERVER_NOT_STARTED,
    DUMP_NOT_ALLOWED,
    DUMP_NO_READY_POD,
    DUMP_FAILED,
    DUMP_TRUNCATED,
    DUMP_EMPTY,
    DUMP_ROLLED_BACK,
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
    FILE_NOT_OPENED
}
