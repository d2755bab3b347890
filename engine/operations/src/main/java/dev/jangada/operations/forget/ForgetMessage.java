package dev.jangada.operations.forget;

import dev.jangada.problem.Message;

enum ForgetMessage implements Message {
    FORGET_WHAT,
    FORGET_OTHER_CLUSTER,
    FORGET_WHICH_TAGGED,
    FORGET_IN_USE_MEANWHILE,
    PINNED_TOO_LATE
}
