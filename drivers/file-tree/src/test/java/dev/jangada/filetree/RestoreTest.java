package dev.jangada.filetree;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.jangada.filetree.TreeLab.Backup;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.filetree.restore.RestoredTree;
import dev.jangada.filetree.restore.TreeRestore;
import dev.jangada.filetree.restore.TreeRestore.Existing;
import dev.jangada.filetree.restore.WrittenTree;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.TreeEncoder;
import dev.jangada.repository.messages.RepositoryMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores into directories that are in the way, too small or hostile, and from crafted repositories. */
@Tag("release")
@Tag("volumes")
@Tag("lab")
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RestoreTest {

    private TreeLab lab;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        lab = new TreeLab(directory);
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    @Test
    void keepsOnlyWhatAnEarlierRestoreHasWrittenAndNothingHasTouched() {
        String volume = lab.newDirectory("""
                for name in same content mode touched deleted a c; do echo old >$name; done; ln a b; ln c d; ln -s same link
                touch -d @1000 *
                """);
        String copy = lab.newDirectory(":");
        Backup first = lab.backup(volume);
        var _ = first.restore().toDirectory(lab.at(copy), Existing.REPLACE);
        var earlier = new WrittenTree(first.tree(), WrittenTree.newestChange(lab.at(copy), Transfer.DEFAULT));
        // Sizes and times stay, so only the content, the mode, the links and the change time tell them apart.
        lab.sh(volume, "echo new >content; chmod 600 mode; rm deleted; ln -f a d; ln -f c b; touch -d @1000 content");
        lab.sh(copy, "sleep 0.1; echo bad >touched; touch -d @1000 touched");
        assertThat(WrittenTree.writtenAfter(earlier.newestChange(), lab.at(copy), Transfer.DEFAULT)
                        .count())
                .isZero();

        RestoredTree restored = lab.backup(volume)
                .restore()
                .toDirectory(lab.at(copy), Existing.REPLACE, ExcludedPaths.NONE, Optional.of(earlier));

        assertThat(lab.describe(copy)).containsExactlyElementsOf(lab.describe(volume));
        assertThat(restored.files() - restored.writtenFiles())
                .as("same and link")
                .isEqualTo(2);
        Instant written = WrittenTree.newestChange(lab.at(copy), Transfer.DEFAULT);
        lab.sh(copy, "sleep 0.1; chgrp 5 *; echo more >>same");
        assertThat(WrittenTree.writtenAfter(written, lab.at(copy), Transfer.DEFAULT)
                        .examples())
                .containsExactly("same");
    }

    /** The second restore finds other inodes and change times than the backup has. */
    @Test
    void comparesTheContentOfFilesThatLookRight() {
        String volume = lab.newDirectory("""
                for name in small bad-small 'odd\\ name'; do echo content >"$name"; done; : >empty
                head -c 20000000 /dev/urandom >large; cp large bad-large
                """);
        String copy = lab.newDirectory(":");
        Backup backup = lab.backup(volume);
        var _ = backup.restore().toDirectory(lab.at(copy), Existing.REPLACE);
        lab.sh(copy, """
                printf X | dd of=bad-small conv=notrunc status=none; printf 12345678 | dd of=bad-large bs=1 seek=19999000 conv=notrunc status=none
                touch -r '%s/bad-small' bad-small; touch -r '%<s/bad-large' bad-large
                """.formatted(volume));

        assertThat(backup.restore().toDirectory(lab.at(copy), Existing.REPLACE).writtenFiles())
                .isEqualTo(2);
        assertThat(lab.describe(copy)).containsExactlyElementsOf(lab.describe(volume));

        lab.sh(copy, "python3 -c \"import os; os.setxattr('small', 'user.added', b'1')\"");
        var _ = backup.restore().toDirectory(lab.at(copy), Existing.REPLACE);
        assertThat(lab.describe(copy)).containsExactlyElementsOf(lab.describe(volume));
    }

    @Test
    void removesTheAttributesThatADirectoryHasGot() {
        String set = "python3 -c \"import os; os.setxattr('%s', 'user.%s', b'1')\"";
        String volume = lab.newDirectory("mkdir -p bucket/below same; echo a >bucket/below/file; echo b >same/file; "
                + set.formatted("same", "kept"));
        List<String> before = lab.describe(volume);
        Backup backup = lab.backup(volume);
        lab.sh(volume, set.formatted("bucket", "policy"));

        RestoredTree restored = backup.restore().toDirectory(lab.at(volume), Existing.REPLACE);

        assertThat(lab.describe(volume)).containsExactlyElementsOf(before);
        assertThat(restored.writtenFiles()).isOne();
        assertThat(restored.inexact().examples()).isEmpty();

        lab.sh(volume, set.formatted(".", "policy"));
        assertThat(backup.restore()
                        .toDirectory(lab.at(volume), Existing.REPLACE)
                        .inexact()
                        .count())
                .as("the root cannot be created again")
                .isOne();
    }

    /** A write through a mapping changes no time, as a disk fault does not. */
    @Test
    void writesAFileWhoseTimesHideItsDamage() throws IOException {
        String volume = lab.newDirectory("head -c 5000 /dev/zero >file");
        try (FileChannel file =
                FileChannel.open(Path.of(volume, "file"), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer page = file.map(FileChannel.MapMode.READ_WRITE, 0, 1).put(0, (byte) 1);
            Backup backup = lab.backup(volume);
            page.put(0, (byte) 2);

            var _ = backup.restore().toDirectory(lab.at(volume), Existing.REPLACE);
        }
        assertThat(Files.readAllBytes(Path.of(volume, "file"))).startsWith(1);
    }

    @Test
    void writesWhatDiffersAndDeletesTheRest() {
        String volume = lab.newDirectory("""
                mkdir -p lost+found dir was-dir/below; echo same >dir/same; echo old >changed; echo file >was-file; echo gone >deleted
                touch -d @1000 changed; mkdir links; echo linked >links/a; ln links/a z-link
                """);
        List<String> before = lab.describe(volume);
        Backup backup = lab.backup(volume);
        lab.sh(volume, """
                echo new >changed; touch -d @1000 changed; rm -r deleted was-dir was-file; mkdir -p was-file/below; echo >was-dir
                echo >dir/extra; mv links moved; chmod 700 dir
                """);
        assertThat(TreeRestore.isEmpty(lab.at(volume))).isFalse();

        RestoredTree restored = backup.restore().toDirectory(lab.at(volume), Existing.REPLACE);

        assertThat(lab.describe(volume)).containsExactlyElementsOf(before);
        assertThat(restored)
                .isEqualTo(new RestoredTree(6, 33, 5, 28, 6, PathSample.NONE, PathSample.NONE, PathSample.NONE));
    }

    /** Source: the kubelet sets this bit on the directories of a volume with {@code fsGroup}. */
    @Test
    void directoriesInheritNoSetgidBit() {
        String volume = lab.newDirectory("""
                chmod 2775 .
                for mode in 0000 0500 0700 0750 0777 1700 2700; do mkdir -p $mode/below; chmod 0$mode $mode; done
                """);
        String target = lab.newDirectory("chmod 2775 .");

        RestoredTree restored = lab.backup(volume).restore().toDirectory(lab.at(target), Existing.REPLACE);

        assertThat(lab.describe(target)).containsExactlyElementsOf(lab.describe(volume));
        assertThat(restored.inexact()).isEqualTo(PathSample.NONE);
    }

    @Test
    void touchesOnlyTheChosenPaths() {
        String volume = lab.newDirectory(
                "mkdir -p a/b gone/deep; echo 1 >a/b/file; echo 2 >a/other; echo 3 >gone/deep/file; echo 4 >gone/not-chosen");
        Backup backup = lab.backup(volume);
        lab.sh(volume, "rm -r gone; echo new | tee a/b/file a/b/extra a/other a/b-extra; chmod 711 a");

        backup.restore("a/b", "/gone/deep/file").toDirectory(lab.at(volume), Existing.REPLACE);

        assertThat(lab.sh(volume, "grep -r . | LC_ALL=C sort; stat -c %a a").lines())
                .containsExactly("a/b-extra:new", "a/b/file:1", "a/other:new", "gone/deep/file:3", "711");
        assertThatThrownBy(() -> backup.restore("a/../a").toDirectory(lab.at(volume), Existing.REPLACE))
                .satisfies(hasProblem(RepositoryMessage.PATH_NOT_FOUND, "a/../a"));
        backup.restore("a/b-extra").toDirectory(lab.at(volume), Existing.REVERT);
        assertThat(lab.sh(volume, "ls a").lines()).containsExactly("b", "other");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void doesNotWriteThroughLinksInTheVolume(boolean hasNoSymFollow) {
        Backup backup = lab.backup(lab.newDirectory("mkdir dir; echo restored | tee dir/file file"));
        String outside = lab.newDirectory("echo precious >file; echo >extra");
        List<String> before = lab.describe(outside);
        // In the namespace of a command, the volume covers /tmp.
        String link = "'/proc/" + ProcessHandle.current().pid() + "/root" + outside + "'";
        String volume = lab.newDirectory("ln -s " + link + " dir; ln -s " + link + "/file file; test -f file");
        var host = hasNoSymFollow
                ? new FakeEventfulHost(lab.host)
                : new FakeEventfulHost(lab.host).withoutNoSymFollow(lab);

        assertThatThrownBy(() -> backup.restore("dir/file").toDirectory(host.at(volume), Existing.REPLACE))
                .satisfies(hasProblem(TreeMessage.PARENT_NOT_A_DIRECTORY, "node1", volume, "dir"));
        backup.restore().toDirectory(host.at(volume), Existing.REPLACE);
        assertThat(lab.sh(volume, "cat dir/file file")).isEqualTo("restored\nrestored");
        Runnable swap = () -> lab.sh(volume, "rm -r dir; ln -s " + link + " dir");
        lab.sh(volume, "echo changed >dir/file");
        host.on("write", 0, 1, swap);
        assertThatThrownBy(() -> backup.restore("dir/file").toDirectory(host.at(volume), Existing.REPLACE))
                .satisfies(hasProblem(TreeMessage.WRITE_FAILED));
        lab.sh(volume, "rm dir; mkdir dir; echo >dir/extra");
        host.on("delete", 0, 1, swap);
        // Without the mount option, the link leads nowhere, so there is nothing to delete.
        assertThat(
                        catchThrowable(() -> backup.restore().toDirectory(host.at(volume), Existing.REPLACE))
                                instanceof Problem)
                .isEqualTo(hasNoSymFollow);

        assertThat(lab.describe(outside)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'name':'..','type':'dir','subtree':'TREE'}",
                "{'name':'a/../../b','type':'file'}",
                "{'name':'a\\\\x2fb','type':'file'}",
                "{'name':'a','type':'symlink','linktarget':'..'},{'name':'a','type':'dir','subtree':'TREE'}",
                "{'name':'a','type':'symlink','linktarget':'..'},{'name':'b','type':'file'},{'name':'a','type':'dir','subtree':'TREE'}",
                "{'name':'a','type':'symlink','linktarget':'..','subtree':'TREE'}",
                "{'name':'a','type':'file','size':5}",
                "{'name':'a','type':'file','size':5,'content':['TREE']}"
            })
    void refusesACraftedTreeBeforeAnyChange(String nodes) {
        TreeRestore restore = crafted(nodes);
        String parent = lab.newDirectory("mkdir volume; echo kept >volume/kept");
        List<String> before = lab.describe(parent);
        Consumer<Throwable> isCorrupt = thrown -> assertThat(thrown)
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.exitCode()).isEqualTo(ExitCode.CORRUPT));

        assertThatThrownBy(() -> restore.toDirectory(lab.at(parent + "/volume"), Existing.REPLACE))
                .satisfies(isCorrupt);
        assertThatThrownBy(() -> restore.toLocal(Path.of(parent, "local"))).satisfies(isCorrupt);

        assertThat(lab.describe(parent)).isEqualTo(before);
    }

    @Test
    void linksOnlyFilesOfTheSameRestore() {
        TreeRestore restore = crafted(
                "{'name':'a','type':'symlink','linktarget':'../outside','inode':7,'links':2},"
                        + "{'name':'b','type':'file','linktarget':'../outside','inode':7,'links':2},{'name':'c','type':'chardev'}");
        String parent = lab.newDirectory("mkdir volume; echo precious >outside");

        assertThat(restore.toDirectory(lab.at(parent + "/volume"), Existing.REPLACE)
                        .skipped()
                        .examples())
                .containsExactly("c");
        restore.toLocal(Path.of(parent, "local"));

        assertThat(lab.sh(parent, "stat -c '%h %s' outside volume/b local/b").lines())
                .containsExactly("1 9", "1 0", "1 0");
    }

    private TreeRestore crafted(String nodes) {
        return lab.backup(Transfer.DEFAULT, capture -> {
                    Function<String, Id> save = text -> {
                        byte[] json =
                                ("{\"nodes\":[" + text.replace('\'', '"') + "]}\n").getBytes(StandardCharsets.UTF_8);
                        return capture.writer().saveTree(new TreeEncoder.Encoded(Id.of(json), json, 0));
                    };
                    Id root = save.apply(nodes.replace(
                            "TREE",
                            save.apply("{'name':'escaped','type':'file'}").toString()));
                    Node node = Node.directory("data", NodeAttributes.of(0755, Instant.EPOCH), root);
                    return new CapturedTree(
                            node,
                            "",
                            0,
                            0,
                            0,
                            PathSample.NONE,
                            PathSample.NONE,
                            PathSample.NONE,
                            PathSample.NONE,
                            PathSample.NONE,
                            PathSample.NONE,
                            List.of(),
                            0);
                })
                .restore();
    }

    @Test
    void aDirectoryWithOnlyDirectoriesIsEmpty() {
        String volume = lab.newDirectory("mkdir -p lost+found html/empty cache; echo | tee lost+found/1 cache/file");
        HostDirectory withoutCache = lab.at(volume).excluding(ExcludedPaths.of(List.of("cache")));
        assertThat(TreeRestore.isEmpty(lab.at(volume))).isFalse();
        assertThat(TreeRestore.isEmpty(withoutCache)).isTrue();

        lab.backup(lab.newDirectory("mkdir html; echo page >html/index"))
                .restore()
                .toDirectory(withoutCache, Existing.REPLACE);

        assertThat(lab.sh(volume, "cat html/index")).isEqualTo("page");
        assertThat(TreeRestore.isEmpty(withoutCache)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void neitherReadsNorChangesExcludedPaths(boolean hasNoSymFollow) {
        String volume = lab.newDirectory("""
        mkdir -p cache/deep app/cache 'é (1)' mounted; mount -t tmpfs other mounted
        echo old | tee cache/deep/file app/cache/file app/a.tmp app/atmp .hidden 'é (1)/x+y' mounted/file
        chown 1000 cache; chmod 0 cache; head -c 2M /dev/urandom >large.tmp
        """);
        var host = new FakeEventfulHost(lab.host).withoutRootPermissions();
        HostDirectory directory = (hasNoSymFollow ? host : host.withoutNoSymFollow(lab))
                .at(volume)
                .excluding(ExcludedPaths.of(List.of("cache", "**/*.tmp", "**/.*", "é (1)/x+*", "mounted")));

        Backup backup = lab.backup(directory, Optional.empty());
        var stored = new ArrayList<String>();
        backup.tree().walk("", (path, _) -> stored.add(path));
        assertThat(stored)
                .filteredOn(path -> !path.isEmpty())
                .containsExactly("app", "app/atmp", "app/cache", "app/cache/file", "é (1)");
        assertThat(List.of(
                        backup.result().unreadable(),
                        backup.result().skipped(),
                        backup.result().mounts()))
                .containsOnly(PathSample.NONE);
        assertThat(backup.result().transferredBytes()).isLessThan(1 << 20);

        lab.sh(
                volume,
                "mkdir -p new/deep; echo new | tee cache/deep/file app/cache/file app/a.tmp new/deep/b.tmp new/deep/extra; rm large.tmp");
        backup.restore().toDirectory(directory, Existing.REPLACE);
        assertThat(lab.sh(volume, "grep -r . | LC_ALL=C sort").lines())
                .containsExactly(
                        ".hidden:old",
                        "app/a.tmp:new",
                        "app/atmp:old",
                        "app/cache/file:old",
                        "cache/deep/file:new",
                        "mounted/file:old",
                        "new/deep/b.tmp:new",
                        "é (1)/x+y:old");

        lab.sh(volume, "rm app/atmp; mkdir app/atmp; echo >app/atmp/c.tmp");
        List<String> before = lab.describe(volume);
        assertThatThrownBy(() -> backup.restore().toDirectory(directory, Existing.REPLACE))
                .satisfies(hasProblem(ExitCode.REFUSED, TreeMessage.UNTOUCHED_IN_THE_WAY));
        assertThat(lab.describe(volume)).isEqualTo(before);
    }

    @Test
    void leavesAMountInTheVolumeAlone() {
        String volume = lab.newDirectory("mkdir pgdata; echo old >readme; echo hidden >pgdata/hidden");
        Backup withoutMount = lab.backup(volume);
        lab.sh(volume, "mount -t tmpfs disk pgdata; echo rows >pgdata/table");
        Backup withMount = lab.backup(lab.at(volume), withoutMount.asPrevious());
        assertThat(withMount.result().mounts().examples()).containsExactly("pgdata");
        assertThat(withMount.result().files()).isOne();
        lab.sh(
                volume,
                "echo new >readme; mkdir -p later/disk; mount -t tmpfs disk later/disk; echo kept | tee later/disk/file later/extra");

        assertThatThrownBy(() -> withoutMount.restore().toDirectory(lab.at(volume), Existing.REPLACE))
                .satisfies(hasProblem(TreeMessage.MOUNT_BELOW, "node1", volume, "pgdata"));
        assertThat(lab.sh(volume, "cat readme")).isEqualTo("new");
        withoutMount.restore("readme").toDirectory(lab.at(volume), Existing.REPLACE);
        assertThat(lab.sh(volume, "cat readme")).isEqualTo("old");
        withMount.restore().toDirectory(lab.at(volume), Existing.REPLACE);

        assertThat(lab.sh(volume, "grep -r . | sort; umount pgdata; ls pgdata").lines())
                .containsExactly("later/disk/file:kept", "pgdata/table:rows", "readme:old", "hidden");
    }

    @Test
    void checksTheSpaceAndNoticesAFullDisk() {
        String source = lab.newDirectory(
                "head -c 2M /dev/urandom >data; for i in 1 2 3 4 5 6 7 8 9; do head -c 300k /dev/zero; echo; done >holes");
        Backup backup = lab.backup(source);
        String small = lab.newMount("size=1m");
        lab.sh(small, "echo kept >kept");
        String enough = lab.newMount("size=3m");

        assertThatThrownBy(() -> backup.restore().toDirectory(lab.at(small), Existing.REPLACE))
                .satisfies(hasProblem(ExitCode.REFUSED, TreeMessage.NOT_ENOUGH_SPACE));
        assertThat(lab.sh(small, "cat kept")).isEqualTo("kept");
        var filling = new FakeEventfulHost(lab.host)
                .on("write", 0, 1, () -> lab.sh(enough, "head -c 2M /dev/urandom >filler"));
        assertThatThrownBy(() -> backup.restore().toDirectory(filling.at(enough), Existing.REPLACE))
                .satisfies(hasProblem(TreeMessage.DISK_FULL, "node1", enough));

        backup.restore().toDirectory(lab.at(enough), Existing.REPLACE);
        assertThat(lab.describe(enough)).isEqualTo(lab.describe(source));
    }

    @Test
    void checksTheSpaceWithoutAChange() {
        String source = lab.newDirectory("head -c 2M /dev/urandom >data");
        TreeRestore restore = lab.backup(source).restore();
        String small = lab.newMount("size=1m");
        String full = lab.newMount("size=3m");
        lab.sh(full, "head -c 3M /dev/urandom >other");
        List<String> before = lab.describe(full);

        restore.requireSpace(lab.at(full), ExcludedPaths.NONE, 2 << 20, 512 << 10);

        assertThat(lab.describe(full)).isEqualTo(before);
        assertThatThrownBy(() ->
                        restore.requireSpace(lab.at(lab.newMount("size=3m")), ExcludedPaths.NONE, 2 << 20, 2 << 20))
                .satisfies(hasProblem(ExitCode.REFUSED, TreeMessage.NOT_ENOUGH_SPACE));
        assertThatThrownBy(() -> restore.requireSpace(lab.at(small), ExcludedPaths.NONE, 2 << 20, 0))
                .satisfies(hasProblem(ExitCode.REFUSED, TreeMessage.NOT_ENOUGH_SPACE));
    }

    @Test
    void noticesAnArchiveThatIsCutBetweenMembers() {
        Backup backup = lab.backup(lab.newDirectory("echo 1 >a; echo 2 >b"));
        String volume = lab.newDirectory("");
        // Three blocks for the root, and four for the first file.
        HostDirectory cut =
                new FakeEventfulHost(lab.host).cutting("write", 7 * 512).at(volume);

        assertThatThrownBy(() -> backup.restore().toDirectory(cut, Existing.REPLACE))
                .satisfies(hasProblem(TreeMessage.DIFFERS, "node1", volume, 1, "b"));
    }

    @Test
    void namesWhatTheTargetDoesNotKeep() {
        Backup backup = lab.backup(lab.newDirectory("""
        echo 1 | tee own open attribute; chown 1000:1000 open; chmod 666 open
        /usr/bin/python3 -c "import os; os.setxattr('attribute', 'user.a', b'1')"
        """));
        // This file system has no extended attributes, ACLs or sizes.
        String volume = lab.newDirectory("mount -t ramfs volume \"$PWD\"");
        HostDirectory withoutOwners = new FakeEventfulHost(lab.host)
                .withoutRootPermissions()
                .at(volume)
                .mounted();

        RestoredTree restored = backup.restore().toDirectory(withoutOwners, Existing.REPLACE);

        assertThat(restored.inexact().examples()).containsExactly("attribute");
        assertThat(restored.otherOwner().examples()).containsExactly("open");
        assertThat(lab.backup(volume).result().files()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"1000:0, 644", "0:1000, 640"})
    void failsIfALostOwnerOrGroupRemovesAccess(String owner, String mode) {
        Backup backup = lab.backup(lab.newDirectory("echo >file; chown %s file; chmod %s file".formatted(owner, mode)));
        String volume = lab.newDirectory("");
        HostDirectory withoutOwners =
                new FakeEventfulHost(lab.host).withoutRootPermissions().at(volume);

        assertThatThrownBy(() -> backup.restore().toDirectory(withoutOwners, Existing.REPLACE))
                .satisfies(hasProblem(TreeMessage.OWNER_LOST, "node1", volume, "file", owner, "0:0"));

        assertThat(backup.restore()
                        .toDirectory(lab.at(volume), Existing.REPLACE)
                        .otherOwner())
                .isEqualTo(PathSample.NONE);
    }
}
