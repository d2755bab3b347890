package dev.jangada.filetree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.filetree.restore.RestoredTree;
import dev.jangada.filetree.restore.TreeRestore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the cases with a root that lacks its capabilities. {@link NfsTest} runs the same on real NFS. */
@Tag("release")
@Tag("volumes")
final class FakeRootSquashTest extends RootSquashCases {

    @Override
    TreeLab start(Path directory) throws IOException {
        return new TreeLab(directory);
    }

    @Override
    HostDirectory onClient(String path) {
        return new FakeEventfulHost(lab.host).withoutRootPermissions().at(path).withRootSquash();
    }

    @Test
    void writesReadOnlyFilesThatHaveExtendedAttributes() {
        String source = lab.newDirectory(PROVISIONED + """
                echo object | tee plain tagged; ln tagged link
                /usr/bin/python3 -c "import os; os.setxattr('tagged', 'user.a', b'1')"
                chown 999:999 plain tagged; chmod 444 plain tagged
                """);
        TreeLab.Backup backup = lab.backup(onClient(source), Optional.empty());
        String target = lab.newDirectory(PROVISIONED);

        RestoredTree restored = backup.restore().toDirectory(onClient(target), TreeRestore.Existing.REPLACE);

        assertThat(lab.describe(target)).containsExactlyElementsOf(lab.describe(source));
        assertThat(restored.inexact()).isEqualTo(PathSample.NONE);
    }

    @Test
    void worksWithoutNoSymFollowAndWithLargeFiles() {
        String source = lab.newDirectory(
                PROVISIONED + "mkdir -m 700 db; echo rows >db/table; truncate -s 65M db/large; chown -R 999:999 db");
        String target = lab.newDirectory(PROVISIONED);
        var old = new FakeEventfulHost(lab.host).withoutRootPermissions().withoutNoSymFollow(lab);
        assertThat(lab.backup(onClient(source), Optional.empty()).result().bytes())
                .isEqualTo((65 << 20) + 5);
        lab.sh(source, "rm db/large");

        lab.backup(old.at(source).withRootSquash(), Optional.empty())
                .restore()
                .toDirectory(old.at(target).withRootSquash(), TreeRestore.Existing.REPLACE);

        assertThat(lab.describe(target)).containsExactlyElementsOf(lab.describe(source));
    }
}
