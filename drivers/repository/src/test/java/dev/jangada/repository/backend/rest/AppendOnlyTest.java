package dev.jangada.repository.backend.rest;

import static dev.jangada.repository.play.Scenario.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.Standalone;
import dev.jangada.lab.StorageServer;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.SharedBackends;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.backend.RetryPolicy;
import dev.jangada.repository.backend.TransientException;
import dev.jangada.repository.documents.StatusFile;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.play.FakeBadLine;
import dev.jangada.repository.play.FileTree;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.play.Restic;
import dev.jangada.repository.play.Scenario;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.write.WrittenSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
@Tag("storage")
@Standalone
class AppendOnlyTest {

    @TempDir
    private Path folder;

    private Path place;
    private StorageServer server;

    @BeforeEach
    void start() throws IOException {
        place = Files.createDirectories(folder.resolve("served/r"));
        server = StorageServer.rest(folder.resolve("served"), "--append-only");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static RepositoryLocation location(String endpoint) {
        return RepositoryLocation.parse("rest:" + endpoint + "/r");
    }

    @Test
    void jobsNeedNoPermissionToDeleteInANewRepository() throws IOException {
        RepositoryLocation location = location(server.endpoint());
        try (Repository repository = Scenario.init(location);
                Repository job = Repository.openNested(
                        location, repository.nestedRepository().access(), Play.options())) {
            WrittenSnapshot written = Play.save(job, Scenario.tree(folder, 1));

            assertThat(repository.createNested().snapshots().all()).containsOnlyKeys(written.id());
            assertThat(repository.nestedRepository().problems()).isEmpty();
        }
    }

    @Test
    void whatTheServerHasLostCanBePutBackOrAcceptedWithoutDeletingAnything() throws IOException {
        RepositoryLocation location = location(server.endpoint());
        try (Repository repository = Scenario.init(location)) {
            Id first = Play.save(repository, Scenario.tree(folder, 1)).id();
            Id second = Play.save(repository, Scenario.tree(folder, 2)).id();
            Files.delete(place.resolve("snapshots/" + first));
            Files.delete(place.resolve("snapshots/" + second));

            assertThat(repository.putBack(Set.of(first))).containsExactly(first);
            assertThat(repository.acceptLosses().vanished()).containsOnlyKeys(second);
        }
        try (Repository repository = Scenario.open(location)) {
            assertThat(repository.record().requireComplete())
                    .hasSize(1)
                    .isEqualTo(repository.record().recorded());
        }
    }

    /** A repeated upload is refused, and must be recognized as stored. */
    @Test
    void backupsSurviveLostAnswersAndOnlyTheServerRemovesThem() throws IOException {
        Set<String> asked = ConcurrentHashMap.newKeySet();
        WrittenSnapshot first;
        try (var line = FakeBadLine.before(
                        server.endpoint(),
                        (method, path) -> method.equals("POST") && asked.add(path)
                                ? FakeBadLine.Fault.LOSE_ANSWER
                                : FakeBadLine.Fault.NONE);
                Repository repository = Scenario.init(location(line.endpoint()))) {
            first = Play.save(repository, Scenario.tree(folder, 1));
            Play.save(repository, Scenario.tree(folder, 2));
            Play.save(repository.createNested(), folder.resolve("tree"));
            for (int night = 1; night <= 5; night++) {
                repository.status().save("cluster.json", "" + night);
                assertThat(repository.status().load("cluster.json")).contains("" + night);
            }
            assertThat(line.spoiled()).isGreaterThan(30);

            assertThatThrownBy(() -> repository.forget(List.of(first.id()))).satisfies(problem("rest-append-only"));
            assertThatThrownBy(() -> repository.prune(PruneOptions.DEFAULT, _ -> true))
                    .satisfies(problem("rest-append-only"));
            assertThatThrownBy(
                            () -> repository.nestedRepository().keyMigration().plan())
                    .satisfies(problem("migration-may-not-delete"));
            assertThat(place.resolve("volume-data")).doesNotExist();
            assertThat(repository.locks().list()).isEmpty();
        }
        try (var fleet = new SharedBackends()) {
            assertThat(fleet.loadStatus(location(server.endpoint()), "cluster.json", RetryPolicy.DEFAULT))
                    .map(StatusFile::content)
                    .contains("5");
        }
        assertThat(place.resolve("status/locks").toFile().list())
                .as("one version of it, and of the documents of the two records")
                .hasSize(3);

        try (Repository onServer = Play.open(place)) {
            onServer.forget(List.of(first.id()));
            Scenario.migrate(onServer);
            assertThat(onServer.prune(new PruneOptions(0, 0), _ -> true)
                            .orElseThrow()
                            .removedPacks())
                    .isPositive();
        }
        Scenario.readWithRestic(new Restic(location(server.endpoint()).toString(), Play.PASSPHRASE, Map.of()), folder);
    }

    @Test
    void aRefusedUploadOnlyCountsIfTheSameBytesAreStored() throws IOException {
        byte[] content = FileTree.noise(new Random(1), 3_000_000);
        Handle pack = Handle.of(FileKind.PACK, Id.of(content).toString());
        try (Backend backend = location(server.endpoint()).connect()) {
            backend.save(pack, Payload.of(content));
            backend.save(pack, Payload.of(content));

            Files.write(place.resolve(pack.path()), Arrays.copyOf(content, 1000));
            assertThatThrownBy(() -> backend.save(pack, Payload.of(content))).isInstanceOf(TransientException.class);

            Files.writeString(place.resolve(pack.path()), "other");
            assertThatThrownBy(() -> backend.save(pack, Payload.of(content))).satisfies(problem("rest-append-only"));
        }
    }
}
