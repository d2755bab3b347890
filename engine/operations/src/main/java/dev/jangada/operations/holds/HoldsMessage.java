package dev.jangada.operations.holds;

import dev.jangada.problem.Message;

enum HoldsMessage implements Message {
    NO_SUCH_HOLD,
    ACCEPTING,
    ACCEPTING_FAILURES,
    NOTHING_HELD
}
