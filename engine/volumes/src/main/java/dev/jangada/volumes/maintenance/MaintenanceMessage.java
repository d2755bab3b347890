package dev.jangada.volumes.maintenance;

import dev.jangada.problem.Message;

/** The messages about the upkeep of volume backups. */
public enum MaintenanceMessage implements Message {
    VOLUME_BACKUPS_MISSING
}
