package dev.jangada.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a killed process leaves on this machine is in {@link AtomicFileTest}. */
@Tag("gate")
@Tag("base")
class UnfinishedDirectoryTest {

    @TempDir
    private Path folder;

    /** On a share whose locks do not reach other machines, a directory without a lock may still be written by one of them. */
    @Test
    void whatAnotherMachineLeftIsDeletedAfterADay() throws IOException {
        Path lock = leftover(".jangada-00000000-1-1");
        makeAnother();
        assertThat(lock).exists();
        Files.setLastModifiedTime(lock, FileTime.from(Instant.now().minus(Duration.ofHours(25))));
        makeAnother();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void whatAnotherThreadDeletesStopsNoWriting() throws IOException {
        Path lock = leftover(".jangada-00000000-1-1");
        Files.setLastModifiedTime(lock, FileTime.from(Instant.now().minus(Duration.ofHours(25))));
        try (FileChannel other = FileChannel.open(lock, StandardOpenOption.WRITE);
                FileLock held = other.lock()) {
            makeAnother();
            assertThat(held.isValid()).isTrue();
            assertThat(lock).exists();
        }
    }

    @Test
    void whatHasNoLockedFileIsKept() throws IOException {
        Path lock = leftover(".jangada-00000000-1-1");
        Files.delete(lock);
        makeAnother();
        assertThat(lock.resolveSibling("data")).exists();
    }

    @Test
    void anUnlockedOneCanBeRenamed() throws IOException {
        try (var directory = UnfinishedDirectory.in(folder)) {
            Files.writeString(directory.path().resolve("data"), "data");
            directory.unlock();
            Files.move(directory.path(), folder.resolve("named"));
        }
        assertThat(folder.resolve("named")).isDirectoryContaining("glob:**data");
        assertThat(folder.toFile().list()).containsExactly("named");
    }

    /** Each process looks for leftovers among the directories that the others are creating and deleting. */
    @Test
    void processesThatWorkInOnePlaceDoNotDisturbEachOther() throws Exception {
        var workers = new ArrayList<Process>();
        try {
            for (int i = 0; i < 3; i++) {
                workers.add(new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Worker.class.getName(),
                                folder.toString())
                        .redirectErrorStream(true)
                        .start());
            }
            for (Process worker : workers) {
                assertThat(worker.inputReader().lines()).endsWith("done");
            }
            assertThat(folder).isEmptyDirectory();
        } finally {
            workers.forEach(Process::destroyForcibly);
        }
    }

    static final class Worker {

        private Worker() {}

        static void main(String[] arguments) throws IOException {
            for (int i = 0; i < 3000; i++) {
                try (var directory = UnfinishedDirectory.in(Path.of(arguments[0]))) {
                    Path data = Files.createFile(directory.path().resolve("data"));
                    if (i % 2 == 0) {
                        directory.unlock();
                    }
                    // Fails if another process has deleted it.
                    Files.size(data);
                }
            }
            IO.println("done");
        }
    }

    private Path leftover(String name) throws IOException {
        Path directory = Files.createDirectory(folder.resolve(name));
        Files.writeString(directory.resolve("data"), "data");
        return Files.createFile(directory.resolve(UnfinishedDirectory.LOCK));
    }

    private void makeAnother() throws IOException {
        UnfinishedDirectory.in(folder).close();
    }
}
