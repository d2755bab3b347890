package dev.jangada.volumes.maintenance;

import dev.jangada.problem.Message;

enum MaintenanceMessage implements Message {
    VOLUME_DATA_DAMAGED,
    RESULT_NOT_STORED,
    VOLUME_BACKUPS_MISSING,
    VOLUME_NOT_COPIED,
    RUN_NOT_COPIED
}
