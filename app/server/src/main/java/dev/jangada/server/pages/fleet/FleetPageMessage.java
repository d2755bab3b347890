package dev.jangada.server.pages.fleet;

import dev.jangada.problem.Message;

enum FleetPageMessage implements Message {
    TITLE,
    NO_CLUSTERS,
    NO_CLUSTERS_HINT,
    ALL_HEALTHY,
    READING,
    WITH_PROBLEMS,
    CHECKED,
    NOT_AUTHENTICATED,
    ALL,
    NAME,
    FILTER,
    NO_MATCH,
    SHOW_ALL,
    ROWS,
    PREVIOUS,
    NEXT,
    HEAD_CLUSTER,
    HEAD_STATE,
    HEAD_BACKUP,
    HEAD_CERTIFICATE,
    HEAD_VERSIONS,
    STATE_DOWN,
    STATE_UNKNOWN,
    STATE_DEGRADED,
    STATE_OK,
    STATE_PENDING,
    NEVER,
    NOT_KNOWN,
    HEAD_PROTECTION,
    SHOW_PROTECTION,
    SKIPPED
}
