package dev.jangada.backup.status;

import dev.jangada.problem.ExitCode;
import java.util.Collection;

/** The overall status of a cluster, with the exit code for monitoring. */
public enum OverallStatus {
    /** Nothing is wrong. */
    OK(ExitCode.DONE),
    /** Something is, and the cluster works. */
    DEGRADED(ExitCode.INCOMPLETE),
    /** The cluster cannot be worked with. */
    DOWN(ExitCode.FAILED);

    private final ExitCode exitCode;

    OverallStatus(ExitCode exitCode) {
        this.exitCode = exitCode;
    }

    /** The exit code of {@code jangada status}. */
    public ExitCode exitCode() {
        return exitCode;
    }

    static OverallStatus of(Collection<StatusFinding> findings) {
        OverallStatus worst = OK;
        for (StatusFinding finding : findings) {
            OverallStatus verdict = switch (finding.severity()) {
                case NOTE -> OK;
                case WARNING -> DEGRADED;
                case ERROR -> DOWN;
            };
            worst = verdict.compareTo(worst) > 0 ? verdict : worst;
        }
        return worst;
    }
}
