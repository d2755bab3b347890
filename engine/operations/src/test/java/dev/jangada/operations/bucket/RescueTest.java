package dev.jangada.operations.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.changes.Point;
import dev.jangada.backup.format.Backup;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Wait;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.repository.CheckRepository;
import dev.jangada.operations.repository.RescueRepository;
import dev.jangada.operations.repository.RescueRepository.Found;
import dev.jangada.operations.repository.RescueRepository.Result;
import dev.jangada.operations.repository.RescueRepository.State;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.FileVersion;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.copy.CopiedSnapshot;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.versions.BucketHistory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A repository comes back from the old versions in its bucket. */
@Tag("release")
@Tag("storage")
@Tag("lab")
class RescueTest extends OnServer {

    private StoredNights nights;

    @BeforeEach
    void create() {
        nights = new StoredNights(folder, "", url());
    }

    @AfterEach
    void close() {
        nights.close();
    }

    private Result rescue(String to, Optional<Instant> before, RescueRepository.Listener listener) {
        return new RescueRepository(nights.cluster())
                .run(new RescueRepository.Request(folder.resolve(to).toString(), before), listener);
    }

    private Result rescue() {
        return rescue("rescued", Optional.empty(), RescueRepository.Listener.NONE);
    }

    private Repository openRescued() {
        return nights.cluster()
                .repository()
                .forLocation(folder.resolve("rescued").toString())
                .open();
    }

    private static void fails(Runnable work, String code, ExitCode exitCode) {
        assertThatThrownBy(work::run).isInstanceOfSatisfying(Problem.class, problem -> {
            assertThat(problem.code()).as(problem.getMessage()).isEqualTo(code);
            assertThat(problem.exitCode()).isEqualTo(exitCode);
        });
    }

    private void assertIntact(int backups, String... volumes) {
        try (Repository rescued = openRescued()) {
            assertThat(new CheckRepository(nights.cluster(), rescued)
                            .run(PackSelection.all(), CheckProgress.NONE)
                            .isIntact())
                    .isTrue();
            var catalog = RepositoryCatalog.of(rescued);
            assertThat(catalog.backups(Optional.empty())).hasSize(backups);
            assertThat(StoredNights.names(catalog.volumes(Optional.empty()).all()))
                    .containsExactly(volumes);
            assertThat(rescued.locks().list()).isEmpty();
        }
    }

    /** A time between two uploads, also for a server that counts whole seconds. */
    private static Instant pause() {
        Instant next = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        Wait.until(
                Duration.ofSeconds(5),
                () -> Instant.now().isAfter(next.plusMillis(50)),
                () -> new LabException("the clock stands"));
        return next;
    }

    @Test
    void backupsVolumesAndChangesComeBackAfterOverwritingAndDeletion() {
        Backup forgotten = nights.backUpWith(0, "data");
        nights.backUpWith(1, "data");
        nights.recordUpTo(2);
        var _ = nights.repository().forget(List.of(forgotten.id()));
        var _ = nights.repository().prune(new PruneOptions(0, 0), _ -> true);
        byte[] oldKey = nights.repository().status().key().sign(new byte[1]);
        RepositoryOpener opener = nights.cluster().repository();

        overwrite("");
        fails(opener::open, "rescue-needed", ExitCode.CORRUPT);
        fails(() -> opener.init("senha".toCharArray()), "rescue-needed", ExitCode.REFUSED);
        fails(nights.repository()::requireSame, "rescue-needed", ExitCode.FAILED);
        delete("");
        fails(opener::open, "rescue-needed", ExitCode.CORRUPT);
        fails(opener::exists, "rescue-needed", ExitCode.REFUSED);
        fails(() -> opener.init("senha".toCharArray()), "rescue-needed", ExitCode.REFUSED);
        List<FileVersion> before = versions();

        Result result = rescue();

        assertThat(versions()).isEqualTo(before);
        assertThat(result.problems()).isEmpty();
        assertThat(result.exitCode()).isEqualTo(ExitCode.DONE);
        assertThat(result.backups()).extracting(Found::state).containsExactly(State.COMPLETE, State.COMPLETE);
        assertThat(result.backups()).allMatch(found -> found.deleted().isPresent());
        assertThat(result.changes().values()).extracting(Point::revision).containsExactly(3L);
        assertIntact(2, "data@0", "data@1");
        try (Repository rescued = openRescued()) {
            assertThat(rescued.status().key().sign(new byte[1])).isNotEqualTo(oldKey);
            assertThat(RepositoryCatalog.of(rescued).moments(StoredNights.CLUSTER))
                    .isNotEmpty();
        }
    }

    @Test
    void volumeBackupsFromBeforeAndAfterAMigrationComeBackOnce() {
        nights.backUpWith(0, "data");
        nights.backUpWith(1, "data");
        nights.lose("data@0");
        assertThat(nights.migrate()).isEmpty();
        nights.backUpWith(2, "data");
        delete("");

        Result result = rescue();

        assertThat(result.problems()).isEmpty();
        assertThat(result.exitCode()).isEqualTo(ExitCode.DONE);
        assertThat(result.volumes()).isEqualTo(3);
        assertIntact(3, "data@0", "data@1", "data@2");
        try (Repository rescued = openRescued()) {
            assertThat(rescued.nestedRepository().hasOwnKey()).isTrue();
        }
    }

    @Test
    void theServersTimeTellsABackdatedBackupFromTheRealOnes() {
        Instant empty = pause();
        Backup forgotten = nights.backUp(0);
        Backup real = nights.backUp(2);
        var _ = nights.repository().forget(List.of(forgotten.id()));
        Instant breakIn = pause();
        Backup backdated = nights.backUp(1);
        delete("");

        List<Found> all =
                rescue("all", Optional.empty(), RescueRepository.Listener.NONE).backups();
        assertThat(all).hasSize(3).last().extracting(Found::backup).isEqualTo(backdated);
        assertThat(all.get(1).received()).isBefore(breakIn);
        assertThat(all.get(2).received()).isAfterOrEqualTo(breakIn);

        fails(
                () -> rescue("all", Optional.of(breakIn), RescueRepository.Listener.NONE),
                "rescue-target-in-use",
                ExitCode.REFUSED);
        fails(
                () -> rescue("none", Optional.of(empty), RescueRepository.Listener.NONE),
                "rescue-nothing-before",
                ExitCode.FAILED);
        assertThat(folder.resolve("none")).doesNotExist();
        Result early = rescue("rescued", Optional.of(breakIn), RescueRepository.Listener.NONE);
        assertThat(early.backups()).extracting(Found::backup).containsExactly(real);
        assertThat(early.leftOut()).isEqualTo(new BucketHistory.LeftOut(0, 0, 1, 1));
        assertIntact(1);
    }

    @Test
    void repositoriesThatWereCreatedOverEachOtherAreToldApart(@org.junit.jupiter.api.io.TempDir Path other) {
        nights.backUpWith(0, "data");
        delete("");
        // As restic or an earlier release would, which do not look for old versions.
        try (var later = new StoredNights(other, "", url() + "-later")) {
            later.backUpWith(1, "logs");
        }
        String laterPrefix = prefix.replace("/", "-later/");
        for (String name : server.objects(BUCKET, laterPrefix)) {
            server.put(
                    BUCKET,
                    name.replace(laterPrefix, prefix),
                    server.send("GET", "/" + BUCKET + "/" + name, Map.of(), new byte[0])
                            .body());
        }
        try (Repository opened = nights.cluster().repository().open()) {
            assertThat(opened.oldVersions().hideRepository()).isTrue();
        }

        Result both = rescue();

        assertThat(both.backups()).extracting(Found::masterKey).containsExactlyInAnyOrder(1, 2);
        assertThat(both.exitCode()).isEqualTo(ExitCode.DONE);
        assertIntact(2, "data@0", "logs@1");
    }

    @Test
    void backupsWhoseDataHasExpiredAreNamed() {
        nights.backUpWith(0, "data");
        List<FileVersion> first = versions();
        Backup withoutVolumes = nights.backUpWith(1, "data");
        List<FileVersion> second = versions();
        Backup lost = nights.backUp(2);
        List<FileVersion> third = versions();
        delete("");
        try (Backend bucket = connect(url())) {
            second.stream()
                    .filter(version -> version.handle().kind() == FileKind.PACK && !first.contains(version))
                    .forEach(bucket.nested(Handle.NESTED_DIRECTORY).versions().orElseThrow()::delete);
            third.stream()
                    .filter(version -> version.handle().kind() == FileKind.PACK && !second.contains(version))
                    .forEach(bucket.versions().orElseThrow()::delete);
        }

        Result result = rescue();

        assertThat(result.backups().stream()
                        .filter(found -> found.state() != State.COMPLETE)
                        .collect(Collectors.toMap(Found::backup, Found::state)))
                .isEqualTo(Map.of(withoutVolumes, State.WITHOUT_VOLUMES, lost, State.LOST));
        assertThat(result.problems()).isEmpty();
        assertThat(result.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
    }

    @Test
    void anInterruptedRescueIsNotTakenForARepositoryAndContinues() {
        nights.backUpWith(0, "data");
        nights.backUpWith(1, "data");
        delete("");
        assertThatThrownBy(() -> rescue("rescued", Optional.empty(), new RescueRepository.Listener() {
                    @Override
                    public void backup(CopiedSnapshot copied) {
                        throw new CancellationException();
                    }
                }))
                .isInstanceOf(CancellationException.class);
        fails(this::openRescued, "rescue-unfinished", ExitCode.REFUSED);

        assertThat(rescue().backups()).extracting(Found::state).containsExactly(State.COMPLETE, State.COMPLETE);
        assertIntact(2, "data@0", "data@1");
    }

    @Test
    void aPackThatKeptItsHeaderIsRecognizedByItsHash() {
        nights.backUp(0);
        for (String name : objects("data/")) {
            byte[] content = server.send("GET", "/" + BUCKET + "/" + name, Map.of(), new byte[0])
                    .body();
            content[20] ^= 1;
            server.put(BUCKET, name, content);
        }
        assertThat(nights.repository().oldVersions().hideRepository()).isFalse();
        assertThat(nights.repository().oldVersions().advice()).isPresent();

        assertThat(rescue().exitCode()).isEqualTo(ExitCode.DONE);
        assertIntact(1);
    }

    @Test
    void nothingIsMadeOfNothing() {
        assertThat(nights.repository().oldVersions().advice()).isEmpty();
        fails(this::rescue, "rescue-nothing", ExitCode.FAILED);
        nights.backUp(0);
        assertThat(nights.repository().oldVersions().hideRepository()).isFalse();
        delete("snapshots/");
        assertThat(nights.repository().oldVersions().hideRepository()).isTrue();
        fails(
                () -> new RescueRepository(nights.cluster())
                        .run(
                                new RescueRepository.Request(url() + "/new", Optional.empty()),
                                RescueRepository.Listener.NONE),
                "rescue-to-itself",
                ExitCode.USAGE);
        assertThat(folder.resolve("rescued")).doesNotExist();
    }
}
