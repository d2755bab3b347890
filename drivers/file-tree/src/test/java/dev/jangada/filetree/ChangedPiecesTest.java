package dev.jangada.filetree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.filetree.TreeLab.Backup;
import dev.jangada.filetree.entry.Pieces;
import dev.jangada.filetree.restore.RestoredTree;
import dev.jangada.filetree.restore.TreeRestore.Existing;
import dev.jangada.filetree.restore.WrittenTree;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups and restores of files that change here and there. The databases are files with their names and random pages. */
@Tag("release")
@Tag("volumes")
@Tag("lab")
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ChangedPiecesTest {

    private static final int PIECE = Pieces.SMALL_BYTES;

    /** More than the listings, the hashes and the trees of a test take. */
    private static final int OVERHEAD = 4 * PIECE;

    private TreeLab lab;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        lab = new TreeLab(directory);
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    /** A script that overwrites pages of 8 KiB. */
    private static String changing(String file, int... pages) {
        var script = new StringBuilder();
        for (int page : pages) {
            script.append("dd if=/dev/urandom of=%s bs=8k count=1 seek=%d conv=notrunc,fsync status=none\n"
                    .formatted(file, page));
        }
        return script.toString();
    }

    private Backup next(String volume, Backup previous) {
        return lab.backup(lab.at(volume), previous.asPrevious());
    }

    private static long stored(Backup backup) {
        return backup.snapshot().storedBytes();
    }

    @ParameterizedTest
    @CsvSource({
        "pg/base/5/16384, pg/PG_VERSION, ''",
        "shop/orders.ibd, ibdata1, ''",
        "member/snap/db, member/wal/0000000000000000-0000000000000000.wal, ''",
        "app/any.name, app/other, 'SQLite format 3\\0'"
    })
    void aDatabaseCostsItsChangedPiecesFromTheFirstNight(String file, String marker, String header) {
        String volume = lab.newDirectory(
                "mkdir -p $(dirname %1$s %2$s); echo 1 >%2$s; { printf '%3$s'; head -c 5000000 /dev/urandom; } >%1$s"
                        .formatted(file, marker, header));
        Backup first = lab.backup(volume);
        lab.sh(volume, changing(file, 1, 200, 400, 610));

        Backup second = next(volume, first);

        assertThat(stored(second)).isLessThan(4 * PIECE + PIECE / 2);
        lab.assertRestoresAs(second, volume);
    }

    @Test
    void aDatabaseThatWasCutByContentIsNotStoredAgain() {
        String volume = lab.newDirectory("head -c 30M /dev/urandom >table");
        Backup byContent = lab.backup(volume);
        lab.sh(volume, "echo 15 >PG_VERSION; touch table");
        Backup recognized = next(volume, byContent);
        lab.sh(volume, changing("table", 1000));
        Backup firstChange = next(volume, recognized);
        lab.sh(volume, changing("table", 1000));

        Backup secondChange = next(volume, firstChange);

        assertThat(stored(recognized)).isLessThan(PIECE);
        assertThat(stored(firstChange)).isLessThan((8 << 20) + OVERHEAD);
        assertThat(stored(secondChange)).isLessThan(2 * PIECE);
        lab.assertRestoresAs(secondChange, volume);
    }

    @Test
    void pythonImportsNothingFromTheVolume() {
        String volume = lab.newDirectory("""
                head -c 12M /dev/urandom >image; truncate -s 70000000 image
                for module in hashlib typing os sitecustomize; do echo 'raise SystemExit(1)' >$module.py; done""");
        Backup first = lab.backup(volume);
        lab.sh(volume, changing("image", 600));
        var host = new FakeEventfulHost(lab.host).with(lab, "split", "exit 1");

        Backup second = lab.backup(host.at(volume), first.asPrevious());

        assertThat(second.result().transferredBytes()).isLessThan(2L * Pieces.BYTES);
        lab.assertRestoresAs(second, volume);
    }

    @ParameterizedTest
    @ValueSource(strings = {"openssl sha256sum", "python3 sha256sum", "python3 openssl"})
    void aLargeFileIsRefinedWhereItChanges(String missingPrograms) {
        String volume = lab.newDirectory("head -c 12M /dev/urandom >image; truncate -s 70000000 image");
        Backup first = lab.backup(volume);
        lab.sh(volume, changing("image", 600, 1100));
        Backup second = next(volume, first);
        lab.sh(volume, changing("image", 700, 1200, 1201) + "echo more >>image");
        var host = new FakeEventfulHost(lab.host);
        Stream.of(missingPrograms.split(" ")).forEach(program -> host.with(lab, program, "exit 1"));

        Backup third = lab.backup(host.at(volume), second.asPrevious());

        assertThat(first.tree().get("image").content()).hasSize(17);
        assertThat(second.tree().get("image").content()).hasSize(15 + 2 * 64);
        assertThat(third.result().transferredBytes()).isLessThan(2 * PIECE + OVERHEAD);
        assertThat(stored(third)).isLessThan(3 * PIECE);
        lab.assertRestoresAs(third, volume);
        String byRestic = lab.newDirectory("");
        lab.restic("restore", third.snapshot().id().toString(), "--target", byRestic);
        assertThat(lab.sh(volume, "cmp image '" + byRestic + "/data/image' && echo same"))
                .isEqualTo("same");

        lab.sh(volume, "mv image renamed");
        assertThat(stored(next(volume, third))).isLessThan(PIECE);
    }

    @Test
    void theChangedPiecesOfALongFileAreReadWhileTheRestIsHashed() {
        // With less data, the file would count as mostly holes, and be read instead of hashed.
        String volume =
                lab.newDirectory("echo 15 >PG_VERSION; head -c 40M /dev/urandom >table; truncate -s 520M table");
        Backup first = lab.backup(volume);
        // The pages at both sides of the first 256 MiB, and the last one.
        lab.sh(volume, changing("table", 0, 32_767, 32_768, 66_559));
        var host = new FakeEventfulHost(lab.host);

        Backup second = lab.backup(host.at(volume), first.asPrevious());

        assertThat(host.actions).containsOnlyOnce("hashes").containsSubsequence("hashes", "ranges", "ranges", "ranges");
        int hashLines = (520 << 20) / PIECE * 68;
        assertThat(second.result().transferredBytes()).isLessThan(4 * PIECE + hashLines + OVERHEAD);
        lab.assertRestoresAs(second, volume);
    }

    @Test
    void onTheHostItselfAFileIsReadInsteadOfHashed() {
        String volume = lab.newDirectory("echo 15 >PG_VERSION; head -c 8M /dev/urandom >table; truncate -s 68M table");
        Backup first = lab.backup(volume);
        lab.sh(volume, changing("table", 3, 8000));
        var host = new FakeEventfulHost(lab.host);

        Backup second = lab.backup(
                TreeLab.SETTLED.withoutLink(),
                capture -> capture.directory(host.at(volume), "data", first.asPrevious()));

        assertThat(host.actions).doesNotContain("hashes");
        assertThat(stored(second)).isLessThan(2 * PIECE);
        lab.assertRestoresAs(second, volume);
    }

    @ParameterizedTest
    @CsvSource({
        "head -c 8M /dev/urandom >new; truncate -s 72M new; mv new dump, 18",
        "dd if=/dev/urandom of=dump bs=1M seek=1 count=15 conv=notrunc status=none, 17"
    })
    void aDumpThatIsReplacedOrOverwrittenKeepsLargePieces(String change, int pieces) {
        String volume = lab.newDirectory("head -c 16M /dev/urandom >dump; truncate -s 68M dump");
        Backup first = lab.backup(volume);
        lab.sh(volume, change);

        assertThat(next(volume, first).tree().get("dump").content()).hasSize(pieces);
    }

    @ParameterizedTest
    @CsvSource({"524288, 1", "524289, 9"})
    void aSmallTableIsOneBlob(int bytes, int blobs) {
        String volume = lab.newDirectory("echo 15 >PG_VERSION; head -c " + bytes + " /dev/urandom >table");

        assertThat(lab.backup(volume).tree().get("table").content()).hasSize(blobs);
    }

    @Test
    void namesWithDifferentHistoriesStayLinked() {
        String volume = lab.newDirectory("mkdir a b; head -c 2M /dev/urandom >a/table; ln a/table b");
        Backup first = lab.backup(volume);
        lab.sh(volume, "mv b c; echo 15 >c/PG_VERSION");

        lab.assertRestoresAs(next(volume, first), volume);
    }

    /** A mapped file is read twice, and its first read is not yet in the index then. */
    @Test
    void aSecondReadIsCutAsTheFirst() throws IOException {
        String volume = lab.newDirectory("head -c 12M /dev/urandom >table; truncate -s 68M table");
        Backup first = lab.backup(volume);
        lab.sh(volume, "echo 15 >PG_VERSION\n" + changing("table", 3));
        try (var arena = Arena.ofConfined();
                FileChannel file =
                        FileChannel.open(Path.of(volume, "table"), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            var _ = file.map(FileChannel.MapMode.READ_WRITE, 0, 1, arena);
            var host = new FakeEventfulHost(lab.host);

            Backup second = lab.backup(
                    Transfer.DEFAULT, capture -> capture.directory(host.at(volume), "data", first.asPrevious()));

            assertThat(host.actions).containsSubsequence("hashes", "hashes");
            assertThat(second.result().rewritten().examples()).isEmpty();
            assertThat(second.result().transferredBytes()).isLessThan(Pieces.BYTES + 2 * OVERHEAD);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "head -c 300000 /dev/urandom >>$f                          | 2",
                "truncate -s 5M $f                                         | 18",
                "chown 7:8 $f; chmod 4755 $f                               | 2",
                "dd if=/dev/urandom of=$f bs=1M seek=3 count=1 conv=notrunc | 18"
            })
    void aRestoreWritesOnlyThePiecesThatDiffer(String change, int pieces) {
        String volume = lab.newDirectory("""
                echo 15 >PG_VERSION; f=$(printf 'table\\n\\377'); head -c 6M /dev/urandom >"$f"; chown 999:999 "$f"; chmod 2640 "$f"
                dd if=/dev/zero of="$f" bs=1M seek=3 count=1 conv=notrunc status=none; touch -d @-86400.25 "$f"
                """);
        List<String> before = lab.describe(volume);
        Backup backup = lab.backup(volume);
        lab.sh(volume, "IFS=; f=$(printf 'table\\n\\377')\n" + changing("$f", 3, 100) + change);
        String inode = lab.sh(volume, "stat -c %i table*");

        RestoredTree restored = backup.restore().toDirectory(lab.at(volume), Existing.REPLACE);

        assertThat(lab.describe(volume)).containsExactlyElementsOf(before);
        assertThat(restored.writtenBytes()).isEqualTo((long) pieces * PIECE);
        assertThat(restored.inexact().examples()).isEmpty();
        assertThat(lab.sh(volume, "stat -c %i table*")).isEqualTo(inode);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ln table \"$0\".outside", "python3 -c \"import os; os.setxattr('table', 'user.added', b'1')\""})
    void aFileThatAPatchWouldLeaveWrongIsWrittenWhole(String change) {
        String volume = lab.newDirectory("echo 15 >PG_VERSION; head -c 3M /dev/urandom >table");
        List<String> before = lab.describe(volume);
        Backup backup = lab.backup(volume);
        lab.sh(volume, changing("table", 3) + change);

        RestoredTree restored = backup.restore().toDirectory(lab.at(volume), Existing.REPLACE);

        assertThat(lab.describe(volume)).containsExactlyElementsOf(before);
        assertThat(restored.writtenBytes()).isEqualTo(3 << 20);
    }

    @Test
    void aFileIsWrittenWholeIfOnlyThatMakesRoom() {
        String source = lab.newDirectory("""
                echo 15 >PG_VERSION; head -c 3M /dev/urandom >table; head -c 6M /dev/urandom >upload
                """);
        Backup backup = lab.backup(source);
        String target = lab.newMount("size=10m");
        lab.sh(target, "{ cat '" + source + "/table'; head -c 6M /dev/urandom; } >table");

        var _ = backup.restore().toDirectory(lab.at(target), Existing.REPLACE);

        assertThat(lab.describe(target)).containsExactlyElementsOf(lab.describe(source));
    }

    @Test
    void aFileIsWrittenWholeIfItsPatchFails() {
        String volume = lab.newDirectory("echo 15 >PG_VERSION; head -c 3M /dev/urandom >table");
        List<String> before = lab.describe(volume);
        Backup backup = lab.backup(volume);
        lab.sh(volume, changing("table", 3, 100, 200));
        HostDirectory cut = new FakeEventfulHost(lab.host)
                .cutting("patch", PIECE + PIECE / 2)
                .at(volume);

        assertThat(backup.restore().toDirectory(cut, Existing.REPLACE).writtenBytes())
                .isEqualTo(3 << 20);
        assertThat(lab.describe(volume)).containsExactlyElementsOf(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMoveHashesItsCopyOnlyIfSomethingHasTouchedIt(boolean isTouched) {
        String volume = lab.newDirectory("echo 15 >PG_VERSION; head -c 3M /dev/urandom >table");
        String copy = lab.newDirectory("");
        Backup first = lab.backup(volume);
        var _ = first.restore().toDirectory(lab.at(copy), Existing.REPLACE);
        var earlier = new WrittenTree(first.tree(), WrittenTree.newestChange(lab.at(copy), Transfer.DEFAULT));
        lab.sh(volume, changing("table", 3, 100, 384));
        lab.sh(copy, isTouched ? "sleep 0.1\n" + changing("table", 200) : ":");
        var host = new FakeEventfulHost(lab.host);

        RestoredTree restored = next(volume, first)
                .restore()
                .toDirectory(host.at(copy), Existing.REPLACE, ExcludedPaths.NONE, Optional.of(earlier));

        assertThat(lab.describe(copy)).containsExactlyElementsOf(lab.describe(volume));
        assertThat(restored.writtenBytes()).isEqualTo((isTouched ? 3 : 2) * PIECE + 8192);
        assertThat(host.actions.contains("hashes")).isEqualTo(isTouched);
    }

    @Test
    void aDeviceIsBackedUpAndRestoredInItsChangedPieces() {
        String images = lab.newDirectory("head -c 8M /dev/urandom >disk; truncate -s 16M disk");
        String device = lab.sh(images, "losetup --find --show disk");
        try {
            Backup last = device(device, Optional.empty());
            for (int page : new int[] {10, 200}) {
                lab.sh(images, changing(device, page));
                last = device(device, Optional.of(last));
            }
            String before = lab.sh(images, "sha256sum " + device);
            lab.sh(images, changing(device, 300, 2000));

            RestoredTree restored = last.restore().toDevice(lab.host, device);

            assertThat(last.result().transferredBytes()).isLessThan(2 * PIECE);
            assertThat(restored.writtenBytes()).isEqualTo(PIECE + Pieces.BYTES);
            assertThat(lab.sh(images, "sha256sum " + device)).isEqualTo(before);
        } finally {
            lab.host.output("losetup", "--detach", device);
        }
    }

    private Backup device(String path, Optional<Backup> previous) {
        return lab.backup(
                Transfer.DEFAULT,
                capture -> capture.device(lab.host, path, "data", previous.flatMap(Backup::asPrevious)));
    }
}
