package dev.jangada.recovery.step;

import dev.jangada.problem.Message;

/** The messages about steps. */
public enum StepMessage implements Message {
    /** The name of a run: ID. */
    RECOVERY,
    /** A file of this machine cannot be read: path, reason. */
    CANNOT_READ,
    /** A data directory is not that of this recovery: host, path. */
    NOT_OURS,
    /** The data of a host is damaged: host, reason. */
    HOST_DATA_DAMAGED,
    /** A backup or file is damaged: source, reason. */
    SOURCE_DAMAGED,
    SURVIVOR_GONE,
    /** etcd refuses a new member: reason, the members that are not in the plan. */
    MEMBER_ABSENT,
    /** A joining static pod started its own cluster: host, manifest. */
    FOREIGN_POD,
    /** A joining service started its own cluster: host, unit. */
    FOREIGN_SERVICE,
    MEMBER_REMOVED,
    STALE_MEMBER_REMOVED,
    /** An abort cannot read the member list: reason. */
    MEMBERS_UNKNOWN,

    // Two texts for each StepType. The arguments of a description: hosts, name of the old data.
    LOCK_TITLE,
    LOCK_DESCRIPTION,
    STOP_CONTROL_PLANE_TITLE,
    STOP_CONTROL_PLANE_DESCRIPTION,
    STOP_ETCD_TITLE,
    STOP_ETCD_DESCRIPTION,
    RESTORE_CERTIFICATES_TITLE,
    RESTORE_CERTIFICATES_DESCRIPTION,
    COPY_DATA_TITLE,
    COPY_DATA_DESCRIPTION,
    WRITE_DATA_TITLE,
    WRITE_DATA_DESCRIPTION,
    SEND_DATA_TITLE,
    SEND_DATA_DESCRIPTION,
    REPLACE_DATA_TITLE,
    REPLACE_DATA_DESCRIPTION,
    SET_DATA_ASIDE_TITLE,
    SET_DATA_ASIDE_DESCRIPTION,
    RECOVER_EVENTS_TITLE,
    RECOVER_EVENTS_DESCRIPTION,
    REMOVE_MEMBERS_TITLE,
    REMOVE_MEMBERS_DESCRIPTION,
    START_ETCD_TITLE,
    START_ETCD_DESCRIPTION,
    JOIN_MEMBER_TITLE,
    JOIN_MEMBER_DESCRIPTION,
    COMPARE_DATA_TITLE,
    COMPARE_DATA_DESCRIPTION,
    DISARM_ALARM_TITLE,
    DISARM_ALARM_DESCRIPTION,
    START_CONTROL_PLANE_TITLE,
    START_CONTROL_PLANE_DESCRIPTION,
    AWAIT_LEASES_TITLE,
    AWAIT_LEASES_DESCRIPTION,
    CHECK_CLUSTER_TITLE,
    CHECK_CLUSTER_DESCRIPTION,
    UNLOCK_TITLE,
    UNLOCK_DESCRIPTION,
    RESTORE_VOLUMES_TITLE,
    RESTORE_VOLUMES_DESCRIPTION,
    IMPORT_IMAGES_TITLE,
    IMPORT_IMAGES_DESCRIPTION,
    VOLUME_FAILED,
    VOLUME_REPLACED,
    UPDATE_ADDRESSES_TITLE,
    UPDATE_ADDRESSES_DESCRIPTION,
    VOLUME_NOT_CREATED
}
