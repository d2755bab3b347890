package dev.jangada.etcd.client.grpc;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/**
 * A minimal gRPC client. It opens one connection for each concurrent call and reuses idle ones. Calls are blocking.
 * Thread-safe.
 *
 * <p>Memory for each running call: 144 KiB of buffers, one message, and up to 2 MiB in the kernel's buffers.
 */
public final class GrpcClient implements AutoCloseable {

    private final Optional<SSLContext> tls;
    private final Function<URI, Optional<InetSocketAddress>> addresses;
    private final Duration connectTimeout;
    private final Duration answerTimeout;
    private final ConcurrentHashMap<URI, Queue<Http2Connection>> idle = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /**
     * Creates a client; does not connect yet.
     *
     * @param tls the TLS context for {@code https} servers, which must also verify the host name in the server's
     *     certificate
     * @param addresses where to connect for a server; empty for the address that its name has
     * @param connectTimeout the timeout for connecting, and again for the TLS handshake
     * @param answerTimeout how long to wait for a response or its next part
     */
    public GrpcClient(
            Optional<SSLContext> tls,
            Function<URI, Optional<InetSocketAddress>> addresses,
            Duration connectTimeout,
            Duration answerTimeout) {
        this.tls = tls;
        this.addresses = addresses;
        this.connectTimeout = connectTimeout;
        this.answerTimeout = answerTimeout;
    }

    /**
     * Makes a call with a stream of responses, and waits for the first one.
     *
     * @param server {@code http://HOST:PORT} (HTTP/2 from the first byte) or {@code https://HOST:PORT}
     * @param method {@code /PACKAGE.SERVICE/METHOD}
     * @param request the request message, at most 16 000 bytes
     * @param metadata additional headers with lower-case names
     * @throws GrpcException if the server returns an error
     * @throws IOException if the connection fails or times out
     */
    public GrpcStream streamingCall(
            URI server, String method, byte[] request, Map<String, String> metadata, AnswerTimeout timeout)
            throws IOException {
        Http2Connection connection =
                Http2Connection.open(server, addresses.apply(server), tls, connectTimeout, answerTimeout);
        return begin(connection, server, method, request, metadata, timeout);
    }

    private GrpcStream begin(
            Http2Connection connection,
            URI server,
            String method,
            byte[] request,
            Map<String, String> metadata,
            AnswerTimeout timeout)
            throws IOException {
        byte[] framed = ByteBuffer.allocate(5 + request.length)
                .put((byte) 0)
                .putInt(request.length)
                .put(request)
                .array();
        try {
            connection.send(method, metadata, framed);
            var stream = new GrpcStream(connection, used -> done(server, used));
            stream.begin(timeout);
            return stream;
        } catch (GrpcException e) {
            done(server, connection);
            throw e;
        } catch (IOException | RuntimeException e) {
            close(connection);
            throw e;
        }
    }

    private void done(URI server, Http2Connection connection) {
        if (connection.reusable() && !closed) {
            idle(server).add(connection);
        } else {
            close(connection);
        }
    }

    private Queue<Http2Connection> idle(URI server) {
        return idle.computeIfAbsent(server, at -> new ConcurrentLinkedQueue<>());
    }

    private static void close(Http2Connection connection) {
        try {
            connection.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Makes a call with a single response. The request may be sent twice, so it must be idempotent.
     *
     * @throws GrpcException if the server returns an error
     * @throws IOException if the connection fails or times out
     */
    public byte[] unaryCall(
            URI server, String method, byte[] request, Map<String, String> metadata, AnswerTimeout timeout)
            throws IOException {
        Http2Connection used = idle(server).poll();
        if (used != null) {
            try {
                return answer(begin(used, server, method, request, metadata, timeout));
            } catch (EOFException | SocketException _) {
                // The idle connection was closed in the meantime.
            }
        }
        return answer(streamingCall(server, method, request, metadata, timeout));
    }

    private static byte[] answer(GrpcStream asked) throws IOException {
        try (GrpcStream stream = asked) {
            byte[] message = stream.next();
            if (message == null) {
                throw new IOException("the answer is empty");
            }
            // The status follows the message.
            if (stream.next() != null) {
                throw new IOException("the answer has more than one message");
            }
            return message;
        }
    }

    /** Closes idle connections; the others are closed when their calls end. */
    @Override
    public void close() {
        closed = true;
        idle.values().forEach(known -> {
            for (Http2Connection connection = known.poll(); connection != null; connection = known.poll()) {
                close(connection);
            }
        });
    }
}
