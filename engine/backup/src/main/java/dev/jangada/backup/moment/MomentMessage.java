package dev.jangada.backup.moment;

import dev.jangada.problem.Message;

/** The messages of this package. */
public enum MomentMessage implements Message {
    NOT_COVERED,
    NOT_RECORDED,
    REVISION,
    REVISION_AMBIGUOUS,
    LISTED,
    NEWEST,
    NO_ETCD_BACKUP,
    BACKUP_WITHOUT_ETCD,
    UNKNOWN_PREFIX,
    AGGREGATED_API,
    SEPARATE_EVENTS,
    CHANGES_UNREADABLE,
    HISTORY_GAP,
    APPROXIMATE_TIME,
    EXPIRED,
    OTHER_BASE_USED,
    USE_OTHER_BASE
}
