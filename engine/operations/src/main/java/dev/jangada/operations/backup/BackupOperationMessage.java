package dev.jangada.operations.backup;

import dev.jangada.problem.Message;

/** The messages of the backup operations. */
public enum BackupOperationMessage implements Message {
    CREATED_INCOMPLETE,
    VOLUMES_OF_OTHER_CLUSTER,
    /** Arguments: the backup, the number of errors, the command that checks the repository. */
    NOT_SOUND,
    WITHOUT_API,
    WITHOUT_ETCD,
    WITHOUT_HOSTS,
    NOTHING_TO_READ,
    OTHER_API_SERVER,
    EVIDENCE_NOT_KEPT,
    ACCEPT_WITH_SELECTION,
    ACCEPT_IN_COPY
}
