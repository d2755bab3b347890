package dev.jangada.repository.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("storage")
class LocalBackendTest extends BackendContract {

    @TempDir
    private Path directory;

    @Override
    protected Backend connect() {
        return new LocalBackend(directory.resolve("not/there/yet"));
    }

    @Test
    void onlyTheUserMayReadAndNothingTemporaryStays() throws IOException {
        byte[] content = content(1, 100);
        Handle handle = handle(FileKind.PACK, content);
        backend().save(handle, Payload.of(content));
        backend().create(Handle.CONFIG, Payload.of(content));
        Path root = Path.of(backend().location());
        try (var all = Files.walk(root)) {
            for (Path path : all.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                        .as(path.toString())
                        .isEqualTo(Files.isDirectory(path) ? "rwx------" : "rw-------");
                assertThat(String.valueOf(path.getFileName())).doesNotContain("tmp");
            }
        }
        assertThat(root.resolve("data/" + handle.name().substring(0, 2) + "/" + handle.name()))
                .exists();
    }

    /** As after a lost mount, which leaves an empty directory. */
    @Test
    void aRepositoryThatDisappearsIsNeitherEmptyNorWrittenAgain() throws IOException {
        byte[] content = content(1, 100);
        Handle handle = handle(FileKind.SNAPSHOT, content);
        backend().create(Handle.CONFIG, Payload.of(content));
        backend().save(handle, Payload.of(content));
        Path root = Path.of(backend().location());
        Path moved = Files.move(root, root.resolveSibling("moved"));
        Files.createDirectory(root);

        for (Runnable use : List.<Runnable>of(
                () -> list(FileKind.SNAPSHOT),
                () -> backend().load(handle),
                () -> backend().save(handle, Payload.of(content)))) {
            assertThatThrownBy(use::run)
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("repository-gone"));
        }
        assertThat(root).isEmptyDirectory();

        Files.delete(root);
        Files.move(moved, root);
        assertThat(list(FileKind.SNAPSHOT)).hasSize(1);
    }

    @Test
    void whatLiesBesideIsPassedOver() throws IOException {
        byte[] content = content(1, 100);
        backend().save(handle(FileKind.SNAPSHOT, content), Payload.of(content));
        Files.writeString(Path.of(backend().location(), "snapshots", "desktop.ini"), "x");
        assertThat(list(FileKind.SNAPSHOT)).hasSize(1);
    }

    @Test
    void whatBrokenSavesHaveLeftIsTidiedUp() throws IOException {
        byte[] content = content(1, 100);
        Handle handle = handle(FileKind.PACK, content);
        backend().save(handle, Payload.of(content));
        Path pack = Path.of(backend().location(), handle.path());
        Path old = Files.writeString(pack.resolveSibling(handle.name() + "-tmp-123"), "half");
        Path others = Files.writeString(pack.resolveSibling("notes-tmp-1"), "not ours");
        Instant now = Instant.now();
        backend().deleteLeftovers(now.minusSeconds(3600));
        assertThat(old).exists();
        backend().deleteLeftovers(now.plusSeconds(3600));
        assertThat(old).doesNotExist();
        assertThat(others).exists();
        assertThat(backend().load(handle)).isEqualTo(content);
    }

    @Test
    void aFileInTheWayIsOneSentence() throws IOException {
        Path file = directory.resolve("file");
        Files.writeString(file, "x");
        byte[] content = content(1, 10);
        try (var blocked = new LocalBackend(file)) {
            assertThatThrownBy(() -> blocked.save(handle(FileKind.KEY, content), Payload.of(content)))
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining(file.toString());
        }
    }

    /** As restic's manual sets a repository up for a group: {@code chmod -R g+rwX}, and the group's bit on directories. */
    @Test
    void whatTheGroupMayReadItMayGoOnReading() throws IOException {
        byte[] first = content(1, 10);
        backend().save(handle(FileKind.KEY, first), Payload.of(first));
        backend().create(Handle.CONFIG, Payload.of(first));
        Path root = Path.of(backend().location());
        Files.setPosixFilePermissions(root.resolve("config"), PosixFilePermissions.fromString("r--r-----"));
        Files.createDirectory(root.resolve("data"));
        Files.setAttribute(root.resolve("data"), "unix:mode", 02770);
        byte[] content = content(2, 100);
        for (FileKind kind : new FileKind[] {FileKind.KEY, FileKind.PACK, FileKind.SNAPSHOT}) {
            Handle handle = handle(kind, content);
            backend().save(handle, Payload.of(content));
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve(handle.path()))))
                    .isEqualTo("rw-r-----");
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve("snapshots"))))
                .isEqualTo("rwxrwx---");
        Path packs = root.resolve(handle(FileKind.PACK, content).path()).getParent();
        assertThat((int) Files.getAttribute(packs, "unix:mode") & 07777).isEqualTo(02770);
    }

    /** The top of a disk has lost+found, which only root may read; a file server has its own snapshots in every directory. */
    @Test
    void onlyTheRepositorysOwnDirectoriesAreLookedInto() throws IOException {
        byte[] content = content(1, 100);
        Handle handle = handle(FileKind.PACK, content);
        backend().save(handle, Payload.of(content));
        Path root = Path.of(backend().location());
        Path broken = Files.writeString(root.resolve(handle.path() + "-tmp-1"), "half");
        for (String beside : new String[] {"lost+found", "data/.snapshot", "keys/.snapshot"}) {
            Path there = Files.createDirectories(root.resolve(beside));
            Files.writeString(there.resolve("0".repeat(64)), "a copy");
            Files.writeString(there.resolve(handle.name() + "-tmp-1"), "not ours");
        }
        try (var linked = new LocalBackend(Files.createSymbolicLink(directory.resolve("link"), root))) {
            var packs = new ArrayList<String>();
            linked.list(FileKind.PACK, (name, size) -> packs.add(name));
            assertThat(packs).containsExactly(handle.name());
            linked.deleteLeftovers(Instant.now().plusSeconds(3600));
        }
        assertThat(broken).doesNotExist();
        assertThat(root.resolve("lost+found").resolve(handle.name() + "-tmp-1")).exists();
        assertThat(root.resolve("data/.snapshot").resolve(handle.name() + "-tmp-1"))
                .exists();
        assertThat(root.resolve("keys/.snapshot").resolve(handle.name() + "-tmp-1"))
                .exists();
    }
}
