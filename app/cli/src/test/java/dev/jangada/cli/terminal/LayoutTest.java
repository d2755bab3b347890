package dev.jangada.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.problem.PrintedTime;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How text is laid out: wrapping, steps, durations and reports. */
@Tag("gate")
@Tag("cli")
final class LayoutTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private Terminal terminal(boolean outIsTerminal, Map<String, String> environment) {
        return new Terminal(
                Input.NOTHING,
                new PrintWriter(out),
                new PrintWriter(err),
                outIsTerminal,
                true,
                environment,
                Locale.ENGLISH);
    }

    @Test
    void wrapsAtWordsWithHangingIndentation() {
        assertThat(WordWrap.lines("one two three four five", 13)).containsExactly("one two three", "  four five");
        assertThat(WordWrap.lines(" 1. one two three four", 13))
                .containsExactly(" 1. one two", "    three", "    four");
        assertThat(WordWrap.lines("Name   one two three four", 20))
                .containsExactly("Name   one two three", "       four");
        assertThat(WordWrap.lines("\033[31mone two\033[0m", 7)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "To undo it: [jangada restore undo 1 --config '/my files/a. b' --context production]",
                "Next: [jangada backup create.] Then wait for it.",
                "Kubespray: [sudo systemctl start --no-block etcd,] and then wait",
                "Continue with [\"jangada recover resume\",] or wait",
                "First run [jangada repository check --read-data] to see what is affected",
                "To use it anyway, add [--from backup:latest] to the command",
                "Cannot read [/home/ana/My Backups/of 2026/config] any more",
                "Created on [2026-12-25 18:32:18 UTC] by somebody",
                "It took [4.6 s] in all"
            })
    void keepsTogetherWhatIsInBrackets(String marked) {
        String text = marked.replace("[", "").replace("]", "");
        String kept = marked.substring(marked.indexOf('[') + 1, marked.indexOf(']'));
        assertThat(WordWrap.lines(text, 1)).map(String::strip).contains(kept);
        for (int width = 1; width < text.length(); width++) {
            List<String> lines = WordWrap.lines(text, width);
            assertThat(lines).anyMatch(line -> line.contains(kept));
            assertThat(String.join(" ", lines.stream().map(String::strip).toList()))
                    .isEqualTo(text);
        }
    }

    @Test
    void wrapsPipesOnlyOnRequestAndNeverData() {
        String text = "word ".repeat(10).strip();
        Terminal piped = terminal(false, Map.of("JANGADA_TTY_COLUMNS", "40"));
        piped.paragraph(text);
        piped.progress(text);
        terminal(true, Map.of("COLUMNS", "40")).line(text);
        assertThat(out.toString().lines()).containsExactly(text, text);
        assertThat(err.toString().lines()).hasSize(2);
        assertThat(terminal(false, Map.of("COLUMNS", "40")).wrapped(text)).hasSize(2);
    }

    @Test
    void stepSharesItsLineWithItsDuration() {
        Terminal terminal = terminal(true, Map.of());
        terminal.stepBegins("Stop etcd");
        assertThat(err).hasToString("Stop etcd");
        terminal.stepEnds("Stop etcd", Duration.ofMillis(4612));
        terminal.stepBegins("Start etcd");
        terminal.progress("  waiting");
        terminal.stepEnds("Start etcd", Duration.ofSeconds(46));
        assertThat(err.toString().lines())
                .containsExactly("Stop etcd (4.6 s)", "Start etcd", "  waiting", "Start etcd (46 s)");
    }

    @Test
    void durationsHaveOneFormat() {
        assertThat(Stream.of(40, 9_990, 59_999, 185_000, 120_000, 7_500_000, 7_200_000)
                        .map(millis -> PrintedTime.duration(Locale.ENGLISH, Duration.ofMillis(millis))))
                .containsExactly("0.0 s", "9.9 s", "59 s", "3 min 5 s", "2 min", "2 h 5 min", "2 h");
        assertThat(PrintedTime.duration(Locale.of("pt", "BR"), Duration.ofMillis(4600)))
                .isEqualTo("4,6 s");
        assertThat(Stream.of(24, 50, 168).map(hours -> PrintedTime.duration(Locale.ENGLISH, Duration.ofHours(hours))))
                .containsExactly("24 h", "50 h", "7 d");
    }

    @Test
    void detailsNeedVerbose() {
        Terminal terminal = terminal(true, Map.of());
        terminal.detail(TerminalMessage.WARNING, "routine");
        assertThat(err.toString()).isEmpty();
        terminal.verboseIf(() -> true).detail(TerminalMessage.WARNING, "routine");
        assertThat(err.toString()).contains("routine");
    }

    @Test
    void aNarrowTerminalGetsNarrowGapsAndNoOptionalColumn() {
        var table = new TextTable(3);
        table.omitIfTooWide(1);
        table.row(List.of("id", "age", "state"));
        assertThat(table.lines(16)).containsExactly("id   age   state");
        assertThat(table.lines(15)).containsExactly("id  age  state");
        assertThat(table.lines(13)).containsExactly("id  state");
    }

    @Test
    void rendersReports() {
        MarkdownText.print(terminal(true, Map.of()), """
                # Title

                | step | took |
                |---|---:|
                | a \\| b | 1 s |

                    rm -r old
                """);
        assertThat(out.toString().lines())
                .containsExactly("Title", "", "STEP    TOOK", "a | b    1 s", "", "    rm -r old");
    }
}
