package dev.jangada.recovery.plan;

/** What the plan of a recovery warns of. */
public enum PlanWarning implements ProcedureWarning {
    /** A running member could not be asked: host, reason. */
    CANNOT_ASK(Handling.REFUSED),
    READS_FAIL(Handling.REFUSED),
    /** A host has a cluster that was started on an empty etcd: host, description. */
    EMPTY_CLUSTER(Handling.REFUSED),
    /** The data of a host could not be verified: host, reason. */
    UNCHECKED_DATA(Handling.REFUSED),
    CORRUPT_ALARM(Handling.REFUSED),
    /** Data of another Kubernetes cluster would be replaced: host, description, the replacing host, description, way forward. */
    OTHER_CLUSTER(Handling.REFUSED),
    /** Data of another etcd cluster would be replaced; arguments as for {@link #OTHER_CLUSTER}. */
    OTHER_HISTORY(Handling.REFUSED),
    /** Newer data would be replaced; arguments as for {@link #OTHER_CLUSTER}. */
    NEWER_DATA(Handling.REFUSED),
    /** Data of unknown age would be replaced; arguments as for {@link #OTHER_CLUSTER}. */
    NOT_COMPARED(Handling.REFUSED),
    /** The backup is of another cluster than the ones before it: the backup, the last one before. */
    DOUBTFUL_BACKUP(Handling.REFUSED),
    /** The latest backup is of another cluster than an older one on the hosts: source, hosts, description. */
    LATEST_OF_OTHER_CLUSTER(Handling.REFUSED),
    /** The data is from an unsupported etcd version: version, oldest and newest supported version. */
    UNSUPPORTED_VERSION(Handling.REFUSED),
    NO_ETCD(Handling.REFUSED),
    /** etcd runs with another setting than its files have: host, flag, running value, configured value. */
    CHANGED_SETTING(Handling.REFUSED),
    /** The disk with the data directory is not mounted: host, mount point. */
    NOT_MOUNTED(Handling.REFUSED),
    /** A member belongs to no known host: name, peer URLs. */
    UNLISTED_MEMBER(Handling.REFUSED),
    /** A member is listed with a loopback address: host, URL. */
    LOCALHOST_PEER_URL(Handling.REFUSED),
    /** Files name addresses that hosts no longer have: host, files, old and new addresses. */
    OLD_ADDRESSES(Handling.UNDONE),
    FILES_DELETED(Handling.UNDONE),
    /** Workers that cannot be reached and may have been installed again: hosts. */
    WORKERS_LEFT(Handling.UNDONE),
    /** Some members of the etcd for events are down: hosts. */
    EVENTS_MEMBER_DOWN(Handling.UNDONE),
    /** One of the others, as a stored plan has it. */
    UNDONE_BEFORE_RESUME(Handling.UNDONE),
    /** The data of a host failed the verification: host, reason. */
    DAMAGED_DATA(Handling.PUT_RIGHT),
    /** A host has missed a recovery: host, description. */
    BEFORE_RECOVERY(Handling.PUT_RIGHT),
    /** One healthy member has other data than all the rest: its host, the other hosts, revision. */
    MEMBER_DIVERGED(Handling.PUT_RIGHT),
    /** A learner or a member that never started is removed: ID, peer URLs. */
    LEFTOVER_MEMBER(Handling.PUT_RIGHT),
    /** The etcd for events has no quorum: hosts. */
    EVENTS_LOST(Handling.PUT_RIGHT),
    EXPIRED_AUTHORITY(Handling.PUT_RIGHT),
    /** Every recovery compares the members at its end, and fails if they differ. */
    HASHES_UNKNOWN(Handling.NOTED),
    /** The user has named the host with {@code --gone}. */
    GONE_MEMBER(Handling.NOTED),
    /** The user has named the source, and the data on the hosts is kept. */
    OLDER_DATA(Handling.NOTED),
    /** The user has named the source, and the data on the hosts is kept. */
    OLDER_THAN_RECOVERY(Handling.NOTED),
    /** The user has named the source, and the data on the hosts is kept. */
    SOURCE_OF_OTHER_CLUSTER(Handling.NOTED),
    /** The user has allowed that version: the same arguments. */
    UNSUPPORTED_VERSION_ALLOWED(Handling.NOTED),
    /** A host has old copies of etcd: host, paths. */
    LOCAL_BACKUPS(Handling.NOTED);

    private final Handling handling;

    PlanWarning(Handling handling) {
        this.handling = handling;
    }

    @Override
    public Handling handling() {
        return handling;
    }
}
