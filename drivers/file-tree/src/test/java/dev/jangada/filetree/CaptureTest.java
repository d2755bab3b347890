package dev.jangada.filetree;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.filetree.TreeLab.Backup;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.filetree.capture.PreviousCapture;
import dev.jangada.filetree.restore.TreeRestore.Existing;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.ssh.SshMessage;
import dev.jangada.lab.Wait;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups of directories that change, vanish or hang. */
@Tag("release")
@Tag("volumes")
@Tag("lab")
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CaptureTest {

    private TreeLab lab;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        lab = new TreeLab(directory);
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    private FakeEventfulHost eventful() {
        return new FakeEventfulHost(lab.host);
    }

    @Test
    void readsNothingIfNothingHasChanged() {
        String source = lab.newDirectory("mkdir a; echo 1 >a/one; echo 22 >two");
        Backup first = lab.backup(source);

        assertThat(first.result().fingerprint()).endsWith("/2/5");
        for (String fingerprint : List.of(
                first.result().fingerprint(),
                first.result().fingerprint().replaceFirst("/.*", ""),
                first.result().fingerprint().replaceFirst(".*@", "@"))) {
            FakeEventfulHost host = eventful();
            Backup next = lab.backup(host.at(source), Optional.of(new PreviousCapture(first.tree(), fingerprint)));

            assertThat(host.actions).containsExactly("inspect", "list");
            assertThat(next.result())
                    .usingRecursiveComparison()
                    .ignoringFields("transferredBytes", "fingerprint")
                    .isEqualTo(first.result());
        }
    }

    @Test
    void readsOnlyAFileThatChangedWithItsOldSizeAndTime() {
        String source = lab.newDirectory("head -c 1M /dev/urandom >same; echo old >file; touch -d @1000 file");
        Backup first = lab.backup(source);
        lab.sh(source, "echo new >file; touch -d @1000 file");

        Backup second = lab.backup(lab.at(source), first.asPrevious());

        assertThat(second.result().transferredBytes()).isLessThan(100_000);
        lab.assertRestoresAs(second, source);
    }

    @Test
    void readsAYoungFileAgainBecauseMappedMemoryChangesItWithoutItsTimes() throws IOException {
        String source = lab.newDirectory("head -c 4096 /dev/zero >mapped");
        try (var channel =
                FileChannel.open(Path.of(source, "mapped"), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer page = channel.map(FileChannel.MapMode.READ_WRITE, 0, 4096);
            page.put((byte) 1);
            Backup first = lab.backup(
                    Transfer.DEFAULT, capture -> capture.directory(lab.at(source), "data", Optional.empty()));
            // Only the first write to a page that is not yet on disk sets the times.
            page.put((byte) 2);

            Backup second = lab.backup(lab.at(source), first.asPrevious());

            assertThat(second.tree().read("mapped").readNBytes(2)).containsExactly(1, 2);
            assertThat(second.result().changed()).isEqualTo(PathSample.NONE);
        }
    }

    @ParameterizedTest
    @CsvSource({"store,true,true,true", "store,false,true,false", "store,false,false,true", "app.db-shm,true,true,false"
    })
    void aMappedFileIsUnchangedOnlyIfTwoReadsAgree(
            String name, boolean isWritten, boolean readsByName, boolean isRewritten) throws IOException {
        String source = lab.newDirectory("head -c 16k /dev/zero >" + name);
        try (var channel = FileChannel.open(Path.of(source, name), StandardOpenOption.READ, StandardOpenOption.WRITE);
                var arena = Arena.ofShared()) {
            ByteBuffer page =
                    channel.map(FileChannel.MapMode.READ_WRITE, 0, 4096, arena).asByteBuffer();
            page.put((byte) 1);
            FakeEventfulHost host = readsByName ? eventful() : eventful().withoutNoSymFollow(lab);
            host.on("read", 0, isWritten ? 9 : 0, () -> page.put((byte) 2));

            CapturedTree tree = lab.backup(
                            Transfer.DEFAULT, capture -> capture.directory(host.at(source), "data", Optional.empty()))
                    .result();

            assertThat(tree.rewritten())
                    .isEqualTo(tree.changed())
                    .isEqualTo(isRewritten ? PathSample.NONE.plus(name) : PathSample.NONE);
        }
    }

    @Test
    void aYoungFileThatIsNotMappedIsReadOnce() {
        String source = lab.newDirectory("head -c 16k /dev/urandom >upload");
        FakeEventfulHost host = eventful();

        var _ = lab.backup(Transfer.DEFAULT, capture -> capture.directory(host.at(source), "data", Optional.empty()));

        assertThat(host.actions).containsExactly("inspect", "list", "mapped", "read", "list");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            16k, date +%N 1<>file,                   true
            9M,  date +%N 1<>file; date >>file,      true
            9M,  date >>file,                        false
            16k, date >>file,                        false
            16k, mv file $(date +%N); seq 3000 >file, false
            1k,  date +%N >file,                     false
            """)
    void tellsAFileThatIsOverwrittenFromOneThatGrowsOrIsReplaced(String size, String change, boolean isRewritten) {
        String source = lab.newDirectory("head -c " + size + " /dev/urandom >file");
        FakeEventfulHost host = eventful().on("read", 0, 9, () -> lab.sh(source, change));

        CapturedTree tree = lab.backup(host.at(source), Optional.empty()).result();

        assertThat(tree.changed().examples()).contains("file");
        assertThat(tree.rewritten()).isEqualTo(isRewritten ? PathSample.NONE.plus("file") : PathSample.NONE);
    }

    @ParameterizedTest
    @CsvSource({"date >>store,true", "date +%N 1<>store,false"})
    void anUnknownStoreBesideABusyDatabaseIsNoticed(String change, boolean isAlone) {
        String source = lab.newDirectory("mkdir db; seq 9999 | tee store >db/ibdata1");
        FakeEventfulHost host = eventful().on("read", 0, 9, () -> lab.sh(source, "date +%N 1<>db/ibdata1; " + change));

        assertThat(lab.backup(host.at(source), Optional.empty()).result().hasOnlyChanged(DatabaseKind.MYSQL))
                .isEqualTo(isAlone);
    }

    @Test
    void manyFilesOfOneDatabaseDoNotHideAnother() {
        String source = lab.newDirectory("touch $(seq -f %g.sqlite 30) ibdata1");

        assertThat(lab.backup(source).result().databaseFiles())
                .hasSize(21)
                .contains(new DatabaseFile(DatabaseKind.MYSQL, "ibdata1"));
    }

    @Test
    void readsACloneWithNewInodesAndStoresOnlyWhatDiffers() {
        String source = lab.newDirectory("head -c 1M /dev/urandom >same; echo old >file");
        Backup first = lab.backup(source);
        String clone =
                lab.newDirectory("cp -a '" + source + "/.' .; echo new >file; touch -r '" + source + "/file' file");

        Backup second = lab.backup(lab.at(clone), first.asPrevious());

        assertThat(second.snapshot().newBytes()).isLessThan(10_000);
        lab.assertRestoresAs(second, clone);
    }

    @Test
    void storesAgainWhatTheRepositoryHasLost(@TempDir Path directory) throws IOException {
        try (var own = new TreeLab(directory)) {
            String source = own.newDirectory("mkdir below; head -c 100k /dev/urandom >below/file");
            Backup first = own.backup(source);
            own.sh(directory.toString(), "find repository/data -type f -size +90k -delete");
            own.repository.repairIndex(false);

            own.assertRestoresAs(own.backup(own.at(source), first.asPrevious()), source);
        }
    }

    @Test
    void transfersOnlyTheUnknownPiecesOfALargeFile() {
        String source = lab.newDirectory("""
                name=$(printf 'disk\\n\\377'); head -c 32M /dev/urandom >"$name"; truncate -s 70000000 "$name"; ln "$name" link
                /usr/bin/python3 -c "import os; os.setxattr('link', 'user.kept', b'1')"
                """);
        // The connection is lost when the first pack, with four pieces, has been written.
        ConnectedHost lost = lab.connect();
        var progress = new AtomicLong();
        Transfer cut = Transfer.DEFAULT.withProgress((done, _) -> {
            if (done == 16 << 20) {
                Wait.until(
                        Duration.ofMinutes(2),
                        () -> !lab.sh(source, "find ../repository/data -size +16M -newer link 2>/dev/null || :")
                                .isEmpty(),
                        () -> new IllegalStateException("no pack"));
                lost.close();
            }
        });
        assertThatThrownBy(() -> lab.backup(
                        cut, capture -> capture.directory(HostDirectory.of(lost, source), "data", Optional.empty())))
                .satisfies(hasProblem(SshMessage.CONNECTION_LOST));

        Backup resumed = lab.backup(
                Transfer.DEFAULT.withProgress((done, total) -> progress.set(done == total ? total : -1)),
                capture -> capture.directory(lab.at(source), "data", Optional.empty()));
        lab.sh(source, "echo changed | dd of=link conv=notrunc status=none");
        Backup next = lab.backup(lab.at(source), resumed.asPrevious());

        assertThat(resumed.result().transferredBytes()).isLessThan(20 << 20);
        assertThat(progress).hasValue(70_000_000);
        assertThat(next.result().transferredBytes()).isLessThan(8 << 20);
        lab.assertRestoresAs(next, source);
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo more >>a-large", "truncate -s 100 a-large", "rm a-large z-last", "echo new >new"})
    void readsAgainWhatChangesDuringTheRead(String change) {
        String source = lab.newDirectory("yes | head -c 12M >a-large; echo last >z-last");

        Backup backup = lab.backup(
                eventful().on("read", 1000, 1, () -> lab.sh(source, change)).at(source), Optional.empty());

        assertThat(List.of(backup.result().changed(), backup.result().unreadable()))
                .containsOnly(PathSample.NONE);
        lab.assertRestoresAs(backup, source);
    }

    @ParameterizedTest
    @CsvSource({"accounts,true", "log,false"})
    void anSqliteDatabaseIsRecognizedByItsContentAndCountsOnlyIfItChanges(String written, boolean hasChanged) {
        String source = lab.newDirectory("printf 'SQLite format 3\\0pages' >accounts; echo 1 >log; mkdir uploads-wal");
        FakeEventfulHost host = eventful().on("read", 1000, 9, () -> lab.sh(source, "echo more >>" + written));

        CapturedTree live = lab.backup(host.at(source), Optional.empty()).result();

        assertThat(live.databaseFiles()).containsExactly(new DatabaseFile(DatabaseKind.SQLITE, "accounts"));
        assertThat(!live.changedDatabases().isEmpty()).isEqualTo(hasChanged);
    }

    @Test
    void namesAFileThatKeepsChangingAndReadsItNextTime() {
        String source = lab.newDirectory("echo 1 >db-wal; echo 2 >quiet");
        FakeEventfulHost host = eventful().on("read", 1000, 9, () -> lab.sh(source, "echo more >>db-wal"));

        Backup live = lab.backup(host.at(source), Optional.empty());

        assertThat(live.result().changed()).isEqualTo(new PathSample(1, List.of("db-wal")));
        assertThat(live.result().databaseFiles()).containsExactly(new DatabaseFile(DatabaseKind.SQLITE, "db-wal"));
        assertThat(host.actions).filteredOn("read"::equals).hasSize(3);
        lab.assertRestoresAs(lab.backup(lab.at(source), live.asPrevious()), source);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void doesNotFollowADirectoryThatBecomesALink(boolean hasNoSymFollow) {
        String outside = lab.newDirectory("echo secret " + hasNoSymFollow + " >file");
        // In the namespace of a command, the volume covers /tmp.
        String link = "/proc/" + ProcessHandle.current().pid() + "/root" + outside;
        String source = lab.newDirectory("mkdir dir; echo public >dir/file");
        FakeEventfulHost host = hasNoSymFollow ? eventful() : eventful().withoutNoSymFollow(lab);
        host.on(
                hasNoSymFollow ? "read" : "read-all",
                0,
                1,
                () -> lab.sh(source, "rm -r dir; ln -s '" + link + "' dir; test -f dir/file"));

        Backup backup = lab.backup(host.at(source), Optional.empty());

        assertThat(backup.tree().find("dir/file")).isEmpty();
        Id secret = Id.of(("secret " + hasNoSymFollow + "\n").getBytes(StandardCharsets.UTF_8));
        assertThat(lab.repository.reloadIndex().contains(Blob.data(secret))).isFalse();
    }

    @Test
    void tellsPathsThatAreTooLongFromOtherUnreadableFiles() {
        String source = lab.newDirectory(
                "n=$(printf %0250d 0); p=$n/$n/$n/$n/$n/$n/$n/$n; mkdir -p a/$p $p; touch $p/$n; mv $n a/$p");

        CapturedTree result = lab.backup(lab.at(source), Optional.empty()).result();

        assertThat(result.tooLong().count()).isEqualTo(1);
        assertThat(result.unreadable()).isEqualTo(result.tooLong());
    }

    @Test
    void countsWhatIsSkippedOrUnreadable() {
        String source = lab.newDirectory("""
                mkdir lost+found closed mounted; echo 1 >closed/file; echo 2 >private; echo 3 >open; chmod 700 closed private lost+found; chown 1000 closed private lost+found
                mknod device c 1 3; mount -t tmpfs other mounted
                /usr/bin/python3 -c "import socket; socket.socket(socket.AF_UNIX).bind('socket')"
                """);

        HostDirectory refusing = eventful().withoutRootPermissions().at(source);
        CapturedTree result = lab.backup(refusing, Optional.empty()).result();

        assertThat(result.skipped().examples()).containsExactly("device", "socket");
        assertThat(result.mounts().examples()).containsExactly("mounted");
        assertThat(result.unreadable().examples()).containsExactly("closed", "private");
        assertThat(result.tooLong()).isEqualTo(PathSample.NONE);
        assertThat(result.changed()).isEqualTo(PathSample.NONE);
        assertThat(result.files()).isOne();
        assertThat(result.fingerprint()).startsWith("@");
        lab.sh(source, "chmod 700 .; chown 1000 .");
        assertThatThrownBy(() -> lab.backup(refusing, Optional.empty()))
                .satisfies(hasProblem(TreeMessage.NOT_PERMITTED, "node1", source));
    }

    @Test
    void refusesAVolumeThatIsNotOrNoLongerMounted() {
        String source = lab.newMount("size=1m");
        lab.sh(source, "echo 1 >file");
        FakeEventfulHost host = eventful().on("read", 0, 1, () -> lab.host.output("umount", source));

        assertThatThrownBy(() -> lab.backup(host.at(source).mounted(), Optional.empty()))
                .satisfies(hasProblem(TreeMessage.REPLACED, "node1", source));
        assertThatThrownBy(() -> lab.backup(lab.at(source).mounted(), Optional.empty()))
                .satisfies(hasProblem(TreeMessage.NOT_MOUNTED, "node1", source));
        assertThatThrownBy(() -> lab.backup(source + "/none")).satisfies(hasProblem(TreeMessage.NO_DIRECTORY));
    }

    @Test
    void noticesAStreamThatIsCutWithoutAnError() {
        String source = lab.newDirectory("echo 1 >a; echo 2 >b");
        // Between members, inside one, and before the end mark.
        for (int bytes : new int[] {0, 1025, 1536, 2560}) {
            HostDirectory cut = eventful().cutting("read", bytes).at(source);
            assertThatThrownBy(() -> lab.backup(cut, Optional.empty()))
                    .satisfies(hasProblem(TreeMessage.INCOMPLETE_OUTPUT));
        }
        HostDirectory cut = eventful().cutting("list", 120).at(source);
        assertThatThrownBy(() -> lab.backup(cut, Optional.empty()))
                .satisfies(hasProblem(TreeMessage.INCOMPLETE_OUTPUT));
    }

    @Test
    void failsIfTarHasFilledUpAFileAfterAReadError() {
        String source = lab.newDirectory("echo 1 >a");
        String error = "tar: ./a: Read error at byte 0, while reading 2 bytes: Input/output error";
        FakeEventfulHost host = eventful().with(lab, "tar", "/bin/tar \"$@\"; echo '" + error + "' >&2; exit 2");

        assertThatThrownBy(() -> lab.backup(host.at(source), Optional.empty()))
                .satisfies(hasProblem(TreeMessage.READ_FAILED, "node1", source, error));
    }

    @Test
    void refusesAnotherTar() {
        String source = lab.newDirectory("");
        FakeEventfulHost host = eventful().with(lab, "tar", "echo 'tar (busybox) 1.36.1'");

        assertThatThrownBy(() -> lab.backup(host.at(source), Optional.empty()))
                .satisfies(hasProblem(TreeMessage.TOOL_NOT_GNU, "node1", source, "tar"));
    }

    @Test
    void namesAMissingTool() {
        String source = lab.newDirectory("");

        assertThatThrownBy(() -> lab.backup(eventful().withOnly(lab, "env sh").at(source), Optional.empty()))
                .satisfies(hasProblem(TreeMessage.TOOL_MISSING, "node1", source, "unshare"));
        assertThatThrownBy(() ->
                        lab.backup(eventful().withOnly(lab, "env unshare sh").at(source), Optional.empty()))
                .satisfies(hasProblem(TreeMessage.TOOL_MISSING, "node1", source, "awk"));
    }

    @Test
    void readsOnlyTheDataOfAHugeSparseFile() {
        String source = lab.newDirectory("echo first >image; truncate -s 50G image; echo last >>image");
        Backup backup = lab.backup(source);
        String target = lab.newDirectory("");

        backup.restore().toDirectory(lab.at(target), Existing.REPLACE);

        assertThat(backup.result().transferredBytes()).isLessThan(1 << 20);
        assertThat(lab.sh(target, "head -n 1 image; tail -c 5 image; stat -c %s image")
                        .lines())
                .containsExactly("first", "last", Long.toString((50L << 30) + 5));
        assertThat(Long.parseLong(lab.sh(target, "stat -c %b image"))).isLessThan(100);
    }

    @Test
    @Tag("nightly")
    void readsALargeFileWholeIfItShrinksAfterItWasHashed() {
        String source = lab.newDirectory("yes | head -c 9M >disk; truncate -s 65M disk");
        Backup first = lab.backup(source);
        lab.sh(source, "echo changed | dd of=disk conv=notrunc status=none");
        FakeEventfulHost host = eventful().on("ranges", 0, 1, () -> lab.sh(source, "truncate -s 1000 disk"));

        Backup second = lab.backup(host.at(source), first.asPrevious());

        assertThat(host.actions).containsSubsequence("hashes", "ranges", "read");
        lab.assertRestoresAs(second, source);
    }

    @Test
    void givesUpOnAFileSystemThatHangs() {
        // Every access waits for the process that holds the device, and fails when that ends.
        String source = lab.newDirectory("");
        String holder = lab.sh(source, """
                exec 3<>/dev/fuse; cd /
                mount -c -i -t fuse -o fd=3,rootmode=40000,user_id=0,group_id=0 hang "$0"
                sleep 300 </dev/null >/dev/null 2>&1 & echo $!
                """);
        try {
            Transfer impatient = Transfer.DEFAULT.withStallTimeout(Duration.ofSeconds(1));
            assertThatThrownBy(() -> lab.backup(
                            impatient, capture -> capture.directory(lab.at(source), "data", Optional.empty())))
                    .satisfies(hasProblem(TreeMessage.STALLED, "node1", source, 1));
        } finally {
            lab.sh("/", "kill " + holder);
        }
    }
}
