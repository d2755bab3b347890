package dev.jangada.etcd.client.grpc;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.message.BasicHeader;
import org.apache.hc.core5.http2.H2CorruptFrameException;
import org.apache.hc.core5.http2.config.H2Param;
import org.apache.hc.core5.http2.config.H2Setting;
import org.apache.hc.core5.http2.frame.DefaultFrameFactory;
import org.apache.hc.core5.http2.frame.FrameFactory;
import org.apache.hc.core5.http2.frame.FrameFlag;
import org.apache.hc.core5.http2.frame.FrameType;
import org.apache.hc.core5.http2.frame.RawFrame;
import org.apache.hc.core5.http2.hpack.HPackDecoder;
import org.apache.hc.core5.http2.hpack.HPackEncoder;
import org.apache.hc.core5.http2.hpack.HPackException;
import org.apache.hc.core5.http2.impl.io.FrameInputBuffer;
import org.apache.hc.core5.http2.impl.io.FrameOutputBuffer;
import org.apache.hc.core5.util.ByteArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/2 connection for one request at a time. The library's own HTTP/2 clients do not work with etcd: it allows 4
 * 294 967 295 concurrent requests, which they parse as -1. So only the library's frames and header compression are
 * used. Source: RFC 9113.
 */
final class Http2Connection implements AutoCloseable {

    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int FRAME = 16_384;
    private static final int READ_BYTES = 128 << 10;
    private static final int TABLE = 4_096;
    private static final int DEFAULT_WINDOW = 65_535;

    /** Enough for 100 MB/s with a latency of 20 ms. */
    private static final int WINDOW = 2 << 20;

    private final FrameFactory frames = DefaultFrameFactory.INSTANCE;
    private final FrameInputBuffer input = new FrameInputBuffer(FRAME);
    private final FrameOutputBuffer output = new FrameOutputBuffer(FRAME);
    private final HPackEncoder encoder = new HPackEncoder(TABLE, StandardCharsets.US_ASCII);
    private final HPackDecoder decoder = new HPackDecoder(TABLE, StandardCharsets.UTF_8);
    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private final String scheme;
    private final String authority;
    private final List<Header> headers = new ArrayList<>();
    private Duration timeout;
    private int stream = -1;

    /**
     * Received bytes that were not yet acknowledged, for the flow-control windows of the current stream and of the
     * connection.
     */
    private int taken;

    private int takenOfAll;
    private boolean ended = true;
    private boolean leaving;

    private Http2Connection(Socket socket, URI server, Duration timeout) throws IOException {
        this.socket = socket;
        this.timeout = timeout;
        this.in = new BufferedInputStream(socket.getInputStream(), READ_BYTES);
        this.out = new BufferedOutputStream(socket.getOutputStream());
        this.scheme = server.getScheme();
        this.authority = server.getRawAuthority();
    }

    /**
     * Connects. Exceptions are those of the JDK.
     *
     * @param way where to connect, if not to the address that the server's name has
     */
    static Http2Connection open(
            URI server,
            Optional<InetSocketAddress> way,
            Optional<SSLContext> tls,
            Duration connectTimeout,
            Duration answerTimeout)
            throws IOException {
        Socket socket = Sockets.connect(server, way, tls, connectTimeout);
        try {
            var connection = new Http2Connection(socket, server, answerTimeout);
            connection.timeout(answerTimeout);
            connection.greet();
            return connection;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    Duration timeout() {
        return timeout;
    }

    /** Sets how long {@link #next} waits for more of the response. */
    void timeout(Duration changed) throws IOException {
        timeout = changed;
        socket.setSoTimeout((int) changed.toMillis());
    }

    private void greet() throws IOException {
        out.write(PREFACE);
        output.write(
                frames.createSettings(
                        new H2Setting(H2Param.ENABLE_PUSH, 0), new H2Setting(H2Param.INITIAL_WINDOW_SIZE, WINDOW)),
                out);
        output.write(frames.createWindowUpdate(0, WINDOW - DEFAULT_WINDOW), out);
    }

    /**
     * Sends a request; the response is read with {@link #next}.
     *
     * @param body at most 16 KiB, which every server accepts
     */
    void send(String path, Map<String, String> metadata, byte[] body) throws IOException {
        stream += 2;
        ended = false;
        taken = 0;
        headers.clear();
        var fields = new ArrayList<Header>(List.of(
                new BasicHeader(":method", "POST"),
                new BasicHeader(":scheme", scheme),
                new BasicHeader(":path", path),
                new BasicHeader(":authority", authority),
                new BasicHeader("te", "trailers"),
                new BasicHeader("content-type", "application/grpc"),
                new BasicHeader("user-agent", "jangada")));
        metadata.forEach((name, value) -> fields.add(new BasicHeader(name, value)));
        var block = new ByteArrayBuffer(512);
        encoder.encodeHeaders(block, fields, true);
        try {
            output.write(
                    frames.createHeaders(stream, ByteBuffer.wrap(block.array(), 0, block.length()), true, false), out);
            output.write(frames.createData(stream, ByteBuffer.wrap(body), true), out);
            out.flush();
        } catch (IOException e) {
            // A server that rejects the client certificate sends the reason before it closes the connection.
            var _ = next();
            throw e;
        }
    }

    /**
     * Returns the next bytes of the response, valid until the next call; null at its end.
     *
     * @throws SocketTimeoutException if no data has arrived in time, even if the server has sent other frames; then it
     *     may be called again
     */
    @Nullable
    ByteBuffer next() throws IOException {
        long begun = System.nanoTime();
        while (!ended) {
            ByteBuffer data = understood(frame());
            if (data != null) {
                return data;
            }
            if (!ended && System.nanoTime() - begun > timeout.toNanos()) {
                throw new SocketTimeoutException("Read timed out");
            }
        }
        return null;
    }

    private @Nullable ByteBuffer understood(RawFrame frame) throws IOException {
        try {
            return take(frame);
        } catch (RuntimeException e) {
            // Buffers and the library's decoders throw these for malformed data.
            throw new IOException("the answer cannot be read", e);
        }
    }

    private RawFrame frame() throws IOException {
        try {
            RawFrame frame = input.read(in);
            if (frame != null) {
                return frame;
            }
        } catch (ConnectionClosedException | H2CorruptFrameException _) {
            // The library throws these if the connection ends between two frames, or within one.
        }
        throw new EOFException("the connection was closed");
    }

    private @Nullable ByteBuffer take(RawFrame frame) throws IOException {
        @Nullable FrameType type = FrameType.valueOf(frame.getType());
        switch (type) {
            // Frames of unknown extensions are ignored.
            case null -> {}
            case DATA -> {
                return data(frame);
            }
            case HEADERS -> headers(frame);
            case SETTINGS -> {
                if (!frame.isFlagSet(FrameFlag.ACK)) {
                    answer(frames.createSettingsAck());
                }
            }
            case PING -> {
                if (!frame.isFlagSet(FrameFlag.ACK)) {
                    answer(frames.createPingAck(frame.getPayloadContent()));
                }
            }
            case RST_STREAM -> {
                if (frame.getStreamId() == stream) {
                    throw new EOFException("the server broke the answer off");
                }
            }
            case GOAWAY -> {
                leaving = true;
                if (frame.getPayloadContent().getInt() < stream) {
                    throw new EOFException("the server is going away");
                }
            }
            case WINDOW_UPDATE, PRIORITY, PRIORITY_UPDATE -> {}
            case PUSH_PROMISE, CONTINUATION -> throw new IOException("unexpected " + type + " from the server");
        }
        return null;
    }

    /** Returns the data of a frame; null if there is none or it belongs to another stream. */
    private @Nullable ByteBuffer data(RawFrame frame) throws IOException {
        takenOfAll += frame.getLength();
        if (takenOfAll > WINDOW / 4) {
            answer(frames.createWindowUpdate(0, takenOfAll));
            takenOfAll = 0;
        }
        if (frame.getStreamId() != stream) {
            return null;
        }
        ByteBuffer payload = frame.getPayloadContent();
        ended = frame.isFlagSet(FrameFlag.END_STREAM);
        taken += frame.getLength();
        if (taken > WINDOW / 4 && !ended) {
            answer(frames.createWindowUpdate(stream, taken));
            taken = 0;
        }
        return payload != null && payload.hasRemaining() ? payload : null;
    }

    /**
     * Reads the headers or trailers of a response. They must be decoded for other streams too, because of the shared
     * compression state.
     */
    private void headers(RawFrame first) throws IOException {
        var block = new ByteArrayBuffer(512);
        RawFrame frame = first;
        ByteBuffer content = first.getPayloadContent();
        if (first.isFlagSet(FrameFlag.PRIORITY)) {
            content.position(content.position() + 5);
        }
        append(block, content);
        while (!frame.isFlagSet(FrameFlag.END_HEADERS)) {
            frame = frame();
            if (!frame.isType(FrameType.CONTINUATION) || block.length() > FRAME) {
                throw new IOException("the answer's headers have no end");
            }
            append(block, frame.getPayload());
        }
        try {
            List<Header> decoded = decoder.decodeHeaders(ByteBuffer.wrap(block.array(), 0, block.length()));
            if (first.getStreamId() == stream) {
                headers.addAll(decoded);
                ended = first.isFlagSet(FrameFlag.END_STREAM);
            }
        } catch (HPackException e) {
            throw new IOException("the answer's headers cannot be read", e);
        }
    }

    private static void append(ByteArrayBuffer block, ByteBuffer content) {
        byte[] bytes = new byte[content.remaining()];
        content.get(bytes);
        block.append(bytes, 0, bytes.length);
    }

    private void answer(RawFrame frame) throws IOException {
        output.write(frame, out);
        out.flush();
    }

    /** Returns a header or trailer of the response; empty if it does not exist. */
    String header(String name) {
        return headers.stream()
                .filter(header -> header.getName().equals(name))
                .map(Header::getValue)
                .findFirst()
                .orElse("");
    }

    /** Whether another request can be sent. */
    boolean reusable() {
        return ended && !leaving && stream < Integer.MAX_VALUE - 2;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
