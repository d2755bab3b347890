package dev.jangada.kube.dump;

import dev.jangada.problem.Message;

/** The messages about dumps. */
public enum DumpMessage implements Message {
    NO_KIND_SELECTED,
    TARGET_EXISTS,
    TARGET_IS_FILE,
    TARGET_IS_NO_DUMP,
    NO_PARENT,
    NOT_ALLOWED,
    DISK_FULL,
    CANNOT_WRITE,
    NOTHING_READ,
    CANNOT_READ,
    CHANGED,
    MISSING,
    MISSING_BUT_ASIDE,
    NOT_A_DUMP,
    EMPTY,
    FILE_WITHOUT_OBJECTS,
    /** Position of a syntax error: file, line, column. */
    NOT_JSON,
    COMMENT,
    OUT_OF_BOUNDS,
    NOT_UTF8_AT,
    NOT_UTF8,
    NOT_YAML,
    NOT_TEXT,
    COMPRESSED,
    CANNOT_COPY,
    OBJECT_TOO_LARGE,
    /** A directory that must first be rendered by a tool: directory, file, command. */
    TO_BE_BUILT,
    TOO_MANY_FILES,
    TRUNCATED,
    NOT_AN_OBJECT,
    NO_KIND,
    NO_NAME,
    /** A name without quotes that YAML does not read as text: file, line, kind, field. */
    UNQUOTED,
    TWICE,
    NEWER_FORMAT,
    BAD_MANIFEST,
    RECORDED_GAP,
    PARTIAL_OBJECTS,
    EDITED,
    NOT_COVERED,
    NO_MANIFEST,
    NO_FILE,
    REPEATED,
    PASSED_OVER,
}
