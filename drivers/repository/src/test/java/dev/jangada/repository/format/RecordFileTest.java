package dev.jangada.repository.format;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.repository.crypto.EncryptionKey;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("repository")
class RecordFileTest {

    @ParameterizedTest
    @ValueSource(ints = {Integer.MIN_VALUE, -1, 0, 100, 101, 2_000_000_000, Integer.MAX_VALUE})
    void aDamagedLengthOfTheHeaderIsDamage(int length) {
        byte[] bytes = ByteBuffer.allocate(104).putInt(100, length).array();

        assertThatThrownBy(() -> RecordFile.parse(Id.of(bytes), bytes, EncryptionKey.random()))
                .isInstanceOf(MalformedException.class);
    }
}
