package dev.jangada.recovery.plan;

import dev.jangada.problem.Message;

/** Obstacles and warnings of a plan. */
public enum PlanMessage implements Message {
    /** A host answers, but this machine cannot work on it: host, reason. */
    UNUSABLE,
    /** A host is alive, but this machine does not reach it: host, another host that does, reason. */
    ALIVE,
    NOT_GONE,
    /** Another recovery has not ended on a host: host, its ID and user. */
    OTHER_RECOVERY,
    /** A member cannot join, because its container does not get its settings from a file: host, where they are. */
    NO_SETTINGS,
    /** A majority is up, and the others are unreachable. */
    MAJORITY_UP,
    NO_OTHERS,
    /** A majority has its data and only has to be started: hosts, one of them, how to start them. */
    MAJORITY_HAS_DATA,
    NO_DATA,
    NO_DATA_ON_HOST,
    /** A disk is too full: host, directory, free and needed megabytes. */
    NO_SPACE,
    /** The disk of this machine is too full: folder, free and needed megabytes. */
    NO_SPACE_HERE,
    /** How to start stopped members: hosts, service. */
    START_SERVICE,
    /** Stopped members exit with an error: hosts. */
    FIX_EXIT_REASON,
    /** The members run, but have no leader. */
    CHECK_PEER_NETWORK,
    ALL_GONE,
    /** The running cluster is too small to be trusted: its hosts, description, the other hosts, one of them. */
    MINORITY_CLUSTER,
    /** What was found on a host: host, its data. */
    FOUND_HEALTHY,
    /** As {@link #FOUND_HEALTHY}. */
    FOUND_NO_ANSWER,
    /** As {@link #FOUND_HEALTHY}. */
    FOUND_NO_LEADER,
    /** As {@link #FOUND_HEALTHY}. */
    FOUND_STOPPED,
    DATA_NONE,
    /** The data of a member: description. */
    DATA_USABLE,
    /** As {@link #DATA_USABLE}. */
    DATA_DAMAGED,
    DATA_UNCHECKED,
    /** Healthy members have different data, and no single one stands out: hosts, revision. */
    MEMBERS_DIVERGED,
    /** The only way forward: host whose data is kept, command. */
    CONFIRM_CHOICE,
    /** Two ways forward: host whose data is kept, command, the other host. */
    CHOOSE_EITHER,
    /** The user has chosen other data: host. */
    SET_ASIDE_AS_CHOSEN,
    /** Describes data: creation time of the cluster, revision, log index. */
    CREATED_AND_REVISION,
    /** Describes data without a Kubernetes cluster: revision, log index. */
    REVISION_AND_INDEX,
    /** Describes data of which only the log can be read: log index. */
    INDEX_ONLY,
    /** Describes data of which nothing can be read. */
    UNREADABLE,
    /** Several files define one static Pod: host, Pod, files, the file that wins. */
    DUPLICATE_MANIFEST,
    /** etcd is configured with an address that its host lacks: host, addresses. */
    MISSING_ADDRESS,
    /** The client certificate of kubelet has expired: host, files. */
    KUBELET_EXPIRED,
    NO_ETCD_ROLE,
    /** Stopping the member that should rejoin would lose the quorum: host, another host. */
    NEEDED_FOR_QUORUM,
    ONLY_IN_MEMORY,
    /** Certificates of a host have expired: host, files. */
    EXPIRED,
    /** A certificate of etcd is not valid: host, reason. */
    BAD_CERTIFICATE,
    /** Members trust different CAs: host, file, another host. */
    DIFFERENT_AUTHORITIES,
}
