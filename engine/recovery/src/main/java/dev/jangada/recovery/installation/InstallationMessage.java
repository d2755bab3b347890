package dev.jangada.recovery.installation;

import dev.jangada.problem.Message;

/** How an installed control plane differs from that of a backup. */
enum InstallationMessage implements Message {
    BREAKS,
    NOT_SET,
    NONE,
    SERVICE_RANGE,
    SERVICE_CERTIFICATE,
    POD_RANGE,
    ENCRYPTION,
    PREFIX,
    TOKENS,
    DNS,
    OLDER_VERSION,
    NODE_NAME
}
