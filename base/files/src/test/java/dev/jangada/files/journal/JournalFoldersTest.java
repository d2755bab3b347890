package dev.jangada.files.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("base")
@Timeout(60)
class JournalFoldersTest {

    @TempDir
    Path state;

    @Test
    void foldersAreListedInTheOrderInWhichTheyWereMade() {
        var folders = new JournalFolders(state.resolve("recoveries"));
        assertThat(folders.list()).isEmpty();
        var made = new ArrayList<JournalFolder>();
        for (int i = 0; i < 20; i++) {
            made.add(folders.create());
        }
        assertThat(folders.list()).isEqualTo(made);
        assertThat(folders.find(made.getFirst().id())).contains(made.getFirst());
    }

    @Test
    void onlyFoldersOfTheDirectoryAreFound() throws IOException {
        var folders = new JournalFolders(Files.createDirectory(state.resolve("recoveries")));
        Files.createDirectory(state.resolve("other"));
        assertThat(folders.find("missing")).isEmpty();
        assertThat(folders.find("../other")).isEmpty();
    }

    @Test
    void aRunningOperationIsNeitherStartedAgainNorRemoved() throws IOException {
        var folders = new JournalFolders(state.resolve("recoveries"));
        JournalFolder folder = folders.create();
        assertThat(folder.isRunning()).isFalse();
        try (FileChannel _ = folder.lock()) {
            assertThat(folder.isRunning()).isTrue();
            assertThatThrownBy(folder::lock)
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("running"));
            assertThatThrownBy(() -> folders.remove(folder)).isInstanceOf(Problem.class);
            assertThat(folders.list()).containsExactly(folder);
        }
        folders.remove(folder);
        assertThat(folders.list()).isEmpty();
        assertThat(state.resolve("recoveries")).isEmptyDirectory();
    }

    /** A folder that cannot be used must not look like an operation that goes on. */
    @Test
    void anOperationWhoseFolderIsGoneIsNotRunning() throws IOException {
        JournalFolder folder = new JournalFolders(state.resolve("recoveries")).create();
        Files.delete(folder.path());
        assertThatThrownBy(folder::isRunning)
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isNotEqualTo("running"));
    }

    /** As requests for a web page do while another process is about to begin something. */
    @Test
    void thoseWhoLookAtTheSameTimeSeeNoOperation() {
        JournalFolder folder = new JournalFolders(state.resolve("recoveries")).create();
        assertThat(IntStream.range(0, 2_000).parallel().filter(_ -> folder.isRunning()))
                .isEmpty();
    }
}
