package dev.jangada.backup.verify;

import dev.jangada.problem.Message;

enum VerifyMessage implements Message {
    DAMAGE_FOUND,
    LOSS_AND,
    LOST_BACKUPS,
    VANISHED_VOLUMES,
    VANISHED_OTHERS,
    SNAPSHOTS_VANISHED,
    RECORD_LOST,
    LOST_CHANGES,
    LOST_AUDIT_RECORDS,
    LOST_VOLUME_RUNS,
    LOST_VOLUME_BACKUPS,
    LOST_VOLUME_DATA,
    MISSING_VOLUME_DATA,
    LOST_FILES
}
