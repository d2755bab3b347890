package dev.jangada.kube.cluster.exec;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.client.WebSocket;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A command that runs in a container, as the stream of its standard output. One thread may {@link #send} while another reads. Closing it does not stop the command.
 *
 * <p>Reads throw a {@link Problem} if the connection is lost or the time is up. The end of the stream means that the command has ended, not
 * that all its output has arrived: container runtimes drop what a slow reader has not read by then (kubernetes/kubernetes#60140).
 */
public final class ExecSession extends InputStream {

    // The first byte of a message is its channel. Source: k8s.io/apimachinery, pkg/util/remotecommand.
    private static final int STDIN = 0;
    private static final int STDOUT = 1;
    private static final int STDERR = 2;
    private static final int STATUS = 3;

    private static final int MAX_ERROR_BYTES = 500;
    private static final int MAX_STATUS_BYTES = 1 << 20;

    /** The size of kubectl's messages, which every proxy therefore accepts. */
    private static final int MAX_INPUT_BYTES = 32 << 10;

    private final WebSocket socket;
    private final Container container;
    private final String program;
    private final byte[] scratch = new byte[16 << 10];
    private byte[] errors = new byte[0];
    private Consumer<byte[]> errorListener = _ -> {};
    private Duration timeout = Duration.ZERO;
    private boolean inOutput;
    private @Nullable JsonNode status;

    ExecSession(WebSocket socket, Container container, String program) {
        this.socket = socket;
        this.container = container;
        this.program = program;
    }

    /** Sets the time from now after which reads fail. */
    public void expireIn(Duration time) {
        timeout = time;
        socket.expireIn(time);
    }

    /** Passes on all of standard error, as the reads of standard output come across it. */
    public void onErrors(Consumer<byte[]> listener) {
        errorListener = listener;
    }

    @Override
    public int read() {
        return read(scratch, 0, 1) < 0 ? -1 : scratch[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) {
        try {
            while (status == null) {
                int count = inOutput ? socket.read(buffer, offset, length) : -1;
                if (count >= 0) {
                    return count;
                }
                nextMessage();
            }
            return -1;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Sends bytes to standard input. */
    public void send(byte[] bytes, int length) {
        try {
            for (int at = 0; at < length; at += MAX_INPUT_BYTES) {
                int count = Math.min(MAX_INPUT_BYTES, length - at);
                socket.send(ByteBuffer.allocate(1 + count)
                        .put((byte) STDIN)
                        .put(bytes, at, count)
                        .array());
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Discards the remaining output, and returns how the command ended. */
    public ExecResult await() {
        while (status == null) {
            var _ = read(scratch, 0, scratch.length);
        }
        if (status.path("status").asText().equals("Success")) {
            return new ExecResult(OptionalInt.of(0), errors());
        }
        for (JsonNode cause : status.path("details").path("causes")) {
            if (cause.path("reason").asText().equals("ExitCode")) {
                return new ExecResult(OptionalInt.of(cause.path("message").asInt(1)), errors());
            }
        }
        addErrors((" " + status.path("message").asText()).getBytes(StandardCharsets.UTF_8));
        return new ExecResult(OptionalInt.empty(), errors());
    }

    /** The end of the standard error that has arrived, on one line and without control characters. */
    public String errors() {
        return new String(errors, StandardCharsets.UTF_8)
                .replaceAll("[\\p{Cc}\\p{Cf}\\p{Z}]+", " ")
                .strip();
    }

    private void nextMessage() throws IOException {
        if (!socket.nextMessage()) {
            throw new EOFException("closed without an exit status");
        }
        int channel = socket.read(scratch, 0, 1) < 0 ? -1 : scratch[0];
        inOutput = channel == STDOUT;
        var json = new ByteArrayOutputStream();
        for (int count; !inOutput && (count = socket.read(scratch, 0, scratch.length)) >= 0; ) {
            if (channel == STDERR) {
                byte[] more = Arrays.copyOf(scratch, count);
                addErrors(more);
                errorListener.accept(more);
            } else if (channel == STATUS && json.size() < MAX_STATUS_BYTES) {
                json.write(scratch, 0, count);
            }
        }
        // A server may begin with an empty message on any channel.
        if (json.size() > 0) {
            status = Json.mapper().readTree(json.toByteArray());
        }
    }

    private void addErrors(byte[] more) {
        byte[] all = Arrays.copyOf(errors, errors.length + more.length);
        System.arraycopy(more, 0, all, errors.length, more.length);
        errors = Arrays.copyOfRange(all, Math.max(0, all.length - MAX_ERROR_BYTES), all.length);
    }

    private RuntimeException failure(IOException cause) {
        if (Thread.currentThread().isInterrupted()) {
            return new CancellationException("interrupted while a command ran in a container");
        }
        if (cause instanceof WebSocket.ExpiredException) {
            return new Problem(
                    ExitCode.FAILED, ExecMessage.EXEC_TIMED_OUT, container.podName(), program, timeout.toSeconds());
        }
        String reason =
                Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
        return new Problem(
                cause, ExitCode.FAILED, ExecMessage.EXEC_CONNECTION_LOST, container.podName(), program, reason);
    }

    @Override
    public void close() {
        socket.close();
    }
}
