package dev.jangada.backup.holds;

import dev.jangada.problem.Message;

enum HoldMessage implements Message {
    UNREAD,
    SHRUNK,
    REPLACED,
    OTHER_CLUSTER,
    WRONG_CLOCK,
    OMITTED,
    REMOVED,
    TRANSIENT,
    RECREATED,
    TIME_JUMP,
    THE_OBJECTS,
    THE_ETCD,
    THE_HOSTS,
    THE_HOST,
    THE_VOLUME,
    WITHOUT_COPY,
    WITH_COPY,
    WITH_DAMAGED_COPY,
    NOTHING_REMOVED,
    AGES_FROM,
    FIX_CAUSE,
    RESTORE_OR_ACCEPT,
    OTHER_OR_ACCEPT,
    CHECK_DISK,
    EXPIRES,
    RELEASE,
    RECORDER_SILENT,
    NAMESPACE_DELETED,
    OBJECTS_DELETED,
    THE_NAMESPACE,
    RECOVERED
}
