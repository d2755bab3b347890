package dev.jangada.operations.volumestate;

import dev.jangada.problem.Message;

/** Messages about the lock of volume backups. */
public enum VolumeStateMessage implements Message {
    VOLUMES_BUSY
}
