package dev.jangada.etcd.client.grpc;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The messages of a streamed response, in order. Closing it before the end closes the connection. Not thread-safe. */
public final class GrpcStream implements AutoCloseable {

    /** One byte for compression and four for the length of the message. */
    private static final int PREFIX = 5;

    /** The maximum length of a message, more than etcd ever sends. */
    private static final int LONGEST = 16 << 20;

    private final Http2Connection connection;
    private final Consumer<Http2Connection> done;
    private byte @Nullable [] first;
    private boolean begun;
    private ByteBuffer piece = ByteBuffer.allocate(0);

    /** What has arrived of the next message, so that reading can continue after a timeout. */
    private final ByteBuffer prefix = ByteBuffer.allocate(PREFIX);

    private @Nullable ByteBuffer message;

    GrpcStream(Http2Connection connection, Consumer<Http2Connection> done) {
        this.connection = connection;
        this.done = done;
    }

    /** Waits for the first message, which {@link #next} returns later. */
    void begin(AnswerTimeout limits) throws IOException {
        connection.timeout(limits.usual());
        try {
            first = read();
        } catch (SocketTimeoutException e) {
            Duration more = limits.longest().minus(limits.usual());
            if (!more.isPositive()) {
                throw e;
            }
            limits.onLate().run();
            connection.timeout(more);
            first = read();
            connection.timeout(limits.usual());
        }
        begun = true;
    }

    /**
     * Returns the next message; null at the successful end of the response.
     *
     * @throws GrpcException if the server returns an error
     * @throws IOException if the connection fails or times out
     */
    public byte @Nullable [] next() throws IOException {
        if (begun) {
            begun = false;
            return first;
        }
        return read();
    }

    /**
     * Waits until the next message, or the end of the response, has arrived. Unlike a timeout of {@link #next}, a timeout here leaves
     * the stream usable.
     *
     * @return false if no data has arrived for that long
     * @throws IOException if the connection fails
     */
    public boolean await(Duration timeout) throws IOException {
        if (begun) {
            return true;
        }
        Duration usual = connection.timeout();
        connection.timeout(timeout);
        try {
            first = read();
            begun = true;
            return true;
        } catch (SocketTimeoutException _) {
            return false;
        } finally {
            connection.timeout(usual);
        }
    }

    private byte @Nullable [] read() throws IOException {
        ByteBuffer content = message;
        if (content == null) {
            if (!fill(prefix)) {
                checkStatus();
                return null;
            }
            int length = prefix.getInt(1);
            if (prefix.get(0) != 0 || length < 0 || length > LONGEST) {
                throw new IOException("the answer is no gRPC message");
            }
            content = ByteBuffer.allocate(length);
            message = content;
        }
        var _ = fill(content);
        prefix.clear();
        message = null;
        return content.array();
    }

    /** Fills a buffer; false if the response ends between two messages. */
    private boolean fill(ByteBuffer target) throws IOException {
        while (target.hasRemaining()) {
            if (!piece.hasRemaining()) {
                ByteBuffer more = connection.next();
                if (more == null && prefix.position() == 0) {
                    return false;
                } else if (more == null) {
                    throw new EOFException("the answer ended within a message");
                }
                piece = more;
            }
            int part = Math.min(target.remaining(), piece.remaining());
            target.put(piece.slice(piece.position(), part));
            piece.position(piece.position() + part);
        }
        return true;
    }

    /** Checks the status at the end of the response; without one, the response was truncated. */
    private void checkStatus() throws IOException {
        String http = connection.header(":status");
        if (!http.equals("200")) {
            throw new IOException("the server answers HTTP " + http + " and is no etcd");
        }
        String status = connection.header("grpc-status");
        if (status.isEmpty()) {
            throw new EOFException("the answer ended without a status");
        }
        if (!status.equals("0")) {
            throw refusal(status, connection.header("grpc-message"));
        }
    }

    /** Creates the exception for an error status. The server's message is percent-encoded UTF-8. */
    private static IOException refusal(String status, String words) {
        try {
            return new GrpcException(
                    Integer.parseInt(status), URLDecoder.decode(words.replace("+", "%2B"), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            return new IOException("the answer's status cannot be read", e);
        }
    }

    @Override
    public void close() {
        done.accept(connection);
    }
}
