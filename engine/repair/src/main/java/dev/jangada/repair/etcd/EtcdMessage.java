package dev.jangada.repair.etcd;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import java.util.List;

/** The texts of the causes and repairs in etcd. Comments list the arguments. */
enum EtcdMessage implements Message {
    /** Headline: etcd or etcd-events. */
    NOSPACE,
    ALMOST_FULL,
    NOSPACE_REMEDY,
    /** Host, and MiB: file, used, quota. */
    DATABASE_SIZE,
    /** Resource, objects, MiB. */
    KIND,
    /** Joins two items. */
    LIST,
    WAY_OUT,
    COMPACT_TITLE,
    /** Hosts, cluster; as for the other steps. */
    COMPACT,
    COMPACTED,
    DEFRAGMENT_TITLE,
    DEFRAGMENT,
    /** Host, cluster, MiB before and after. */
    DEFRAGMENTED,
    /** Host, directory, MiB needed and free. */
    NO_ROOM_FOR_COPY,
    DISARM_TITLE,
    DISARM,
    DISARMED,
    /** Cluster, MiB, quota in MiB, way out. */
    STILL_NEAR_QUOTA,
    STILL_OVER_QUOTA,
    NOT_HEALTHY,
    MEMBERS_MISSING,
    /** Headline: host, mount point. */
    DISK_FULL,
    DISK_WAS_FULL,
    DISK_FULL_REMEDY,
    DISK_RESTART_REMEDY,
    /** Host, mount point, MiB, 1 for inodes, data directory. */
    DISK_MANUAL_REMEDY,
    /** Host, log line. */
    EXITED,
    FREE_SPACE,
    FREE_INODES,
    LARGEST_DIRECTORIES,
    DIRECTORY,
    DISK_UNKNOWN,
    FREE_DISK_TITLE,
    FREE_DISK,
    DISK_FREED,
    /** Headline: hosts. */
    DAMAGED,
    REBUILD_REMEDY,
    DAMAGED_WITHOUT_QUORUM_REMEDY,
    /** Headline: hosts, number of alarms. */
    DIVERGED,
    CORRUPT,
    CORRUPT_REMEDY,
    NO_MAJORITY,
    NO_MAJORITY_REMEDY,
    CORRUPT_ALARM,
    HASHES_DIFFER,
    REVISIONS_DIFFER,
    /** Headline: peer URL, 1 for a learner. */
    LEFTOVER,
    LEFTOVER_REMEDY,
    LEFTOVER_QUORUM,
    LEFTOVER_QUORUM_REMEDY,
    JOINING,
    JOINING_REMEDY,
    JOINING_DOWN_REMEDY,
    /** Member ID, 1 for a learner, 1 if it has started. */
    ENTRY,
    /** Host that connects, peer URL. */
    PORT_OPEN,
    PORT_REFUSED,
    PORT_SILENT,
    MEMBERS_UNKNOWN,
    REMOVE_TITLE,
    /** Host, member ID, peer URL, seconds. */
    REMOVE,
    REMOVED,
    WAIT_JOIN,
    LEFTOVER_REMOVED,
    LEFTOVER_KEPT;

    LocalizedMessage of(Object... arguments) {
        return new LocalizedMessage(this, List.of(arguments));
    }
}
