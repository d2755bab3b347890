package dev.jangada.backup.evidence;

import dev.jangada.problem.Message;

enum EvidenceMessage implements Message {
    BAD_EVIDENCE,
    DRILL_REPORT_LOST
}
