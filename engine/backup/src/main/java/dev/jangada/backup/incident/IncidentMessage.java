package dev.jangada.backup.incident;

import dev.jangada.problem.Message;

/** The messages about incidents. */
public enum IncidentMessage implements Message {
    NAMESPACES_DELETED,
    CRDS_DELETED,
    NAMESPACES_AND_CRDS_DELETED,
    OBJECTS_DELETED,
    OBJECTS_DELETED_IN,
    COUNTS,
    COUNTS_SO_FAR,
    NO_OBJECTS_YET,
    NO_OBJECTS,
    LIST,
    VOLUME_DATA,
    APPROXIMATE_START,
    NOT_RESTORABLE,
    NOTIFICATION,
    NOTIFICATION_REMARK,
    NOTIFICATION_ADVICE,
    NOT_RESUMED,
    DETECTED,
    NOT_COUNTED,
    RESTORED
}
