package dev.jangada.filetree;

import dev.jangada.problem.Message;

/** The messages about copying directory trees. Those about a host begin with the arguments host and path; those about a pause only with the host. */
public enum TreeMessage implements Message {
    /** Also: the tool. */
    TOOL_MISSING,
    /** Also: the tool. */
    TOOL_NOT_GNU,
    NO_DIRECTORY,
    NOT_MOUNTED,
    REPLACED,
    /** Also: the error. */
    CANNOT_MOUNT,
    /** Also: seconds. */
    STALLED,
    ENDED_BY_HOST,
    NOT_PERMITTED,
    /** Also: the error. */
    READ_FAILED,
    INCOMPLETE_OUTPUT,
    NOT_A_DEVICE,
    /** Also: the mount point. */
    DEVICE_MOUNTED,
    /** Also: needed and available megabytes. */
    DEVICE_TOO_SMALL,
    /** Also: the mount point. */
    MOUNT_BELOW,
    NOT_EMPTY,
    /** Also: the path in the directory. */
    PARENT_NOT_A_DIRECTORY,
    /** Also: needed and available megabytes. */
    NOT_ENOUGH_SPACE,
    DISK_FULL,
    /** Also: the error. */
    WRITE_FAILED,
    /** Also: how many entries, the first of them. */
    DIFFERS,
    /** The path in the tree. */
    INVALID_ENTRY,
    /** The path in the tree. */
    DIRECTORY_TOO_LARGE,
    BACKUP_IS_FILE,
    BACKUP_IS_DIRECTORY,
    /** The local directory. */
    LOCAL_NOT_EMPTY,
    /** The local directory, the reason. */
    LOCAL_FAILED,
    /** The directory for listings, the reason. */
    SCRATCH_FAILED,
    PATTERN_INVALID,
    PATTERN_EXCLUDES_ALL,
    PATTERNS_TOO_LONG,
    UNTOUCHED_IN_THE_WAY,
    OWNER_LOST,
    NOT_STAGED,
    STAGED_GONE,
    PAUSE_TOO_LONG,
    PAUSE_WORK_TOO_LONG,
    PAUSE_NO_SPACE,
    PAUSE_NO_GROUPS,
    PAUSE_NO_GUARD,
    PAUSE_BUSY,
    PAUSE_TOOL_MISSING,
    PAUSE_OTHER_WRITER,
    PAUSE_ENDED_EARLY,
    PAUSE_NOT_FROZEN,
    PAUSE_THAWED,
    PAUSE_NO_ANSWER,
    PAUSE_LIMIT_OF_SETTING,
    PAUSE_FAILED,
    PAUSE_NOT_CONTINUED
}
