package dev.jangada.backup.schedule;

import dev.jangada.files.ChildProcess;
import dev.jangada.files.UserEnvironment;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Runs the user's program after a scheduled run has failed.
 *
 * @param words the program and its arguments; not run by a shell
 * @param timeout the time limit, after which it is killed
 */
public record FailureCommand(List<String> words, Duration timeout) {

    /** The default time limit. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);

    public FailureCommand {
        words = List.copyOf(words);
        if (words.isEmpty()) {
            throw new IllegalArgumentException("no program");
        }
    }

    /**
     * Runs the program if the run has a failure. It inherits this process's environment without the credentials,
     * because such programs often post their environment to chats and tickets. It has no input, and gets these
     * variables: {@code JANGADA_CLUSTER}, {@code JANGADA_STEP}, {@code JANGADA_OUTCOME} ({@code failed} or
     * {@code incomplete}), {@code JANGADA_EXIT_CODE}, {@code JANGADA_CODE}, {@code JANGADA_REASON} (a sentence),
     * {@code JANGADA_STATUS_FILE}.
     *
     * @return why the program failed, if it did; the result of the run stays the same
     */
    public Optional<Problem> run(RunStatus status, Path statusFile) {
        return status.firstFailure().flatMap(failure -> run(environment(status, failure, statusFile)));
    }

    private static Map<String, String> environment(RunStatus status, StepResult failure, Path statusFile) {
        return Map.of(
                "JANGADA_CLUSTER", status.cluster(),
                "JANGADA_STEP", failure.step().word(),
                "JANGADA_OUTCOME", failure.outcome().word(),
                "JANGADA_EXIT_CODE", String.valueOf(failure.exitCode().code()),
                "JANGADA_CODE", failure.failure().map(Remark::code).orElse(""),
                "JANGADA_REASON", failure.failure().map(Remark::english).orElse(""),
                "JANGADA_STATUS_FILE", statusFile.toString());
    }

    private Optional<Problem> run(Map<String, String> variables) {
        String program = words.getFirst();
        ProcessBuilder builder =
                ChildProcess.command(words).redirectOutput(Redirect.INHERIT).redirectError(Redirect.INHERIT);
        UserEnvironment.removeSecrets(builder.environment());
        builder.environment().putAll(variables);
        try (var child = new ChildProcess(builder.start())) {
            OptionalInt exit = child.await(timeout);
            if (exit.isEmpty()) {
                return Optional.of(new Problem(
                        ExitCode.FAILED, ScheduleMessage.FAILURE_COMMAND_HANGS, program, timeout.toSeconds()));
            }
            return exit.getAsInt() == 0
                    ? Optional.empty()
                    : Optional.of(new Problem(
                            ExitCode.FAILED, ScheduleMessage.FAILURE_COMMAND_FAILED, program, exit.getAsInt()));
        } catch (IOException e) {
            return Optional.of(new Problem(
                    e, ExitCode.FAILED, ScheduleMessage.FAILURE_COMMAND_NOT_STARTED, program, FileFailure.reason(e)));
        }
    }
}
