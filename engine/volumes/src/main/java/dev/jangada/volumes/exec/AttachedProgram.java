package dev.jangada.volumes.exec;

import dev.jangada.concurrent.Workers;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.ExecSession;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Connects the standard streams of a user to a program in a container, which must have a shell. */
public record AttachedProgram(InputStream in, OutputStream out, OutputStream err) {

    private static final int INPUT_BUFFER_BYTES = 4096;
    private static final Duration SHELL_TIMEOUT = Duration.ofSeconds(30);

    /**
     * Runs a command, and returns its exit code after all its output was written.
     *
     * @param title the name of the command in messages
     * @throws Problem if the output may be incomplete
     */
    public int run(PodExec exec, Container container, List<String> command, String title, Duration timeout) {
        String token = UUID.randomUUID().toString();
        try (ExecSession session = exec.start(container, ProgramInput.wrap(command, token), title, true)) {
            session.expireIn(timeout);
            session.onErrors(this::printErrors);
            var input = new ProgramInput(line -> session.send(line, line.length));
            var exit = new CompletableFuture<Integer>();
            // Nothing interrupts a thread that waits for a terminal or a full pipe, so the caller waits for neither
            // thread.
            Thread.ofPlatform().daemon().name("program-input").start(() -> send(input, exit));
            Thread.ofPlatform().daemon().name("program-output").start(() -> {
                try {
                    exit.complete(receive(session, token, input, container));
                } catch (RuntimeException | Error e) {
                    exit.completeExceptionally(e);
                }
            });
            return exit.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while a program ran in a container");
        } catch (ExecutionException e) {
            Workers.throwIfAny(e.getCause());
            throw new IllegalStateException(e);
        }
    }

    private void send(ProgramInput input, CompletableFuture<Integer> exit) {
        var buffer = new byte[INPUT_BUFFER_BYTES];
        try {
            int count = in.read(buffer);
            while (count >= 0 && input.write(buffer, count)) {
                count = in.read(buffer);
            }
            input.close();
        } catch (IOException e) {
            exit.completeExceptionally(
                    new Problem(e, ExitCode.FAILED, AnnotationMessage.INPUT_NOT_READ, FileFailure.reason(e)));
        } catch (Problem reportedByTheReader) {
            // It has lost the same connection.
        }
    }

    private int receive(ExecSession session, String token, ProgramInput input, Container container) {
        var output = new MarkedOutput(session, token);
        try {
            output.transferTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        int exit = output.exit()
                .orElseThrow(
                        () -> new Problem(ExitCode.FAILED, AnnotationMessage.PROGRAM_CUT_OFF, container.podName()));
        try {
            session.expireIn(SHELL_TIMEOUT);
            input.release();
            var _ = session.await();
        } catch (Problem afterTheMarker) {
            // Only the end of standard error can be missing.
        }
        return exit;
    }

    private void printErrors(byte[] bytes) {
        try {
            err.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
