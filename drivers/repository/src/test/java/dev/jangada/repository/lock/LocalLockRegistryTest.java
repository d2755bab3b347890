package dev.jangada.repository.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.concurrent.Background;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.JavaCommand;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.play.Play;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lock of a real process: as long as it lives nobody removes it, and when it was killed the next run of its installation does. */
@Tag("gate")
@Tag("repository")
class LocalLockRegistryTest {

    @TempDir
    private Path directory;

    private Repository open(String installation) {
        return Repository.open(
                new LocalBackend(directory.resolve("repository")), Play.passphrase(), options(directory, installation));
    }

    private static RepositoryOptions options(Path directory, String installation) {
        return Play.options().withLockRegistry(directory.resolve(installation));
    }

    /** Volumes are backed up side by side, and each takes a lock and cleans up the registry. */
    @Test
    void aThreadDoesNotTakeTheNewLockOfAnotherForAbandoned() {
        var registry = new LocalLockRegistry(Optional.of(directory), "repository");
        Id lock = Id.of(new byte[0]);
        try (var _ = Background.start(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                registry.removeStale(List.of());
                LockSupport.parkNanos(1);
            }
            return true;
        })) {
            for (int i = 0; i < 300; i++) {
                registry.add(lock);
                assertThat(directory.resolve("repository-" + lock)).exists();
                registry.removed(lock);
            }
        }
    }

    @Test
    void aKilledProcessLeavesALockThatItsInstallationRecognises() throws Exception {
        Play.init(directory.resolve("repository")).close();
        try (Repository here = open("here");
                Repository elsewhere = open("elsewhere");
                ChildJvm child = JavaCommand.of(Holding.class)
                        .withOptions("--enable-native-access=ALL-UNNAMED")
                        .start(directory.toString())) {
            child.await(() -> child.out().contains("locked"), Duration.ofMinutes(1));
            assertLives(here, child);
            // Also one that does nothing for now.
            child.signal("STOP");
            assertLives(here, child);
            child.signal("CONT");

            child.kill();
            assertThat(elsewhere.locks().unlock(false)).isZero();
            assertThatThrownBy(() -> elsewhere.forget(List.of())).isInstanceOf(Problem.class);
            assertThat(here.locks().list()).singleElement().matches(LockInfo::stale);
            here.forget(List.of());
            assertThat(here.locks().list()).isEmpty();
        }
        try (var notes = Files.walk(directory.resolve("here"))) {
            assertThat(notes.filter(Files::isRegularFile)).isEmpty();
        }
    }

    private static void assertLives(Repository repository, ChildJvm child) {
        assertThat(repository.locks().list()).singleElement().matches(lock -> !lock.stale());
        assertThat(repository.locks().unlock(false)).isZero();
        assertThatThrownBy(() -> repository.forget(List.of()))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("(PID " + child.pid() + ")");
    }

    /** A program that locks a repository and is killed. */
    static final class Holding {

        private Holding() {}

        /** Holds the lock until the end of its input. */
        public static void main(String[] arguments) throws IOException {
            Path directory = Path.of(arguments[0]);
            try (Repository repository = Repository.open(
                            new LocalBackend(directory.resolve("repository")),
                            Play.passphrase(),
                            options(directory, "here"));
                    RepositoryLock lock = repository.locks().lockShared()) {
                lock.ensureHeld();
                System.out.println("locked");
                new java.util.concurrent.CountDownLatch(1).await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
