package dev.jangada.volumes.exec;

import dev.jangada.kube.cluster.exec.ExecResult;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;

/** User messages about hooks and other commands in annotations. */
public enum AnnotationMessage implements Message {
    ANNOTATION_INVALID_HOOK,
    ANNOTATION_INVALID_DUMP,
    ANNOTATION_UNKNOWN_CONTAINER,
    COMMAND_EXITED,
    COMMAND_EXITED_WITH_ERRORS,
    COMMAND_WITHOUT_EXIT_CODE,
    HOOK_PRE,
    HOOK_POST,
    HOOK_RESTORE,
    HOOK_POD_GONE,
    HOOK_FREEZE_REFUSED,
    HOOK_PRE_FAILED,
    HOOK_JOURNAL_UNREADABLE,
    ANNOTATION_INVALID_CHOICE;

    /** How a command has failed. */
    public static LocalizedMessage reason(ExecResult result) {
        if (result.exit().isEmpty()) {
            return LocalizedMessage.of(COMMAND_WITHOUT_EXIT_CODE, result.errors());
        }
        return LocalizedMessage.of(
                result.errors().isEmpty() ? COMMAND_EXITED : COMMAND_EXITED_WITH_ERRORS,
                result.exit().getAsInt(),
                result.errors());
    }
}
