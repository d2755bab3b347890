package dev.jangada.filetree;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.filetree.TreeLab.Backup;
import dev.jangada.filetree.restore.RestoredTree;
import dev.jangada.filetree.restore.TreeRestore;
import dev.jangada.filetree.restore.TreeRestore.Existing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Captures and restores on storage that treats root as nobody. The tests prepare and check the files on the side of the server. */
@Tag("lab")
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RootSquashCases {

    /** A volume as the nfs-subdir provisioner creates it. */
    static final String PROVISIONED = "chown 65534:65534 .; chmod 777 .\n";

    private static final String OWNERS = PROVISIONED + """
            own() { owner=$1 mode=$2; shift 2; chown "$owner" "$@"; chmod "$mode" "$@"; }
            mkdir -p db/base web/uploads/user web/sealed team/member/inner
            for file in db/base/table db/guest web/index web/foreign web/uploads/user/photo web/sealed/file team/member/inner/note; do
              echo "$file" >"$file"
            done
            ln -s base/table db/link; chown -h 999:999 db/link; ln web/uploads/user/photo web/a-link
            own 999:999 700 db db/base; own 999:999 600 db/base/table; own 5:5 644 db/guest
            own 33:33 755 web web/uploads web/index; own 33:33 500 web/sealed; own 33:34 400 web/sealed/file; own 1001:1001 600 web/foreign
            own 1000:1000 700 web/uploads/user web/uploads/user/photo
            own 7:2000 2770 team; own 1000:1000 750 team/member; own 1001:1000 700 team/member/inner team/member/inner/note
            """;

    @SuppressWarnings("NullAway.Init")
    TreeLab lab;

    abstract TreeLab start(Path directory) throws IOException;

    /** Returns a directory of the server as a node sees it. */
    abstract HostDirectory onClient(String path);

    @BeforeAll
    void startLab(@TempDir Path directory) throws IOException {
        lab = start(directory);
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    @Test
    void readsAndWritesEachEntryAsItsOwner() {
        String source = lab.newDirectory(OWNERS);
        assertThat(lab.backup(onClient(source).excluding(ExcludedPaths.of(List.of("**/note"))), Optional.empty())
                        .result()
                        .files())
                .isEqualTo(8);

        Backup backup = lab.backup(onClient(source), Optional.empty());
        assertThat(backup.result().unreadable()).isEqualTo(PathSample.NONE);
        assertThat(backup.result().changed()).isEqualTo(PathSample.NONE);
        // The kubelet creates the directory of a subPath.
        String target = lab.newDirectory(PROVISIONED + "mkdir -m 700 web; chown 65534:65534 web");
        assertThat(TreeRestore.isEmpty(onClient(target))).isTrue();
        assertThat(TreeRestore.isEmpty(onClient(source))).isFalse();
        RestoredTree restored = backup.restore().toDirectory(onClient(target), Existing.REPLACE);

        assertThat(lab.describe(target)).containsExactlyElementsOf(lab.describe(source));
        assertThat(List.of(restored.otherOwner(), restored.inexact())).containsOnly(PathSample.NONE);
    }

    @Test
    void overwritesAndRevertsTheFilesOfSeveralOwners() {
        String volume = lab.newDirectory(OWNERS);
        List<String> original = lab.describe(volume);
        Backup backup = lab.backup(onClient(volume), Optional.empty());
        change(volume, """
                echo more | tee -a db/base/table web/sealed/file; rm web/foreign; chown -R 65534:65534 web/uploads/user
                mkdir -p web/extra/deep; echo >web/extra/deep/file; chown -R 8:8 web/extra; chown -R 9:9 web/extra/deep; chmod -R go= web/extra; chmod 711 web/extra
                """);
        List<String> changed = lab.describe(volume);
        Backup undo = lab.backup(onClient(volume), backup.asPrevious());

        backup.restore().toDirectory(onClient(volume), Existing.REPLACE);
        assertThat(lab.describe(volume)).containsExactlyElementsOf(original);
        undo.restore().toDirectory(onClient(volume), Existing.REVERT);
        assertThat(lab.describe(volume)).containsExactlyElementsOf(changed);

        backup.restore("web/foreign").toDirectory(onClient(volume), Existing.REPLACE);
        assertThat(lab.sh(volume, "stat -c '%u %a' web web/foreign web/extra").lines())
                .containsExactly("33 755", "1001 600", "8 711");
    }

    /** Changes a directory on the server, so that the client sees it at once. */
    void change(String path, String script) {
        lab.sh(path, script);
    }

    @Test
    void keepsTheRootOfAVolumeOpenIfItCannotGetItsOwner() {
        Backup backup = lab.backup(lab.newDirectory("echo rows >table; chown -R 999:999 .; chmod -R go= ."));
        String target = lab.newDirectory(PROVISIONED);

        RestoredTree restored = backup.restore().toDirectory(onClient(target), Existing.REPLACE);

        assertThat(restored.otherOwner().examples()).containsExactly(".");
        assertThat(restored.inexact()).isEqualTo(PathSample.NONE);
        assertThat(lab.sh(target, "stat -c '%u %a' . table").lines()).containsExactly("65534 777", "999 600");
    }

    @Test
    void failsIfTheOwnerCannotWriteToTheRootAndSucceedsAfterTheAdvice() {
        String source = lab.newDirectory("echo rows >table; chown -R 999:999 .; chmod -R go= .");
        Backup backup = lab.backup(source);
        String target = lab.newDirectory("chown 1000:1000 .");

        assertThatThrownBy(() -> backup.restore().toDirectory(onClient(target), Existing.REPLACE))
                .satisfies(hasProblem(
                        TreeMessage.OWNER_LOST, "node1", onClient(target).path(), ".", "999:999", "1000:1000"));
        assertThat(lab.sh(target, "stat -c %a .")).isEqualTo("755");

        change(target, "chown 999:999 .");
        backup.restore().toDirectory(onClient(target), Existing.REPLACE);
        assertThat(lab.describe(target)).containsExactlyElementsOf(lab.describe(source));
        assertThat(lab.backup(onClient(target), Optional.empty()).result().files())
                .isOne();
    }
}
