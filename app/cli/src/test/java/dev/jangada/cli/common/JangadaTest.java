package dev.jangada.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("cli")
class JangadaTest {

    @TempDir
    private Path folder;

    /** As it is on a share that gives all files one mode. */
    @Test
    void warnsOfAFileThatOtherUsersCanOpen() throws IOException {
        Path snapshot = Files.createFile(folder.resolve("snapshot.db"));
        Files.setPosixFilePermissions(snapshot, PosixFilePermissions.fromString("rwxr-xr-x"));
        assertThat(said(snapshot))
                .startsWith("jangada: warning: other users of this machine can read " + snapshot)
                .hasLineCount(1);
        Files.setPosixFilePermissions(snapshot, PosixFilePermissions.fromString("rw-------"));
        assertThat(said(snapshot)).isEmpty();
    }

    private static String said(Path file) {
        var nowhere = new PrintWriter(PrintWriter.nullWriter());
        var err = new StringWriter();
        var terminal = new Terminal(
                Input.NOTHING, nowhere, new PrintWriter(err, true), false, false, Map.of(), Locale.ENGLISH);
        new Jangada(terminal, new GlobalOptions(terminal)).warnIfOpenToOthers(file);
        return err.toString();
    }
}
