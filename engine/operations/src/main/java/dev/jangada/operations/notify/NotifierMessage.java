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
    SEE_STATUS
}
