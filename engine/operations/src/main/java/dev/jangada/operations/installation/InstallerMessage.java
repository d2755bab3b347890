package dev.jangada.operations.installation;

import dev.jangada.problem.Message;

/** What users must know to install new hosts from a backup. */
enum InstallerMessage implements Message {
    NO_CONTROL_PLANE,
    NO_CONTROL_PLANE_HOST,
    CANNOT_WRITE_INSTALLATION,
    INSTALL_WITH_KUBEADM,
    INSTALL_WITH_INVENTORY,
    INSTALL_WITH_VARIABLES,
    ENDPOINT,
    ENDPOINT_IN_FILES,
    EXTERNAL_ETCD,
    FILES_MISSING,
    REGISTRY_FILES,
    WITHOUT_IMAGES,
    SCRIPT_HEADER,
    SCRIPT_SKIPPED,
    SCRIPT_UNREACHABLE,
    SCRIPT_DONE,
    NO_NODE_NAME
}
