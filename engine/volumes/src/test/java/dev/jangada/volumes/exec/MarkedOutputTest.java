package dev.jangada.volumes.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("volumes")
class MarkedOutputTest {
    @Test
    void releasesALineBeforeMoreOutputArrives() throws IOException {
        var pipe = new PipedOutputStream();
        var output = new MarkedOutput(new PipedInputStream(pipe), "token");
        pipe.write("question\nen".getBytes(StandardCharsets.US_ASCII));
        assertThat(output.readNBytes(9)).asString().isEqualTo("question\n");

        pipe.write("d-token-007rest".getBytes(StandardCharsets.US_ASCII));
        assertThat(output.read()).isEqualTo(-1);
        assertThat(output.exit()).hasValue(7);
        assertThat(output.rest().readNBytes(4)).asString().isEqualTo("rest");
    }

    private static final byte[] MARKER = "end-token-007".getBytes(StandardCharsets.US_ASCII);

    private final long seed = Long.getLong("jangada.seed", 1);
    private final Random random = new Random(seed);

    /** Delivers bytes in pieces of random lengths. */
    private InputStream inPieces(byte[] bytes, int longest) {
        return new ByteArrayInputStream(bytes) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                return super.read(target, offset, Math.min(length, 1 + random.nextInt(longest)));
            }
        };
    }

    @Test
    void endsBeforeTheMarkerWhereverItIsSplit() throws IOException {
        for (int round = 0; round < 300; round++) {
            boolean large = round % 10 == 0;
            var output = new byte[large ? (64 << 10) - 20 + random.nextInt(40) : random.nextInt(40)];
            random.nextBytes(output);
            var all = new ByteArrayOutputStream();
            all.write(output);
            // Output that looks like the beginning of the marker.
            all.write(MARKER, 0, random.nextInt(10));
            byte[] expected = all.toByteArray();
            all.write(MARKER);
            all.write(new byte[random.nextInt(3)]);

            var marked = new MarkedOutput(inPieces(all.toByteArray(), large ? 1 << 20 : 8), "token");
            assertThat(marked.readAllBytes()).as("seed %d", seed).isEqualTo(expected);
            assertThat(marked.exit()).hasValue(7);
        }
    }

    @Test
    void hasNoExitCodeIfTheStreamIsCutAnywhere() throws IOException {
        byte[] all = "some output end-token-000".getBytes(StandardCharsets.US_ASCII);
        for (int length = 0; length < all.length; length++) {
            var marked = new MarkedOutput(inPieces(Arrays.copyOf(all, length), 5), "token");
            assertThat(marked.readAllBytes()).hasSizeLessThanOrEqualTo(length);
            assertThat(marked.exit()).as("cut at %d", length).isEmpty();
        }
    }
}
