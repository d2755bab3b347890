package dev.jangada.volumes.backup;

import dev.jangada.problem.Message;

/** User messages about a volume backup run. Most follow the name of a PVC. */
public enum VolumeBackupMessage implements Message {
    /** The PVC, a message. */
    ABOUT_VOLUME,
    CLAIM_DELETED,
    /** The Pod. */
    POD_STOPPED,
    /** The reason. */
    SNAPSHOT_FAILED,
    /** Minutes. */
    SNAPSHOT_TIMED_OUT,
    /** The PV. */
    CLONE_BOUND_ELSEWHERE,
    /** The number, an example, the node. */
    FILES_UNREADABLE,
    RUN_TIMED_OUT,
    /** The number, the first volume, a command. */
    UNPROTECTED_DATABASES,
    PATHS_TOO_LONG,
    MOUNTS_NOT_READ,
    TWO_GAPS,
    IN_CONTAINER
}
