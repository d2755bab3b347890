package dev.jangada.kubespray.toolchain;

import dev.jangada.files.UserEnvironment;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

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
     * @throws CancellationException if the thread is interrupted; the program is ended
     */
    static Result run(String... words) {
        var builder = new ProcessBuilder(words);
        UserEnvironment.prepareForChild(builder.environment());
        UserEnvironment.removeBackupSecrets(builder.environment());
        // They would lead Git to another repository, and Python to other packages.
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_DIR") || name.startsWith("GIT_WORK"));
        builder.environment().keySet().removeAll(List.of("PYTHONPATH", "PYTHONHOME", "VIRTUAL_ENV"));
        builder.environment().put("GIT_TERMINAL_PROMPT", "0");
        return run(builder, new byte[0]);
    }

    /** The same for a program with its own environment and standard input. */
    public static Result run(ProcessBuilder builder, byte[] input) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Process process = builder.redirectErrorStream(true).start();
            try {
                Future<byte[]> output =
                        threads.submit(() -> process.getInputStream().readAllBytes());
                // If the program exits without reading its input, its own output explains why.
                var _ = threads.submit(() -> {
                    try (OutputStream in = process.getOutputStream()) {
                        in.write(input);
                    }
                    return null;
                });
                int exit = process.waitFor();
                return new Result(exit, new String(output.get(), StandardCharsets.UTF_8));
            } finally {
                process.descendants().forEach(ProcessHandle::destroy);
                process.destroy();
            }
        } catch (IOException e) {
            throw new Problem(
                    e,
                    ExitCode.FAILED,
                    ToolchainMessage.NO_PROGRAM,
                    builder.command().getFirst(),
                    FileFailure.reason(e));
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException(
                    "interrupted while running " + builder.command().getFirst());
        }
    }
}
