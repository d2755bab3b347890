package dev.jangada.cli.recover;

import dev.jangada.problem.Message;

/** What {@code jangada recover} says. */
enum RecoverMessage implements Message {
    CASE_HEALTHY,
    CASE_OTHER_CAUSE,
    CASE_UNKNOWN,
    CASE_MEMBER_LOST,
    CASE_QUORUM_LOST,
    CASE_ALL_LOST,
    CASE_WRONG_DATA,
    /** The data of a member is being verified: host, size. */
    VERIFYING,
    /** When a backup was taken: backup, time, age. */
    BACKUP_TAKEN,
    /** Where the data comes from: host or source. */
    DATA_OF,
    /** The replaced data is kept: host. */
    DATA_KEPT,
    DURATION,
    OUTAGE,
    NO_OUTAGE,
    NEXT_RUN,
    TYPE_NAME,
    /** Asks for the cluster before an abort: name. */
    TYPE_NAME_TO_ABORT,
    /** The same if the new cluster has been used: name, number of changes. */
    TYPE_NAME_TO_LOSE,
    /** Asks for who runs a procedure, to take it over: user and machine, ID. */
    TYPE_HOLDER,
    /** A long wait: what for, duration. */
    WAITING,
    UNDO,
    INTERRUPTED,
    /** The way forward: hosts, two commands. */
    NEXT_RESUME,
    NEXT_RESUME_REPAIR,
    /** The way forward: hosts, command. */
    NEXT_ABORT,
    /** The way forward: command, commands. */
    NEXT_OTHER_DATA,
    NEXT_REPLACE_DATA,
    /** A test restore has succeeded: members, size, revision, duration. */
    REHEARSED,
    ABORTED,
    ABORTED_PARTLY,
    ABORTED_LEFTOVERS,
    /** After an abort: the name of the procedure. */
    REPAIR_ABORTED,
    REPAIR_ABORTED_PARTLY,
    /** A copy on the workstation is kept: host, path. */
    LOCAL_COPY,
    /** All states: the name of the procedure, last step, journal, who runs it, time of the last activity. */
    STATE_UNFINISHED,
    STATE_RUNNING,
    STATE_ABORTING,
    STATE_DONE,
    STATE_ABORTED,
    /** The verdicts of a recovery: duration. */
    REPORT_WORKS,
    REPORT_CHECKS_FAILED,
    REPORT_ONLY_ETCD,
    REPORT_ONLY_CONTROL_PLANE,
    REPORT_WORKS_AS_CHECKED,
    /** The verdicts of a repair: its name, duration. */
    REPAIR_WORKS,
    REPAIR_WORKS_AS_CHECKED,
    REPAIR_NEEDS_ATTENTION,
    /** A cause that the diagnosis after a repair has found: headline. */
    REPORT_REMAINS,
    REPORT_UNDONE,
    REPORT_OLD_FILES,
    /** Heading of a column. */
    REPORT_STEP,
    REPORT_REVISIONS,
    /** Members: number, hash, revision. */
    REPORT_EQUAL,
    REPORT_LEASES,
    REPORT_MISSING,
    /** Instead of the checks that have passed: their number, that of all checks, the report. */
    CHECKS_PASSED,
    CHECK_OK,
    CHECK_FAILED,
    CHECK_UNKNOWN,
    /** After --gone: running members, failures that they survive. */
    REPORT_TOLERANCE,
    /** After --gone: host, command. */
    REPORT_REJOIN,
    REPORT_REPLACE_KUBESPRAY,
    REPORT_REPLACE_KUBEADM,
    REPORT_KEEP,
    REPORT_LEFTOVERS,
    DATA_HEADING,
    DATA_OBJECTS,
    DATA_VOLUME,
    DATA_DUMP,
    DATA_NO_BACKUP,
    DATA_SKIPPED,
    DATA_SURVIVED,
    DATA_OTHER_STORAGE,
    DATA_MORE,
    DATA_LOAD_DUMPS,
    DATA_RESTORE_LATER,
    DATA_IF_STORAGE_LOST,
    DATA_PIPE_DUMPS,
    OWN_WOULD_EXPORT,
    OWN_EXPORTED,
    OWN_PROCEDURE,
    OWN_STEP,
    OWN_NEXT,
    CASE_UNDECIDED,
    NEXT_SETUP,
    DATA_LATER_BACKUP
}
