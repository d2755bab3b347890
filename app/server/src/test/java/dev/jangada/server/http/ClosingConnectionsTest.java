package dev.jangada.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Source of the frames: RFC 9113, section 6; of the headers: RFC 7541. */
@Tag("gate")
@Tag("web-ui")
class ClosingConnectionsTest {
    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int CONTINUATION = 9;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final ServerCertificate CERTIFICATE = ServerCertificate.create();

    /** {@code GET https://1/}. */
    private static final byte[] REQUEST = HexFormat.of().parseHex("828784410131");

    /** With pings, the server has answers left that it can no longer send. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void aClientThatStaysAfterTooManyHeadersIsDisconnected(int pings) throws Exception {
        try (HttpsServer server = HttpsServer.start(0, CERTIFICATE, (_, response) -> response.status(204));
                var plain = new Socket(InetAddress.ofLiteral(HttpsServer.ADDRESS), server.port());
                SSLSocket tls = connect(plain, "h2")) {
            var out = new ByteArrayOutputStream();
            for (int i = 0; i < pings; i++) {
                out.write(frame(PING, 0, 0, new byte[8]));
            }
            out.write(frame(HEADERS, END_STREAM, 1, REQUEST));
            // With the 32 bytes that each header counts for, these are more than 64 KiB.
            var headers = new ByteArrayOutputStream();
            for (int i = 0; i < 2_500; i++) {
                headers.writeBytes(new byte[] {0, 1, 'x', 1, 'y'});
            }
            out.write(frame(CONTINUATION, END_HEADERS, 1, headers.toByteArray()));
            out.writeTo(tls.getOutputStream());

            assertThatTheServerDisconnects(plain);
        }
    }

    /** No reset arrives here, as from a client across a network, whose reset comes after the server's last write. */
    @ParameterizedTest
    @CsvSource({"h2, true", "h2, false", "http/1.1, true", "http/1.1, false"})
    void aClientThatEndsItsSideOfTheConnectionHasLeft(String protocol, boolean endsTls) throws Exception {
        var begun = new CompletableFuture<Boolean>();
        var left = new CompletableFuture<Boolean>();
        RequestHandler watch = (_, response) -> {
            response.body().flush();
            begun.complete(true);
            response.awaitLeaving(TIMEOUT.multipliedBy(3));
            left.complete(true);
        };
        try (HttpsServer server = HttpsServer.start(0, CERTIFICATE, watch);
                var plain = new Socket(InetAddress.ofLiteral(HttpsServer.ADDRESS), server.port());
                SSLSocket tls = connect(plain, protocol)) {
            tls.getOutputStream()
                    .write(
                            protocol.equals("h2")
                                    ? frame(HEADERS, END_STREAM | END_HEADERS, 1, REQUEST)
                                    : "GET / HTTP/1.1\r\nHost: 1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(begun).succeedsWithin(TIMEOUT);

            (endsTls ? tls : plain).shutdownOutput();

            assertThat(left).succeedsWithin(TIMEOUT);
            assertThatTheServerDisconnects(plain);
        }
    }

    /** A TLS connection that is ready for a request. */
    private static SSLSocket connect(Socket plain, String protocol) throws IOException {
        var tls = (SSLSocket) TrustingClient.context(CERTIFICATE.certificate())
                .getSocketFactory()
                .createSocket(plain, HttpsServer.ADDRESS, plain.getPort(), false);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {protocol});
        tls.setSSLParameters(parameters);
        tls.setSoTimeout((int) TIMEOUT.toMillis());
        if (protocol.equals("h2")) {
            OutputStream out = tls.getOutputStream();
            out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            out.write(frame(SETTINGS, 0, 0, new byte[0]));
            assertThat(tls.getInputStream().read()).as("the server's settings").isNotNegative();
        }
        return tls;
    }

    /** Reads below TLS, so that this side never confirms the end. The server may close the connection or reset it. */
    private static void assertThatTheServerDisconnects(Socket plain) {
        Throwable end = catchThrowable(() -> plain.getInputStream().transferTo(OutputStream.nullOutputStream()));
        assertThat(end == null || end instanceof SocketException).as("%s", end).isTrue();
    }

    private static byte[] frame(int type, int flags, int stream, byte[] payload) {
        return ByteBuffer.allocate(9 + payload.length)
                .putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array();
    }
}
