package dev.jangada.kubespray.run;

import dev.jangada.problem.Message;

/** The messages about runs of Kubespray. */
public enum RunMessage implements Message {
    /** A host does not answer, which a run needs: reason, all hosts that do not answer. */
    HOST_NEEDED,
    /** The same before the first install: reason. */
    SILENT_NEW_HOST,
    /** A host does not answer, which is to be reset: reason, host. */
    HOST_KEEPS_CLUSTER,
    /** A host is part of another cluster: host, a host of this cluster. */
    OTHER_CLUSTER,
    /** A recovery of etcd has not ended: host, its ID and who runs it. */
    UNFINISHED_RECOVERY,
    /** A new member of etcd has data already: host, directory. */
    OLD_ETCD_DATA,
    /** A member of etcd has another address: host, its address, that of the inventory. */
    CHANGED_ADDRESS,
    ETCD_STOPPED,
    /** The first host of a group is new, and others are not: group, first host, an installed one. */
    FIRST_HOST_IS_NEW,
    NOT_INSTALLED,
    /** Another version of Kubernetes is installed: its version, that of the inventory. */
    OTHER_VERSION,
    /** Hosts of the inventory are not in the cluster yet, which an upgrade needs: hosts. */
    NEW_HOSTS,
    /** A host is in two groups, and was in one: host, role. */
    OTHER_ROLE,
    ETCD_OF_KUBEADM,
    /** A host to remove that is not in the inventory: host, all hosts. */
    UNKNOWN_HOST,
    NAME_OF_GROUP,
    /** The first host of a group is to be removed: host, group. */
    REMOVES_FIRST_HOST,
    /** An even number of members would be left: hosts, how many would be left. */
    LEAVES_EVEN_ETCD,
    /** Another run changes the cluster: cluster, action, ID. */
    ALREADY_RUNNING,
    /** Another run changes the hosts, as they say: who and what. */
    HELD,
    /** Another run has changed the hosts since they were looked at: who and what. */
    CHANGED,
    /** The file of a run is damaged: file, ID. */
    DAMAGED_RUN,
    /** The file of a run cannot be read: file, reason. */
    UNREADABLE_RUN,
    NO_RUN,
    /** After the removal of workers: hosts. */
    AFTER_REMOVAL,
    /** Hosts. */
    AFTER_UNREACHABLE,
    /** No installed host would be left in a group: hosts, group. */
    REMOVES_LAST_HOST,
    /** No etcd member is healthy: the lost hosts. */
    NO_QUORUM,
    /** A member that would be removed as lost is healthy: name, address. */
    MEMBER_STILL_RUNS,
    /** etcd has a dead member that the inventory does not have: name, address. */
    UNKNOWN_MEMBER,
    /** A reinstalled host is still a member: host. */
    EMPTY_MEMBER,
    /** A new member has the name of another position: host, name, the host at that position, a free name. */
    MEMBER_NAME_TAKEN,
    /** A node has another address: host, its address, that of the inventory. */
    CHANGED_NODE_ADDRESS,
    /** After the removal of control plane nodes or etcd members: hosts. */
    AFTER_SERVER_REMOVAL,
    /** After the removal of lost hosts: hosts, a free member name. */
    AFTER_LOSS,
    /** The local load balancers lack an API server, or have a former one: hosts. */
    OUTDATED_PROXIES,
    /** API servers lack an etcd member, or have a former one: hosts. */
    OUTDATED_ETCD_SERVERS,
}
