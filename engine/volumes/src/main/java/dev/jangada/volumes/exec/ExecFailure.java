package dev.jangada.volumes.exec;

import dev.jangada.kube.cluster.exec.ExecResult;
import dev.jangada.problem.LocalizedMessage;

/** Says how a command in a container has failed. */
public final class ExecFailure {

    private ExecFailure() {}

    public static LocalizedMessage reason(ExecResult result) {
        if (result.exit().isEmpty()) {
            return LocalizedMessage.of(AnnotationMessage.COMMAND_WITHOUT_EXIT_CODE, result.errors());
        }
        return LocalizedMessage.of(
                result.errors().isEmpty()
                        ? AnnotationMessage.COMMAND_EXITED
                        : AnnotationMessage.COMMAND_EXITED_WITH_ERRORS,
                result.exit().getAsInt(),
                result.errors());
    }
}
