package dev.jangada.cli.volumes.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileDescriptor;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("databases")
final class ProgramOutputTest {

    @Test
    void aTerminalGetsWholeCharactersAndNoCommands() throws IOException {
        var shown = new StringWriter();
        OutputStream out = ProgramOutput.of(FileDescriptor.out, true, new PrintWriter(shown));
        for (byte single : "São João\t€\033[2J\n".getBytes(StandardCharsets.UTF_8)) {
            out.write(single);
        }
        assertThat(shown).hasToString("São João\t€\uFFFD[2J\n");
    }
}
