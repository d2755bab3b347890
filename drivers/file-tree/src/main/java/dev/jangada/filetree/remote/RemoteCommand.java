package dev.jangada.filetree.remote;

import dev.jangada.concurrent.Background;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.entry.BlockInput;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A running action of {@code tree.sh}, with streams that keep the bandwidth limit and fail if the host stalls. Closing ends it. */
public final class RemoteCommand implements AutoCloseable {

    private static final int MAX_KEPT_BYTES = 4 << 20;

    private final RemoteScript script;
    private final Duration stallTimeout;
    private final Pipe toHost = new Pipe();
    private final Pipe fromHost = new Pipe();
    private final Heartbeat heartbeat;
    private final Background<CommandResult> running;
    private final InputStream output = new BlockInput() {
        @Override
        protected @Nullable ByteBuffer nextBlock() {
            return receive();
        }
    };

    /**
     * Starts a command.
     *
     * @param input empty if the caller writes it to {@link #input}
     */
    RemoteCommand(RemoteScript script, List<String> words, Optional<Command.Input> input, Duration stallTimeout) {
        this.script = script;
        this.stallTimeout = stallTimeout;
        this.heartbeat = new Heartbeat(script.host(), script.heartbeatTimeout());
        var command = new Command(heartbeat.watching(words), input.orElse(this::pipedInput), Pipe.NO_LIMIT);
        this.running = Background.start(() -> {
            try {
                return script.host().run(command, fromHost.sink());
            } finally {
                toHost.end();
                fromHost.end();
            }
        });
    }

    private InputStream pipedInput() {
        return new BlockInput() {
            @Override
            protected @Nullable ByteBuffer nextBlock() {
                try {
                    return toHost.take(Pipe.NO_LIMIT);
                } catch (TimeoutException e) {
                    throw stalled();
                }
            }
        };
    }

    private @Nullable ByteBuffer receive() {
        try {
            ByteBuffer block = fromHost.take(stallTimeout);
            if (block != null) {
                script.transferred(block.remaining());
            }
            return block;
        } catch (TimeoutException e) {
            throw stalled();
        }
    }

    /** Returns standard output. */
    public InputStream output() {
        return output;
    }

    /** Copies standard output, of which nothing may have been read. */
    void transferTo(OutputStream target) {
        try {
            for (ByteBuffer block = receive(); block != null; block = receive()) {
                target.write(block.array(), block.arrayOffset() + block.position(), block.remaining());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns standard input, which is not buffered. Writing throws an {@link IOException} if the command has ended. */
    OutputStream input() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                try {
                    script.transferred(length);
                    if (!toHost.put(Arrays.copyOfRange(bytes, offset, offset + length), stallTimeout)) {
                        throw new EOFException("the command has ended");
                    }
                } catch (TimeoutException e) {
                    throw stalled();
                }
            }
        };
    }

    private Problem stalled() {
        return script.problem(ExitCode.FAILED, TreeMessage.STALLED, stallTimeout.toSeconds());
    }

    /**
     * Ends the input, skips the rest of the output, and waits for the command.
     *
     * @return the result, with at most the first 4 MiB of the skipped output
     * @throws Problem if the connection was lost, or the script has refused
     */
    public CommandResult finish() {
        toHost.end();
        var rest = new ByteArrayOutputStream();
        byte[] buffer = new byte[8 << 10];
        try {
            for (int count = output.read(buffer); count >= 0; count = output.read(buffer)) {
                rest.write(buffer, 0, Math.min(count, MAX_KEPT_BYTES - rest.size()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        CommandResult result = running.await();
        script.throwIfRefused(result);
        return new CommandResult(result.exit(), rest.toByteArray(), result.errors());
    }

    /** Returns why the output has ended early or is not valid. */
    public Problem readFailure() {
        return script.readFailure(finish());
    }

    @Override
    public void close() {
        heartbeat.close();
        running.close();
    }
}
