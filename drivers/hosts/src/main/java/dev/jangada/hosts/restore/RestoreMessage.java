package dev.jangada.hosts.restore;

import dev.jangada.problem.Message;

/** The messages about restoring files of hosts. */
public enum RestoreMessage implements Message {
    NOT_VALID,
    /** A path that was not saved: path, what was. */
    NOT_SAVED,
    WRONG_SIZE,
    /** Nothing was restored: host, reason. */
    FAILED,
    /** A problem before anything was replaced: host, problem. */
    NOTHING_CHANGED,
    /** A problem after the host was told to replace the files: host, problem. */
    NOT_KNOWN,
    /** Nothing was restored, because the disk is full: host, megabytes that are needed. */
    DISK_FULL,
    /** Some files were restored: host, their paths, reason. */
    FAILED_PARTLY,
    COPY_EXISTS,
    COPY_NO_PARENT,
    COPY_DISK_FULL,
    /** A local copy cannot be written: path, reason. */
    COPY_FAILED
}
