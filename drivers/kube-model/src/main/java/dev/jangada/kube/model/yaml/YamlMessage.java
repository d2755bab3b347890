package dev.jangada.kube.model.yaml;

import dev.jangada.problem.Message;

/** User messages about invalid YAML. The first argument is usually the line. */
enum YamlMessage implements Message {
    /** A problem of a document within another: its name, the problem. */
    AT,
    NOT_YAML,
    TAB,
    NO_BREAK_SPACE,
    CONTROL_CHARACTER,
    /** A field twice in one map: line, field. */
    DUPLICATE_KEY,
    /** An alias without its anchor, or within what the anchor names. */
    UNKNOWN_ALIAS,
    /** Aliases of aliases that would make a huge tree of a small text. */
    TOO_MANY_ALIASES,
    TOO_DEEP,
    SEVERAL_DOCUMENTS,
    VALUE_TOO_LONG
}
