package dev.jangada.operations.repository;

import static dev.jangada.operations.repository.Damages.flip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.files.Directories;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A repair succeeds only if no damage is left, and replaces a record only if nothing better exists. */
@Tag("gate")
@Tag("repository")
class RepairRepositoryTest {
    private final Path root;
    private final StoredNights stored;
    private final StoredNights second;

    RepairRepositoryTest(@TempDir Path directory, @TempDir Path other) {
        this.root = directory.resolve("repository");
        this.stored = new StoredNights(directory, "");
        this.second = new StoredNights(other, "");
    }

    @AfterEach
    void close() {
        stored.close();
        second.close();
    }

    @Test
    void withoutCopiesAPruneReplacesADamagedRecordOfAVolumeRun() throws IOException {
        Backup backup = stored.backUpWith(0, "db");
        damageRunRecord(backup);

        prune(stored.cluster());

        assertThat(isIntact()).isTrue();
        assertThat(run(backup).stored()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRecordOfAVolumeRunBecomesASummaryOnlyIfNoCopyHasIt(boolean isCopied) throws IOException {
        Backup backup = stored.backUpWith(0, "db", "!logs");
        if (isCopied) {
            copy();
        }
        damageRunRecord(backup);

        assertThatThrownBy(() -> prune(withCopy())).isInstanceOf(Problem.class);
        assertThat(repair(withCopy()).isWhole()).isTrue();

        prune(withCopy());
        assertThat(isIntact()).isTrue();
        VolumeRun run = run(backup);
        assertThat(run.stored()).hasSize(1);
        assertThat(run.gaps()).hasSize(isCopied ? 1 : 0);
        assertThat(runs().of(backup).orElseThrow().isComplete()).isFalse();
    }

    @Test
    void aDamagedRecordThatProvesTheLossOfAVolumeIsKept() throws IOException {
        Backup backup = stored.backUpWith(0, "db", "logs");
        Id id = runs().of(backup).orElseThrow().id();
        stored.lose("logs@0");
        damageRunRecord(backup);

        assertThat(repair(withCopy()).isWhole()).isFalse();

        assertThat(runs().of(backup).orElseThrow().id()).isEqualTo(id);
    }

    @ParameterizedTest
    @CsvSource({"false,true", "true,true", "false,false", "true,false"})
    void aDamagedSnapshotFileThatTheCacheStillHasIsReplaced(boolean hasCopy, boolean hasRecord) throws IOException {
        Backup backup = stored.backUp(0);
        if (hasCopy) {
            copy();
        }
        if (!hasRecord) {
            for (Path directory :
                    List.of(root.resolve("record"), root.resolve("status"), root.resolveSibling(".local"))) {
                Directories.delete(directory);
            }
        }
        Cluster cluster = hasCopy ? withCopy() : stored.cluster();
        try (Repository cached = cluster.repository().open()) {
            assertThat(cached.hasCache()).isTrue();
            assertThat(new Backups(cached).list(Optional.empty())).hasSize(1);
            flip(root.resolve("snapshots/" + backup.id()));

            RepairRepository.Result result = RepairRepository.run(cluster, cached, false);
            assertThat(result.putBack()).isOne();
            assertThat(result.isWhole()).isTrue();
        }

        assertThat(isIntact()).isTrue();
        assertThat(new Backups(stored.repository()).list(Optional.empty()))
                .extracting(Backup::original)
                .containsExactly(backup.id());
    }

    @Test
    void noVolumeDataIsPrunedOrLeftBehindWhileABackupHasVanished() throws IOException {
        Backup backup = stored.backUpWith(0, "db");
        stored.backUpWith(1, "db");
        Path pack = Damages.pack(
                stored.repository().nested().orElseThrow(),
                stored.volume("db@0").tree(),
                "data/file");
        stored.lose("db@0");
        Files.delete(root.resolve("snapshots/" + backup.id()));

        assertThatThrownBy(() -> prune(stored.cluster()))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo("snapshots-vanished"));
        assertThatThrownBy(stored::migrate)
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo("snapshots-vanished"));

        assertThat(pack).exists();

        var _ = new AcceptLosses(stored.cluster(), stored.repository()).run(AcceptLosses.Listener.UNATTENDED);
        prune(stored.cluster());
        assertThat(pack).doesNotExist();
    }

    @Test
    void aRepairThatLeavesADamagedSnapshotFileIsNotWhole() throws IOException {
        stored.backUp(0);
        Path unknown = Files.write(root.resolve("snapshots/" + "a".repeat(64)), new byte[100]);

        assertThat(repair(stored.cluster()).isWhole()).isFalse();

        assertThat(unknown).exists();
    }

    private Cluster withCopy() {
        return stored.withSettings(
                "copies:\n  - {name: second, url: " + second.repository().location() + "}\n");
    }

    private VolumeRuns runs() {
        return new VolumeStore(stored.repository()).runs();
    }

    private VolumeRun run(Backup backup) {
        var _ = stored.repository().reloadIndex();
        return runs().read(runs().of(backup).orElseThrow());
    }

    private void damageRunRecord(Backup backup) throws IOException {
        Files.delete(Damages.pack(
                stored.repository(), runs().of(backup).orElseThrow().tree(), "volume-run.json"));
    }

    private void copy() {
        var _ = new CopyBackups(
                        stored.cluster(), stored.repository(), CopyTarget.of(second.repository()), Locale.ENGLISH)
                .run(CopyBackups.Request.ALL, CopyBackups.Listener.NONE);
    }

    private static void prune(Cluster cluster) {
        try (Repository repository = cluster.repository().openUncached()) {
            var _ = new PruneRepository(cluster, repository).run(PruneOptions.DEFAULT, PruneRepository.Listener.ALL);
        }
    }

    private static RepairRepository.Result repair(Cluster cluster) {
        try (Repository repository = cluster.repository().openUncached()) {
            return RepairRepository.run(cluster, repository, false);
        }
    }

    private boolean isIntact() {
        try (Repository repository = stored.cluster().repository().openUncached()) {
            return new CheckRepository(stored.cluster(), repository)
                    .run(PackSelection.all(), CheckProgress.NONE)
                    .isIntact();
        }
    }
}
