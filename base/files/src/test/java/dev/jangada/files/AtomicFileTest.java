package dev.jangada.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("gate")
@Tag("base")
class AtomicFileTest {

    @Test
    void aRewrittenFileKeepsItsPermissionsAndItsLink(@TempDir Path place) throws IOException {
        Path real = Files.writeString(place.resolve("real"), "old");
        Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rw-r-----"));
        Path link = Files.createSymbolicLink(place.resolve("link"), real);

        AtomicFile.rewrite(link, new byte[] {'x'});

        assertThat(link).isSymbolicLink().hasContent("x");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(real)))
                .isEqualTo("rw-r-----");
    }

    private static final byte[] OLD = "old".getBytes(StandardCharsets.UTF_8);
    private static final byte[] NEW = "new".getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path disk;

    /** Where files are written. */
    enum Place {
        DISK,
        SHARE;

        Path of(Path directory) {
            return this == SHARE ? FakeShare.of(directory) : directory;
        }
    }

    @ParameterizedTest
    @EnumSource
    void replacesAFileInOneStep(Place place) throws IOException {
        Path file = place.of(disk).resolve("file");
        AtomicFile.replace(file, OLD);
        try (AtomicFile next = AtomicFile.of(file)) {
            next.write(NEW);
            assertThat(file).hasBinaryContent(OLD);
            next.replace();
        }
        assertThat(file).hasBinaryContent(NEW);
        assertThat(names()).containsExactly("file");
    }

    @ParameterizedTest
    @EnumSource
    void createsOnlyWhereTheNameIsFree(Place place) throws IOException {
        Path file = place.of(disk).resolve("file");
        AtomicFile.create(file, OLD);
        assertThat(file).hasBinaryContent(OLD);
        assertThatThrownBy(() -> AtomicFile.create(file, NEW)).isInstanceOf(FileAlreadyExistsException.class);
        assertThat(file).hasBinaryContent(OLD);
        assertThat(names()).containsExactly("file");
    }

    @ParameterizedTest
    @EnumSource
    void leavesNothingOfAFileThatWasNotFinished(Place place) throws IOException {
        try (AtomicFile file = AtomicFile.of(place.of(disk).resolve("file"))) {
            file.write(NEW);
        }
        assertThat(names()).isEmpty();
    }

    @Test
    void isPrivateFromTheFirstByteAndReadableByAllOnlyUnderItsName() throws IOException {
        Path file = disk.resolve("file");
        try (AtomicFile next = AtomicFile.of(file).readableByAll()) {
            assertThat(modes()).containsExactly("rwx------");
            assertThat(mode(next.path())).isEqualTo("rw-------");
            next.write(NEW);
            next.replace();
        }
        assertThat(modes()).containsExactly("rw-r--r--");
        AtomicFile.replace(file, NEW);
        assertThat(modes()).containsExactly("rw-------");
    }

    @Test
    void whatIsToBeReadableByAllIsWrittenWhereChmodIsRefused() throws IOException {
        Path file = FakeShare.of(disk).resolve("metrics.prom");
        try (AtomicFile next = AtomicFile.of(file).readableByAll()) {
            next.write(NEW);
            next.replace();
        }
        assertThat(file).hasBinaryContent(NEW);
        assertThat(PrivateFiles.isOpenToOthers(file)).isTrue();
    }

    /** A process that holds an unfinished file until it is killed. */
    static final class Writer {
        private Writer() {}

        public static void main(String[] folder) throws IOException {
            try (AtomicFile file = AtomicFile.of(Path.of(folder[0], "snapshot.db"))) {
                file.write(OLD);
                file.sync();
                System.out.println("written");
                var _ = System.in.read();
            }
        }
    }

    @Test
    void deletesWhatAKilledProcessLeftButNotWhatALivingOneWrites() throws Exception {
        Process writer = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Writer.class.getName(),
                        disk.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var said = writer.inputReader()) {
            assertThat(said.readLine()).isEqualTo("written");
            List<String> unfinished = names();
            assertThat(unfinished).singleElement().asString().startsWith(".jangada-");

            AtomicFile.replace(disk.resolve("other"), NEW);
            assertThat(names()).contains("other").containsAll(unfinished);

            writer.destroyForcibly();
            assertThat(writer.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(names()).containsAll(unfinished);
            AtomicFile.replace(disk.resolve("other"), NEW);
            assertThat(names()).containsExactly("other");
        } finally {
            writer.destroyForcibly();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aTemporaryFileHasNoName(Place place) throws IOException {
        try (TemporaryFile file = TemporaryFile.in(place.of(disk))) {
            assertThat(names()).isEmpty();
            FileChannel channel = file.channel();
            channel.write(java.nio.ByteBuffer.wrap(NEW));
            assertThat(channel.size()).isEqualTo(NEW.length);
        }
        assertThat(names()).isEmpty();
    }

    @Test
    void directoriesArePrivateAlsoThoseAbove() throws IOException {
        Path directory = PrivateFiles.createDirectories(disk.resolve("one").resolve("two"));
        Files.createSymbolicLink(disk.resolve("link"), directory);
        assertThat(PrivateFiles.createDirectories(disk.resolve("link"))).isDirectory();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(disk.resolve("one"))))
                .isEqualTo("rwx------");
        try (FileChannel file =
                PrivateFiles.open(directory.resolve("file"), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            assertThat(file.isOpen()).isTrue();
        }
        assertThat(PrivateFiles.isOpenToOthers(directory.resolve("file"))).isFalse();
        Files.setPosixFilePermissions(directory.resolve("file"), PosixFilePermissions.fromString("rw-r-----"));
        assertThat(PrivateFiles.isOpenToOthers(directory.resolve("file"))).isTrue();
        Directories.delete(disk.resolve("link"));
        assertThat(directory.resolve("file")).exists();
        Directories.delete(disk.resolve("one"));
        assertThat(names()).isEmpty();
    }

    private List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(disk)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private List<String> modes() throws IOException {
        try (Stream<Path> files = Files.list(disk)) {
            return files.map(AtomicFileTest::mode).toList();
        }
    }

    private static String mode(Path file) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
