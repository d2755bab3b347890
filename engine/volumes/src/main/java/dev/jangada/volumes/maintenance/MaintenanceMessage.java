package dev.jangada.volumes.maintenance;

import dev.jangada.problem.Message;

enum MaintenanceMessage implements Message {
    VOLUME_BACKUPS_MISSING
}
