package dev.jangada.operations.fleet.document;

import dev.jangada.problem.Message;

enum DocumentMessage implements Message {
    STATUS_DAMAGED,
    STATUS_NEWER
}
