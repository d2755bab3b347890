package dev.jangada.volumes.plan;

import dev.jangada.problem.Message;
import dev.jangada.problem.Remark;
import dev.jangada.volumes.database.DatabaseMessage;
import dev.jangada.volumes.exec.AnnotationMessage;
import java.util.stream.Stream;

/** Why a PVC is not backed up, or not in the best way. Each message follows the name of the PVC. */
public enum PlanMessage implements Message {
    EXCLUDED_BY_SETTINGS,
    /** The label or annotation, the kind, the name. */
    EXCLUDED_BY_KEY,
    NOT_ANNOTATED,
    CLAIM_NOT_BOUND,
    /** The restore. */
    CLAIM_AWAITS_DATA,
    DUMP_WITHOUT_POD,
    /** The PV. */
    CLAIM_LOST,
    CLAIM_BEING_RESTORED,
    /** The Pod. */
    BLOCK_IN_USE,
    /** A node. */
    NO_READY_NODE,
    EXCLUDED_BY_STORAGE_CLASS,
    TEMPLATES_NOT_READ,
    UNKNOWN_POD_VOLUME,
    PATHS_ANNOTATION_INVALID,
    VOLUME_WITHOUT_CLAIM,
    REPLICA_NOT_DUMPED,
    DUMP_IS_ONLY_COPY;

    /** Whether what a run has skipped for this reason is a database dump that was asked for. */
    public static boolean isSkippedDump(Remark reason) {
        return Stream.of(
                        DUMP_WITHOUT_POD,
                        DatabaseMessage.DUMP_NOT_ALLOWED,
                        AnnotationMessage.ANNOTATION_INVALID_DUMP,
                        AnnotationMessage.ANNOTATION_INVALID_CHOICE,
                        AnnotationMessage.ANNOTATION_UNKNOWN_CONTAINER)
                .anyMatch(message -> message.code().equals(reason.code()));
    }
}
