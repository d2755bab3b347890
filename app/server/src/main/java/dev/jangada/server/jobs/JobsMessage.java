package dev.jangada.server.jobs;

import dev.jangada.problem.Message;

enum JobsMessage implements Message {
    PLAN_GONE,
    APPLIED_ALREADY,
    RUNNING_ALREADY,
    NOT_RECORDED,
    TOO_MANY,
    VERIFYING_ANOTHER,
    BACKING_UP_ALREADY,
    BUG,
    DRILL_NOT_RECORDED
}
