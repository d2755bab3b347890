package dev.jangada.operations.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("repository")
class MountTableTest {

    @TempDir
    Path folder;

    @Test
    void aDiskThatIsMissingIsFoundByWhatLiesBelowIt() throws IOException {
        Path wanted = Files.writeString(folder.resolve("fstab"), """
                # <file system> <mount point> <type> <options>
                UUID=1 /               ext4 defaults 0 1
                UUID=2 none            swap sw       0 0
                nas:/a /mnt/backups    nfs  defaults 0 0
                nas:/b /mnt/my\\040disk nfs  defaults 0 0
                """);
        Path mounted = Files.writeString(folder.resolve("mountinfo"), """
                22 1 8:1 / / rw,relatime - ext4 /dev/sda1 rw
                23 22 0:21 / /mnt/my\\040disk rw - nfs nas:/b rw
                """);
        var table = new MountTable(wanted, mounted);
        assertThat(table.missingAbove(Path.of("/mnt/backups"))).contains(Path.of("/mnt/backups"));
        assertThat(table.missingAbove(Path.of("/mnt/backups/a/../b"))).contains(Path.of("/mnt/backups"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("/mnt/backups/production"));
        assertThat(table.missingAbove(link.resolve("a"))).contains(Path.of("/mnt/backups"));
        assertThat(table.missingAbove(Path.of("/mnt/backups-2"))).isEmpty();
        assertThat(table.missingAbove(Path.of("/mnt/my disk/x"))).isEmpty();
        assertThat(table.missingAbove(Path.of("/srv"))).isEmpty();
        Files.writeString(mounted, "22 1 8:1 / / rw,relatime - ext4 /dev/sda1 rw\n");
        assertThat(table.missingAbove(Path.of("/mnt/my disk/x"))).contains(Path.of("/mnt/my disk"));
        assertThat(new MountTable(wanted, folder.resolve("none")).missingAbove(Path.of("/mnt/backups")))
                .as("where nothing is known")
                .isEmpty();
    }
}
