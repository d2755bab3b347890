package dev.jangada.filetree;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.filetree.restore.PutBack;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.write.SnapshotWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Adds files to directories in which an application works, and takes them back. */
@Tag("release")
@Tag("volumes")
@Tag("lab")
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PutBackTest {

    private TreeLab lab;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        lab = new TreeLab(directory);
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    private static PutBack of(StoredTree tree, String... paths) {
        return new PutBack(List.of(tree), List.of(paths), "", false, Transfer.DEFAULT);
    }

    private PutBack saved(PutBack request, HostDirectory target) {
        try (SnapshotWriter writer = lab.repository.write()) {
            Node root = request.save(target, writer, "data").root();
            writer.root().entry(root);
            var _ = writer.finish(TreeLab::snapshot);
            return of(new StoredTree(lab.repository, root));
        }
    }

    private List<String> contents(String directory) {
        return lab.sh(directory, "grep -r . | LC_ALL=C sort").lines().toList();
    }

    @Test
    void missingEntriesReturnWithTheirMetadataAndAnUndoDeletesOnlyThose() {
        String volume = lab.newDirectory("""
                mkdir -p kept gone/empty; echo old | tee 'kept/-a $b' gone/file edited; ln gone/file gone/hard; ln -s /etc link; mkfifo pipe
                chown -R 999:2000 gone kept/*; chmod 2750 gone; chmod 400 kept/*
                /usr/bin/python3 -c "import os; os.setxattr('gone/file', 'user.a', b'1')"
                """);
        StoredTree backup = lab.backup(volume).tree();
        Predicate<String> isPutBack = line -> line.matches("b'./(gone|kept/|link|pipe).*");
        List<String> before = lab.describe(volume).stream().filter(isPutBack).toList();
        lab.sh(volume, "rm -r gone kept/* link pipe; echo new >edited; mkdir .jangada-put-back-killed");

        PutBack list = saved(new PutBack(List.of(backup), List.of(), "", true, Transfer.DEFAULT), lab.at(volume));
        assertThat(list.write(lab.at(volume)).files()).isEqualTo(5);

        assertThat(lab.describe(volume)).filteredOn(isPutBack).isEqualTo(before);
        assertThat(list.write(lab.at(volume)).files()).as("when it is resumed").isZero();
        assertThat(list.takeBack(lab.at(volume))).isEmpty();
        assertThat(lab.sh(volume, "find . -mindepth 1 | sort; cat edited").lines())
                .containsExactly("./edited", "./kept", "new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anApplicationThatTakesANameOrLinksADirectoryMeanwhileLosesNothing(boolean hasNoSymFollow) {
        String outside = lab.newDirectory("");
        String volume = lab.newDirectory("mkdir dir linked; echo old | tee file free name dir/a linked/a");
        PutBack request = of(lab.backup(volume).tree());
        lab.sh(volume, "rm -r file free name dir linked/a");
        var host = new FakeEventfulHost(lab.host)
                .on(
                        "place",
                        0,
                        1,
                        () -> lab.sh(
                                volume,
                                "mkdir dir; echo own | tee file dir/b; rmdir linked; ln -s '%s' linked; ln -s '%<s' name"
                                        .formatted(outside)));
        HostDirectory target = (hasNoSymFollow ? host : host.withoutNoSymFollow(lab)).at(volume);

        assertThatThrownBy(() -> request.write(target))
                .satisfies(hasProblem(TreeMessage.PLACE_TAKEN, "node1", volume, 4L, "dir"));

        assertThat(contents(volume)).containsExactly("dir/b:own", "file:own", "free:old");
        assertThat(lab.sh(outside, "ls -A")).isEmpty();
    }

    @Test
    void anUndoKeepsWhatTheApplicationHasChangedEvenAfterTheListing() {
        String volume = lab.newDirectory("mkdir dir; echo old | tee dir/early dir/late dir/same");
        StoredTree backup = lab.backup(volume).tree();
        lab.sh(volume, "rm -r dir");
        PutBack list = saved(of(backup, "dir"), lab.at(volume));
        var _ = list.write(lab.at(volume));
        lab.sh(volume, "echo own >dir/early");
        var host =
                new FakeEventfulHost(lab.host).on("delete-unchanged", 0, 1, () -> lab.sh(volume, "echo own >dir/late"));

        assertThat(list.takeBack(host.at(volume)).orElseThrow())
                .satisfies(hasProblem(TreeMessage.CHANGED_FILES_STAY, "node1", volume, 2L, "dir/early"));

        assertThat(contents(volume)).containsExactly("dir/early:own", "dir/late:own");
    }

    @Test
    void aTransferThatIsCutLeavesNothing() {
        String volume = lab.newDirectory("seq 100000 >file");
        PutBack request = of(lab.backup(volume).tree(), "file");
        lab.sh(volume, "rm file");

        assertThatThrownBy(() -> request.write(
                        new FakeEventfulHost(lab.host).cutting("write", 200_000).at(volume)))
                .satisfies(hasProblem(ExitCode.FAILED, TreeMessage.WRITE_FAILED));

        assertThat(lab.sh(volume, "ls -A")).isEmpty();
    }

    @Test
    void noFileOfADatabaseIsPutBack() {
        String volume = lab.newDirectory(
                "mkdir -p pg/base/1; touch pg/PG_VERSION pg/base/1/2 pg/pg_hba.conf; echo SQLite format 3 >notes; truncate -s 4096 notes");
        StoredTree backup = lab.backup(volume).tree();
        lab.sh(volume, "rm pg/base/1/2 pg/pg_hba.conf notes");

        assertThatThrownBy(() -> of(backup, "pg").write(lab.at(volume)))
                .satisfies(hasProblem(TreeMessage.DATABASE_NEEDS_STOP, "pg/base/1/2", "PostgreSQL"));
        assertThatThrownBy(() -> of(backup, "notes").write(lab.at(volume)))
                .satisfies(hasProblem(TreeMessage.DATABASE_NEEDS_STOP, "notes", "SQLite"));
        assertThat(of(backup, "pg/pg_hba.conf").survey(lab.at(volume)).lacksAll())
                .isTrue();
    }

    @Test
    void ownersWriteWhereRootIsSquashed() {
        String volume = lab.newDirectory(RootSquashCases.PROVISIONED
                + "mkdir -m 700 web; echo old | tee web/a b; chown -R 33:33 web; chown 5:5 b");
        StoredTree backup = lab.backup(volume).tree();
        lab.sh(volume, "rm web/a b");
        HostDirectory target = new FakeEventfulHost(lab.host)
                .withoutRootPermissions()
                .at(volume)
                .withRootSquash();
        PutBack list = saved(of(backup), target);

        var _ = list.write(target);
        assertThat(lab.sh(volume, "find . -type f -printf '%P %U\\n' | sort").lines())
                .containsExactly("b 5", "web/a 33");

        assertThat(list.takeBack(target)).isEmpty();
        assertThat(lab.sh(volume, "find . -mindepth 1")).isEqualTo("./web");
    }
}
