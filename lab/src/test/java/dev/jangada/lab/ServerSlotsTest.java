package dev.jangada.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("tooling")
final class ServerSlotsTest {

    @Test
    void theLimitHoldsForAllProcessesAndAKillFreesASlot(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("slots");
        var slots = new ServerSlots(file, 2);
        try (ChildJvm other = JavaCommand.of(Holder.class).start(file.toString())) {
            other.awaitLine("taken"::equals, Duration.ofMinutes(2));
            try (Closeable _ = slots.take()) {
                assertThat(slots.tryTake()).isNull();
            }
            try (Closeable _ = slots.take()) {
                other.kill();
                assertThat(slots.tryTake()).isNotNull();
                assertThat(slots.tryTake()).isNull();
            }
        }
    }

    static final class Holder {
        private Holder() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            try (Closeable _ = new ServerSlots(Path.of(arguments[0]), 2).take()) {
                System.out.println("taken");
                Thread.currentThread().join();
            }
        }
    }
}
