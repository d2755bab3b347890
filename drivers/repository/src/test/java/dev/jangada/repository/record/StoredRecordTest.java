package dev.jangada.repository.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.FaultyBackend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.check.CheckFinding;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.lock.LockTiming;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.play.Play;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("repository")
class StoredRecordTest {

    @TempDir
    private Path folder;

    private Path storage;
    private final Set<String> unreadable = new HashSet<>();
    private boolean isAppendOnly;
    private Id snapshot;

    @BeforeEach
    void create() {
        storage = folder.resolve("repository");
        Play.init(storage).close();
        snapshot = on("server", StoredRecordTest::save);
        var _ = on("server", repository -> save(repository.createNested()));
    }

    /** @param machine the name of its state directory */
    private <T> T on(String machine, Function<Repository, T> work) {
        RepositoryOptions options = Play.options()
                .withLocks(new LockTiming(Duration.ofMinutes(5), Duration.ofMinutes(30), Duration.ofNanos(1)))
                .withRecords(folder.resolve(machine));
        var backend = new FaultyBackend(new LocalBackend(storage), (call, handle) -> {
            if (call.equals("load") && unreadable.contains(handle.path())) {
                throw new Problem(
                        new IOException("Input/output error"),
                        ExitCode.FAILED,
                        RepositoryMessage.CANNOT_READ,
                        handle,
                        "Input/output error");
            }
            boolean changes =
                    call.equals("remove") || (call.equals("save") && Files.exists(storage.resolve(handle.path())));
            if (isAppendOnly && changes && handle.kind() != FileKind.LOCK) {
                throw new Problem(ExitCode.FAILED, RepositoryMessage.NOT_ALLOWED, handle);
            }
        });
        try (Repository repository = Repository.open(backend, Play.passphrase(), options)) {
            return work.apply(repository);
        }
    }

    private static Id save(Repository repository) {
        try (var writer = repository.write()) {
            writer.root().file("file", NodeAttributes.of(0600, Instant.EPOCH), new byte[] {1});
            return writer.finish(Play.snapshot("test")).id();
        }
    }

    private List<String> paths(FileKind kind) throws IOException {
        try (Stream<Path> files = Files.list(storage.resolve(kind.directory()))) {
            return files.map(file -> storage.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    private void changeByte(String path) throws IOException {
        byte[] bytes = Files.readAllBytes(storage.resolve(path));
        bytes[bytes.length / 2] ^= 1;
        Files.write(storage.resolve(path), bytes);
    }

    private List<String> damagedFiles(String machine) {
        return on(machine, repository -> repository.check(PackSelection.none())).findings().stream()
                .map(finding -> ((CheckFinding.DamagedFile) finding).path())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"RECORD,false,false", "RECORD,true,true", "VOLUME_RECORD,true,false", "VOLUME_RECORD,false,true"})
    void damageIsFoundAndRepairedByAMachineThatHasTheFiles(FileKind kind, boolean readsFail, boolean appendOnly)
            throws IOException {
        isAppendOnly = appendOnly;
        List<String> paths = paths(kind);
        for (String path : paths) {
            if (readsFail) {
                unreadable.add(path);
            } else {
                changeByte(path);
            }
        }

        assertThat(damagedFiles("server")).hasSize(2).isEqualTo(paths);
        assertThat(on("server", Repository::repairRecord)).isEqualTo(paths);

        assertThat(damagedFiles("server")).isEmpty();
        assertThat(damagedFiles("new")).isEmpty();
        RecordOfSnapshots seen = on("newer", repository -> {
            Repository part =
                    kind == FileKind.RECORD ? repository : repository.nested().orElseThrow();
            assertThat(part.record().losses().isEmpty()).isTrue();
            return part.record();
        });
        assertThat(seen.recorded()).hasSize(1);
    }

    @Test
    void aRepairKeepsVanishedSnapshotsInTheRecord() throws IOException {
        Files.delete(storage.resolve("snapshots/" + snapshot));
        changeByte(paths(FileKind.RECORD).getFirst());

        assertThat(on("server", Repository::repairRecord)).hasSize(1);

        SnapshotLosses losses = on("new", repository -> repository.record().losses());
        assertThat(losses.isRecordLost()).isFalse();
        assertThat(losses.vanished()).containsOnlyKeys(snapshot);
    }

    @Test
    void aMachineThatLacksADamagedFileAcceptsNoLoss() throws IOException {
        List<String> before = paths(FileKind.RECORD);
        var _ = on("laptop", StoredRecordTest::save);
        List<String> all = paths(FileKind.RECORD);
        for (String path : all) {
            changeByte(path);
        }

        assertThat(all).hasSizeGreaterThan(before.size());
        assertThat(on("server", Repository::repairRecord)).isEmpty();
        assertThat(damagedFiles("server")).isEqualTo(all);

        assertThat(on("laptop", Repository::repairRecord)).isEqualTo(all);
        assertThat(on("server", repository -> repository.record().losses()).isEmpty())
                .isTrue();
    }
}
