package dev.jangada.repository;

import static dev.jangada.repository.play.Scenario.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.jangada.concurrent.Workers;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.SftpHost;
import dev.jangada.lab.StorageServer;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.play.Scenario;
import dev.jangada.repository.prune.PruneOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers whose disk is full. */
@Tag("release")
@Tag("storage")
@Tag("lab")
@Tag("root")
class RemoteDiskFullTest {

    private static final int ROOM = 24 << 20;

    @TempDir
    private Path folder;

    private Path disk;
    private Path place;

    @BeforeEach
    void mount() throws IOException {
        disk = Files.createDirectory(folder.resolve("disk"));
        place = disk.resolve("r");
        run("mount", "-t", "tmpfs", "-o", "size=" + ROOM, "tmpfs", disk.toString());
    }

    @AfterEach
    void unmount() {
        run("umount", "-l", disk.toString());
    }

    private static void run(String... words) {
        var _ = CommandResult.of(List.of(words), new byte[0]).orFail();
    }

    private void leave(long bytes) throws IOException {
        var store = Files.getFileStore(disk);
        run(
                "mount",
                "-o",
                "remount,size=" + (store.getTotalSpace() - store.getUnallocatedSpace() + bytes),
                disk.toString());
    }

    private static RepositoryLocation location(String url, Map<String, String> environment) {
        return RepositoryLocation.parse(
                url, StorageOptions.NONE.withUser(environment, StorageOptions.NONE.sshPrompt()));
    }

    /** Backs up twice, and fails to back up a third time; returns the failure. */
    private Throwable fill(Repository repository) throws IOException {
        Play.save(repository, Scenario.tree(folder, 1));
        Play.save(repository, Scenario.tree(folder, 2));
        leave(200_000);
        return catchThrowable(() -> Play.save(repository, Scenario.tree(folder, 3)));
    }

    private void mustBeIntact(int snapshots) throws IOException {
        leave(ROOM);
        try (Repository repository = Play.open(place)) {
            assertThat(repository.locks().list()).isEmpty();
            assertThat(repository.check(PackSelection.all()).isIntact()).isTrue();
            assertThat(repository.snapshots().all()).hasSize(snapshots);
        }
    }

    @Test
    void sftpSaysSoAndCanPruneWithNoByteFree() throws IOException {
        try (SftpHost nas = SftpHost.start();
                Repository repository = Scenario.init(
                        location(nas.url(place), Map.of("HOME", nas.home().toString())))) {
            assertThat(fill(repository)).satisfies(problem("disk-full"));

            leave(0);
            repository.forget(
                    List.of(repository.snapshots().all().keySet().iterator().next()));
            assertThat(repository
                            .prune(new PruneOptions(0, 0), _ -> true)
                            .orElseThrow()
                            .freedBytes())
                    .isGreaterThan(100_000);

            leave(1 << 20);
            assertThatThrownBy(() -> Play.save(repository.createNested(), Scenario.tree(folder, 4)))
                    .satisfies(problem("nested-disk-full"));
        }
        mustBeIntact(1);
    }

    /** Each of the packs fits, and so do all of them, but only with the space of the outer repository. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nestedPacksThatAreWrittenTogetherLeaveRoomForTheOuterRepository(boolean isSftp) throws IOException {
        int packs = 8;
        Payload content = Payload.of(new byte[(ROOM - ROOM / 40) / packs]);
        var refusals = new ConcurrentLinkedQueue<Problem>();
        Files.createDirectories(place);
        try (SftpHost nas = SftpHost.start();
                Backend outer = location(
                                isSftp ? nas.url(place) : place.toString(),
                                Map.of("HOME", nas.home().toString()))
                        .connect()) {
            Backend nested = outer.nested(Handle.OWN_KEY_DIRECTORY);
            var _ = outer.create(Handle.CONFIG, Payload.of(new byte[1]));
            Workers.forEach(IntStream.range(0, packs).boxed().toList(), packs, i -> {
                try {
                    nested.save(Handle.of(FileKind.PACK, i.toString().repeat(64)), content);
                } catch (Problem problem) {
                    refusals.add(problem);
                }
            });
        }

        assertThat(Files.getFileStore(disk).getUsableSpace()).isBetween(ROOM / 20L, ROOM - content.length());
        assertThat(refusals).isNotEmpty().allSatisfy(problem("nested-disk-full"));
    }

    @Test
    void rcloneSaysSo() throws IOException {
        try (Repository repository =
                Scenario.init(location("rclone::local:" + place, StorageServer.withRclone(folder)))) {
            assertThat(fill(repository)).satisfies(problem("disk-full"));
        }
        mustBeIntact(2);
    }

    /** The server answers with a general error. */
    @Test
    void restNamesItAsALikelyCause() throws IOException {
        RepositoryOptions impatient =
                Scenario.PATIENT.withRetryPolicy(Play.options().retryPolicy());
        try (StorageServer server = StorageServer.rest(disk, "--append-only");
                Repository repository = Repository.init(
                                location("rest:" + server.endpoint() + "/r", Map.of())
                                        .connect(),
                                Play.passphrase(),
                                impatient)
                        .repository()) {
            assertThat(fill(repository)).satisfies(problem("unreachable")).hasMessageContaining("disk may be full");
            leave(ROOM);
            assertThat(repository.check(PackSelection.all()).isIntact()).isTrue();
        }
        mustBeIntact(2);
    }
}
