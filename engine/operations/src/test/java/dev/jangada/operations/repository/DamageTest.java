package dev.jangada.operations.repository;

import static dev.jangada.operations.repository.Damages.flip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.access.BackupFinder;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.operations.backup.StoredEtcdData;
import dev.jangada.operations.backup.VerifyBackup;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.check.ScrubPosition;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.volumes.store.VolumeContent;
import dev.jangada.volumes.store.VolumeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Damage is found, stays known, and ends only when it is healed or gone. */
@Tag("gate")
@Tag("repository")
class DamageTest {
    private final Path root;
    private final StoredNights stored;
    private final StoredNights second;

    DamageTest(@TempDir Path directory, @TempDir Path other) {
        this.root = directory.resolve("repository");
        this.stored = new StoredNights(directory, "");
        this.second = new StoredNights(other, "");
    }

    @AfterEach
    void close() {
        stored.close();
        second.close();
    }

    /** Works as another process, which knows only what is stored. */
    private <T> T opened(Function<Repository, T> work) {
        try (Repository repository = stored.cluster().repository().openUncached()) {
            return work.apply(repository);
        }
    }

    private CheckRepository.Result check(PackSelection packs) {
        return opened(repository -> new CheckRepository(stored.cluster(), repository).run(packs, CheckProgress.NONE));
    }

    private void prune() {
        opened(repository -> new PruneRepository(stored.cluster(), repository)
                .run(PruneOptions.DEFAULT, PruneRepository.Listener.ALL));
    }

    private CopyBackups.Result copy(CopyBackups.Request request) {
        return opened(
                source -> new CopyBackups(stored.cluster(), source, CopyTarget.of(second.repository()), Locale.ENGLISH)
                        .run(request, CopyBackups.Listener.NONE));
    }

    /** Scrubs as if a day had passed since the last run. */
    private CheckRepository.Scrub night() {
        return opened(repository -> {
            for (String file : List.of("scrub.json", "volumescrub.json")) {
                repository
                        .status()
                        .load(file)
                        .flatMap(ScrubPosition::parse)
                        .ifPresent(last -> repository
                                .status()
                                .save(
                                        file,
                                        new ScrubPosition(
                                                        last.next(),
                                                        last.at().minus(Duration.ofDays(1)),
                                                        last.interval(),
                                                        last.owed(),
                                                        last.limit())
                                                .json()));
            }
            return new CheckRepository(stored.cluster(), repository).scrub();
        });
    }

    private List<LossKind> open() {
        return OpenDamage.read(stored.repository()).losses().stream()
                .map(LossKind::of)
                .distinct()
                .toList();
    }

    private static EvidenceIndex evidence(StoredNights nights) {
        return new EvidenceIndex(nights.catalog().auditRecords(Optional.empty()), TrustedTime.at(Instant.now()));
    }

    private EvidenceEntry record(Evidence.Kind kind, Backup backup, Evidence.Verdict verdict) {
        return new EvidenceStore(stored.repository())
                .add(Evidence.of(
                        kind, backup, StoredNights.night(30), Duration.ZERO, verdict, "test", Map.of(), List.of()))
                .entry();
    }

    private Path pack(Backup backup) {
        return Damages.pack(stored.repository(), backup.tree(), BackupLayout.MANIFEST);
    }

    private Path pack(String volume) {
        return Damages.pack(
                stored.repository().nested().orElseThrow(),
                stored.volume(volume).tree(),
                VolumeContent.DATA + "/file");
    }

    @Test
    void aDamagedNewerBackupDoesNotKeepAnIntactOneFromBeingRestored() throws IOException {
        Backup intact = stored.backUp(0);
        var _ = stored.backUp(1);
        flip(pack(stored.backUp(2)));

        assertThat(newestRevision(intact)).isEqualTo(2);
    }

    @Test
    void aNewerBackupWithoutEtcdDoesNotHideTheRevisionThatClientsHaveSeen() {
        Backup oldest = stored.backUp(0);
        var _ = stored.backUp(4);
        try (SnapshotWriter snapshot = stored.repository().write()) {
            Instant time = StoredNights.night(5);
            ObjectNode manifest = Json.object().put("formatVersion", 1).put("cluster", StoredNights.CLUSTER);
            manifest.put("startedAt", time.toString())
                    .put("asOf", time.toString())
                    .putArray("kinds");
            snapshot.root().file(BackupLayout.MANIFEST, BackupLayout.file(time), Json.bytes(manifest));
            snapshot.root().file(BackupLayout.KINDS, BackupLayout.file(time), Json.bytes(manifest));
            var _ = snapshot.finish(tree -> new Snapshot(
                    time,
                    tree,
                    Optional.empty(),
                    List.of("/objects"),
                    StoredNights.CLUSTER,
                    "",
                    List.of(Backup.TAG, Backup.COMPLETE),
                    ""));
        }

        assertThat(newestRevision(oldest)).isEqualTo(5);
    }

    private long newestRevision(Backup restored) {
        return opened(repository -> {
            var name = new SourceName.StoredBackup(restored.id().toString());
            try (StoredEtcdData data = StoredEtcdData.find(stored.cluster(), new Backups(repository), name)) {
                return data.newestRevision();
            }
        });
    }

    @Test
    void nightlyRunsFindOldDamageOfEveryKindAndKeepItOpenUntilItIsHealed() throws IOException {
        Backup old = stored.backUpWith(0, "db");
        Backup inheriting = stored.backUp(1);
        Backup good = stored.backUpWith(2, "db");
        stored.recordUpTo(1);
        record(Evidence.Kind.VERIFY, old, Evidence.Verdict.OK);
        List<Path> files = List.of(
                pack(old),
                pack("db@0"),
                root.resolve("recent")
                        .resolve(stored.repository().recent().list().lastKey()));
        for (Path file : files) {
            flip(file);
        }

        for (int night = 0; night < 22; night++) {
            night();
        }

        assertThat(night().damage()).isPresent();
        assertThat(check(PackSelection.none()).isIntact()).isFalse();
        assertThat(open())
                .containsExactlyInAnyOrder(
                        LossKind.BACKUP, LossKind.CHANGES, LossKind.VOLUME_BACKUP, LossKind.DAMAGED_VOLUMES);
        assertThat(Stream.of(old, inheriting, good).filter(evidence(stored)::isDamaged))
                .containsExactly(old);
        assertThat(Stream.of(old, inheriting, good).filter(OpenDamage.read(stored.repository())::affectsVolumesOf))
                .containsExactly(old, inheriting);

        for (Path file : files) {
            flip(file);
        }
        assertThat(night().damage()).isEmpty();
        assertThat(open()).isEmpty();
        assertThat(evidence(stored).verified(old)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewBackupHealsTheOlderOnesAndAPruneRemovesTheBadPacks(boolean isMissing) throws IOException {
        Backup old = stored.backUpWith(0, "db");
        List<Path> packs = List.of(pack(old), pack("db@0"));
        for (Path pack : packs) {
            if (isMissing) {
                Files.delete(pack);
            } else {
                flip(pack);
            }
        }
        assertThat(check(PackSelection.all()).isIntact()).isFalse();

        stored.backUpWith(0, "db");

        assertThat(night().damage()).isEmpty();
        assertThat(evidence(stored).isDamaged(old)).isFalse();
        prune();
        assertThat(packs).noneMatch(Files::exists);
        assertThat(check(PackSelection.all()).isIntact()).isTrue();
        assertThat(stored.repository().recent().list()).isEmpty();
    }

    @Test
    void unchangedFilesAndDirectoriesOfADamagedParentAreNotReused() throws IOException {
        Backup parent = stored.backUp(0);
        Node file = stored.repository()
                .tree(parent.tree())
                .find(BackupLayout.MANIFEST)
                .orElseThrow();
        Function<Repository, List<Boolean>> reused = repository -> {
            try (SnapshotWriter writer = repository.write()) {
                return List.of(writer.hasTree(parent.tree()), writer.root().existingFile(file));
            }
        };
        assertThat(opened(reused)).containsExactly(true, true);
        flip(pack(parent));
        check(PackSelection.all());

        assertThat(opened(reused)).containsExactly(false, false);
    }

    @Test
    void theChangesOfANewRepositoryAreAddedToAnOldCopy() {
        ChangeWriter earlier =
                ChangeWriter.open(second.repository(), StoredNights.CLUSTER, root.resolveSibling("earlier"), 1 << 20);
        earlier.begin("2", 50, StoredNights.night(-9));
        earlier.confirm(StoredNights.night(-8));
        earlier.flush();
        stored.backUp(0);
        stored.recordUpTo(1);

        assertThat(copy(CopyBackups.Request.ALL).exitCode()).isEqualTo(ExitCode.DONE);

        assertThat(ChangeLog.open(second.repository(), StoredNights.CLUSTER).timelines())
                .hasSize(2);
    }

    @Test
    void aMissingPackIsNotReusedEvenBeforeAnyCheck() throws IOException {
        Files.delete(pack(stored.backUp(0)));
        stored.backUp(0);
        assertThat(check(PackSelection.all()).outer().report().affected()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPruneKeepsTheIntactOfTwoCopiesEvenIfNoDamageIsKnown(boolean isFirstDamaged) throws IOException {
        Backup backup = stored.backUp(0);
        Path first = pack(backup);
        Path aside = Files.move(first, root.resolveSibling("aside"));
        stored.backUp(0);
        Files.move(aside, first);
        flip(isFirstDamaged ? first : pack(backup));

        prune();

        assertThat(check(PackSelection.all()).isIntact()).isTrue();
    }

    @Test
    void aLostDamageLogClosesNothing() throws IOException {
        Backup backup = stored.backUpWith(0, "db");
        flip(pack(backup));
        flip(pack("db@0"));
        check(PackSelection.all());
        stored.repository().recent().list().keySet().forEach(stored.repository().recent()::remove);

        check(PackSelection.none());

        assertThat(open()).contains(LossKind.BACKUP, LossKind.VOLUME_BACKUP);
    }

    @Test
    void aDamagedAuditRecordDoesNotStopPrunes() throws IOException {
        Backup backup = stored.backUp(0);
        Files.delete(Damages.pack(
                stored.repository(),
                record(Evidence.Kind.VERIFY, backup, Evidence.Verdict.OK).tree(),
                "evidence.json"));

        prune();

        assertThat(check(PackSelection.all()).isIntact()).isTrue();
        assertThat(evidence(stored).verified(backup)).isTrue();
    }

    private VerifyBackup.Volumes verifyVolumes(Backup backup, VerifyBackup.Request request) {
        try (VerifyBackup verify = VerifyBackup.plan(stored.cluster(), _ -> backup)) {
            return verify.run(request, VerifyBackup.Listener.NONE).volumes();
        }
    }

    @Test
    void verificationCoversInheritedVolumeData() throws IOException {
        stored.backUpWith(0, "db", "wiki");
        Backup backup = stored.backUp(1);
        assertThat(verifyVolumes(backup, VerifyBackup.Request.WITHOUT_VOLUMES))
                .isEqualTo(
                        new VerifyBackup.Volumes(VerifyBackup.Volumes.State.OMITTED, 0, Optional.empty(), List.of()));

        Path pack = pack("db@0");
        flip(pack);
        assertThat(StoredNights.names(
                        verifyVolumes(backup, VerifyBackup.Request.ALL).affected()))
                .containsExactly("db@0");
        flip(pack);
        assertThat(verifyVolumes(backup, VerifyBackup.Request.ALL).damage()).isEmpty();

        stored.lose("wiki@0");
        assertThat(verifyVolumes(backup, VerifyBackup.Request.WITHOUT_VOLUMES).damage())
                .isPresent();
        assertThat(open()).containsExactly(LossKind.MISSING_VOLUMES);
    }

    @Test
    void withoutTheRecordOfSnapshotsVolumeDataIsNotCalledIntact() throws IOException {
        Backup first = stored.backUpWith(0, "db");
        Backup last = stored.backUpWith(1, "db");
        stored.lose("db@1");
        Files.delete(root.resolve("snapshots")
                .resolve(RepositoryCatalog.of(stored.repository())
                        .runs(Optional.empty())
                        .getLast()
                        .id()
                        .toString()));
        try (Stream<Path> files = Files.walk(root.resolveSibling(""))) {
            for (Path file : files.filter(
                            path -> Files.isRegularFile(path) && path.toString().contains("/record/"))
                    .toList()) {
                Files.delete(file);
            }
        }

        for (var request : List.of(VerifyBackup.Request.WITHOUT_VOLUMES, VerifyBackup.Request.ALL)) {
            assertThat(verifyVolumes(last, request).damage()).map(Problem::code).contains("record-lost");
        }
        assertThat(verifyVolumes(first, VerifyBackup.Request.WITHOUT_VOLUMES).damage())
                .isEmpty();
        var warnings = new ArrayList<Problem>();
        opened(repository -> SourceVolumes.find(
                        stored.cluster().moments(),
                        repository,
                        new SourceName.StoredBackup(last.id().brief()))
                .require(new VolumeName("shop", "db"), warnings::add));
        assertThat(warnings).extracting(Problem::code).contains("volume-data-may-be-older");
    }

    @Test
    void aRestoreNeverTakesOlderVolumeDataSilently() throws IOException {
        stored.backUpWith(0, "db", "wiki");
        Backup backup = stored.backUpWith(1, "db", "wiki");
        stored.lose("db@1");
        flip(pack("wiki@1"));
        check(PackSelection.all());
        var source = new SourceName.StoredBackup(backup.id().brief());
        SourceVolumes volumes = SourceVolumes.find(stored.cluster().moments(), stored.repository(), source);
        String intact = volumes.sourceOf(stored.volume("db@0")).toString();
        var warnings = new ArrayList<Problem>();

        assertThatThrownBy(() -> volumes.require(new VolumeName("shop", "db"), warnings::add))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo("volume-data-missing"))
                .hasMessageContaining(intact);
        volumes.require(new VolumeName("shop", "wiki"), warnings::add);
        assertThat(warnings)
                .singleElement()
                .satisfies(warning -> assertThat(warning).hasMessageContaining(intact));
    }

    @Test
    void readingADamagedBackupWarnsThatAnotherIsIntact() throws IOException {
        Backup intact = stored.backUp(0);
        Backup damaged = stored.backUp(1);
        flip(pack(damaged));
        check(PackSelection.all());
        var user = new FakeUser();
        BackupFinder finder = stored.cluster().withDialog(user, user).backups();

        finder.findToRead(new Backups(stored.repository()), intact.id().brief());
        assertThat(user.warnings()).isEmpty();
        finder.findToRead(new Backups(stored.repository()), damaged.id().brief());
        assertThat(user.warnings()).containsExactly("backup-damaged");
    }

    @Test
    void aCopyOfOneBackupHasWhatItNeedsAndItsAuditRecords() {
        record(Evidence.Kind.VERIFY, stored.backUpWith(0, "db"), Evidence.Verdict.OK);
        Backup backup = stored.backUp(1);
        stored.backUpWith(2, "db");
        record(Evidence.Kind.VERIFY, backup, Evidence.Verdict.OK);

        assertThat(copy(new CopyBackups.Request(List.of(backup.id().brief()), false))
                        .exitCode())
                .isEqualTo(ExitCode.DONE);

        assertThat(second.volumes()).containsExactly("db@0");
        assertThat(second.catalog().backups(Optional.empty())).singleElement().matches(evidence(second)::verified);
        assertThat(evidence(second).entries()).hasSize(1);
        assertThat(evidence(stored).last(Evidence.Kind.COPY, StoredNights.CLUSTER))
                .isEmpty();
    }

    @Test
    void aCopySkipsAndRecordsDamageAndACopyBackHealsIt() throws IOException {
        Backup copied = stored.backUp(0);
        copy(CopyBackups.Request.ALL);
        assertThat(evidence(stored)
                        .last(Evidence.Kind.COPY, StoredNights.CLUSTER)
                        .orElseThrow()
                        .good())
                .isTrue();
        Backup lost = stored.backUp(1);
        stored.backUp(2);
        flip(pack(lost));

        assertThat(copy(CopyBackups.Request.ALL).exitCode()).isEqualTo(ExitCode.CORRUPT);

        assertThat(second.catalog().backups(Optional.empty())).hasSize(2);
        assertThat(evidence(stored).isDamaged(lost)).isTrue();
        assertThat(evidence(stored)
                        .last(Evidence.Kind.COPY, StoredNights.CLUSTER)
                        .orElseThrow()
                        .good())
                .isFalse();

        flip(pack(copied));
        check(PackSelection.all());
        assertThat(evidence(stored).isDamaged(copied)).isTrue();
        opened(first -> new CopyBackups(second.cluster(), second.repository(), CopyTarget.of(first), Locale.ENGLISH)
                .run(CopyBackups.Request.ALL, CopyBackups.Listener.NONE));
        assertThat(Stream.of(copied, lost).filter(evidence(stored)::isDamaged)).containsExactly(lost);
    }

    @Test
    void aCopyThatIsKilledAtAnyWriteLeavesNoBackupWithoutItsData() {
        stored.backUpWith(0, "db");
        stored.backUpWith(1, "db");
        stored.recordUpTo(2);
        boolean isDone = false;
        for (int allowed = 0; !isDone; allowed++) {
            var left = new AtomicInteger(allowed);
            second.beforeCall((name, argument) -> {
                if (name.startsWith("save")
                        && argument instanceof Handle file
                        && file.kind() != FileKind.LOCK
                        && left.getAndDecrement() <= 0) {
                    throw new Problem(ExitCode.FAILED, RepositoryMessage.DISK_FULL, "second");
                }
            });
            try {
                isDone = copy(CopyBackups.Request.ALL).exitCode() == ExitCode.DONE;
            } catch (Problem killed) {
                assertThat(killed.message()).isEqualTo(RepositoryMessage.DISK_FULL);
            }
            assertThat(allowed).isLessThan(30);
            RepositoryCatalog catalog = second.catalog();
            assertThat(catalog.backups(Optional.empty()))
                    .allMatch(backup -> catalog.point(backup).needs().volumes().size() == 1);
            assertThat(second.missing().isEmpty()).isTrue();
        }
        assertThat(ChangeLog.open(second.repository(), StoredNights.CLUSTER).storedUpTo())
                .isEqualTo(ChangeLog.open(stored.repository(), StoredNights.CLUSTER)
                        .storedUpTo());
    }

    @Test
    void nothingIsWrittenToARepositoryThatHasReplacedTheOpenOne() throws IOException {
        Files.move(root, root.resolveSibling("old"));
        stored.cluster().repository().init("senha".toCharArray()).repository().close();

        assertThatThrownBy(() -> stored.backUp(0))
                .isInstanceOfSatisfying(
                        Problem.class,
                        problem -> assertThat(problem.message()).isEqualTo(RepositoryMessage.REPOSITORY_REPLACED));
        List<Id> locks = opened(repository -> repository.locks().unreadable());
        assertThat(locks).isEmpty();
    }
}
