package dev.jangada.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.plan.PlanMessage;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("cli")
class TerminalTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final Terminal terminal = new Terminal(
            Input.NOTHING, new PrintWriter(out), new PrintWriter(err), false, false, Map.of(), Locale.of("pt", "BR"));

    @Test
    void aMessageInsideAnotherIsTranslatedToo() {
        assertThat(terminal.text(PlanMessage.FOUND_STOPPED, "node2", LocalizedMessage.of(PlanMessage.DATA_NONE)))
                .isEqualTo("node2: o etcd está parado; sem dados");
    }

    @Test
    void textFromAClusterCannotFakeALineOrSendACommand() {
        String name = "a\nb\033[2J";

        terminal.say(TerminalMessage.WARNING, name);
        terminal.say(TerminalMessage.WARNING, LocalizedMessage.of(TerminalMessage.WARNING, name));
        terminal.line(name);
        terminal.line(Colour.RED, name);
        terminal.progress(name);

        assertThat((out.toString() + err).lines()).hasSize(5).allMatch(line -> line.endsWith("a\ufffdb\ufffd[2J"));
    }

    @Test
    void quietDropsOnlyHintsAndProgress() {
        Terminal quiet = terminal.quietIf(() -> true);

        quiet.say(TerminalMessage.DAYS_AGO, 2);
        quiet.hint(TerminalMessage.DAYS_AGO, 3);
        quiet.progress("4");
        quiet.note(TerminalMessage.DAYS_AGO, 5);
        quiet.warn(TerminalMessage.DAYS_AGO, 6);
        terminal.hint(TerminalMessage.DAYS_AGO, 7);

        assertThat(out.toString().lines()).containsExactly(daysAgo(2));
        assertThat(err.toString().lines())
                .containsExactly(daysAgo(5), terminal.text(TerminalMessage.WARNING, daysAgo(6)), daysAgo(7));
    }

    private String daysAgo(int days) {
        return terminal.text(TerminalMessage.DAYS_AGO, days);
    }
}
