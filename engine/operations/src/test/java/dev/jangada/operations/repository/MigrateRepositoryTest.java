package dev.jangada.operations.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.repository.Repository;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.copy.CopiedSnapshot;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.restore.StoredData;
import dev.jangada.volumes.restore.NodeVolumes;
import dev.jangada.volumes.store.VolumeBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What refers to volume backups keeps working when they get a key of their own, also beside a copy with the other layout. */
@Tag("gate")
@Tag("repository")
class MigrateRepositoryTest {

    private final Path root;
    private final StoredNights stored;
    private final StoredNights second;

    MigrateRepositoryTest(@TempDir Path directory, @TempDir Path other) {
        this.root = directory.resolve("repository");
        this.stored = new StoredNights(directory, "");
        this.second = new StoredNights(other, "");
        stored.backUpWith(0, "data");
        stored.backUpWith(1, "data");
    }

    @AfterEach
    void close() {
        stored.close();
        second.close();
    }

    private CheckRepository.Result check() {
        try (Repository repository = stored.cluster().repository().openUncached()) {
            return new CheckRepository(stored.cluster(), repository).run(PackSelection.all(), CheckProgress.NONE);
        }
    }

    private CopyBackups.Result copy() {
        return new CopyBackups(
                        stored.cluster(), stored.repository(), CopyTarget.of(second.repository()), Locale.ENGLISH)
                .run(CopyBackups.Request.ALL, CopyBackups.Listener.NONE);
    }

    private void heal() {
        try (Repository repository = stored.cluster().repository().openUncached()) {
            var _ = new HealFromCopy(repository, second.repository(), RetentionPolicy.NONE, problem -> {
                        throw problem;
                    })
                    .run("second", check());
        }
    }

    private void damage(String directory) throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve(directory))) {
            Path file = files.filter(Files::isRegularFile).sorted().findFirst().orElseThrow();
            byte[] bytes = Files.readAllBytes(file);
            bytes[20] ^= 1;
            Files.write(file, bytes);
        }
    }

    @Test
    void plansAndRunRecordsFindTheirVolumeBackups() {
        VolumeBackup before = stored.volume("data@0");
        StoredData planned = NodeVolumes.describe(before.id(), before.summary());

        assertThat(stored.migrate()).isEmpty();

        assertThat(NodeVolumes.require(stored.catalog().volumes(Optional.empty()), planned))
                .isEqualTo(stored.volume("data@0"));
        assertThat(stored.volumes()).containsExactly("data@0", "data@1");
        assertThat(stored.missing().isEmpty()).isTrue();
        assertThat(check().isIntact()).isTrue();
    }

    @Test
    void aCopyKeepsItsLayoutAndGetsNothingTwice() {
        copy();
        stored.migrate();
        stored.backUpWith(2, "data");

        assertThat(copy().volumes()).extracting(CopiedSnapshot::existed).containsExactly(true, true, false);
        assertThat(second.repository().nestedRepository().hasSharedKey()).isTrue();

        second.migrate();
        assertThat(copy().volumes()).extracting(CopiedSnapshot::existed).containsExactly(true, true, true);
    }

    @Test
    void aNewCopyGetsAKeyOfItsOwnToo() {
        stored.migrate();
        copy();

        assertThat(second.volumes()).containsExactly("data@0", "data@1");
        assertThat(second.repository().nestedRepository().hasOwnKey()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "snapshots"})
    void aCopyWithTheOtherLayoutHeals(String directory) throws IOException {
        copy();
        stored.migrate();
        damage("volume-data/" + directory);
        // Otherwise the record would supply a snapshot, and no copy would be needed.
        Repository volumes = stored.repository().nested().orElseThrow();
        volumes.record().remove(volumes.damagedSnapshots(), () -> {});
        assertThat(check().isHealed()).isFalse();

        heal();

        assertThat(check().isHealed()).isTrue();
        assertThat(stored.volumes()).containsExactly("data@0", "data@1");
    }

    @Test
    void damageIsRecordedAndEndsWithTheOldPacks() throws IOException {
        copy();
        damage("volumes/data");

        assertThatThrownBy(stored::migrate).hasMessageContaining("Nothing was deleted");
        assertThat(check().isHealed()).isFalse();
        heal();
        assertThat(stored.repository().damageLog().read(DamageLog.Scope.NESTED).isEmpty())
                .isFalse();

        assertThat(stored.migrate()).isEmpty();
        assertThat(stored.repository().damageLog().read(DamageLog.Scope.NESTED).isEmpty())
                .isTrue();
        assertThat(check().isIntact()).isTrue();
    }
}
