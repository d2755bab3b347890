package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.repository.CheckRepository;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The monthly report takes every removed backup that has evidence for one of the cluster. */
@Tag("gate")
@Tag("retention")
class EvidenceOfApplicationsTest {

    @Test
    void theCheckOfTheVolumeDataIsNotRecordedForTheBackupOfAnApplication(
            @TempDir(factory = SimulatedLives.InMemory.class) Path folder) throws IOException {
        var life = new Simulation(2, folder);
        try {
            life.choices.hasEtcd = false;
            life.choices.applications = "{name: orders, pvcs: [shop/orders], every: 10m}";
            assertThat(life.machine.run(Commands::scheduleRun)).isPresent();
            life.time.pass(Duration.ofMinutes(10));
            assertThat(life.machine.run(Commands::scheduleRun)).isPresent();

            assertThat(life.machine.run(cluster -> {
                        try (Repository repository = cluster.repository().open()) {
                            return new CheckRepository(cluster, repository).scrubVolumes();
                        }
                    }))
                    .isPresent();

            Cluster observer = life.machine.observer(life.machine.disk);
            try (Repository repository = observer.repository().open()) {
                List<Backup> backups = new Backups(repository).list(Optional.empty());
                Backup nightly = backups.get(backups.size() - 2);
                assertThat(backups.getLast().isOfApplication()).isTrue();
                assertThat(new EvidenceStore(repository).list(Optional.empty()))
                        .filteredOn(entry -> entry.kind() == Evidence.Kind.VOLUMES)
                        .isNotEmpty()
                        .allMatch(entry -> entry.about().isSameBackup(nightly));
            }
        } finally {
            life.close();
        }
    }
}
