package dev.jangada.operations.inuse;

import dev.jangada.problem.Message;

enum InUseMessage implements Message {
    SOURCE_REMOVED
}
