package dev.jangada.operations.access;

import dev.jangada.problem.Message;
import dev.jangada.problem.Nature;

/** What is said when a cluster, its etcd or a repository is looked for and opened. */
public enum AccessMessage implements Message {
    SETTINGS_FOUND,
    /** A file is not read because of its name: the file, the right name. */
    SETTINGS_MISNAMED,
    SETTINGS_EMPTY,
    /** Other users can write the settings: who and what. */
    SETTINGS_OF_OTHERS,
    /** Other users can write the kubeconfig of settings that were only found: the kubeconfig, who. */
    KUBECONFIG_NOT_USED,
    ONE_NAMESPACE,

    ETCD_PASSWORD_IN_ARGUMENT,
    ETCD_PASSWORD_FILE_MISSING,
    ETCD_PASSWORD_FILE_DENIED,
    ETCD_PASSWORD_UNREADABLE,
    ETCD_PASSWORD_FILE_EMPTY,
    ETCD_PASSWORD_MISSING,
    ETCD_PASSWORD_WHOSE,
    ETCD_PASSWORD_IN_CLEAR,
    ETCD_IN_CLEAR,
    ETCD_PASSWORD_ASK,

    NO_HOSTS,
    NO_DATASTORE,
    /** Whether the key of a host is right: name and address, type, fingerprint. */
    HOST_KEY_ASK,
    SSH_KEY_ASK,
    SUDO_ASK,
    SSH_PASSWORD_ASK,
    SSH_PROMPT_ASK,

    NO_CLUSTER_NAME,
    WHICH_CLUSTER,

    NO_REPOSITORY,
    CERTIFICATE_UNKNOWN,
    NOT_MOUNTED,
    PLAIN_HTTP,
    BAD_RETRY_LOCK,
    WAITING_FOR_LOCK,
    TWO_PASSPHRASES,
    PASSPHRASE_MISSING,
    PASSPHRASE_ASK,
    PASSPHRASE_EMPTY,
    PASSPHRASE_LINES,
    PASSPHRASE_TOO_LONG,
    PASSPHRASE_FILE_MISSING,
    PASSPHRASE_FILE_DENIED,
    PASSPHRASE_FILE_UNREADABLE,
    PASSPHRASE_FILE_OPEN,
    PASSPHRASE_READ_DIFFERENTLY,
    PASSPHRASE_COMMAND_BAD,
    PASSPHRASE_COMMAND_FAILED,
    PASSPHRASE_COMMAND_MISSING,
    PASSPHRASE_COMMAND_DENIED,
    PASSPHRASE_COMMAND_BROKEN,
    MEMBER_WITHOUT_KUBECONFIG,
    NO_SUCH_CONTEXT,
    BACKUP_DAMAGED,
    ALL_BACKUPS_DAMAGED,
    COPY_NEEDS_CREDENTIALS,
    RESCUE_UNFINISHED,
    FIRST_MISSING,
    USE_COPY,
    COPY_MISSING,
    HEAL_FROM_COPY,
    UPLOADS_NOT_LOCKED;

    /** A command that prints the passphrase often asks a server. */
    @Override
    public Nature nature() {
        return this == PASSPHRASE_COMMAND_FAILED || this == NOT_MOUNTED ? Nature.TRANSIENT : Nature.LASTING;
    }
}
