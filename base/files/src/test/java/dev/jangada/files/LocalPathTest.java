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
class LocalPathTest {

    @Test
    void resticsPrefixIsRemovedUnlessARepositoryHasThatName(@TempDir Path folder) throws IOException {
        assertThat(LocalPath.of("repo", folder)).isEqualTo("repo");
        assertThat(LocalPath.of("local:repo", folder)).isEqualTo("repo");
        Files.createDirectories(folder.resolve("local:repo"));
        Files.createFile(folder.resolve("local:repo/config"));
        assertThat(LocalPath.of("local:repo", folder)).isEqualTo("local:repo");
    }
}
