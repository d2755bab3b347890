package dev.jangada.backup.schedule;

import dev.jangada.files.UserEnvironment;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs the user's program after a scheduled run has failed.
 *
 * @param words the program and its arguments; not run by a shell
 * @param timeout the time limit, after which it is killed
 */
public record FailureCommand(List<String> words, Duration timeout) {

    /** The default time limit. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);

    private static final Duration LAST_BREATH = Duration.ofSeconds(5);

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

    private Optional<Problem> run(Map<String, String> told) {
        var builder = new ProcessBuilder(words)
                .inheritIO()
                .redirectInput(Path.of("/dev/null").toFile());
        UserEnvironment.removeSecrets(builder.environment());
        UserEnvironment.prepareForChild(builder.environment());
        builder.environment().putAll(told);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            return Optional.of(new Problem(
                    e,
                    ExitCode.FAILED,
                    ScheduleMessage.FAILURE_COMMAND_NOT_STARTED,
                    words.getFirst(),
                    FileFailure.reason(e)));
        }
        try {
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                end(process);
                return Optional.of(new Problem(
                        ExitCode.FAILED, ScheduleMessage.FAILURE_COMMAND_HANGS, words.getFirst(), timeout.toSeconds()));
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new java.util.concurrent.CancellationException("interrupted while the failure was told");
        }
        return process.exitValue() == 0
                ? Optional.empty()
                : Optional.of(new Problem(
                        ExitCode.FAILED,
                        ScheduleMessage.FAILURE_COMMAND_FAILED,
                        words.getFirst(),
                        process.exitValue()));
    }

    private static void end(Process process) throws InterruptedException {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
        if (!process.waitFor(LAST_BREATH.toMillis(), TimeUnit.MILLISECONDS)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
    }
}
