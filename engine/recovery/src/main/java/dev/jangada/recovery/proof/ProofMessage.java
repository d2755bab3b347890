package dev.jangada.recovery.proof;

import dev.jangada.problem.Message;

/** What a recovery waits for, and what its checks find. */
public enum ProofMessage implements Message {
    /** The members are not up in time: seconds, last problem. */
    NOT_UP,
    /** The members have different data: revision. */
    DATA_DIFFER,
    /** A new member does not get the data: minutes, last problem. */
    NOT_CAUGHT_UP,
    NO_LEASE,
    /** What is waited for: host. */
    WAIT_LEARNER,
    /** The subject of the wait for a leader. */
    WAIT_QUORUM,
    /** The running members have no quorum: reason. */
    NO_QUORUM,
    /** What is waited for. */
    WAIT_MEMBERS,
    /** What is waited for. */
    WAIT_CONTROLLERS,
    /** What is waited for: nodes. */
    WAIT_NODES,
    /** What is waited for: host. */
    WAIT_API_SERVER,
    /** What is waited for. */
    WAIT_PODS,
    /** What is waited for. */
    WAIT_DNS,
    /** A file or program is missing: name, host. */
    NO_FILE,
    /** kubectl cannot ask: host, error. */
    KUBECTL_UNUSABLE,
    /** A request failed: host, error. */
    KUBECTL_FAILED,
    NO_KUBERNETES,
    /** Why nothing else was checked. */
    NO_API_SERVER,
    /** A check: host, URL. */
    API_SERVER_LIVE,
    /** A check: host, reason. */
    API_SERVER_DOWN,
    /** A check: reason. */
    API_SERVER_UNKNOWN,
    /** A check: UID, revision. */
    DATA_SERVED,
    /** A check: host, UID, revision. */
    DATA_OTHER,
    /** A check: reason. */
    DATA_UNKNOWN,
    /** Why the data is not confirmed. */
    NEW_NAMESPACE,
    /** A check: number of Pods. */
    PODS_READY,
    /** A check: number, names. */
    PODS_NOT_READY,
    /** A check: reason. */
    PODS_UNKNOWN,
    /** Why Pods were not checked. */
    NO_PODS,
    /** A check: address, name. */
    DNS_ANSWERS,
    /** A check: address, name, host. */
    DNS_SILENT,
    /** A check: reason. */
    DNS_UNKNOWN,
    /** Why DNS was not checked. */
    NO_DNS_SERVICE,
    /** A check: file. */
    KUBECONFIG_WORKS,
    /** A check: file, the user's file. */
    KUBECONFIG_INSTEAD,
    /** A check: host, URL. */
    KUBECONFIG_ON_HOST,
    /** A check: reason. */
    KUBECONFIG_UNKNOWN,
    /** A check. */
    NO_ALARM,
    /** A check: alarms. */
    ALARM,
    /** A check: reason. */
    ALARMS_UNKNOWN,
    /** A check: number of Secrets. */
    SECRETS_READ,
    /** A check: host, reason. */
    SECRETS_UNREADABLE,
    /** A check: reason. */
    SECRETS_UNKNOWN,
    VOLUMES_RESTORED,
    VOLUMES_EMPTY,
    VOLUMES_UNCHECKED,
    VOLUMES_UNKNOWN,
    WAIT_POD_ACCESS,
    POD_ACCESS_WORKS,
    POD_ACCESS_REFUSED,
    POD_ACCESS_NO_ROUTE,
    POD_ACCESS_ROUTE_UNKNOWN,
    POD_ACCESS_UNKNOWN,
    NO_POD_CREDENTIALS,
    WAIT_ADDRESSES,
    ADDRESSES_UPDATED,
    ADDRESSES_LEFT,
    ADDRESSES_NOT_UPDATED,
    WAIT_WORKLOADS,
    /** A check: number of workloads. */
    WORKLOADS_RUN,
    /** A check: number, names, a command for the first Pod, its error. */
    PODS_CANNOT_MOUNT,
    /** A check: number, names, a command for the first Pod, its error. */
    PODS_CANNOT_PULL,
    IMAGES_IMPORTED,
    IMAGES_NOT_IMPORTED,
    IMAGES_UNKNOWN,
    /** A check: names. */
    PODS_NOT_CONFIRMED,
    RESTORED_PODS_UNKNOWN,
    /** A check: reason. */
    WORKLOADS_UNKNOWN
}
