package dev.jangada.files;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A program that runs on this machine. Closing it ends the program and its descendants. Every method that waits throws a {@link
 * CancellationException} if the thread is interrupted.
 */
public record ChildProcess(Process process) implements AutoCloseable {

    private static final Duration GRACE_PERIOD = Duration.ofSeconds(5);

    /**
     * How a program ended.
     *
     * @param output standard output and standard error, without the white space around them
     */
    public record Result(int exit, String output) {}

    /** Prepares a program without input, with the {@linkplain UserEnvironment#prepareForChild user's environment}. */
    public static ProcessBuilder command(List<String> words) {
        var builder = new ProcessBuilder(words).redirectInput(new File("/dev/null"));
        UserEnvironment.prepareForChild(builder.environment());
        return builder;
    }

    /** Runs a program without input to its end. */
    public static Result run(List<String> words) throws IOException {
        return run(command(words), new byte[0]);
    }

    /** Runs a program to its end. */
    public static Result run(ProcessBuilder builder, byte[] input) throws IOException {
        try (var child = new ChildProcess(
                builder.redirectInput(Redirect.PIPE).redirectErrorStream(true).start())) {
            Thread.ofPlatform().daemon().name("input").start(() -> {
                try (OutputStream in = child.process.getOutputStream()) {
                    in.write(input);
                } catch (IOException notRead) {
                    // The program's output explains why it has ended.
                }
            });
            String output = new String(child.output(Integer.MAX_VALUE), StandardCharsets.UTF_8).strip();
            return new Result(child.await(), output);
        }
    }

    /** Reads standard output to its end, but no more than {@code maxBytes}, and closes it. */
    public byte[] output(int maxBytes) throws IOException {
        // A thread that waits for a pipe cannot be interrupted.
        var output = new FutureTask<>(() -> {
            try (InputStream in = process.getInputStream()) {
                return in.readNBytes(maxBytes);
            }
        });
        Thread.ofPlatform().daemon().name("output").start(output);
        try {
            return output.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (InterruptedException e) {
            throw cancelled();
        }
    }

    /** Waits for the exit code. */
    public int await() {
        return await(Duration.ofNanos(Long.MAX_VALUE)).orElseThrow();
    }

    /** Waits for the exit code; empty if the program still runs after the timeout. */
    public OptionalInt await(Duration timeout) {
        try {
            return process.waitFor(timeout) ? OptionalInt.of(process.exitValue()) : OptionalInt.empty();
        } catch (InterruptedException e) {
            throw cancelled();
        }
    }

    private static CancellationException cancelled() {
        Thread.currentThread().interrupt();
        return new CancellationException("interrupted while a program was running");
    }

    /** Sends SIGTERM, and SIGKILL when the program has ended or its grace period is over. What an ended program has left running stays. */
    @Override
    public void close() {
        if (process.isAlive()) {
            // Process.destroy would also close the pipes, which another thread may still read.
            List<ProcessHandle> all = tree().toList();
            all.forEach(ProcessHandle::destroy);
            var _ = process.onExit()
                    .completeOnTimeout(process, GRACE_PERIOD.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            Stream.concat(tree(), all.stream()).toList().forEach(ProcessHandle::destroyForcibly);
        }
    }

    private Stream<ProcessHandle> tree() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants());
    }
}
