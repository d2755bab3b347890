package dev.jangada.operations.fleet;

import dev.jangada.backup.status.StatusFinding;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Severity;

/** The state of a cluster in the overview, worst first. */
public enum Health {
    /** The cluster did not respond, is silent, or has no recent good backup. */
    DOWN("down", ExitCode.FAILED),
    /** Its settings or its status cannot be read or trusted. */
    UNKNOWN("unknown", ExitCode.INCOMPLETE),
    /** It has a recent good backup, but something needs attention. */
    DEGRADED("degraded", ExitCode.INCOMPLETE),
    OK("ok", ExitCode.DONE);

    private final String code;
    private final ExitCode exitCode;

    Health(String code, ExitCode exitCode) {
        this.code = code;
        this.exitCode = exitCode;
    }

    /** @param severity that of a finding, as a word, which may be one of a newer version */
    static Health of(String severity, boolean isUnknown) {
        if (severity.equals(StatusFinding.word(Severity.NOTE))) {
            return OK;
        }
        if (severity.equals(StatusFinding.word(Severity.ERROR))) {
            return DOWN;
        }
        return isUnknown ? UNKNOWN : DEGRADED;
    }

    /** The word in JSON and metrics. */
    public String code() {
        return code;
    }

    /** The exit code of {@code status}. */
    public ExitCode exitCode() {
        return exitCode;
    }
}
