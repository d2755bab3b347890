package dev.jangada.operations.repository;

import static dev.jangada.operations.repository.catalog.StoredNights.CLUSTER;
import static dev.jangada.operations.repository.catalog.StoredNights.night;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.changes.ChangeLogCopy;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.VerifyBackup;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.operations.retention.PinBackup;
import dev.jangada.operations.retention.holds.Holds;
import dev.jangada.problem.Problem;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.prune.PruneOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot whose file is damaged still counts on a machine without a cache, because the record has its content. */
@Tag("gate")
@Tag("repository")
class DamagedSnapshotFilesTest {
    private final StoredNights stored;

    DamagedSnapshotFilesTest(@TempDir Path directory) {
        this.stored = new StoredNights(directory, "");
    }

    @AfterEach
    void close() {
        stored.close();
    }

    @Test
    void aBackupKeepsItsPlaceAndItsVolumeDataInRetention() throws IOException {
        stored.backUpWith(0, "db");
        stored.backUpWith(1, "db");
        Backup backup = stored.backUpWith(2, "db");
        Backup newest = stored.backUpWith(3, "db");
        damage(stored, backup.id());

        keepLast(2);

        assertThat(repair(stored)).isTrue();
        assertThat(backups(stored)).containsExactly(backup.id(), newest.id());
        assertThat(stored.volumes()).containsExactly("db@2", "db@3");
        assertThat(stored.missing().isEmpty()).isTrue();
    }

    @Test
    void aBackupExpiresTogetherWithItsVolumeData() throws IOException {
        Backup backup = stored.backUpWith(0, "db");
        Backup newest = stored.backUpWith(1, "db");
        damage(stored, backup.id());

        keepLast(1);

        assertThat(stored.repository().damagedSnapshots()).isEmpty();
        assertThat(backups(stored)).containsExactly(newest.id());
        assertThat(stored.volumes()).containsExactly("db@1");
    }

    @Test
    void aBackupFailsItsVerification() throws IOException {
        Backup backup = stored.backUp(0);
        damage(stored, backup.id());

        assertFails(
                "damaged-file",
                () -> VerifyBackup.plan(stored.cluster(), backup.id().toString(), false));
    }

    @Test
    void aPinStillKeepsItsBackup() throws IOException {
        Backup pinned = stored.backUp(0);
        stored.backUp(1);
        Backup newest = stored.backUp(2);
        var _ = new PinBackup(stored.cluster(), stored.repository()).pin(pinned, Optional.empty());
        damage(
                stored,
                stored.catalog().auditRecords(Optional.empty()).getFirst().id());

        keepLast(1);

        assertThat(backups(stored)).containsExactly(pinned.id(), newest.id());
        var byId = ForgetBackups.Request.byIds(List.of(pinned.id().toString()));
        assertFails("pinned-stays", () -> ForgetBackups.plan(stored.cluster(), stored.repository(), byId));
    }

    @Test
    void aVolumeRunStillHasItsHolds() throws IOException {
        stored.backUpWith(0, "db");
        stored.backUpWith(1, "-db");
        damage(stored, stored.catalog().runs(Optional.empty()).getLast().id());

        assertThat(Holds.list(stored.repository(), CLUSTER))
                .extracting(Hold::subject)
                .containsExactly("shop/db");
    }

    @Test
    void aVolumeBackupIsStillRestored() throws IOException {
        stored.backUpWith(0, "db");
        Backup backup = stored.backUpWith(1, "db");
        Damages.flip(Path.of(
                stored.repository().nested().orElseThrow().location(),
                "snapshots",
                stored.volume("db@1").id().toString()));

        assertThat(StoredNights.names(stored.catalog().point(backup).needs().volumes()))
                .containsExactly("db@1");
        assertThat(new CheckRepository(stored.cluster(), stored.repository())
                        .run(PackSelection.all(), CheckProgress.NONE)
                        .isHealed())
                .isFalse();
        assertThat(OpenDamage.read(stored.repository())
                        .has(LossKind.VOLUME_BACKUP, stored.volume("db@1").id()))
                .isFalse();
    }

    @Test
    void nothingExpiresWhileOnlyACopyKnowsWhatASnapshotNeeds(@TempDir Path directory) throws IOException {
        stored.backUpWith(0, "db");
        Backup backup = stored.backUpWith(1, "db");
        stored.backUpWith(2, "db");
        try (var second = new StoredNights(directory, "")) {
            copyTo(second);
            stored.repository().record().remove(List.of(backup.id()), () -> {});
            damage(stored, backup.id());

            assertFails("snapshot-unknown", () -> keepLast(2));

            assertThat(repairWithCopy(second.repository().location())).isTrue();
            keepLast(2);
            assertThat(stored.volumes()).containsExactly("db@1", "db@2");
        }
    }

    @Test
    void aRepairNeedsNoCopy(@TempDir Path unmounted) throws IOException {
        damage(stored, stored.backUp(0).id());

        assertThat(repairWithCopy(unmounted.toString())).isTrue();
    }

    @Test
    void theChangeLogContinuesWithoutAGap() throws IOException {
        stored.backUp(0);
        stored.recordUpTo(2);
        stored.fold();
        stored.catchUp(2, 4);
        for (var snapshot : stored.catalog().snapshots().entrySet()) {
            if (ChangeLogCopy.isOfChangeLog(snapshot.getValue())) {
                damage(stored, snapshot.getKey());
            }
        }

        stored.fold();

        assertThat(repair(stored)).isTrue();
        assertThat(stored.catalog().moments(CLUSTER))
                .map(point -> point.window().orElseThrow())
                .singleElement()
                .satisfies(window -> {
                    assertThat(window.first().time()).isEqualTo(night(0));
                    assertThat(window.last().time()).isAfter(night(4));
                });
    }

    @Test
    void aBackupIsCopiedAndNeverListedTwice(@TempDir Path directory) throws IOException {
        Backup backup = stored.backUp(0);
        damage(stored, backup.id());
        try (var second = new StoredNights(directory, "")) {
            copyTo(second);
            assertThat(backups(second)).containsExactly(backup.id());
            damage(second, second.catalog().backups(Optional.empty()).getFirst().id());

            copyTo(second);

            assertThat(backups(second)).containsExactly(backup.id());
            assertThat(repair(second)).isTrue();
            assertThat(backups(second)).containsExactly(backup.id());
        }
    }

    @Test
    void aRepairThatStoppedBeforeItRemovedTheFileCanBeRepeated() throws IOException {
        Backup backup = stored.backUp(0);
        damage(stored, backup.id());
        var _ = stored.repository().putBack(stored.repository().damagedSnapshots());

        assertThat(repair(stored)).isTrue();
        assertThat(backups(stored)).containsExactly(backup.id());
    }

    @Test
    void onlyAFileThatTheRecordLacksIsRemovedWhenLossesAreAccepted() throws IOException {
        Backup backup = stored.backUp(0);
        Path unknown = Files.write(file(stored, Id.parse("a".repeat(64))), new byte[100]);
        assertThat(repair(stored)).isFalse();
        assertThat(unknown).exists();
        assertFails("damaged-file", this::prune);
        damage(stored, backup.id());

        var _ = new AcceptLosses(stored.cluster(), stored.repository()).run(AcceptLosses.Listener.UNATTENDED);

        assertThat(unknown).doesNotExist();
        assertThat(repair(stored)).isTrue();
        prune();
        assertThat(backups(stored)).containsExactly(backup.id());
    }

    private static void assertFails(String code, ThrowingCallable work) {
        assertThatThrownBy(work)
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo(code));
    }

    private static Path file(StoredNights in, Id snapshot) {
        return Path.of(in.repository().location(), "snapshots", snapshot.toString());
    }

    private static void damage(StoredNights in, Id snapshot) throws IOException {
        Damages.flip(file(in, snapshot));
    }

    private static List<Id> backups(StoredNights in) {
        return in.catalog().backups(Optional.empty()).stream()
                .map(Backup::original)
                .toList();
    }

    private static boolean repair(StoredNights in) {
        return RepairRepository.run(in.cluster(), in.repository(), false).isWhole();
    }

    private boolean repairWithCopy(String url) {
        Cluster cluster = stored.withSettings("copies: [{name: second, url: " + url + "}]\n");
        return RepairRepository.run(cluster, stored.repository(), false).isWhole();
    }

    private void prune() {
        var _ = new PruneRepository(stored.cluster(), stored.repository())
                .run(PruneOptions.DEFAULT, PruneRepository.Listener.ALL);
    }

    private void copyTo(StoredNights second) {
        var _ = new CopyBackups(
                        stored.cluster(), stored.repository(), CopyTarget.of(second.repository()), Locale.ENGLISH)
                .run(CopyBackups.Request.ALL, CopyBackups.Listener.NONE);
    }

    private void keepLast(int count) {
        Cluster cluster = stored.withSettings("retention: {keepLast: " + count + "}\n");
        var _ = ForgetBackups.plan(cluster, stored.repository(), ForgetBackups.Request.byPolicy(RetentionPolicy.NONE))
                .run();
    }
}
