package dev.jangada.cli.cluster;

import dev.jangada.problem.Message;

enum ClusterMessage implements Message {
    ERROR,
    WARNING,
    NOTE,
    /** No findings: number of hosts, release of Kubespray. */
    CHECK_GOOD,
    /** Findings: number of errors, number of others, release of Kubespray. */
    CHECK_FOUND,
    CHECK_REFUSED,
    /** No findings, also on the hosts: number of hosts, release of Kubespray. */
    CHECK_GOOD_WITH_HOSTS,
    /** The hosts were not checked: command. */
    CHECK_CONNECT,
    /** Networks overlap: command. */
    ADDRESS_PLAN,

    HOST,
    ADDRESS,
    ROLES,
    MEMBER,
    KUBESPRAY,
    KUBERNETES,
    ETCD,
    RUNTIME,
    PLUGIN,
    PODS,
    SERVICES,
    /** A network and how many nodes it has room for. */
    NETWORK_ROOM,
    WRITTEN,
    /** A file cannot be written: file, reason. */
    UNWRITABLE,

    NO_HOSTS,
    /** A topology that does not exist: text, all of them. */
    UNKNOWN_TOPOLOGY,
    NO_VALUE,
    NO_WORD,
    NO_NETWORK,
    ASK_HOSTS,
    ASK_TOPOLOGY,
    ASK_USER,
    ASK_RESERVED,
    /** Directory, number of hosts, topology. */
    INIT_DONE,
    /** Command. */
    NEXT,

    // Runs of Kubespray
    ASK_VAULT_PASSWORD,
    ASK_BECOME_PASSWORD,
    NO_TERMINAL,
    /** File, reason. */
    NO_PASSWORD_FILE,
    /** What Ansible will run: release of Kubespray. */
    PLAN,
    /** Version of Kubernetes, number of hosts, hosts. */
    ASK_INSTALL,
    /** The same for hosts that have a cluster. */
    ASK_INSTALL_AGAIN,
    ASK_SCALE,
    ASK_REMOVE,
    NOTHING_TO_ADD,
    TYPE_NAME,
    /** Number of hosts, hosts. */
    RESET_HOSTS,
    /** Objects by kind. */
    RESET_OBJECTS,
    RESET_NAMESPACES,
    /** Reason. */
    RESET_UNKNOWN,
    LIVE_PLAYBOOK,
    /** Host, task, message. */
    LIVE_FAILED,
    /** Host, task, message. */
    LIVE_UNREACHABLE,
    /** In the place of such a message. */
    NO_MESSAGE,
    /** Host, number of this try, number of tries. */
    LIVE_TRIES,
    LIVE_LEFT,
    STOP_ASK,
    STOPPING,
    /** Command that repeats the run. */
    HALF_DONE,
    CORDONED,
    /** Names of nodes. */
    UNCORDON,
    /** Command, cluster, result, time. */
    RUN_TITLE,
    /** Time of the run before. */
    RUN_BEFORE,
    SLOWEST,
    RUN_LOG,
    RUN_DONE,
    RUN_FAILED,
    RUN_INTERRUPTED,
    RUN_RUNNING,
    RUN_LOST,
    RUN_COMMAND,
    RUN_CLUSTER,
    RUN_BEGUN,
    RUN_RESULT,
    RUN_TOOK,
    NO_RUNS,
    /** File, reason. */
    NO_LOG,

    // Before, after and beside a run
    /** Command. */
    CHECK_INSTALL,
    ASK_SNAPSHOTS,
    SNAPSHOT_REMINDER,
    WITH_SNAPSHOTS,
    WITHOUT_SNAPSHOTS,
    /** Kubernetes before and after, etcd before and after. */
    ASK_UPGRADE,
    /** The same. */
    ASK_UPGRADE_ETCD,
    /** Time of the newest verified backup. */
    OFFER_BACKUP,
    OFFER_FIRST_BACKUP,
    BACKUP_MADE,
    LIVE_MORE_FAILED,
    USE_KUBECTL,
    /** Reason. */
    NO_ANSWER,
    NODES,
    SYSTEM_PODS,
    /** Number of those that are ready, number of all. */
    READY,
    NOT_READY,
    DNS,
    DNS_ANSWERS,
    DNS_SILENT,
    NO_DNS,
    VERSION_WANTED,
    CERTIFICATES,
    /** Time, name of the certificate. */
    FIRST_EXPIRY,
    LEFT,
    NOTHING_LEFT,
    /** Command. */
    SWEEP_WITH,
    ASK_SWEEP,
    SWEPT,
    STILL_LEFT,
    DATA_KEPT,
    /** Before the paths that a reset deletes besides the cluster. */
    ALSO_DELETED,
    ALSO_DOCKER,
    ALSO_IPTABLES,
    ALSO_RESOLVER,
    /** A run ended before it changed a host: command. */
    NOTHING_DONE,
    /** The inventory asks for confirmations: variables. */
    WILL_PAUSE,
    /** The same without a terminal: variables. */
    NOBODY_TO_CONFIRM,
    /** A playbook has paused: Kubespray's prompt. */
    ASK_CONTINUE,
    /** A playbook has paused without a terminal: Kubespray's prompt. */
    PAUSE_UNANSWERED,
    /** The backup that a command relies on: ID, time. */
    BACKUP_USED,
    /** The kubeconfig names one of several API servers: its host, the URL of another. */
    OTHER_API_SERVER,
    /** After a reset: path. */
    KUBECONFIG_KEPT,
    ASK_REMOVE_LOST,
    /** Before a plan that has none of Kubespray's playbooks. */
    OWN_PLAN,
    ASK_SETUP,
    SETUP_NEXT,
    RECOVER_NEXT
}
