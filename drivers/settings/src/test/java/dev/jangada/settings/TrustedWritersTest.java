package dev.jangada.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whose settings are believed. */
@Tag("gate")
@Tag("repository")
class TrustedWritersTest {

    private static final TrustedWriters OWN = TrustedWriters.ofThisUser(Map.of());

    @TempDir
    private Path folder;

    private Path file = Path.of("");

    @BeforeEach
    void write() throws IOException {
        file = Files.writeString(folder.resolve("jangada.yaml"), "cluster: {name: prod}\n");
        mode(file, "rw-r--r--");
    }

    private static void mode(Path path, String mode) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }

    private static Optional<String> why(TrustedWriters writers, Path path) {
        return writers.untrusted(path).map(Problem::getMessage);
    }

    @Test
    void onesOwnFileIsBelieved() throws IOException {
        assertThat(why(OWN, file)).isEmpty();
        assertThat(SettingsFile.find(folder, OWN)).contains(file);
        Files.delete(file);
        assertThat(SettingsFile.find(folder, OWN)).isEmpty();
    }

    @Test
    void oneThatEverybodyCanWriteIsNot() throws IOException {
        mode(file, "rw-r--rw-");
        assertThat(why(OWN, file)).contains("every user of this machine can write to " + file);
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> SettingsFile.find(folder, OWN))
                .withMessageContaining("every user")
                .withMessageContaining("--config " + file)
                .matches(problem -> problem.exitCode() == ExitCode.REFUSED);
    }

    @Test
    void oneInAFolderThatEverybodyCanWriteIsNot() throws IOException {
        mode(folder, "rwxrwxrwx");
        assertThat(why(OWN, file)).contains("every user of this machine can write to " + folder);
        // As /tmp is.
        Files.setAttribute(folder, "unix:mode", 0_1777);
        assertThat(why(OWN, file)).isEmpty();
    }

    @Test
    void aLinkIsAsGoodAsWhatItLeadsTo() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);
        assertThat(why(OWN, link)).isEmpty();
        mode(file, "rw-rw-rw-");
        assertThat(why(OWN, link)).contains("every user of this machine can write to " + file);
    }

    @Test
    @Tag("root")
    @Tag("release")
    void thatOfAnotherUserIsNotButForTheCallerOfSudo() throws IOException {
        Files.setAttribute(file, "unix:uid", 4711);
        assertThat(why(OWN, file)).contains(file + " belongs to the user 4711");
        assertThat(why(TrustedWriters.ofThisUser(Map.of("SUDO_UID", "4711")), file))
                .isEmpty();
        assertThat(why(TrustedWriters.ofRoot(), file)).isPresent();
    }

    @Test
    @Tag("root")
    @Tag("release")
    void aGroupOfOthersIsToldAndTheOwnersOwnGroupIsNot() throws IOException {
        Files.setAttribute(file, "unix:gid", 4711);
        mode(file, "rw-rw-r--");
        assertThat(why(OWN, file)).contains("the group 4711 can write to " + file);
        Files.setAttribute(file, "unix:uid", 4711);
        assertThat(why(TrustedWriters.ofThisUser(Map.of("SUDO_UID", "4711")), file))
                .isEmpty();
    }

    @Test
    void namesThatPeopleTakeForItAreFound() throws IOException {
        Path other = Files.writeString(folder.resolve("jangada.yml"), "");
        assertThat(SettingsFile.misnamed(folder)).containsExactly(other);
    }
}
