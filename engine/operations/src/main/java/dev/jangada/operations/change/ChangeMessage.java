package dev.jangada.operations.change;

import dev.jangada.problem.Message;

/** The messages of this package. */
public enum ChangeMessage implements Message {
    NO_INVENTORY,
    CONNECTING,
    CHECKING_NEW,
    NOT_BEGUN,
    BAD_HOSTS,
    BAD_DOWNLOADS,
    /** Argument: why the repository cannot be read. */
    NO_REPOSITORY,
    /** Arguments: the commands that create and verify a backup. */
    NO_FRESH_BACKUP,
    /** Arguments: the backup, the cluster. */
    BACKUP_OF_OTHER,
    BACKUP_PINNED,
    BACKUP_NOT_PINNED,
    LOOKING,
    VOLUMES_NOT_JSON,
    NODE_DATA_UNKNOWN_REFUSED,
    NODE_DATA_WITHOUT_BACKUPS,
    NODE_DATA_AT_RISK
}
