package dev.jangada.operations.maintenance;

import dev.jangada.problem.Message;

enum UpkeepMessage implements Message {
    DAMAGE_NOT_RECORDED,
    SCRUB_NOT_RECORDED,
    SCRUB_BEHIND,
    COPY_DAMAGED,
    VOLUME_NOT_COPIED,
    RUN_NOT_COPIED,
    AUDIT_RECORD_NOT_COPIED,
    COPY_NOT_RECORDED,
    AUDIT_RECORDS_REPLACED
}
