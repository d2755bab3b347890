package dev.jangada.kubespray.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("installation")
class ClusterDirectoryTest {

    @TempDir
    private Path folder;

    /** Or else the next try would be refused, because some files exist. */
    @Test
    void aDirectoryIsWrittenAsAWholeOrNotAtAll() throws IOException {
        var files = new LinkedHashMap<String, byte[]>();
        files.put(ClusterDirectory.INVENTORY, new byte[] {'a'});
        files.put("inventory/group_vars/all.yml", new byte[] {'b'});
        Path inTheWay = folder.resolve("inventory/group_vars");
        Files.createDirectory(folder.resolve("inventory"));
        Files.createFile(inTheWay);
        assertThatThrownBy(() -> ClusterDirectory.create(folder, Locale.ENGLISH, Map.of(), files))
                .hasMessageContaining(inTheWay.toString());
        assertThat(folder.resolve(ClusterDirectory.INVENTORY)).doesNotExist();
        Files.delete(inTheWay);
        ClusterDirectory.create(folder, Locale.ENGLISH, Map.of(), files);
        assertThat(folder.resolve("jangada.yaml")).exists();
    }
}
