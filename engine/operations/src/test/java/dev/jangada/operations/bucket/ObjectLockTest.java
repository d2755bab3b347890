package dev.jangada.operations.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.protection.LockRecord;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Wait;
import dev.jangada.operations.repository.ProtectRepository;
import dev.jangada.operations.repository.PruneRepository;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileHistory;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.FileVersion;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.Versions;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.prune.PruneResult;
import dev.jangada.repository.versions.OldVersionSpace;
import dev.jangada.repository.versions.Renewal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Object locks and old versions on a real server. */
@Tag("release")
@Tag("storage")
@Tag("lab")
class ObjectLockTest extends OnServer implements VersionsContract {

    private static final String PROTECTED = "repository: {protectFor: 30d}\n";
    private static final Set<FileKind> UNLOCKED = Set.of(FileKind.LOCK, FileKind.STATUS, FileKind.RECENT);

    @Override
    public Backend bucket() {
        return connect(url());
    }

    @Override
    public void pass(Instant time) {
        Wait.until(
                Duration.ofSeconds(10), () -> Instant.now().isAfter(time), () -> new LabException("the clock stands"));
    }

    /** The days that are left of the locks of all existing data files. */
    private Set<Long> daysLeft() {
        try (Backend outer = bucket()) {
            Instant now = outer.now().minusSeconds(600);
            return Stream.of(outer, outer.nested(Handle.NESTED_DIRECTORY), outer.nested(Handle.OWN_KEY_DIRECTORY))
                    .map(part -> part.versions().orElseThrow())
                    .flatMap(versions -> Stream.of(FileKind.values())
                            .filter(kind -> !UNLOCKED.contains(kind))
                            .flatMap(versions::files)
                            .filter(file -> file.deleted().isEmpty())
                            .map(file -> versions.lockOf(file.contents().getFirst())))
                    .map(lock -> lock.map(found ->
                                    Duration.between(now, found.until()).toDays())
                            .orElse(0L))
                    .collect(Collectors.toSet());
        }
    }

    @Test
    void oldFilesAreLockedAndRenewedByTheirOriginalVersions() {
        try (var nights = new StoredNights(folder, "", url())) {
            nights.backUpWith(0, "data");
            assertThat(daysLeft()).containsExactly(0L);
            try (Repository repository = nights.withSettings("repository: {protectFor: 2d}")
                    .repository()
                    .open()) {
                Renewal first = new ProtectRepository(repository).run(false);
                assertThat(daysLeft()).containsExactly(4L);
                assertThat(first.renewed()).isEqualTo(first.files()).isPositive();
                Renewal second = new ProtectRepository(repository).run(false);
                assertThat(second.renewed()).isZero();
                assertThat(second.until()).isEqualTo(first.until());
            }
            String overwritten = objects("data/").getFirst();
            server.put(BUCKET, overwritten, new byte[200]);
            delete("volumes/data/");

            try (Repository repository =
                    nights.withSettings(PROTECTED).repository().open()) {
                var protect = new ProtectRepository(repository);
                Renewal renewal = protect.run(false);

                assertThat(daysLeft()).containsExactly(37L);
                assertThat(renewal.hidden()).isEqualTo(3);
                assertThat(protect.loss(renewal).map(Problem::code)).contains("rescue-needed");
            }
            try (Backend bucket = bucket()) {
                Versions outer = bucket.versions().orElseThrow();
                Versions volumes =
                        bucket.nested(Handle.NESTED_DIRECTORY).versions().orElseThrow();
                assertThat(outer.files(FileKind.PACK)
                                .filter(FileHistory::hasHiddenContent)
                                .map(file -> outer.lockOf(file.latest())))
                        .containsExactly(Optional.empty());
                assertThat(volumes.files(FileKind.PACK)
                                .map(file -> volumes.lockOf(file.contents().getFirst())
                                        .orElseThrow()
                                        .until()))
                        .hasSize(2)
                        .allMatch(Instant.now().plus(Duration.ofDays(36))::isBefore);
            }
        }
    }

    @Test
    void aMigrationLocksWhatItWritesAndAPruneCountsWhatItHasDeleted() {
        try (var nights = new StoredNights(folder, PROTECTED, url())) {
            nights.backUpWith(0, "data");
            long oldBytes = nights.repository().nested().orElseThrow().packBytes();

            assertThat(nights.migrate()).isEmpty();

            assertThat(objects("volumes/data/")).isEmpty();
            assertThat(daysLeft()).containsExactly(37L);
            assertThat(new ProtectRepository(nights.repository()).run(true).hidden())
                    .isZero();
            assertThat(new PruneRepository(nights.cluster(), nights.repository())
                            .run(PruneOptions.DEFAULT, PruneRepository.Listener.ALL)
                            .volumes()
                            .orElseThrow()
                            .oldVersions()
                            .orElseThrow()
                            .remainingBytes()
                            .orElseThrow())
                    .isGreaterThan(oldBytes);
        }
    }

    @Test
    void aPruneLocksWhatItWritesAndFreesNothingYet() {
        try (var nights = new StoredNights(folder, PROTECTED, url())) {
            Backup old = nights.backUp(0);
            IntStream.rangeClosed(1, 5).forEach(nights::backUp);
            var _ = nights.repository().forget(List.of(old.id()));
            IntStream.rangeClosed(6, 7).forEach(nights::backUp);

            PruneResult result = new PruneRepository(nights.cluster(), nights.repository())
                    .run(PruneOptions.DEFAULT, PruneRepository.Listener.ALL)
                    .outer()
                    .orElseThrow();

            assertThat(result.repackedPacks()).isPositive();
            assertThat(result.freedBytes()).isZero();
            assertThat(result.warnings()).isEmpty();
            OldVersionSpace space = result.oldVersions().orElseThrow();
            assertThat(space.keptFor()).contains(Duration.ofDays(37));
            assertThat(space.remainingBytes())
                    .hasValue(versions().stream()
                            .filter(version -> !version.isLatest())
                            .mapToLong(FileVersion::size)
                            .sum());
            assertThat(daysLeft()).containsExactly(37L);
        }
    }

    @Test
    void withoutAPeriodNoVersionIsDeletedAndTheGrowthIsReported() {
        try (var nights = new StoredNights(folder, "", url())) {
            Backup old = nights.backUp(0);
            nights.backUp(1);
            var _ = nights.repository().forget(List.of(old.id()));
            List<String> before = versions().stream().map(FileVersion::id).toList();

            PruneRepository.Result result = new PruneRepository(nights.cluster(), nights.repository())
                    .run(PruneOptions.DEFAULT, PruneRepository.Listener.ALL);

            assertThat(result.freedBytes()).isZero();
            assertThat(result.warnings()).extracting(Problem::code).containsExactly("old-versions-stay");
            assertThat(versions()).extracting(FileVersion::id).containsAll(before);
        }
    }

    @Test
    void aBucketWithoutObjectLockIsRefusedButStillGetsItsBackups() {
        server.createBucket("plain");
        assertThatThrownBy(() -> new StoredNights(folder, PROTECTED, url("plain")).close())
                .hasMessageContaining("--object-lock-enabled-for-bucket --endpoint-url " + server.endpoint());
        assertThat(server.objects("plain", prefix)).isEmpty();

        try (var nights = new StoredNights(folder, "", url("plain"));
                Repository repository =
                        nights.withSettings(PROTECTED).repository().open()) {
            Backup old = nights.backUp(0);
            var _ = repository.keys().add("another".toCharArray());
            assertThat(repository.keys().list()).hasSize(2);
            assertThatThrownBy(() -> new ProtectRepository(repository).run(false))
                    .hasMessageContaining("has no object lock");
            assertThat(LockRecord.read(repository))
                    .isEqualTo(new LockRecord(Optional.empty(), Optional.of("no-object-lock")));

            var _ = repository.forget(List.of(old.id()));
            assertThat(new PruneRepository(nights.cluster(), repository)
                            .run(PruneOptions.DEFAULT, PruneRepository.Listener.ALL)
                            .freedBytes())
                    .isPositive();
        }
    }
}
