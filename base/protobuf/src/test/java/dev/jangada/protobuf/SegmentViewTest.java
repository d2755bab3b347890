package dev.jangada.protobuf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("base")
class SegmentViewTest {

    @ParameterizedTest
    @ValueSource(longs = {0, (1L << 30) - 32, (1L << 30) - 16, (1L << 31) - 16, (1L << 32) - 16})
    void readsAcrossItsWindowsUpToTheEnd(long start, @TempDir Path folder) throws IOException {
        byte[] data = new byte[32];
        new Random(start).nextBytes(data);
        ByteBuffer expected = ByteBuffer.wrap(data).order(ByteOrder.LITTLE_ENDIAN);
        try (var sparse = new RandomAccessFile(folder.resolve("sparse").toFile(), "rw");
                Arena arena = Arena.ofShared()) {
            sparse.seek(start);
            sparse.write(data);
            var view =
                    new SegmentView(sparse.getChannel().map(FileChannel.MapMode.READ_ONLY, 0, sparse.length(), arena));

            for (int i = 0; i <= data.length - Long.BYTES; i++) {
                assertThat(view.getByte(start + i)).isEqualTo(data[i]);
                assertThat(view.getInt(start + i)).isEqualTo(expected.getInt(i));
                assertThat(view.getLong(start + i)).isEqualTo(expected.getLong(i));
            }
            byte[] copy = new byte[data.length];
            view.copy(start, copy, copy.length);
            assertThat(copy).isEqualTo(data);
            assertThatThrownBy(() -> view.getByte(start + data.length)).isInstanceOf(IndexOutOfBoundsException.class);
            assertThatThrownBy(() -> view.getByte(-1)).isInstanceOf(IndexOutOfBoundsException.class);
        }
    }
}
