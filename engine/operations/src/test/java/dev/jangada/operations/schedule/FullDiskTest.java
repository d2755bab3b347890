package dev.jangada.operations.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.backup.schedule.StepRunner.Due;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.etcd.client.EtcdClientMessage;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.messages.RepositoryMessage;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("status")
class FullDiskTest {
    private static Done create(SharedRepository repository, Supplier<Done> work) {
        return new FullDisk(repository, Locale.ENGLISH).run(new Work(Step.CREATE, Due.ALWAYS, work));
    }

    @Test
    void aFullDiskFreesForgottenVolumeDataToo(@TempDir Path directory) {
        try (var stored = new StoredNights(directory, "")) {
            stored.backUpWith(0, "db");
            stored.backUpWith(1, "db");
            Repository volumes = stored.repository().nested().orElseThrow();
            var _ = volumes.forget(List.of(stored.volume("db@0").id()));
            long full = volumes.packBytes();

            try (var repository = new SharedRepository(stored.cluster())) {
                Done done = create(repository, () -> {
                    if (volumes.packBytes() >= full) {
                        throw new Problem(ExitCode.FAILED, RepositoryMessage.DISK_FULL, "repository");
                    }
                    return Done.complete(Map.of("objects", 1L));
                });

                assertThat(done.numbers()).containsEntry("objects", 1L);
            }
            assertThat(volumes.check(PackSelection.all()).isIntact()).isTrue();
        }
    }

    @Test
    void aFullWorkingDirectoryPrunesNothing(@TempDir Path directory) {
        try (var stored = new StoredNights(directory, "")) {
            stored.backUpWith(0, "db");
            stored.backUpWith(1, "db");
            Repository volumes = stored.repository().nested().orElseThrow();
            var _ = volumes.forget(List.of(stored.volume("db@0").id()));
            long before = volumes.packBytes();

            try (var repository = new SharedRepository(stored.cluster())) {
                assertThatThrownBy(() -> create(repository, () -> {
                            throw new Problem(ExitCode.FAILED, EtcdClientMessage.DISK_FULL, "work");
                        }))
                        .isInstanceOf(Problem.class);
            }
            assertThat(volumes.packBytes()).isEqualTo(before);
        }
    }
}
