package dev.jangada.problem;

/** What can end a problem without the user. Each {@link Message} states its own, because codes are not unique. */
public enum Nature {
    /** Nothing can. */
    LASTING,
    /** Waiting can: a server is down, a disk is not mounted yet, or a clock is not set. */
    TRANSIENT,
    /** A prune can: the storage of a repository has no space left. Other full disks are {@link #LASTING}. */
    REPOSITORY_FULL
}
