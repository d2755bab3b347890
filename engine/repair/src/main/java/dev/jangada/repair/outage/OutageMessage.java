package dev.jangada.repair.outage;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import java.util.List;
import java.util.stream.Stream;

/** The messages of this package. */
enum OutageMessage implements Message {
    UNREACHABLE,
    UNREACHABLE_REMEDY,
    SSH_REFUSED_REMEDY,
    ALL_UNREACHABLE_REMEDY,
    CLOCK,
    CLOCK_SHOWS,
    CLOCK_REJECTS,
    CLOCK_REMEDY,
    UNMOUNTED,
    UNMOUNTED_FSTAB,
    UNMOUNTED_REMEDY,
    STOPPED,
    STOPPED_REMEDY,
    DISABLED,
    DISABLED_REMEDY,
    SERVICE_STATE,
    EMPTY_CLUSTER,
    NO_KUBEADM_OBJECTS,
    EMPTY_CLUSTER_REMEDY,
    SPLIT,
    SPLIT_REMEDY,
    DATA_LOST,
    DATA_LOST_REMEDY,
    QUORUM_LOST,
    QUORUM_LOST_REMEDY,
    QUORUM_WAIT_REMEDY,
    MEMBER_LOST,
    MEMBER_LOST_REMEDY,
    EVENTS_LOST,
    EVENTS_LOST_REMEDY,
    HAS_NO_DATA,
    IS_NO_MEMBER,
    RESPONDS,
    HAS_DATA,
    UNKNOWN,
    EXITED,
    NOT_RUNNING,
    NO_MANIFEST,
    NO_LEADER,
    NOT_RESPONDING,
    UNKNOWN_REMEDY,
    UNKNOWN_ETCD_REMEDY,
    NO_RESPONSE,
    NO_RESPONSE_REMEDY;

    /** The message with the names of hosts as argument 0, their number as 1, and then the others. */
    LocalizedMessage about(List<String> hosts, Object... others) {
        return of(Stream.concat(Stream.of(String.join(", ", hosts), hosts.size()), Stream.of(others))
                .toArray());
    }
}
