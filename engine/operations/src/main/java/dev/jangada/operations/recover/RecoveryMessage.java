package dev.jangada.operations.recover;

import dev.jangada.problem.Message;

/** Why a procedure cannot be planned or found. */
public enum RecoveryMessage implements Message {
    NO_HOSTS,
    NO_ETCD_HOSTS,
    /** A host that is not known: name, the known ones. */
    UNKNOWN_HOST,
    REHEARSAL_OF_HOST,
    /** The audit record was not written: reason. */
    NO_EVIDENCE,
    NOTHING_UNFINISHED,
    NO_RECOVERY,
    /** Another procedure holds the lock: its name, who runs it. */
    UNFINISHED,
    NO_REPOSITORY,
    NO_ETCD_DATA,
    /** A file cannot be copied: path, reason. */
    CANNOT_COPY,
    SLOW_LOGINS,
    VOLUME_OBSTACLE,
    VOLUMES_UNREADABLE,
    VOLUME_PROGRESS,
    IMAGE_PROGRESS,
    MANAGED,
    OWN_PROCEDURE,
    OWN_NEEDS_BACKUP,
    OWN_WITHOUT_DATASTORE,
    OWN_EARLIER_REVISION,
    STEP_FIRST_SERVER,
    STEP_COPY,
    STEP_CHECK_TOKEN,
    STEP_FIND_TOKEN,
    STEP_REPLACE_DATABASE,
    STEP_RESTART_AGENTS,
    STEP_STOP_SERVERS,
    STEP_RESET,
    STEP_REJOIN,
    STEP_TALOS_RESET,
    STEP_TALOS_BOOTSTRAP,
    STEP_K0S_RESTORE,
    STEP_K0S_START,
    STEP_OTHER,
    STEP_CLEAN_UP,
    STEP_NEW_HOST,
    STEP_NEW_HOST_WITHOUT_FILES,
    STEP_K0S_UNPACK,
    STEP_K0S_WITHOUT_ARCHIVE,
    REINSTALL,
    REINSTALL_WITH_KUBESPRAY,
    INSTALL_FIRST
}
