package dev.jangada.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FaultyBackend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.lock.LockTiming;
import dev.jangada.repository.lock.Locks;
import dev.jangada.repository.play.FileTree;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.play.Restic;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.write.WrittenSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Volume data gets a key of its own, and whatever interrupts that, every snapshot can be read. */
@Tag("gate")
@Tag("repository")
class KeyMigrationTest {

    private static final NodeAttributes PLAIN = NodeAttributes.of(0600, Instant.EPOCH);

    @TempDir
    Path folder;

    private Path place;

    /** The seed of the file in each snapshot, by the snapshot's first ID. */
    private final Map<Id, Integer> stored = new HashMap<>();

    @BeforeEach
    void storeWithTheSharedKey() {
        place = folder.resolve("repository");
        try (Repository outer = Play.init(place)) {
            store(outer.createNested(), 1);
            store(outer.createNested(), 2);
        }
    }

    private static byte[] content(int seed) {
        return FileTree.noise(new Random(seed), 120_000);
    }

    private Id store(Repository volumes, int seed) {
        try (var writer = volumes.write()) {
            writer.root().file("file", PLAIN, content(seed));
            Id id = writer.finish(Play.snapshot("x")).id();
            stored.put(id, seed);
            return id;
        }
    }

    private Repository open(FaultyBackend.Before before) {
        return Repository.open(
                new FaultyBackend(new LocalBackend(place), before),
                Play.passphrase(),
                Play.options()
                        .withWriting(KilledProgram.SMALL)
                        .withLocks(new LockTiming(Duration.ofMinutes(5), Duration.ofMinutes(30), Duration.ZERO)));
    }

    private Repository open() {
        return open((_, _) -> {});
    }

    static void migrate(Repository outer, KeyMigration.Listener listener) {
        KeyMigration migration = outer.nestedRepository().keyMigration();
        var _ = migration.plan();
        migration.move(listener);
        migration.deleteOld();
    }

    private void migrate() {
        try (Repository outer = open()) {
            migrate(outer, KeyMigration.Listener.NONE);
        }
    }

    private List<Path> files(String directory) throws IOException {
        if (Files.notExists(place.resolve(directory))) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(place.resolve(directory))) {
            return all.filter(file -> Handle.isName(file.getFileName().toString()))
                    .sorted()
                    .toList();
        }
    }

    private void mustHaveEverything() {
        try (Repository outer = open()) {
            Repository volumes = outer.nested().orElseThrow();
            var originals = new ArrayList<Id>();
            volumes.snapshots().all().forEach((id, snapshot) -> {
                Id original = snapshot.original().orElse(id);
                originals.add(original);
                assertThat(stored).containsKey(original);
                assertThat(volumes.tree(snapshot.tree()).read("file"))
                        .hasBinaryContent(content(stored.getOrDefault(original, 0)));
            });
            assertThat(originals).containsExactlyInAnyOrderElementsOf(stored.keySet());
        }
    }

    private void mustBeMigrated() throws IOException {
        mustHaveEverything();
        try (Repository outer = open()) {
            assertThat(outer.nestedRepository().hasSharedKey()).isFalse();
            assertThat(outer.nestedRepository().hasOwnKey()).isTrue();
            assertThat(outer.nestedRepository().problems()).isEmpty();
            assertThat(outer.nested().orElseThrow().check(PackSelection.all()).isHealed())
                    .isTrue();
        }
        assertThat(files("volumes"))
                .as("only the notice")
                .hasSize(2)
                .allSatisfy(file -> assertThat(file).content().contains("newer Jangada"));
    }

    private static void flipBit(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[20] ^= 1;
        Files.write(file, bytes);
    }

    /** As {@code repository unlock --all} does, which reaches the directory that counts. The other's locks grow old. */
    private void unlock() throws IOException {
        try (Repository outer = open()) {
            outer.nested().orElseThrow().locks().unlock(true);
        }
        for (Path lock : files("volumes/locks")) {
            Files.setLastModifiedTime(lock, FileTime.from(Instant.now().minus(Duration.ofHours(1))));
        }
    }

    @Test
    @Tag("lab")
    @Tag("release")
    void resticReadsTheResultAndNothingIsStoredAgain() throws IOException {
        var copied = new LongAdder();
        try (Repository outer = open()) {
            KeyMigration.Plan plan = outer.nestedRepository().keyMigration().plan();
            assertThat(place.resolve("volume-data")).doesNotExist();
            migrate(outer, new KeyMigration.Listener() {
                @Override
                public void copied(long bytes) {
                    copied.add(bytes);
                }
            });
            assertThat(copied.sum()).isBetween(240_000L, plan.bytesToCopy());

            try (Repository job = Repository.openNested(
                            new LocalBackend(place), outer.nestedRepository().access(), Play.options());
                    var writer = job.write()) {
                writer.root().file("file", PLAIN, content(1));
                WrittenSnapshot again = writer.finish(Play.snapshot("x"));
                assertThat(again.newBytes()).isZero();
                stored.put(again.id(), 1);
            }
        }
        mustBeMigrated();
        Restic.on(place.resolve("volume-data"), Play.PASSPHRASE).mustCheckClean();
    }

    @Test
    void aMigrationThatDiesAtSomeSteps() throws IOException {
        dieAtSteps(9);
    }

    @Test
    @Tag("nightly")
    void aMigrationThatDiesAtAnyStep() throws IOException {
        dieAtSteps(1);
    }

    private void dieAtSteps(int every) throws IOException {
        Path before = Files.move(place, folder.resolve("before"));
        var switched = new HashSet<Boolean>();
        boolean hasEnded = false;
        for (int step = 1; !hasEnded; step += every) {
            place = folder.resolve("step" + step);
            CrashTest.copy(before, place);
            try (Repository outer = open(CrashTest.dyingAt(step))) {
                migrate(outer, KeyMigration.Listener.NONE);
                hasEnded = true;
            } catch (CrashTest.Death e) {
                mustHaveEverything();
                unlock();
                try (Repository outer = open()) {
                    switched.add(outer.nestedRepository().hasOwnKey());
                    assertThat(outer.nestedRepository().hasSharedKey())
                            .isNotEqualTo(outer.nestedRepository().hasOwnKey());
                    Id meanwhile = store(outer.createNested(), 3);
                    migrate();
                    mustBeMigrated();
                    stored.remove(meanwhile);
                }
            }
        }
        assertThat(switched).containsExactlyInAnyOrder(false, true);
    }

    @Test
    void anotherAttemptCopiesOnlyTheRestAndBringsNothingBack() throws IOException {
        try (Repository outer = open();
                var _ = outer.nested().orElseThrow().locks().lockShared()) {
            assertThatThrownBy(this::migrate)
                    .isInstanceOfSatisfying(
                            Problem.class,
                            problem -> assertThat(Locks.isInUse(problem)).isTrue());
        }
        List<Path> packs = files("volume-data/data");
        try (Repository outer = open()) {
            Id forgotten = stored.keySet().iterator().next();
            outer.nested().orElseThrow().forget(List.of(forgotten));
            stored.remove(forgotten);
        }
        migrate();

        mustBeMigrated();
        assertThat(files("volume-data/data")).isNotEmpty().isEqualTo(packs);
    }

    @Test
    void aBackupCanRunMeanwhileButAPruneCannot() throws IOException {
        var once = new AtomicBoolean();
        try (Repository outer = open();
                Repository other = open()) {
            Repository old = other.createNested();
            migrate(outer, new KeyMigration.Listener() {
                @Override
                public void verified(long bytes, long allBytes) {
                    if (!once.getAndSet(true)) {
                        store(old, 3);
                        assertThatThrownBy(() -> old.prune(PruneOptions.DEFAULT, _ -> true))
                                .isInstanceOfSatisfying(
                                        Problem.class,
                                        problem -> assertThat(Locks.isInUse(problem))
                                                .isTrue());
                    }
                }
            });

            assertThatThrownBy(() -> store(old, 4)).hasMessageContaining("was moved");
            store(other.createNested(), 4);
        }
        assertThat(stored).hasSize(4);
        mustBeMigrated();
    }

    @Test
    void aProcessThatRunsForLongFollowsTheData() {
        var ahead = new AtomicLong();
        Clock clock = ((InstantSource) () -> Instant.now().plusSeconds(ahead.get())).withZone(ZoneOffset.UTC);
        try (Repository server = Repository.open(
                new LocalBackend(place), Play.passphrase(), Play.options().withClock(clock))) {
            assertThat(server.nestedRepository().hasOwnKey()).isFalse();
            migrate();
            ahead.set(60);

            assertThatThrownBy(server::nested).hasMessageContaining("was moved");
            assertThat(server.nested().orElseThrow().snapshots().all()).hasSize(2);
        }
    }

    @Test
    void damagedDataStopsItBeforeAnythingIsDeleted() throws IOException {
        List<Path> before = files("volumes");
        flipBit(files("volumes/data").getFirst());

        assertThatThrownBy(this::migrate)
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo("migration-damaged"));

        assertThat(files("volumes")).isEqualTo(before);
        try (Repository outer = open()) {
            assertThat(outer.nestedRepository().hasSharedKey()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "index", "snapshots"})
    void whatAnEarlierAttemptHasLeftDamagedIsWrittenAgain(String directory) throws IOException {
        try (Repository outer = open();
                var _ = outer.nested().orElseThrow().locks().lockShared()) {
            assertThatThrownBy(this::migrate).isInstanceOf(Problem.class);
        }
        for (Path file : files("volume-data/" + directory)) {
            flipBit(file);
        }
        migrate();

        mustBeMigrated();
    }

    @Test
    void aStorageThatDamagesWhatItGetsLosesNothing() {
        try (Repository outer = open((what, handle) -> {
            Path file = place.resolve("volume-data").resolve(handle.path());
            if (what.equals("saved") && handle.kind() == FileKind.PACK) {
                assertThatCode(() -> flipBit(file)).doesNotThrowAnyException();
            }
        })) {
            assertThatThrownBy(() -> migrate(outer, KeyMigration.Listener.NONE))
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("migration-unverified"));
        }
        mustHaveEverything();
    }

    @Test
    void whatAnOlderVersionHasStoredAfterRemovingTheLockIsMovedToo() throws IOException {
        migrate();
        try (Repository outer = open()) {
            Repository old = outer.below(SharedKeyStorage.in(
                    new LocalBackend(place), UnlockedRepository.unlock(new LocalBackend(place), Play.passphrase())));
            old.locks().unlock(true);
            store(old, 3);
            assertThat(outer.nestedRepository().problems())
                    .extracting(Problem::code)
                    .containsExactly("nested-left-behind");
            try (var _ = old.locks().lockShared()) {
                assertThatThrownBy(this::migrate).hasMessageContaining("older version");
            }
        }
        migrate();

        mustBeMigrated();
    }

    @Test
    void aPassphraseThatIsRemovedDuringTheMigrationOpensNothing() throws IOException {
        Id removed;
        try (Repository outer = open()) {
            removed = outer.keys().add("leaked".toCharArray());
            outer.nestedRepository().keyMigration().move(KeyMigration.Listener.NONE);
            outer.keys().remove(removed.brief());
        }
        assertThat(files("")).noneMatch(file -> file.endsWith(removed.toString()));
    }
}
