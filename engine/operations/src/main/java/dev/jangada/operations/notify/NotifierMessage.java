package dev.jangada.operations.notify;

import dev.jangada.problem.Message;

/** The messages about notifications. */
public enum NotifierMessage implements Message {
    NOT_SENT,
    PING_NOT_SENT,
    PARTLY_SENT,
    STILL_SENDING,
    NOT_CHECKED,
    NO_TARGETS,
    TEST_TEXT,
    STEP_FAILED,
    STEP_INCOMPLETE,
    LAST_BACKUP,
    GAP,
    SCHEDULE_REMOVED,
    VOLUMES_OFF,
    VOLUME_FAILURE_ACCEPTED,
    DRILLS_OFF,
    WORKLOADS_OFF,
    RECORDER_OFF,
    OBJECT_LOCK_OFF,
    IMAGES_OFF,
    COPIES_OFF,
    COPY_REMOVED,
    COPY_RETIRED,
    HOST_REMOVED,
    CERTIFICATE_UNUSED,
    SEE_STATUS
}
