package dev.jangada.drill;

import dev.jangada.problem.Message;

/** The statements and obstacles of a drill as a whole. Their codes are stored as evidence, so the names must not change. */
public enum DrillMessage implements Message {
    NO_CONTROL_PLANE_FILES,
    NO_FLAGS,
    BACKUP_READ,
    BACKUP_DAMAGED,
    HASH_EQUAL,
    HASH_NOT_COMPARABLE,
    HASH_DIFFERS,
    API_SERVER_STARTED,
    START_FAILED,
    ETCD_START_FAILED,
    START_NEEDS_KMS,
    OTHER_VERSION,
    VERSION_NOT_TESTED,
    WORKLOADS,
    CONFIGURATION_LOADED,
    CONFIGURATION_NOT_LOADED,
    FLAGS_CHANGED,
    ETCD_FLAGS,
    OBJECTS_READ,
    NO_RECOVERY,
    NO_ADMISSION,
    NOTHING_RESTORED,
    CLUSTER_IS_EMPTY
}
