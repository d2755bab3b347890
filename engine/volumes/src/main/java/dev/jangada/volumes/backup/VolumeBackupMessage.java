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
    /** The reason. */
    COPIED_WITHOUT_SNAPSHOT,
    /** The CSI driver. */
    SNAPSHOT_SKIPPED,
    /** The number of files before, the path, the node. */
    NOW_EMPTY,
    /** The number, an example. */
    ENTRIES_SKIPPED,
    /** The number, an example, the node. */
    FILES_UNREADABLE,
    RUN_TIMED_OUT,
    /** The number, the first volume, a command. */
    UNPROTECTED_DATABASES,
    /** The number. */
    LEFTOVERS_DELETED,
    PATHS_TOO_LONG,
    MOUNTS_NOT_READ,
    TWO_GAPS,
    PATHS_EXCLUDED,
    NOT_RESTORABLE_IN_PLACE,
    IN_CONTAINER
}
