package dev.jangada.volumes.jobs;

import dev.jangada.problem.Message;

/** User messages about the Jobs that move volume data. */
public enum JobMessage implements Message {
    JOB_IMAGE_MISSING,
    JOB_POD_REFUSED,
    JOB_NOT_STARTED,
    JOB_NOT_PREPARED,
    JOB_NODE_NOT_READY,
    JOB_LOST,
    JOB_PATH_HIDDEN,
    JOB_DATA_MISSING,
    JOBS_NEED_CREDENTIALS
}
