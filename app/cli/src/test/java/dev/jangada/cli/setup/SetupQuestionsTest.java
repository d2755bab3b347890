package dev.jangada.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("setup")
class SetupQuestionsTest {

    @Test
    void aUrlInPlaceOfAnImageIsAskedAgain() {
        var shown = new StringWriter();
        var writer = new PrintWriter(shown, true);
        var typed = new Input(new StringReader("http://registry.test/jangada:1\nregistry.test/jangada:1\n"), true);
        var terminal = new Terminal(typed, writer, writer, true, true, Map.of(), Locale.ENGLISH);

        assertThat(new SetupQuestions(terminal, false, false).image("1")).contains("registry.test/jangada:1");
        assertThat(shown.toString()).containsOnlyOnce("That is a URL.");
    }
}
