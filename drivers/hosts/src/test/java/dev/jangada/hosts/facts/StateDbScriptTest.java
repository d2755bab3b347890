package dev.jangada.hosts.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.HostScript;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code state-db.sh} on this machine, with stand-ins for programs that make it meet a busy database or a full disk. */
@Tag("gate")
@Tag("hosts")
final class StateDbScriptTest {

    /** Copies, and then lets the log start over as often as the file {@code restarts} has lines. */
    private static final String RACING_CP = """
            /bin/cp "$@"
            case $2 in *-wal) [ ! -s "$FOLDER/restarts" ] || { sed -i 1d "$FOLDER/restarts"; date +%N >"$2"; } ;; esac
            """;

    @TempDir
    Path folder;

    @BeforeEach
    void createDatabase() throws IOException {
        Files.createDirectories(folder.resolve("server/db"));
        Files.writeString(folder.resolve("server/db/state.db"), "pages");
        Files.writeString(folder.resolve("server/db/state.db-wal"), "first log");
        program("cp", RACING_CP);
    }

    @Test
    void aCopyIsRepeatedIfTheLogHasStartedOver() throws Exception {
        Files.writeString(folder.resolve("restarts"), "\n\n");

        assertThat(run()).isZero();

        assertThat(archive())
                .contains("pages", Files.readString(folder.resolve("server/db/state.db-wal")))
                .doesNotContain("first log");
    }

    @Test
    void sqliteCopiesWhatKeepsChanging() throws Exception {
        Files.writeString(folder.resolve("restarts"), "\n".repeat(50));
        program("python3", "echo by SQLite >\"$5\"");

        assertThat(run()).isZero();

        assertThat(archive()).contains("by SQLite").doesNotContain("pages");
    }

    @Test
    void withoutSqliteItFails() throws Exception {
        Files.writeString(folder.resolve("restarts"), "\n".repeat(50));
        program("python3", "exit 1");

        assertThat(run()).isEqualTo(72);
        assertThat(archive()).isEmpty();
    }

    @Test
    void itDoesNotFillTheDisk() throws Exception {
        program("df", "echo disk 100 99 1");

        assertThat(run()).isEqualTo(71);
    }

    private void program(String name, String script) throws IOException {
        Path file = Files.createDirectories(folder.resolve("bin")).resolve(name);
        Files.setPosixFilePermissions(
                Files.writeString(file, "#!/bin/sh\n" + script), PosixFilePermissions.fromString("rwx------"));
    }

    private int run() throws IOException, InterruptedException {
        var builder = new ProcessBuilder(
                        HostScript.of(RancherInstallation.class, "state-db.sh", folder + "/server/db/state.db")
                                .words())
                .redirectOutput(folder.resolve("archive").toFile());
        builder.environment().putAll(Map.of("FOLDER", folder.toString(), "PATH", folder + "/bin:/usr/bin:/bin"));
        int exit = builder.start().waitFor();
        assertThat(folder.resolve("server").toFile().list()).containsExactly("db");
        return exit;
    }

    private String archive() throws IOException {
        return Files.readString(folder.resolve("archive"), StandardCharsets.ISO_8859_1);
    }
}
