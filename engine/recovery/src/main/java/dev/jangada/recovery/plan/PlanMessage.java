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
    NO_ETCD,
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
    /** A host has old copies of etcd: host, paths. */
    LOCAL_BACKUPS,
    /** A running member could not be asked: host, reason. */
    CANNOT_ASK,
    /** The data of a host failed the verification: host, reason. */
    DAMAGED_DATA,
    /** The data of a host could not be verified: host, reason. */
    UNCHECKED_DATA,
    /** A host has a cluster that was started on an empty etcd: host, description. */
    EMPTY_CLUSTER,
    /** The running cluster is too small to be trusted: its hosts, description, the other hosts, one of them. */
    MINORITY_CLUSTER,
    /** Data of another Kubernetes cluster would be replaced: host, description, the replacing host, description, way forward. */
    OTHER_CLUSTER,
    /** Data of another etcd cluster would be replaced; arguments as for {@link #OTHER_CLUSTER}. */
    OTHER_HISTORY,
    /** Newer data would be replaced; arguments as for {@link #OTHER_CLUSTER}. */
    NEWER_DATA,
    /** Data of unknown age would be replaced; arguments as for {@link #OTHER_CLUSTER}. */
    NOT_COMPARED,
    /** A backup or file is from before an earlier recovery: its name, the host with newer data. */
    OLDER_THAN_RECOVERY,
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
    /** One healthy member has other data than all the rest: its host, the other hosts, revision. */
    MEMBER_DIVERGED,
    /** Healthy members have different data, and no single one stands out: hosts, revision. */
    MEMBERS_DIVERGED,
    /** The data of the healthy members could not be compared: reason. */
    HASHES_UNKNOWN,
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
    /** The named source replaces another cluster: source, hosts, description. */
    SOURCE_OF_OTHER_CLUSTER,
    /** The latest backup is of another cluster than an older one on the hosts: source, hosts, description. */
    LATEST_OF_OTHER_CLUSTER,
    /** The backup is of another cluster than the ones before it: the backup, the last one before. */
    DOUBTFUL_BACKUP,
    /** A learner or a member that never started is removed: ID, peer URLs. */
    LEFTOVER_MEMBER,
    /** The member of a host that is gone is removed: host, peer URLs. */
    GONE_MEMBER,
    /** A member belongs to no known host: name, peer URLs. */
    UNLISTED_MEMBER,
    /** Several files define one static Pod: host, Pod, files, the file that wins. */
    DUPLICATE_MANIFEST,
    /** etcd runs with another setting than its files have: host, flag, running value, configured value. */
    CHANGED_SETTING,
    /** etcd is configured with an address that its host lacks: host, addresses. */
    MISSING_ADDRESS,
    /** The disk with the data directory is not mounted: host, mount point. */
    NOT_MOUNTED,
    FILES_DELETED,
    CORRUPT_ALARM,
    /** The etcd for events has no quorum: hosts. */
    EVENTS_LOST,
    /** Some members of the etcd for events are down: hosts. */
    EVENTS_MEMBER_DOWN,
    /** The client certificate of kubelet has expired: host, files. */
    KUBELET_EXPIRED,
    /** A member has newer data than the source: source, number of revisions, host. */
    OLDER_DATA,
    /** A host has missed a recovery: host, description. */
    BEFORE_RECOVERY,
    READS_FAIL,
    /** A member is listed with a loopback address: host, URL. */
    LOCALHOST_PEER_URL,
    NO_ETCD_ROLE,
    /** Stopping the member that should rejoin would lose the quorum: host, another host. */
    NEEDED_FOR_QUORUM,
    ONLY_IN_MEMORY,
    /** The data is from an unsupported etcd version: version, oldest and newest supported version. */
    UNSUPPORTED_VERSION,
    /** The user has allowed that version: the same arguments. */
    UNSUPPORTED_VERSION_ALLOWED,
    /** Certificates of a host have expired: host, files. */
    EXPIRED,
    /** A certificate of etcd is not valid: host, reason. */
    BAD_CERTIFICATE,
    /** Members trust different CAs: host, file, another host. */
    DIFFERENT_AUTHORITIES,
    EXPIRED_AUTHORITY,
    /** Workers that cannot be reached and may have been installed again: hosts. */
    WORKERS_LEFT,
    /** Files name addresses that hosts no longer have: host, files, old and new addresses. */
    OLD_ADDRESSES,
}
