package dev.jangada.cli.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("status")
class ScheduleRunCommandTest {

    private static Terminal terminal(Map<String, String> environment, boolean isInteractive) {
        var nowhere = new PrintWriter(Writer.nullWriter());
        return new Terminal(Input.NOTHING, nowhere, nowhere, isInteractive, isInteractive, environment, Locale.ENGLISH);
    }

    /** Terminals of a desktop inherit the variable from systemd. */
    @Test
    void systemdStartedARunThatHasAnInvocationIdAndNoTerminal() {
        Map<String, String> ofSystemd = Map.of("INVOCATION_ID", "7");

        assertThat(ScheduleRunCommand.startedBy(terminal(ofSystemd, false))).isPresent();
        assertThat(ScheduleRunCommand.startedBy(terminal(ofSystemd, true))).isEmpty();
        assertThat(ScheduleRunCommand.startedBy(terminal(Map.of(), false))).isEmpty();
    }
}
