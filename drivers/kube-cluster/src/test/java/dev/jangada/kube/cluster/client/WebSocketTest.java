package dev.jangada.kube.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Frames that an API server does not send, but a proxy may. The examples are from RFC 6455, 1.3 and 5.7. */
@Tag("gate")
@Tag("objects")
class WebSocketTest {

    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

    private WebSocket receiving(InputStream input) {
        return new WebSocket(input, sent, () -> {}, Duration.ofMinutes(1));
    }

    private WebSocket receiving(String hex) {
        return receiving(new ByteArrayInputStream(HexFormat.of().parseHex(hex)));
    }

    private static String message(WebSocket socket) throws IOException {
        assertThat(socket.nextMessage()).isTrue();
        var all = new ByteArrayOutputStream();
        var buffer = new byte[100];
        for (int count; (count = socket.read(buffer, 0, buffer.length)) >= 0; ) {
            all.write(buffer, 0, count);
        }
        return all.toString(StandardCharsets.UTF_8);
    }

    @Test
    void computesTheAcceptHeader() {
        assertThat(WebSocket.accept("dGhlIHNhbXBsZSBub25jZQ==")).isEqualTo("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
    }

    @Test
    void joinsFragmentsAndAnswersAPingBetweenThem() throws IOException {
        WebSocket socket = receiving("010348656c" + "890107" + "80026c6f" + "827e0100" + "61".repeat(256)
                + "827f0000000000010000" + "62".repeat(65_536) + "8800");

        assertThat(message(socket)).isEqualTo("Hello");
        assertThat(message(socket)).isEqualTo("a".repeat(256));
        assertThat(message(socket)).isEqualTo("b".repeat(65_536));
        assertThat(socket.nextMessage()).isFalse();
        byte[] pong = sent.toByteArray();
        assertThat(pong).hasSize(7).startsWith(0x8a, 0x81);
        assertThat(pong[6] ^ pong[2]).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "82", "820548", "827e01", "020148", "0201488800"})
    void aCutMessageHasNoEnd(String hex) {
        assertThatThrownBy(() -> message(receiving(hex))).isInstanceOf(EOFException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"818537fa213d7f9f4d5158", "800148", "020148820148", "897e0100", "827fffffffffffffffff"})
    void rejectsInvalidFrames(String hex) {
        assertThatThrownBy(() -> message(receiving(hex))).isInstanceOf(ProtocolException.class);
    }

    @Test
    void pingsASilentServerAndThenGivesUp() {
        WebSocket socket = receiving(silent());

        assertThatThrownBy(socket::nextMessage).isInstanceOf(SocketTimeoutException.class);
        assertThat(sent.toByteArray()).hasSize(12 * 6).startsWith(0x89, 0x80);
    }

    private static InputStream silent() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                throw new SocketTimeoutException();
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                return read();
            }
        };
    }
}
