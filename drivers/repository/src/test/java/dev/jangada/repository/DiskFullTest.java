package dev.jangada.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.play.FileTree;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.play.Restic;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.write.WrittenSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real file system that is full at any byte. */
@Tag("release")
@Tag("repository")
@Tag("lab")
@Tag("root")
class DiskFullTest {

    private static final int ROOM = 24 << 20;
    private static final int PAGE = 4096;

    @TempDir
    private Path directory;

    private Path disk;
    private Path place;
    private Path tree;
    private Id saved;

    @BeforeEach
    void mount() throws Exception {
        disk = Files.createDirectory(directory.resolve("disk"));
        run("mount", "-t", "tmpfs", "-o", "size=" + ROOM, "tmpfs", disk.toString());
        place = disk.resolve("repository");
        tree = Files.createDirectory(directory.resolve("tree"));
        FileTree.make(tree, new Random(1), 30, 200_000);
        for (int i = 0; i < 15; i++) {
            Files.write(tree.resolve("noise" + i), FileTree.noise(new Random(i), 100_000));
        }
        try (Repository repository = Repository.init(new LocalBackend(place), Play.passphrase(), options())
                .repository()) {
            saved = Play.save(repository, tree).id();
        }
    }

    @AfterEach
    void unmount() throws Exception {
        run("umount", "-l", disk.toString());
    }

    private static RepositoryOptions options() {
        return Play.options().withWriting(KilledProgram.SMALL);
    }

    private Repository open() {
        return Repository.open(new LocalBackend(place), Play.passphrase(), options());
    }

    /** Leaves so much room and no more. */
    private void leave(long bytes) throws Exception {
        var store = Files.getFileStore(disk);
        long used = store.getTotalSpace() - store.getUnallocatedSpace();
        run("mount", "-o", "remount,size=" + (used + bytes / PAGE * PAGE), disk.toString());
    }

    private void leaveMuch() throws Exception {
        run("mount", "-o", "remount,size=" + ROOM, disk.toString());
    }

    private void mustBeSound(String as) {
        try (Repository repository = Play.open(place)) {
            assertThat(repository.locks().list()).as(as).isEmpty();
            assertThat(repository.check(PackSelection.all()).isIntact()).as(as).isTrue();
            assertThat(repository.snapshots().all()).as(as).containsKey(saved);
        }
        Restic.on(place, Play.PASSPHRASE).mustCheckClean();
    }

    @Test
    void theNestedRepositoryLeavesRoomForTheOuterOne() throws Exception {
        Path large = Files.createDirectory(directory.resolve("large"));
        Files.write(large.resolve("noise"), FileTree.noise(new Random(99), ROOM));
        Files.write(tree.resolve("more"), FileTree.noise(new Random(98), 200_000));
        try (Repository repository = open()) {
            assertThatThrownBy(() -> Play.save(repository.createNested(), large))
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("nested-disk-full"));

            saved = Play.save(repository, tree).id();
        }
        mustBeSound("after the nested repository was full");
    }

    @Test
    void aMigrationThatWouldFillItIsRefused() throws Exception {
        Path large = Files.createDirectory(directory.resolve("large"));
        Files.write(large.resolve("noise"), FileTree.noise(new Random(99), (int)
                (Files.getFileStore(place).getUsableSpace() * 6 / 10)));
        try (Repository repository = open()) {
            Play.save(repository.createNested(), large);

            assertThatThrownBy(
                            () -> repository.nestedRepository().keyMigration().plan())
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("migration-no-space"));
        }
    }

    @Test
    void aWriterAndAPruneThatFindItFull() throws Exception {
        long seed = Long.getLong("jangada.seed", 1);
        var random = new Random(seed);
        int full = 0;
        for (int round = 0; round < 12; round++) {
            String as = "seed " + seed + ", round " + round;
            for (int i = 0; i < 8; i++) {
                Files.write(tree.resolve("noise" + i), FileTree.noise(random, 100_000));
            }
            // From no room at all to enough.
            leave(random.nextInt(round % 3 == 0 ? 60_000 : 1_300_000));
            full += fills(repository -> Play.save(repository, tree), as);
            leaveMuch();
            mustBeSound(as);
            WrittenSnapshot written;
            try (Repository repository = open()) {
                written = Play.save(repository, tree);
                repository.forget(List.of(saved));
                saved = written.id();
            }
            leave(random.nextInt(round % 3 == 0 ? 60_000 : 600_000));
            full += fills(repository -> repository.prune(new PruneOptions(0, 90_000), plan -> true), as);
            leaveMuch();
            mustBeSound(as);
            try (Repository repository = open()) {
                repository.prune(new PruneOptions(0, 0), plan -> true);
            }
        }
        assertThat(full).as("seed %d: it was full", seed).isGreaterThan(4);
    }

    /** Another program has filled the disk, to the last byte or so that a lock still fits, but no index. */
    @ParameterizedTest
    @CsvSource({"true, 0", "true, 1", "false, 0"})
    void withNoByteFreeRoomCanBeMade(boolean reserved, int pages) throws Exception {
        Id newer = saveWithNewNoise(100);
        if (!reserved) {
            // As a version that set nothing aside has left it.
            Files.delete(place.resolve("locks/reserve"));
        }
        leave((long) pages * PAGE);
        try (Repository repository = open()) {
            assertThat(repository.check(PackSelection.all()).isIntact()).isTrue();
            repository.forget(List.of(saved));
            if (!reserved) {
                // For the new index: what a snapshot took is enough for the lock only.
                leave(10 * PAGE);
            }
            // Packs of which a part is needed would have to be written anew, which there is no room for.
            var result = repository.prune(new PruneOptions(0, 0), plan -> true).orElseThrow();
            assertThat(result.removedPacks()).isPositive();
            assertThat(result.freedBytes()).isGreaterThan(100_000);
        }
        saved = newer;
        mustBeSound("reserved " + reserved);
    }

    /** What a backup has left that found the disk full goes without a new index, which there is no room for. */
    @Test
    void anUnfinishedBackupMakesRoomForTheIndex() throws Exception {
        Id kept = saveWithNewNoise(100);
        Id unfinished = saveWithNewNoise(200);
        try (Repository repository = open()) {
            // The first index names packs that stay and others that go, so that a new one has to be written.
            repository.forget(List.of(saved, unfinished));
            Files.delete(place.resolve("locks/reserve"));
            leave(PAGE);
            var result = repository
                    .prune(PruneOptions.UNUSED_PACKS_ONLY, plan -> true)
                    .orElseThrow();
            assertThat(result.removedPacks()).isPositive();
            assertThat(result.freedBytes()).isGreaterThan(100_000);
        }
        saved = kept;
        mustBeSound("unfinished");
    }

    private Id saveWithNewNoise(int seed) throws IOException {
        for (int i = 0; i < 8; i++) {
            Files.write(tree.resolve("noise" + i), FileTree.noise(new Random(seed + i), 100_000));
        }
        try (Repository repository = open()) {
            return Play.save(repository, tree).id();
        }
    }

    /** Whether there was no room; then it is said in one sentence. */
    private int fills(Work work, String as) throws IOException {
        try (Repository repository = open()) {
            work.on(repository);
            return 0;
        } catch (Problem problem) {
            assertThat(problem.exitCode()).as(as).isEqualTo(ExitCode.FAILED);
            assertThat(problem).as(as).hasMessageStartingWith("There is no free space left");
            return 1;
        }
    }

    private static void run(String... words) throws Exception {
        assertThat(new ProcessBuilder(words).inheritIO().start().waitFor()).isZero();
    }

    /** What needs room. */
    private interface Work {
        Object on(Repository repository) throws IOException;
    }
}
