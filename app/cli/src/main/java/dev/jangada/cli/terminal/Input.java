package dev.jangada.cli.terminal;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** The lines that a user types. */
public final class Input {

    /** No input. */
    public static final Input NOTHING = new Input(Reader.nullReader(), false);

    private final BufferedReader reader;
    private final InputStream bytes;
    private final boolean terminal;
    private final boolean echoes;
    private volatile boolean isAwaited;

    /**
     * An input without echo.
     *
     * @param terminal whether a user types it
     */
    public Input(Reader reader, boolean terminal) {
        this(reader, InputStream.nullInputStream(), terminal, false);
    }

    private Input(Reader reader, InputStream bytes, boolean terminal, boolean echoes) {
        this.bytes = bytes;
        this.reader = new BufferedReader(reader);
        this.terminal = terminal;
        this.echoes = echoes;
    }

    static Input system(boolean terminal) {
        return new Input(new InputStreamReader(System.in, StandardCharsets.UTF_8), System.in, terminal, terminal);
    }

    /** The standard input of the process, for another program. Ask no question afterwards. */
    public InputStream bytes() {
        return bytes;
    }

    /** Whether a user types it. */
    public boolean isTerminal() {
        return terminal;
    }

    /** Whether a question waits for its answer. Nothing else may be written on its line. */
    public boolean isAwaited() {
        return isAwaited;
    }

    /**
     * Reads a line without showing it; empty at the end.
     *
     * @param question asks; only then, because some type while it is still being written
     * @throws CancellationException if the thread is interrupted
     * @throws dev.jangada.problem.Problem if it would be shown
     */
    String secret(Runnable question) {
        isAwaited = true;
        if (!echoes) {
            question.run();
            return line();
        }
        try (Echo _ = Echo.off()) {
            question.run();
            return line();
        }
    }

    /**
     * The next line; empty at the end. It is read on a thread of its own, because a thread that reads a terminal cannot be interrupted.
     *
     * @throws CancellationException if the thread is interrupted
     */
    public String line() {
        isAwaited = true;
        var line = new CompletableFuture<String>();
        Thread.ofPlatform().daemon().name("input").start(() -> {
            try {
                line.complete(Objects.requireNonNullElse(reader.readLine(), ""));
            } catch (IOException e) {
                line.completeExceptionally(e);
            }
        });
        try {
            return line.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while asking");
        } catch (ExecutionException e) {
            throw new UncheckedIOException((IOException) Objects.requireNonNull(e.getCause()));
        } finally {
            isAwaited = false;
        }
    }
}
