package dev.jangada.operations.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.operations.status.CollectStatus;
import dev.jangada.repository.Repository;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.read.Snapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With many snapshots, readers take them from the record, and do not notice a damaged file. */
@Tag("gate")
@Tag("repository")
class HiddenDamageTest {

    @Test
    void theStatusNamesASnapshotFileThatACheckHasFoundDamaged(@TempDir Path folder) throws IOException {
        try (var nights = new StoredNights(folder, "")) {
            Id damaged = nights.backUp(0).id();
            for (int night = 1; night <= Snapshots.FEW_FILES; night++) {
                var _ = nights.backUp(night);
            }
            Repository repository = nights.repository();
            Path file = Path.of(repository.location(), "snapshots", damaged.toString());
            Files.delete(file);
            Files.write(file, new byte[100]);
            Cluster cluster = nights.cluster();
            var _ = new CheckRepository(cluster, repository).run(PackSelection.none(), CheckProgress.NONE);

            var collect = new CollectStatus(cluster, Duration.ofMinutes(5), cluster.clock());
            ClusterStatus status = collect.afterRun(StoredNights.CLUSTER, reader -> reader.accept(repository));

            assertThat(status.backups().orElseThrow().damaged()).containsExactly(damaged);
        }
    }
}
