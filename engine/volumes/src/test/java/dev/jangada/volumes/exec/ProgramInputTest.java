package dev.jangada.volumes.exec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.concurrent.Background;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shell around a user's program, on this machine. */
@Tag("gate")
@Tag("databases")
@Timeout(60)
final class ProgramInputTest {

    private static Process start(String shell, String script) throws IOException {
        var command = new ArrayList<>(ProgramInput.wrap(List.of("sh", "-c", script), "token"));
        command.set(0, shell);
        return new ProcessBuilder(command).start();
    }

    private static ProgramInput inputOf(Process shell) {
        return new ProgramInput(line -> {
            try {
                shell.getOutputStream().write(line);
                shell.getOutputStream().flush();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh", "bash"})
    void everyByteArrivesAndTheShellOutlastsTheProgram(String name) throws Exception {
        var bytes = new byte[20_000];
        new Random(Long.getLong("jangada.seed", 1)).nextBytes(bytes);
        byte[] traps = " -n %s \\c \\0101\n1 close\nexit\n\0007 ".getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(traps, 0, bytes, 0, traps.length);
        Process shell = start(name, "cat; exit 42");
        ProgramInput input = inputOf(shell);
        var output = new MarkedOutput(shell.getInputStream(), "token");

        assertThat(input.write(bytes, bytes.length)).isTrue();
        assertThat(output.readNBytes(100)).as("before the input ends").startsWith(traps);
        input.close();

        assertThat(bytes).endsWith(output.readNBytes(bytes.length - 100));
        assertThat(output.read()).isEqualTo(-1);
        assertThat(output.exit()).hasValue(42);
        assertThat(shell.isAlive()).isTrue();
        input.release();
        assertThat(shell.waitFor()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh", "bash"})
    void aProgramMayEndWithoutReadingAnEndlessInput(String name) throws Exception {
        Process shell = start(name, "head -c 100000 >/dev/null; echo enough");
        ProgramInput input = inputOf(shell);
        byte[] bytes = "y".repeat(4096).getBytes(StandardCharsets.US_ASCII);
        try (Background<Integer> writing = Background.start(() -> {
            int writes = 0;
            while (input.write(bytes, bytes.length)) {
                writes++;
            }
            return writes;
        })) {
            var output = new MarkedOutput(shell.getInputStream(), "token");

            assertThat(output.readAllBytes()).asString().isEqualTo("enough\n");
            input.release();

            assertThat(output.exit()).hasValue(0);
            assertThat(writing.await()).isPositive();
            assertThat(shell.waitFor()).isZero();
            assertThat(shell.getErrorStream()).isEmpty();
        }
    }
}
