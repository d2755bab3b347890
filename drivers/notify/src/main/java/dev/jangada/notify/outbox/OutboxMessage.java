package dev.jangada.notify.outbox;

import dev.jangada.problem.Message;

enum OutboxMessage implements Message {
    STATE_DAMAGED,
    CONSEQUENCES,
    CONSEQUENCES_REMAIN,
    RENAMED,
    RENAMED_TEXT,
    STATE_NOT_STORED
}
