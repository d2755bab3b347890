package dev.jangada.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("base")
@Timeout(60)
class ChildProcessTest {

    private static ProcessBuilder shell(String script) {
        return ChildProcess.command(List.of("sh", "-c", script));
    }

    @Test
    void inputAndOutputMayExceedAPipe() throws IOException {
        String text = "x".repeat(1 << 20);
        assertThat(ChildProcess.run(shell("cat; echo end >&2; exit 3"), text.getBytes(UTF_8)))
                .isEqualTo(new ChildProcess.Result(3, text + "end"));
    }

    /** The output ends only when the descendant has ended too. */
    @ParameterizedTest
    @ValueSource(strings = {"", "trap '' TERM;"})
    void closingEndsTheDescendants(String trap) throws IOException {
        List<Process> pipeline = ProcessBuilder.startPipeline(
                List.of(shell(trap + "sleep 600 & echo started; wait"), new ProcessBuilder("cat")));
        try (var reader = new ChildProcess(pipeline.getLast())) {
            try (var child = new ChildProcess(pipeline.getFirst())) {
                assertThat(reader.process().inputReader(UTF_8).readLine()).isEqualTo("started");
                assertThat(child.await(Duration.ofMillis(1))).isEmpty();
            }
            assertThat(reader.await()).isZero();
        }
    }

    @Test
    void anInterruptEndsTheWaitAndTheProgram() throws IOException {
        Process process = shell("exec sleep 600").start();
        try (var child = new ChildProcess(process)) {
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> child.output(1)).isInstanceOf(CancellationException.class);
        }
        assertThat(Thread.interrupted()).isTrue();
        assertThat(process.isAlive()).isFalse();
    }
}
