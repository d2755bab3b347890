package dev.jangada.recovery.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.Problem;
import dev.jangada.recovery.FakeHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("recovery")
class LogFileTest {

    private static final int SIZE = 8 << 20;
    private static final int WRITTEN = 3 << 20;

    @TempDir
    Path folder;

    private void expectCopy(byte[] content) throws IOException {
        Path file = Files.write(folder.resolve("0.wal"), content);
        Path copy = folder.resolve("copy.wal");
        LogFile.copy(new FakeHost("node1", folder), file.toString(), copy);
        assertThat(Files.mismatch(file, copy)).isEqualTo(-1);
        Files.delete(copy);
    }

    @Test
    void aFileIsTheSameHere() throws IOException {
        byte[] text = new byte[SIZE];
        Arrays.fill(text, 0, WRITTEN, (byte) 'x');
        expectCopy(text);
        byte[] noise = new byte[SIZE];
        var random = new Random(1);
        byte[] written = new byte[WRITTEN];
        random.nextBytes(written);
        System.arraycopy(written, 0, noise, 0, WRITTEN);
        expectCopy(noise);
        // A value that ends with zeros, and one behind them.
        Arrays.fill(noise, WRITTEN / 2, WRITTEN, (byte) 0);
        noise[SIZE - 10] = 1;
        expectCopy(noise);
        expectCopy(written);
        expectCopy(new byte[0]);
    }

    @Test
    void aHostCannotSendWithoutEnd() throws IOException {
        try (var copy = new CopiedFile(
                new FakeHost("node1", folder), "/var/lib/etcd/member/snap/db", folder.resolve("db"), 10)) {
            copy.write(new byte[10]);
            assertThatThrownBy(() -> copy.write(1))
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining("Host node1 sent more data for /var/lib/etcd/member/snap/db");
        }
        assertThat(folder.resolve("db")).hasSize(10);
    }

    @Test
    void aMissingFileIsNamed() {
        assertThatThrownBy(
                        () -> LogFile.copy(new FakeHost("node1", folder), "/nonexistent/0.wal", folder.resolve("copy")))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("/nonexistent/0.wal")
                .hasMessageContaining("No such file");
    }
}
