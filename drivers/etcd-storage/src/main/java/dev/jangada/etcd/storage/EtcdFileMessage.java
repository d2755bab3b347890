package dev.jangada.etcd.storage;

import dev.jangada.problem.Message;

/** The messages about etcd's files. */
public enum EtcdFileMessage implements Message {
    NO_DB_IN_DIRECTORY,
    NO_DB_IN_ARCHIVE,
    ARCHIVE_DAMAGED,
    ARCHIVE_CUT,
    ARCHIVE_UNREADABLE,
    ARCHIVE_ENCRYPTED,
    SEVERAL_IN_ARCHIVE,
    SEVERAL_IN_DIRECTORY,
    PACKED,
    SQLITE,
    TEXT,
    NO_CHECKSUM,
    ODD_SIZE,
    ARCHIVE_DB_ALONE,
    ARCHIVE_END_DAMAGED,
    NO_LOG,
    LOG_APPLIED,
    LOG_CUT,
    LOG_UNCOMMITTED,
    LOG_LEFT_OUT,
    LOG_PASSWORDS,
    RECEIVED_DB,
    OLD_KEYS,
    UNSUPPORTED_VERSION,
    NOT_OF_KINE,
    SQLITE_DAMAGED,
    SQLITE_BUSY,
    SQLITE_WITHOUT_LOG
}
