package dev.jangada.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("base")
class DirectoriesTest {

    @Test
    void linksAreFollowedAlsoToWhatIsNotThere(@TempDir Path temporary) throws IOException {
        Path folder = temporary.toRealPath();
        Files.createSymbolicLink(folder.resolve("backups"), Path.of("disks/nas"));
        Files.createSymbolicLink(folder.resolve("disks"), folder.resolve("mnt"));
        assertThat(Directories.resolveLinks(folder.resolve("backups/production")))
                .isEqualTo(folder.resolve("mnt/nas/production"));
        assertThat(Directories.resolveLinks(folder.resolve("backups"))).isEqualTo(folder.resolve("mnt/nas"));
        assertThat(Directories.resolveLinks(folder.resolve("other/x"))).isEqualTo(folder.resolve("other/x"));
        Files.createSymbolicLink(folder.resolve("loop"), Path.of("loop"));
        assertThat(Directories.resolveLinks(folder.resolve("loop/x"))).isEqualTo(folder.resolve("loop/x"));
    }
}
