package dev.jangada.operations.install;

import dev.jangada.problem.ExitCode;

/**
 * The outcome of a change of a cluster.
 *
 * @param isApplied whether playbooks ran, and all of them succeeded
 * @param exitCode {@link ExitCode#INCOMPLETE} if the cluster is not healthy afterwards, or a host could not be cleaned up
 */
public record ChangeResult(boolean isApplied, ExitCode exitCode) {

    static ChangeResult of(boolean isApplied, boolean isComplete) {
        return new ChangeResult(isApplied, isComplete ? ExitCode.DONE : ExitCode.INCOMPLETE);
    }
}
