package dev.jangada.repository.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("storage")
class CredentialsFileTest {
    @TempDir
    private Path folder;

    @Test
    void readsWhatPeopleWriteForShellsAndOnWindows() throws IOException {
        String text = "# the copy\r\nexport A=\"x y\"\r\n\r\n B = 'it=#$HOME' \r\nC=a\"b\r\nEMPTY=\r\n";
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16)) {
            Path file = Files.writeString(folder.resolve("env"), text, charset);
            assertThat(CredentialsFile.read(file)).isEqualTo(Map.of("A", "x y", "B", "it=#$HOME", "C", "a\"b"));
        }
    }

    @Test
    void aCommentIsNoPartOfTheValue() throws IOException {
        Path file = Files.writeString(folder.resolve("env"), "A=tester  # checked\nB=\"x # y\" # quoted\nC=a#b\n");
        assertThat(CredentialsFile.read(file)).isEqualTo(Map.of("A", "tester", "B", "x # y", "C", "a#b"));
    }

    @Test
    void aWrongLineIsNamedAndNotQuoted() throws IOException {
        Path file = Files.writeString(folder.resolve("env"), "A=1\ntop/secret\n");
        assertThatThrownBy(() -> CredentialsFile.read(file))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo("credentials-file-bad"))
                .hasMessageContaining("Line 2")
                .hasMessageNotContaining("secret");
    }
}
