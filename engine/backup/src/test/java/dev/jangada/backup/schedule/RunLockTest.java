package dev.jangada.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.JavaCommand;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("status")
class RunLockTest {

    @Test
    void aSecondOneIsRefusedUntilTheFirstEnds(@TempDir Path directory) {
        Path file = directory.resolve("production.lock");
        try (RunLock first = RunLock.take(file)) {
            assertThat(first).isNotNull();
            assertThatThrownBy(() -> RunLock.take(file).close())
                    .isInstanceOfSatisfying(
                            Problem.class,
                            problem -> assertThat(problem.exitCode()).isEqualTo(ExitCode.REFUSED))
                    .hasMessageContaining("PID " + ProcessHandle.current().pid());
        }
        RunLock.take(file).close();
    }

    @Test
    void anotherProcessIsNamedAndLeavesNothingStaleWhenItIsKilled(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("production.lock");
        try (ChildJvm holder = JavaCommand.of(Holder.class).start(file.toString())) {
            holder.awaitLine(line -> line.startsWith("taken"), Duration.ofSeconds(60));
            assertThatThrownBy(() -> RunLock.take(file).close())
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining("PID " + holder.pid());
            holder.kill();
        }
        RunLock.take(file).close();
    }

    @Test
    void onlyALivingHolderIsInProgress(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("production.lock");
        assertThat(RunLock.heldSince(file)).isEmpty();
        try (ChildJvm holder = JavaCommand.of(Holder.class).start(file.toString())) {
            holder.awaitLine(line -> line.startsWith("taken"), Duration.ofSeconds(60));
            FileTime taken = Files.getLastModifiedTime(file);
            assertThat(RunLock.heldSince(file)).contains(taken.toInstant());

            Files.setLastModifiedTime(file, FileTime.from(taken.toInstant().minus(Duration.ofDays(1))));
            assertThat(RunLock.heldSince(file))
                    .as("a later process with the same ID")
                    .isEmpty();

            Files.setLastModifiedTime(file, taken);
            holder.kill();
        }
        assertThat(RunLock.heldSince(file)).isEmpty();
    }

    /** Takes the right and keeps it until it is killed. */
    static final class Holder {
        private Holder() {}

        /** Is started with the file of the lock. */
        public static void main(String[] arguments) throws Exception {
            try (RunLock lock = RunLock.take(Path.of(arguments[0]))) {
                System.out.println(lock == null ? "impossible" : "taken");
                new CountDownLatch(1).await();
            }
        }
    }

    @Test
    void onlyAHolderThatDidNotReleaseTheLockHasAbandonedIt(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("run.lock");
        String whileHeld;
        try (RunLock first = RunLock.take(file)) {
            assertThat(first.abandonedSince()).isEmpty();
            whileHeld = Files.readString(file);
        }
        try (RunLock afterRelease = RunLock.take(file)) {
            assertThat(afterRelease.abandonedSince()).isEmpty();
        }
        Files.writeString(file, whileHeld);
        try (RunLock afterKill = RunLock.take(file)) {
            assertThat(afterKill.abandonedSince()).isPresent();
        }
    }
}
