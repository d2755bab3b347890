package dev.jangada.volumes.restore;

import dev.jangada.problem.Message;

/** The messages of restores of volume data. */
public enum VolumeRestoreMessage implements Message {
    VOLUME_BACKUP_GONE,
    VOLUME_BACKUP_WITHOUT_FILES,
    VOLUME_BACKUPS_UNREADABLE,
    VOLUME_MODE_DIFFERS,
    DIRECTORY_PARTLY_FILLED,
    HOST_WITHOUT_HELPER,
    CURRENT_DATA_UNREADABLE,
    WHOLE_SYSTEM_DIRECTORY,
    DISK_NOT_MOUNTED,
    NO_SUCH_SET,
    NO_PVCS,
    SEVERAL_WORKLOADS,
    REPLICAS_LACK_BACKUP
}
