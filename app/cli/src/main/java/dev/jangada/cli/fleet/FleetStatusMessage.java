package dev.jangada.cli.fleet;

import dev.jangada.problem.Message;

/** The texts of the fleet overview. */
public enum FleetStatusMessage implements Message {
    SUMMARY,
    COLUMN_CLUSTER,
    COLUMN_STATE,
    COLUMN_BACKUP,
    COLUMN_DRILL,
    COLUMN_RECORDER,
    COLUMN_CERTIFICATES,
    COLUMN_KUBERNETES,
    COLUMN_JANGADA,
    STATE_DOWN,
    STATE_UNKNOWN,
    STATE_DEGRADED,
    STATE_OK,
    DRILL_FAILED,
    EXPIRED,
    DAYS_LEFT,
    FINDING,
    NOT_AUTHENTICATED,
    NEXT,
    ONLY_FOR_FLEET,
    COLUMN_PROTECTION
}
