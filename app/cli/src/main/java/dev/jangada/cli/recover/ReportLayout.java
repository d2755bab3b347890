package dev.jangada.cli.recover;

import dev.jangada.cli.terminal.MarkdownText;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.hosts.procedure.ProcedurePlan;
import dev.jangada.operations.recover.procedure.Procedures;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.proof.Check;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The report of a procedure, in the user's language: as a Markdown file, and for the terminal.
 *
 * @param verdict the result in one sentence
 * @param steps how long each step took, by its code
 * @param sections the lines of the other sections in Markdown; empty ones are omitted
 */
record ReportLayout(
        Terminal terminal,
        ProcedurePlan plan,
        String verdict,
        Map<String, Duration> steps,
        List<List<String>> sections) {

    /** Before a command or a path on a line of its own. */
    static final String INDENT = "    ";

    String markdown() {
        var times = new ArrayList<>(List.of("| " + terminal.text(RecoverMessage.REPORT_STEP) + " | s |", "|---|---:|"));
        steps.forEach((step, took) ->
                times.add(String.format(terminal.locale(), "| %s | %.1f |", step, took.toMillis() / 1000.0)));
        return join(Stream.of(List.of("# " + terminal.text(Procedures.title(plan))), List.of(verdict), times));
    }

    /** The progress has already shown the duration of each step, so the table needs {@code -v}. */
    void print() {
        terminal.line("");
        MarkdownText.print(terminal, terminal.isVerbose() ? markdown() : join(Stream.of(List.of(verdict))));
    }

    private String join(Stream<List<String>> head) {
        return Stream.concat(head, sections.stream())
                .filter(section -> !section.isEmpty())
                .map(section -> section.stream().map(Terminal::printable).collect(Collectors.joining("\n", "", "\n")))
                .collect(Collectors.joining("\n"));
    }

    /** One list item for each part that a procedure has left to the user. */
    static List<String> undone(Terminal terminal, List<LocalizedMessage> parts) {
        return parts.stream()
                .map(part -> "* " + terminal.text(RecoverMessage.REPORT_UNDONE, terminal.text(part)))
                .toList();
    }

    /** One list item for each check. */
    static List<String> checks(Terminal terminal, List<Check> checks) {
        return checks.stream()
                .map(check -> "* "
                        + terminal.text(
                                switch (check.status()) {
                                    case OK -> RecoverMessage.CHECK_OK;
                                    case FAILED -> RecoverMessage.CHECK_FAILED;
                                    case UNKNOWN -> RecoverMessage.CHECK_UNKNOWN;
                                },
                                terminal.text(check.text())))
                .toList();
    }
}
