package dev.jangada.volumes.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.lock.Locks;
import dev.jangada.repository.messages.RepositoryMessage;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("volumes")
final class VolumeWritersTest {
    @Test
    void volumesShareOneLockAndALostOneFailsOnlyThoseThatAreBeingWritten(@TempDir Path folder) {
        var origin = new Origin("cais", Optional.empty(), Optional.empty(), "jangada");
        try (Repository outer = Repository.init(
                        new LocalBackend(folder), "a senha".toCharArray(), RepositoryOptions.defaults())
                .repository()) {
            Locks locks = outer.createNested().locks();
            try (VolumeWriters writers = new VolumeStore(outer).writers(_ -> Optional.empty());
                    VolumeWriter first = writers.write(origin, Optional.empty())) {
                writers.write(origin, Optional.empty()).close();
                assertThat(locks.unlock(true)).isOne();

                try (VolumeWriter later = writers.write(origin, Optional.empty())) {
                    later.snapshot().flush();
                }
                assertThatThrownBy(first.snapshot()::flush)
                        .isInstanceOfSatisfying(
                                Problem.class,
                                problem -> assertThat(problem.message()).isEqualTo(RepositoryMessage.LOCK_LOST));
            }
            assertThat(locks.list()).isEmpty();
        }
    }
}
