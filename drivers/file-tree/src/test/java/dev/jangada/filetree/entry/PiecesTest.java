package dev.jangada.filetree.entry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.repository.chunk.Chunker;
import dev.jangada.repository.format.Id;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("volumes")
final class PiecesTest {

    @ParameterizedTest
    @ValueSource(ints = {Pieces.SMALL_BYTES, 128 << 10, 256 << 10, Chunker.MIN, 1 << 20, 2 << 20, Pieces.BYTES})
    void knowsTheIdsOfZeros(int length) {
        assertThat(Pieces.zeroLength(Id.of(new byte[length]))).isEqualTo(length);
        assertThat(Pieces.zeros(length)).contains(Id.of(new byte[length]));
        assertThat(Pieces.zeros(length + 1)).isEmpty();
    }
}
