package dev.jangada.repository.play;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.concurrent.Backoff;
import dev.jangada.problem.Problem;
import dev.jangada.repository.KeyMigration;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.RetryPolicy;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.write.WriteSettings;
import dev.jangada.repository.write.WrittenSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** What is tried on every kind of server. */
public final class Scenario {

    /** Small packs, and more attempts than a bad line needs. A retry must not overtake the request that it repeats. */
    public static final RepositoryOptions PATIENT = Play.options()
            .withRetryPolicy(RetryPolicy.silent(Backoff.doubling(Duration.ofMillis(50), Duration.ofMillis(200))
                    .withRetries(30)))
            .withWriting(new WriteSettings(100_000, 4, Duration.ofSeconds(30), 2, 1 << 20, 2));

    private Scenario() {}

    /** Matches a problem by its code. */
    public static Consumer<Throwable> problem(String code) {
        return thrown -> assertThat(thrown)
                .isInstanceOfSatisfying(
                        Problem.class,
                        problem -> assertThat(problem.code())
                                .as(problem.getMessage())
                                .isEqualTo(code));
    }

    public static Repository init(RepositoryLocation location) {
        return Repository.init(location.connect(), Play.passphrase(), PATIENT).repository();
    }

    public static Repository open(RepositoryLocation location) {
        return Repository.open(location.connect(), Play.passphrase(), PATIENT);
    }

    /** Fills a directory with files, of which a seed changes half. */
    public static Path tree(Path folder, int seed) throws IOException {
        Path tree = Files.createDirectories(folder.resolve("tree"));
        for (int i = 0; i < 16; i++) {
            Files.write(
                    tree.resolve("noise" + i), FileTree.noise(new Random(i % 2 == 0 ? i : 100L * seed + i), 60_000));
        }
        return tree;
    }

    /** Creates a repository, backs up twice and into the nested one, forgets and prunes; then reads the backup that is left, and migrates the nested one. */
    public static void backUpAndPrune(RepositoryLocation location, Path folder) throws IOException {
        try (Repository repository = init(location)) {
            WrittenSnapshot first = Play.save(repository, tree(folder, 1));
            WrittenSnapshot second = Play.save(repository, tree(folder, 2));
            Play.save(repository.createNested(), folder.resolve("tree"));
            repository.status().save("cluster.json", "{}");
            repository.forget(List.of(first.id()));
            assertThat(repository
                            .prune(new PruneOptions(0, 0), _ -> true)
                            .orElseThrow()
                            .removedPacks())
                    .isPositive();

            Path read = Files.createDirectory(folder.resolve("read"));
            FileTree.read(repository.tree(second.snapshot().tree()), read);
            assertThat(FileTree.contents(read)).isEqualTo(FileTree.contents(folder.resolve("tree")));
            assertThat(repository.status().load("cluster.json")).contains("{}");
            migrate(repository);
            assertThat(repository.locks().list()).isEmpty();
        }
    }

    /** Gives the nested repository a key of its own. */
    public static void migrate(Repository repository) {
        KeyMigration migration = repository.nestedRepository().keyMigration();
        assertThat(migration.plan().snapshots()).isOne();
        migration.move(KeyMigration.Listener.NONE);
        migration.deleteOld();
        assertThat(repository.nestedRepository().problems()).isEmpty();
    }

    /** restic finds a repository and its nested one intact, and restores the files of {@link #backUpAndPrune}. */
    public static void readWithRestic(Restic restic, Path folder) throws IOException {
        restic.mustCheckClean();
        new Restic(restic.repository() + "/volume-data", restic.passphrase(), restic.environment(), restic.options())
                .mustCheckClean();
        Path restored = folder.resolve("restored");
        restic.must("restore", "latest", "--target", restored.toString());
        assertThat(FileTree.contents(restored)).isEqualTo(FileTree.contents(folder.resolve("tree")));
    }
}
