package dev.jangada.hosts.procedure;

import dev.jangada.problem.Message;

/** Why a procedure cannot run, or has failed. */
public enum ProcedureMessage implements Message {
    /** A host does not answer: host, reason. */
    UNREACHABLE,
    UNKNOWN_HOST,
    NO_PLAN,
    /** A step failed: the step, reason. */
    STEP_FAILED,
    /** A step could not be undone: the step, reason. */
    UNDO_FAILED,
    /** The plan names another cluster: ID, its name, the name in the settings. */
    OTHER_CLUSTER,
    /** A host is not the machine in the plan: ID, host, address in the plan, address now. */
    OTHER_MACHINE,
    /** No host knows the procedure: ID. */
    NOT_ON_HOSTS,
    /** Another workstation has finished or aborted the procedure: ID. */
    ENDED_ELSEWHERE,
    STEP,
    /** A step: its code, host. */
    STEP_ON_HOST
}
