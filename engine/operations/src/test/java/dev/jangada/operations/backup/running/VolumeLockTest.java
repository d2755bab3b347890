package dev.jangada.operations.backup.running;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.concurrent.Background;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Wait;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.operations.access.Notices;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two volume backups of one machine. */
@Tag("gate")
@Tag("volumes")
final class VolumeLockTest {

    @Test
    void aBackupWaitsForTheOneInProgress(@TempDir Path folder) throws IOException {
        try (var nights = new StoredNights(folder, "")) {
            var isWaiting = new Semaphore(0);
            Cluster second = nights.cluster()
                    .withDialog(
                            new Notices() {
                                @Override
                                public void warn(Problem warning) {}

                                @Override
                                public void waiting(Problem reason) {
                                    isWaiting.release();
                                }

                                @Override
                                public void inform(Problem choice) {}
                            },
                            new FakeUser());

            try (Background<String> later = VolumeLock.with(nights.cluster(), StoredNights.CLUSTER, () -> {
                var started = Background.start(() -> VolumeLock.whenFree(second, StoredNights.CLUSTER, () -> "stored"));
                Wait.until(Duration.ofMinutes(1), isWaiting::tryAcquire, () -> new LabException("it does not wait"));
                assertThat(started.isDone()).isFalse();
                return started;
            })) {
                assertThat(later.await()).isEqualTo("stored");
            }
        }
    }
}
