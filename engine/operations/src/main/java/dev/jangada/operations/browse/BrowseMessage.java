package dev.jangada.operations.browse;

import dev.jangada.problem.Message;

enum BrowseMessage implements Message {
    FLAW_ARCHIVED,
    FLAW_GAPS,
    FLAW_PART_MISSING,
    FLAW_VOLUMES_FAILED,
    FLAW_VOLUMES_DAMAGED,
    FLAW_VOLUMES_MISSING,
    FLAW_VOLUMES_UNKNOWN,
    FLAW_SHRUNK
}
