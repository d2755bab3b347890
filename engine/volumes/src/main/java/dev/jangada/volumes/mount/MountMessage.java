package dev.jangada.volumes.mount;

import dev.jangada.problem.Message;

/** User messages about finding and mounting volumes. */
public enum MountMessage implements Message {
    NO_HOSTS,
    /** The node. */
    NODE_WITHOUT_HOST,
    /** The host, the node. */
    OTHER_MACHINE,
    /** The PV. */
    NODE_GONE,
    /** The PV. */
    NODE_UNKNOWN,
    /** The PV, the path. */
    SYSTEM_DIRECTORY,
    /** The PV, the path, the node. */
    PATH_MISSING,
    /** The PV, the node, the Pod. */
    NOT_MOUNTED,
    /** The kind, the namespace, the reason. */
    CREATE_REFUSED,
    /** The Pod, the reason. */
    HELPER_NOT_STARTED,
    /** The Pod. */
    HELPER_ENDED,
    /** The other Pod, the PVC. */
    HELPER_YIELDED,
    /** The PV. */
    VOLUME_NOT_SEEN,
    KEEPS_CHANGING,
    SERVER_TIME_UNKNOWN,
    NO_NODE_READY
}
