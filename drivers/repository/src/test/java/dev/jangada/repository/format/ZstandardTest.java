package dev.jangada.repository.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.repository.play.FileTree;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("repository")
class ZstandardTest {

    /** Other tests may add as many as they have threads meanwhile. */
    @Test
    void openingManyRepositoriesDoesNotFillNativeMemory() {
        int before = Zstandard.idleContexts();
        for (int i = 0; i < 1000; i++) {
            Zstandard.load();
        }
        assertThat(Zstandard.idleContexts()).isLessThan(before + 500);
    }

    @Test
    void whatDoesNotBecomeShorterIsCompressedAllTheSame() throws MalformedException {
        for (int length : new int[] {0, 1, 1000, (8 << 20) + 1, 9_000_000}) {
            byte[] noise = FileTree.noise(new Random(1), length);
            byte[] compressed = Zstandard.compress(noise);
            assertThat(Zstandard.decompress(compressed, length)).isEqualTo(noise);
        }
    }

    @Test
    void aDocumentIsReadWholeWhateverItsSizeAndNumberOfFrames() throws MalformedException {
        for (int length : new int[] {0, 300, 100_000}) {
            byte[] noise = FileTree.noise(new Random(1), length);
            byte[] frame = Zstandard.compress(noise);
            byte[] twoFrames =
                    ByteBuffer.allocate(2 * frame.length).put(frame).put(frame).array();

            assertThat(Zstandard.decompressDocument(twoFrames, frame.length)).isEqualTo(noise);
            assertThat(Zstandard.decompressDocument(twoFrames, 0))
                    .isEqualTo(ByteBuffer.allocate(2 * length)
                            .put(noise)
                            .put(noise)
                            .array());
        }
    }

    @Test
    void whatIsLongAndAlikeBecomesShort() throws MalformedException {
        byte[] zeros = new byte[20_000_000];
        byte[] compressed = Zstandard.compress(zeros);
        assertThat(compressed).hasSizeLessThan(20_000);
        assertThat(Zstandard.decompress(compressed, zeros.length)).isEqualTo(zeros);
    }
}
