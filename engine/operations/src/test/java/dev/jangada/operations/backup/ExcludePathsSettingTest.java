package dev.jangada.operations.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The schema needs a regular expression for the patterns, so their syntax is written twice. */
@Tag("gate")
@Tag("backup")
class ExcludePathsSettingTest {
    private static final List<String> PIECES = List.of("", "a", "*", "**/", "/", ".", "!", "?");

    @Test
    void theSettingAcceptsExactlyWhatBackupsAccept(@TempDir Path folder) throws IOException {
        List<String> pairs = PIECES.stream()
                .flatMap(first -> PIECES.stream().map(first::concat))
                .toList();
        List<String> patterns = pairs.stream()
                .flatMap(first -> pairs.stream().map(first::concat))
                .distinct()
                .toList();
        for (String pattern : patterns) {
            Path file =
                    Files.writeString(folder.resolve("jangada.yaml"), "volumes: {excludePaths: ['" + pattern + "']}");

            assertThat(SettingsFile.read(file, folder).mistakes().isEmpty())
                    .as(pattern)
                    .isEqualTo(catchThrowable(() -> ExcludedPaths.of(List.of(pattern))) == null);
        }
    }
}
