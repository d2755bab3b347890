package dev.jangada.backup.evidence;

import dev.jangada.problem.Message;

enum EvidenceMessage implements Message {
    USED_BY_RESTORE,
    USED_BY_MOVE,
    USED_BY_RECOVERY,
    USED_BY_REPAIR,
    RESTORE_ESTIMATE,
    BAD_EVIDENCE,
    DRILL_REPORT_LOST,
    WORKLOAD_PASSED,
    WORKLOAD_STARTED,
    WORKLOAD_RESTORED,
    WORKLOAD_FAILED,
    WORKLOAD_NOT_CHECKED,
    COLUMN_WORKLOAD,
    COLUMN_DRILL,
    COLUMN_STARTED,
    COLUMN_RESTORE,
    COLUMN_ROWS
}
