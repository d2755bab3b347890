package dev.jangada.operations.record;

import dev.jangada.problem.Message;

/** The messages of this package. */
public enum RecordMessage implements Message {
    RECORDER_NEEDS_ETCD,
    RECORDER_STATE_UNWRITABLE,
    RECORDER_RUNS_ALREADY,
    RECORDER_METRICS_STAY
}
