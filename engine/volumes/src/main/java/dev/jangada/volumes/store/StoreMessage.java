package dev.jangada.volumes.store;

import dev.jangada.problem.Message;

enum StoreMessage implements Message {
    BAD_RECORD,
    NEWER_FORMAT,
    MEANS_DUMP,
    MEANS_UNCHANGED,
    UNCHANGED_NOTE,
    MEANS_SNAPSHOT,
    MEANS_LIVE,
    WITH_HOOKS,
    WITHOUT_HOOKS,
    MEANS_PAUSED,
    MEANS_BACKUP_MODE,
    WITH_PAUSE,
    WITH_GROUP_PAUSE,
    NOT_PROTECTED,
    FAILURES_LOST
}
