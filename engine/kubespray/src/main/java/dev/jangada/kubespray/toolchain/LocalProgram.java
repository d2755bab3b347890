package dev.jangada.kubespray.toolchain;

import dev.jangada.files.ChildProcess;
import dev.jangada.files.UserEnvironment;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.util.List;

/** Runs a program of this machine to its end. */
public final class LocalProgram {

    private LocalProgram() {}

    /**
     * How a program ended.
     *
     * @param output standard output and standard error
     */
    public record Result(int exit, String output) {

        /** Why it has failed: Git and pip print advice and warnings around that. */
        String cause() {
            return output.lines()
                    .map(String::strip)
                    .filter(line -> line.startsWith("fatal: ") || line.startsWith("ERROR: "))
                    .map(line -> line.replaceFirst("^\\w+: ", "").replaceFirst("[.:]$", ""))
                    .findFirst()
                    .orElseGet(this::lastLine);
        }

        /** The last line that is not empty, without a full stop. */
        public String lastLine() {
            return output.lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty())
                    .reduce("", (before, line) -> line)
                    .replaceFirst("\\.$", "");
        }
    }

    /**
     * Runs a program without input.
     *
     * @throws Problem if it cannot be started
     */
    static Result run(String... words) {
        ProcessBuilder builder = ChildProcess.command(List.of(words));
        UserEnvironment.removeBackupSecrets(builder.environment());
        // They would lead Git to another repository, and Python to other packages.
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_DIR") || name.startsWith("GIT_WORK"));
        builder.environment().keySet().removeAll(List.of("PYTHONPATH", "PYTHONHOME", "VIRTUAL_ENV"));
        builder.environment().put("GIT_TERMINAL_PROMPT", "0");
        return run(builder, new byte[0]);
    }

    /** The same for a program with its own environment and standard input. */
    public static Result run(ProcessBuilder builder, byte[] input) {
        try {
            ChildProcess.Result result = ChildProcess.run(builder, input);
            return new Result(result.exit(), result.output());
        } catch (IOException e) {
            throw new Problem(
                    e,
                    ExitCode.FAILED,
                    ToolchainMessage.NO_PROGRAM,
                    builder.command().getFirst(),
                    FileFailure.reason(e));
        }
    }
}
