package dev.jangada.operations.hosts;

import dev.jangada.problem.Message;

enum HostFilesMessage implements Message {
    /** The backup lacks a part of what is restored. Arguments: the path, the reason. */
    GAP,
    RESTORE_HELD_BACK,
    NO_HOSTS_ON_PLATFORM,
    SERVER_FILES,
    EARLIER_TOKEN
}
