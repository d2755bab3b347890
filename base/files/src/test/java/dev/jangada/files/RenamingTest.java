package dev.jangada.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("base")
class RenamingTest {

    @TempDir
    private Path directory;

    @Test
    void namesAreExchangedOrNothingHappens() throws IOException {
        Path one = Files.createDirectory(directory.resolve("um – 一"));
        Path other = Files.createDirectory(directory.resolve("outro"));
        Files.writeString(one.resolve("in"), "one");

        assertThat(Renaming.exchange(one, other)).isTrue();
        assertThat(other.resolve("in")).hasContent("one");
        assertThat(one).isEmptyDirectory();

        assertThat(Renaming.exchange(one, directory.resolve("nowhere"))).isFalse();
        assertThat(one).isEmptyDirectory();
    }

    @Test
    void replacesNothing() throws IOException {
        Path one = Files.writeString(directory.resolve("one"), "one");
        Path other = Files.writeString(directory.resolve("other"), "other");
        assertThatThrownBy(() -> Renaming.toFreeName(one, other)).isInstanceOf(FileAlreadyExistsException.class);
        assertThat(other).hasContent("other");

        Renaming.toFreeName(one, directory.resolve("free"));
        assertThat(directory.resolve("free")).hasContent("one");
        assertThatThrownBy(() -> Renaming.toFreeName(one, directory.resolve("free too")))
                .isInstanceOf(NoSuchFileException.class);
    }
}
