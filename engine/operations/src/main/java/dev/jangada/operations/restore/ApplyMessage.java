package dev.jangada.operations.restore;

import dev.jangada.kube.cluster.restore.consequence.ConsequenceType;
import dev.jangada.kube.model.order.Wave;
import dev.jangada.problem.Message;

/** The messages of this package, and the names of the steps of a restore. */
public enum ApplyMessage implements Message {
    RESTORE_NOT_SAVED,
    HELD_BACK_UNREADABLE,
    STARTED_WITHOUT_ROWS,
    NOT_APPLIED,
    NO_HOSTS_FOR_DATA,
    NO_NODE_WITH_HOST,

    NOTHING_TO_START,
    ALL_HELD_BACK,
    REHEARSAL_OF_NO_BACKUP,
    REHEARSAL_AT_HOME,
    READINESS_TIMEOUT,
    CATEGORY_DATA_LOSS,
    CATEGORY_EXTERNAL,
    CATEGORY_REVERTED,
    CATEGORY_DISRUPTION,
    CATEGORY_STARTS,
    CATEGORY_HELD_BACK,
    CATEGORY_NOTICE,
    CONSEQUENCES_NOT_LISTED,
    CONSEQUENCES_IRREVERSIBLE,
    INDIRECT_DELETIONS,
    READY_PODS,
    IMAGES_NOT_PULLED,
    BOUND_PVCS,
    WAVE_DEFINITIONS,
    WAVE_NAMESPACES,
    WAVE_CLASSES,
    WAVE_LIMITS,
    WAVE_NETWORK_POLICIES,
    WAVE_VOLUMES,
    WAVE_CLAIMS,
    WAVE_ACCESS,
    WAVE_SERVICES,
    WAVE_OTHERS,
    WAVE_WORKLOADS,
    WAVE_AUTOSCALERS,
    WAVE_LATE,
    WAVE_ADMISSION,
    NO_JOBS_FOR_DATA,
    NO_READY_NODE;

    /** What is restored in a step, in a few words. */
    public static Message of(Wave wave) {
        return valueOf("WAVE_" + wave.name());
    }

    /** The heading of a category of consequences. */
    public static Message of(ConsequenceType.Category category) {
        return valueOf("CATEGORY_" + category.name());
    }
}
