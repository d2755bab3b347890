package dev.jangada.etcd.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.etcd.storage.mvcc.KeyState;
import dev.jangada.lab.FakeKineDatabase;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SQLite databases from a stand-in for kine. {@code KineTest} reads one of the real program. */
@Tag("gate")
@Tag("etcd")
final class KineDatabaseTest {

    @TempDir
    Path folder;

    @TempDir
    Path work;

    @Test
    void rowsBecomeRevisions() throws SQLException {
        Path file = folder.resolve("odd ?#% name.db");
        try (var kine = new FakeKineDatabase(file)) {
            kine.execute("""
                    INSERT INTO kine VALUES (1, 'compact_rev_key', 1, 0, 0, 3, 0, '', NULL), (2, '/a', 1, 0, 0, 0, 0, 'one', NULL),
                      (3, '/b', 1, 0, 0, 0, 0, NULL, NULL), (4, 'gap-4', 0, 1, 0, 0, 0, NULL, NULL),
                      (5, '/a', 0, 0, 2, 2, 0, 'two', 'one'), (6, '/b', 0, 1, 3, 3, 0, NULL, NULL)""");
            try (EtcdFile opened = open(file)) {
                assertThat(opened.remarks()).isEmpty();
                assertThat(opened.verify(1).faults()).isEmpty();
                assertThat(opened.mvcc().currentRevision()).isEqualTo(6);
                assertThat(opened.mvcc().compactRevision()).isEqualTo(3);
                assertThat(keys(opened, 6)).containsExactly("/a=two since 2");
                assertThat(keys(opened, 4)).containsExactly("/a=one since 2", "/b= since 3");
            }
        }
    }

    @Test
    void theLogIsReadAndNoFileChanges() throws SQLException, IOException {
        Path left = leftByACrash();
        Map<Path, String> before = contents(left);

        for (Path source : List.of(
                left,
                left.resolve("state.db"),
                Files.createSymbolicLink(folder.resolve("link"), left.resolve("state.db")),
                zip(left, "state.db-wal", "state.db"))) {
            try (EtcdFile opened = open(source)) {
                assertThat(keys(opened, opened.mvcc().currentRevision())).hasSize(2);
                assertThat(opened.remarks()).isEmpty();
            }
        }

        assertThat(contents(left)).isEqualTo(before);
        assertThat(work).isEmptyDirectory();
    }

    @Test
    void aMissingLogIsReported() throws SQLException, IOException {
        Path left = leftByACrash();
        Files.delete(left.resolve("state.db-wal"));

        for (Path source : List.of(left.resolve("state.db"), zip(left, "state.db"))) {
            try (EtcdFile opened = open(source)) {
                assertThat(keys(opened, opened.mvcc().currentRevision())).hasSize(1);
                assertThat(opened.remarks())
                        .extracting(LocalizedMessage::message)
                        .containsExactly(EtcdFileMessage.SQLITE_WITHOUT_LOG);
            }
        }
    }

    @Test
    void otherAndDamagedDatabasesAreRefused() throws SQLException, IOException {
        Path file = folder.resolve("state.db");
        try (var kine = new FakeKineDatabase(file)) {
            kine.create("/a", new byte[100_000]);
        }
        byte[] whole = Files.readAllBytes(file);
        assertFails(
                Files.write(folder.resolve("cut.db"), Arrays.copyOf(whole, whole.length / 2)),
                EtcdFileMessage.SQLITE_DAMAGED);

        try (var kine = new FakeKineDatabase(file)) {
            kine.execute("ALTER TABLE kine RENAME TO photos");
        }
        assertFails(file, EtcdFileMessage.NOT_OF_KINE);
        assertThat(work).isEmptyDirectory();
    }

    /** The log starts over every few rows. A torn copy is damaged, or has a hole. */
    @Test
    void aDatabaseInUseIsCopiedConsistently() throws Exception {
        Path file = folder.resolve("state.db");
        var isDone = new AtomicBoolean();
        try (var kine = new FakeKineDatabase(file);
                ExecutorService threads = Executors.newSingleThreadExecutor()) {
            kine.execute("PRAGMA wal_autocheckpoint = 20");
            kine.create("/first", new byte[2_000_000]);
            Future<?> writer = threads.submit(() -> {
                while (!isDone.get()) {
                    kine.create("/" + UUID.randomUUID(), new byte[300]);
                    LockSupport.parkNanos(1_000_000);
                }
                return null;
            });
            try {
                for (int copy = 0; copy < 10; copy++) {
                    try (EtcdFile opened = EtcdFile.openDatastore(
                            file, new OpenOptions(false, false, work), KineDatabase::requireIntactIndexes)) {
                        long revision = opened.mvcc().currentRevision();
                        assertThat(opened.mvcc().at(revision).size()).isEqualTo(revision);

                    } catch (Problem problem) {
                        // On a slow machine, the writer may win every attempt.
                        assertThat(problem.message()).isEqualTo(EtcdFileMessage.SQLITE_BUSY);
                    }
                }
            } finally {
                isDone.set(true);
            }
            writer.get();
        }
    }

    /** One key is in the database, and one only in its log. */
    private Path leftByACrash() throws SQLException, IOException {
        Path left = Files.createDirectory(folder.resolve("db"));
        try (var kine = new FakeKineDatabase(folder.resolve("state.db"))) {
            kine.create("/old", new byte[1]);
            kine.execute("PRAGMA wal_checkpoint(TRUNCATE)");
            kine.create("/new", new byte[1]);
            for (String name : List.of("state.db", "state.db-wal", "state.db-shm")) {
                Files.copy(folder.resolve(name), left.resolve(name));
            }
        }
        return left;
    }

    private Path zip(Path directory, String... names) throws IOException {
        Path archive = folder.resolve("db.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry("server/db/" + name));
                Files.copy(directory.resolve(name), zip);
            }
        }
        return archive;
    }

    private static Map<Path, String> contents(Path directory) throws IOException {
        var contents = new HashMap<Path, String>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                contents.put(
                        file, Files.getLastModifiedTime(file) + HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    private EtcdFile open(Path path) {
        return EtcdFile.openDatastore(path, new OpenOptions(false, false, work), _ -> {});
    }

    private void assertFails(Path path, EtcdFileMessage message) {
        assertThatThrownBy(() -> open(path))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.message()).isEqualTo(message));
    }

    private static List<String> keys(EtcdFile file, long revision) {
        KeyState state = file.mvcc().at(revision);
        return IntStream.range(0, state.size())
                .mapToObj(state::get)
                .map(key -> key.keyText() + "=" + new String(key.valueBytes(), StandardCharsets.UTF_8) + " since "
                        + key.createRevision())
                .toList();
    }
}
