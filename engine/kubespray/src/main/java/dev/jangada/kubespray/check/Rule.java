package dev.jangada.kubespray.check;

import dev.jangada.problem.Message;

/** The rules that are more than a comparison of variables. Each text has two lines: what is wrong, and what to do. */
enum Rule implements Message {
    // Groups
    NO_CONTROL_PLANE,
    NO_ETCD,
    EMPTY_ETCD_GROUP,
    NO_WORKERS,
    /** Old names of groups, which the release still accepts: release, groups. */
    OLD_GROUPS,
    /** Old names of groups, with which it installs nothing useful: release, groups. */
    UNKNOWN_GROUPS,
    /** Release. */
    NO_K8S_CLUSTER,
    UNDECLARED_K8S_CLUSTER,
    /** Host. */
    OUTSIDE_K8S_CLUSTER,
    EVEN_ETCD,
    SINGLE_ETCD,
    MANY_ETCD,
    /** Members, hosts of the group etcd. */
    ETCD_GROUP_NOT_USED,
    EVEN_KUBEADM_ETCD,
    /** Group, similar group, hosts. */
    MISSPELLED_GROUP,
    HOST_WITHOUT_ROLE,
    SINGLE_CONTROL_PLANE,

    // Hosts
    BAD_HOST_NAME,
    HOST_NAMED_LIKE_GROUP,
    /** Member of etcd, the hosts whose names contain its name. */
    CONTAINED_HOST_NAME,
    /** Host, other host, address, variable. */
    DUPLICATE_ADDRESS,
    /** Host, other host, name. */
    DUPLICATE_MEMBER_NAME,
    NO_MEMBER_NAME,
    NO_IP,
    /** Hosts. */
    PASSWORD_IN_CLEAR,
    /** Hosts. */
    HOST_KEYS_NOT_CHECKED,

    // Values of variables
    FILE_NOT_READ,
    MISREAD_FILE,
    UNPARSABLE_FILE,
    ENCRYPTED_FILE,
    /** Variable, value. */
    TEXT_IS_TRUE,
    /** Variable, value. */
    TEXT_NOT_BOOLEAN,
    /** Variable, value, type. */
    NOT_BOOLEAN,
    /** Variable, value. */
    NOT_A_NUMBER,
    /** Variable, value, choices. */
    NOT_A_CHOICE,
    /** Variable, value. */
    NOT_A_NETWORK,
    /** Variable, value, network. */
    ADDRESS_NOT_NETWORK,
    /** Variable, value. */
    NOT_AN_ADDRESS,
    /** Variable. */
    NOT_A_LIST,
    /** Variable. */
    NOT_A_MAP,
    /** Variable, host with a value, host with another. */
    DIFFERENT_VALUES,
    /** Variable, reason. */
    NOT_CHECKED,
    /** Variable, similar variable. */
    UNKNOWN_VARIABLE,
    /** Variable, last release, chosen release. */
    REMOVED_VARIABLE,
    /** Variable. */
    NOT_A_SINGLE_VALUE,
    /** Variable, release, its meaning. */
    CHANGED_FORM,
    /** Variable, first release, chosen release. */
    NEWER_VARIABLE,
    /** Variable. */
    UNREAD_VARIABLE,
    /** Variable. */
    UNUSED_MIRROR,
    /** Variable. */
    INVALID_IMAGE_REPOSITORY,
    /** Variable. */
    INVALID_DOWNLOAD_URL,
    /** Variable, value, release, its versions. */
    NO_CHECKSUM,
    /** Version, release, its versions. */
    UNSUPPORTED_KUBERNETES,
    /** Variable, value, release. */
    VERSION_WITH_V,
    /** Value, release, variable. */
    VERSION_WITHOUT_V,
    /** Version, lowest version. */
    OLD_CONTAINERD,

    // Networks
    /** Variable, network, other variable, network. */
    OVERLAPPING_NETWORKS,
    /** Variable, network, reserved network. */
    RESERVED_NETWORK,
    /** Host, address, variable, network. */
    HOST_IN_NETWORK,
    /** Variable, address, other variable, network. */
    ADDRESS_IN_NETWORK,
    /** Variable, address, host. */
    ADDRESS_OF_HOST,
    /** Pool, hosts. */
    HOST_IN_POOL,
    /** Variable, pool, other variable, network. */
    POOL_OUTSIDE_POD_NETWORK,
    /** Variable, network. */
    PUBLIC_NETWORK,
    /** Variable, network, number of nodes that fit, number of nodes. */
    SMALL_POD_NETWORK,
    /** The same for the planned number of nodes. */
    NO_ROOM_TO_GROW,
    /** Maximum of pods, addresses on a node. */
    FEW_POD_ADDRESSES,

    // Upgrades
    /** Installed release, chosen release, next release. */
    NEWER_RELEASE,
    UNKNOWN_DEFAULT_KUBERNETES,
    SKIPPED_RELEASE,
    /** Installed release, chosen release. */
    OLDER_RELEASE,
    /** Installed version, chosen version, next minor version. */
    SKIPPED_KUBERNETES,
    /** Installed version, chosen version. */
    OLDER_KUBERNETES,
    /** Installed version, chosen version. */
    OLD_ETCD,
    /** Installed version, chosen version. */
    OLDER_ETCD,
    /** Group, first host before, first host. */
    CHANGED_FIRST_HOST,
    /** Host, name before, name. */
    CHANGED_MEMBER_NAME,
    /** Variable, value before, value. */
    CHANGED_VALUE,
    /** Host, group. */
    LEFT_GROUP,
    /** Host, variable, address before, address. */
    CHANGED_ADDRESS,
    /** Host. */
    MISSING_HOST,
}
