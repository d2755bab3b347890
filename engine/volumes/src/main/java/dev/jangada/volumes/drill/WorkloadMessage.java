package dev.jangada.volumes.drill;

import dev.jangada.problem.Message;

/** What a drill says about a workload. The name of the workload is put before each text. */
public enum WorkloadMessage implements Message {
    FILES_STARTED,
    DUMP_LOADED,
    ROWS,
    COMMAND_PASSED,
    BACKUP_IS_EMPTY,
    NO_DATABASE_FILES,
    OTHER_DATABASE,
    NO_TABLES,
    DATABASE_DAMAGED,
    DATABASE_EXITED,
    CONTAINER_EXITED,
    CONTAINER_NOT_CREATED,
    NOT_READY,
    IMAGE_NOT_PULLED,
    IMAGE_ONLY_ON_NODE,
    COMMAND_FAILED,
    COMMAND_NOT_RUN,
    OBJECT_NOT_IN_BACKUP,
    ROWS_NOT_CHECKED,
    COPIED_LIVE,
    PVC_WITHOUT_BACKUP,
    DUMP_NOT_LOADABLE,
    CANNOT_BE_ISOLATED,
    CHANGED_BY_ADMISSION,
    NETWORK_NOT_CUT,
    NEEDS_OPERATOR,
    NO_STORAGE_CLASS,
    CLASS_HAS_FREE_VOLUMES,
    CLASS_REUSES_DIRECTORIES,
    CLASS_KEEPS_FILES,
    VOLUME_NOT_NEW,
    NO_SPACE,
    POD_NOT_STARTED,
    POD_ENDED,
    OUT_OF_TIME
}
