package dev.jangada.backup.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.hosts.Content;
import dev.jangada.hosts.FileType;
import dev.jangada.hosts.HostFile;
import dev.jangada.hosts.HostFile.Account;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.repository.write.WrittenSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What was written of a host is read again exactly, by Jangada and by restic. */
@Tag("release")
@Tag("hosts")
@Tag("lab")
final class BackedUpFilesTest {

    private static final Instant TIME = Instant.parse("2026-03-01T12:00:00.123456789Z");
    private static final Account ROOT = new Account("root", 0);

    /** On hosts with many file systems, some files belong to the largest number, which is negative as an int. */
    private static final Account NAMELESS = new Account("4294967294", 4294967294L);

    private static final List<HostFile> FILES = List.of(
            file("/etc", FileType.DIRECTORY, 0755, ROOT, 0, ""),
            file("/etc/kubernetes", FileType.DIRECTORY, 01750, ROOT, 0, ""),
            file("/etc/kubernetes/pki", FileType.LINK, 0777, ROOT, 0, "ssl"),
            file("/etc/kubernetes/ssl", FileType.DIRECTORY, 0700, new Account("kube", 997), 0, ""),
            file("/etc/kubernetes/ssl/ca.key", FileType.FILE, 0640, NAMELESS, 3, ""),
            file("/etc/kubernetes/empty", FileType.FILE, 04755, ROOT, 0, ""));

    @TempDir
    private Path directory;

    private Repository repository;
    private Backup backup;

    private static HostFile file(String path, FileType type, int mode, Account owner, long size, String target) {
        return new HostFile(path, type, mode, owner, ROOT, TIME, size, target);
    }

    @BeforeEach
    @SuppressWarnings("NullAway")
    void write() {
        repository = PlainRepository.init(directory.resolve("repository"));
        try (SnapshotWriter writer = repository.write()) {
            try (var hosts = writer.root().directory(BackupLayout.HOSTS, BackupLayout.directory());
                    var files = new HostTreeWriter(hosts.directory("node1", BackupLayout.directory()))) {
                for (HostFile file : FILES) {
                    if (file.type() == FileType.FILE) {
                        assertThat(files.add(
                                        file,
                                        "key".substring(0, (int) file.size()).getBytes(UTF_8)))
                                .isTrue();
                    } else {
                        files.add(file);
                    }
                }
                // A host that changes its answers cannot put anything below a link, twice, or elsewhere.
                assertThat(files.add(file("/etc/kubernetes/pki/x", FileType.FILE, 0600, ROOT, 1, ""), new byte[1]))
                        .isFalse();
                assertThat(files.add(file("/etc/kubernetes/pki", FileType.FILE, 0600, ROOT, 1, ""), new byte[1]))
                        .isFalse();
            }
            WrittenSnapshot written = writer.finish(tree -> new Snapshot(
                    TIME, tree, Optional.empty(), List.of("/hosts"), "test", "", List.of("jangada", "complete"), ""));
            backup = new Backup(written.id(), written.snapshot());
        }
    }

    @Test
    void everythingIsReadAsItWas() throws IOException {
        try (Repository open = repository) {
            assertThat(BackedUpFiles.hosts(open, backup)).containsExactly("node1");
            BackedUpFiles node1 = BackedUpFiles.of(open, backup, "node1");
            assertThat(node1.tree("/etc")).containsExactlyInAnyOrderElementsOf(FILES);
            assertThat(node1.tree("/var")).isEmpty();
            HostFile key = node1.stat("/etc/kubernetes/ssl/ca.key").orElseThrow();
            Content content = node1.content(key);
            assertThat(content.size()).isEqualTo(3);
            try (InputStream in = content.input().open()) {
                assertThat(in.readAllBytes()).isEqualTo("key".getBytes(UTF_8));
            }
            assertThatThrownBy(() -> BackedUpFiles.of(open, backup, "node2"))
                    .isInstanceOf(Problem.class)
                    .hasMessageContainingAll("node2", "node1");
        }
    }

    @Test
    void resticGivesThemBack() throws IOException {
        repository.close();
        Path target = directory.resolve("restored");
        var _ = PlainRepository.restic(
                directory.resolve("repository"),
                Map.of(),
                List.of("restore", "latest", "--include", "/hosts/node1", "--target", target.toString()));
        Path kubernetes = target.resolve("hosts/node1/etc/kubernetes");
        assertThat(Files.readSymbolicLink(kubernetes.resolve("pki"))).hasToString("ssl");
        Path key = kubernetes.resolve("ssl/ca.key");
        assertThat(Files.readString(key)).isEqualTo("key");
        assertThat(Files.getLastModifiedTime(key).toInstant()).isEqualTo(TIME);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
                .isEqualTo("rw-r-----");
    }
}
