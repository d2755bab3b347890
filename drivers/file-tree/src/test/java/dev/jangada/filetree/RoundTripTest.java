package dev.jangada.filetree;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.filetree.TreeLab.Backup;
import dev.jangada.filetree.restore.RestoredTree;
import dev.jangada.filetree.restore.TreeRestore.Existing;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What a directory keeps on its way through the repository. */
@Tag("release")
@Tag("volumes")
@Tag("lab")
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RoundTripTest {

    private TreeLab lab;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        lab = new TreeLab(directory);
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    private String everything() {
        return lab.newDirectory("""
                /usr/bin/python3 - <<'END'
                import os, struct
                def write(name, data=b'data'):
                    with open(name, 'wb') as file:
                        file.write(data)
                def acl(user):
                    return struct.pack('<I' + 'HHi' * 5, 2, 1, 6, -1, 2, 4, user, 4, 4, -1, 16, 4, -1, 32, 0, -1)
                for name in b'odd\\n\\xff name', 'ação'.encode(), b'-rf', b'a\\\\b "c" *', b'n' * 255, b'dir.txt', b'dir-1', b'PG_VERSION':
                    write(name)
                os.makedirs(b'dir/' + b'long' * 50 + b'/\\xfe/empty')
                write(b'dir/' + b'long' * 50 + b'/\\xfe/' + 'é'.encode())
                write('empty', b'')
                write('chunks', os.urandom(3 << 20))
                write('dir/setuid')
                os.chown('dir/setuid', 4000000000, 999)
                os.chmod('dir/setuid', 0o4751)
                os.setxattr('dir/setuid', 'security.capability', struct.pack('<5I', 0x2000001, 1 << 10, 0, 0, 0))
                os.link('dir/setuid', 'hard')
                os.link('dir/setuid', 'dir/hard')
                os.symlink('/etc/passwd', 'absolute')
                os.symlink(b'../' + b'far' * 40, 'dir/relative')
                os.chown('absolute', 5, 6, follow_symlinks=False)
                os.mkfifo('pipe', 0o620)
                os.setxattr('empty', 'user.binary=%3D', bytes(range(256)))
                os.setxattr('empty', 'user.empty', b'')
                os.setxattr('chunks', 'system.posix_acl_access', acl(1234))
                os.setxattr('dir', 'user.directory', b'yes')
                with open('sparse', 'wb') as file:
                    file.seek(5_000_001)
                    file.write(b'island')
                    file.truncate(12 << 20)
                os.mkdir('shared')
                write('shared/before the default')
                os.setxattr('shared', 'system.posix_acl_default', acl(77))
                write('shared/inherited')
                os.utime('pipe', ns=(0, -1_500_000_001))
                os.chmod('dir', 0o3555)
                os.chown('.', 70, 70)
                END
                """);
    }

    @Test
    void keepsEverything() {
        String source = everything();
        lab.sh(source, "ln -s \"$(printf 'to\\377')\" raw-target");

        Backup backup = lab.backup(source);

        String target = lab.assertRestoresAs(backup, source);
        assertThat(lab.sh(target, "du -k sparse")).matches("[48]\tsparse");
        assertThat(backup.result().files())
                .isEqualTo(Long.parseLong(lab.sh(source, "find . ! -type d -printf . | wc -c")));
        assertThat(backup.result().databaseFiles())
                .containsExactly(new DatabaseFile(DatabaseKind.POSTGRESQL, "PG_VERSION"));
        assertThat(List.of(
                        backup.result().changed(),
                        backup.result().skipped(),
                        backup.result().unreadable()))
                .containsOnly(PathSample.NONE);
    }

    @Test
    void resticRestoresTheSameTree() {
        String source = everything();
        Backup backup = lab.backup(source);
        String target = lab.newDirectory("");

        lab.restic("restore", backup.snapshot().id().toString(), "--target", target);

        // restic 0.14 sets the times of a link's target, and so leaves those of the link alone.
        UnaryOperator<List<String>> withoutLinkTimes = lines -> lines.stream()
                .map(line -> line.replaceFirst("(0o120777 \\d+ \\d+) \\d+", "$1"))
                .toList();
        assertThat(withoutLinkTimes.apply(lab.describe(target + "/data")))
                .containsExactlyElementsOf(withoutLinkTimes.apply(lab.describe(source)));
        assertThat(lab.restic("check", "--read-data")).contains("no errors were found");
    }

    @Test
    void worksWithoutNoSymFollow() {
        String source = everything();
        var old = new FakeEventfulHost(lab.host).withoutNoSymFollow(lab);
        Backup first = lab.backup(old.at(source), Optional.empty());
        lab.sh(source, "echo more >>dir.txt");
        Backup second = lab.backup(old.at(source), first.asPrevious());
        String target = lab.newDirectory("mkdir -p extra/below");

        second.restore().toDirectory(old.at(target), Existing.REPLACE);

        assertThat(old.actions).contains("read-all").doesNotContain("read");
        assertThat(lab.describe(target)).containsExactlyElementsOf(lab.describe(source));
    }

    @Test
    void extractsToThisMachineAndToAnArchive(@TempDir Path local) throws IOException {
        String source = everything();
        Backup backup = lab.backup(source);
        Path target = Path.of(lab.newDirectory(""), "new");

        RestoredTree restored = backup.restore().toLocal(target);

        assertThat(restored.skipped().examples()).containsExactly("pipe");
        assertThat(restored.inexact().examples())
                .containsExactlyInAnyOrder("chunks", "dir/hard", "shared", "shared/inherited");
        Predicate<String> isKept = line ->
                !line.matches("b'\\.(/pipe|/chunks|/shared|/shared/inherited|/hard|/dir/hard|/dir/setuid)?' .*");
        assertThat(lab.describe(target.toString()).stream().filter(isKept))
                .containsExactlyElementsOf(
                        lab.describe(source).stream().filter(isKept).toList());
        assertThat(lab.sh(target.toString(), "stat -c '%h %a' hard; du -k sparse"))
                .matches("3 4751\n(8|12)\tsparse");
        assertThat(target.resolve("chunks")).hasSameBinaryContentAs(Path.of(source, "chunks"));
        assertThatThrownBy(() -> backup.restore().toLocal(target))
                .satisfies(hasProblem(TreeMessage.LOCAL_NOT_EMPTY, target));
    }

    @Test
    void storesAStream(@TempDir Path local) throws IOException {
        byte[] dump = new byte[3 << 20];
        new Random(1).nextBytes(dump);

        Backup backup = lab.backup(Transfer.DEFAULT, capture -> {
            try {
                return capture.stream(new ByteArrayInputStream(dump), "dump.sql");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });

        backup.restore().toLocal(local);
        assertThat(local.resolve("dump.sql")).hasBinaryContent(dump);
        assertThat(backup.tree().read("").readAllBytes()).isEqualTo(dump);
        assertThat(backup.result().bytes()).isEqualTo(dump.length);
    }

    @Test
    @Tag("nightly")
    void copiesABlockDevice() {
        String images = lab.newDirectory(
                "head -c 13M /dev/urandom >source; truncate -s 21M source; head -c 22M /dev/urandom >target");
        String source = lab.sh(images, "losetup --find --show source");
        try {
            String target = lab.sh(images, "losetup --find --show target");
            try {
                Backup first = lab.backup(
                        Transfer.DEFAULT, capture -> capture.device(lab.host, source, "data", Optional.empty()));
                lab.sh(images, "echo changed | dd of=" + source + " bs=1M seek=5 conv=fsync status=none");
                Backup second = lab.backup(
                        Transfer.DEFAULT, capture -> capture.device(lab.host, source, "data", first.asPrevious()));

                second.restore().toDevice(lab.host, target);

                assertThat(second.result().transferredBytes()).isBetween(4L << 20, 5L << 20);
                assertThat(lab.sh(images, "cmp -n 21M source target && echo same"))
                        .isEqualTo("same");
                Backup larger = lab.backup(
                        Transfer.DEFAULT, capture -> capture.device(lab.host, target, "data", Optional.empty()));
                assertThatThrownBy(() -> larger.restore().toDevice(lab.host, source))
                        .satisfies(hasProblem(TreeMessage.DEVICE_TOO_SMALL, "node1", source, 24, 22));
                assertThatThrownBy(() -> first.restore().toDevice(lab.host, images + "/target"))
                        .satisfies(hasProblem(TreeMessage.NOT_A_DEVICE));
            } finally {
                lab.host.output("losetup", "--detach", target);
            }
        } finally {
            lab.host.output("losetup", "--detach", source);
        }
    }
}
