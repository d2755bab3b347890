package dev.jangada.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("cli")
class EscapingWriterTest {

    /** U+009B begins an escape sequence as ESC [ does; U+202E turns the rest of the line round. */
    @Test
    void aTerminalShowsWhatItWouldObey() throws IOException {
        var terminal = new StringWriter();
        try (var out = new PrintWriter(new EscapingWriter(terminal))) {
            out.println("a\u009b31mb\u202etxt.exe\u007f");
            out.print('\u200b');
            out.write("x\u2066y".toCharArray(), 1, 2);
            out.append("São\t🛶 \u001b[31mred\u001b[0m", 0, 5);
        }
        assertThat(terminal)
                .hasToString(
                        "a\\u009b31mb\\u202etxt.exe\\u007f" + System.lineSeparator() + "\\u200b\\u2066ySão\t\ud83d");
    }
}
