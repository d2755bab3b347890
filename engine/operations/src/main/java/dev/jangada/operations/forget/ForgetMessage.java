package dev.jangada.operations.forget;

import dev.jangada.problem.Message;

enum ForgetMessage implements Message {
    FORGET_WHAT,
    FORGET_OTHER_CLUSTER
}
