package dev.jangada.hosts;

import dev.jangada.files.Shell;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** This machine, for tests that need no connection. Commands go through a shell, as with SSH. */
public final class LocalHost implements ConnectedHost {

    private final List<String> before;

    /**
     * A host.
     *
     * @param before words before the shell, for example to run it elsewhere
     */
    public LocalHost(String... before) {
        this.before = List.of(before);
    }

    @Override
    public String name() {
        return "local";
    }

    @Override
    public String address() {
        return "127.0.0.1";
    }

    @Override
    public CommandResult run(Command command, OutputStream output) {
        var words = new ArrayList<>(before);
        words.addAll(List.of("sh", "-c", Shell.line(command.words())));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Process process = new ProcessBuilder(words).start();
            Future<?> feeding = null;
            try {
                Future<byte[]> errors =
                        threads.submit(() -> process.getErrorStream().readAllBytes());
                feeding = threads.submit(() -> feed(process, command));
                Future<Long> passed =
                        threads.submit(() -> process.getInputStream().transferTo(output));
                if (!process.waitFor(command.limit().toMillis(), TimeUnit.MILLISECONDS)) {
                    throw new Problem(
                            ExitCode.FAILED,
                            HostsMessage.COMMAND_TOO_SLOW,
                            name(),
                            command.program(),
                            command.limit().toSeconds());
                }
                passed.get();
                return new CommandResult(
                        process.exitValue(), new byte[0], new String(errors.get(), StandardCharsets.UTF_8));
            } finally {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
                if (feeding != null) {
                    feeding.cancel(true);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static @Nullable Void feed(Process process, Command command) throws IOException {
        try (InputStream in = command.input().open();
                OutputStream out = process.getOutputStream()) {
            byte[] buffer = new byte[1 << 16];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                out.write(buffer, 0, count);
                out.flush();
            }
        }
        return null;
    }

    @Override
    public ConnectedHost asRoot() {
        return this;
    }

    @Override
    public void close() {
        // Nothing stays open.
    }
}
