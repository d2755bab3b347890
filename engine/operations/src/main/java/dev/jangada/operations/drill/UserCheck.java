package dev.jangada.operations.drill;

import dev.jangada.drill.report.Check;
import dev.jangada.drill.report.CheckResult;
import dev.jangada.files.ChildProcess;
import dev.jangada.files.UserEnvironment;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/**
 * The user's own check of a drill. Only its program and exit code are reported, because arguments and output can hold secrets.
 *
 * @param words the program and its arguments; not run by a shell
 */
record UserCheck(List<String> words) {

    /** A shell could not find or execute a command. Source: POSIX, Shell Command Language, 2.8.2. */
    private static final Set<Integer> NOT_EXECUTED = Set.of(126, 127);

    /** SIGINT, SIGKILL or SIGTERM, for example from Ctrl-C, which reaches the program before it interrupts the drill. */
    private static final Set<Integer> KILLED = Set.of(130, 137, 143);

    /** Background processes of the program can keep its output open. */
    private static final Duration OUTPUT_TIMEOUT = Duration.ofSeconds(5);

    /**
     * Runs the program without the repository's credentials.
     *
     * @param variables added to its environment
     * @param output receives the lines that it prints, on another thread
     * @throws Problem if it cannot be started or does not finish in time, which says nothing about the backup
     */
    CheckResult run(Map<String, String> variables, Duration timeout, Consumer<String> output) {
        String program = words.getFirst();
        int code;
        try (var child = new ChildProcess(start(variables))) {
            Thread reader = Thread.ofPlatform().daemon().name("drill-check").start(() -> copy(child.process(), output));
            code = child.await(timeout)
                    .orElseThrow(() -> new Problem(ExitCode.FAILED, DrillOperationMessage.CHECK_TOO_SLOW, program));
            boolean _ = reader.join(OUTPUT_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted during the user's check");
        }
        if (NOT_EXECUTED.contains(code)) {
            throw new Problem(ExitCode.FAILED, DrillOperationMessage.CHECK_LACKS_COMMAND, program, code);
        }
        if (KILLED.contains(code)) {
            throw new Problem(ExitCode.FAILED, DrillOperationMessage.CHECK_KILLED, program);
        }
        return code == 0
                ? CheckResult.passed(Check.COMMAND, DrillOperationMessage.CHECK_PASSED, program)
                : CheckResult.failed(Check.COMMAND, DrillOperationMessage.CHECK_FAILED, program, code);
    }

    private Process start(Map<String, String> variables) {
        ProcessBuilder builder = ChildProcess.command(words).redirectErrorStream(true);
        Map<String, String> environment = builder.environment();
        UserEnvironment.removeSecrets(environment);
        // These would lead kubectl or Helm to the real cluster.
        environment.keySet().removeIf(name -> name.startsWith("KUBERNETES_") || name.startsWith("HELM_KUBE"));
        environment.putAll(variables);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new Problem(
                    e,
                    ExitCode.FAILED,
                    DrillOperationMessage.CHECK_NOT_STARTED,
                    words.getFirst(),
                    FileFailure.reason(e));
        }
    }

    private static void copy(Process process, Consumer<String> output) {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                output.accept(line);
            }
        } catch (IOException killed) {
            // The exit code decides.
        }
    }
}
