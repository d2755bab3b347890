package dev.jangada.cli.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.operations.restore.ReadinessResult;
import dev.jangada.operations.restore.RestoreArguments;
import dev.jangada.problem.ExitCode;
import dev.jangada.restore.ConsequenceSummary;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.RestoreReport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada restore report}: the report of an earlier restore, as text, JSON or Markdown. */
@Command(name = "report")
final class RestoreReportCommand implements Callable<Integer> {

    enum Format {
        text,
        json,
        markdown
    }

    private final Jangada jangada;
    private final RestoreCommand restore;

    @Parameters(paramLabel = "ID", descriptionKey = "restore.id")
    private String id;

    /** Only for the commands that are proposed next: a restore does not store where its backup is. */
    @Mixin
    private RepositoryAccessOptions repository;

    @Option(names = "--show-all", descriptionKey = "restore.show-all")
    private boolean showAll;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            descriptionKey = "restore.report-output")
    private Format output = Format.text;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    RestoreReportCommand(Jangada jangada, RestoreCommand restore) {
        this.jangada = jangada;
        this.restore = restore;
    }

    @Override
    public Integer call() throws IOException {
        restore.requireNoOptions("report");
        RestoreReport report = RestoreReport.of(RestoreRun.restores(jangada).open(id));
        ReadinessResult readiness = RestoreRun.readiness(jangada, report, Optional.empty());
        Optional<String> undo = Optional.ofNullable(
                RestoreRun.restores(jangada).completeUndos().get(report.folder().id()));
        switch (output) {
            case text ->
                new RestoreText(jangada.terminal(), FollowUpCommand.of(jangada, repository), showAll)
                        .printEarlier(
                                report,
                                readiness,
                                undo,
                                RestoreRun.restores(jangada).isStarted(report.folder()));
            case json -> {
                ObjectNode json = RestoreJson.document(report, readiness);
                undo.ifPresent(by -> json.put("undoneBy", by));
                JsonOutput.print(jangada.terminal(), json);
            }
            case markdown -> printMarkdown(report, readiness, undo);
        }
        return ExitCode.DONE.code();
    }

    private void printMarkdown(RestoreReport report, ReadinessResult readiness, Optional<String> undo) {
        Terminal terminal = jangada.terminal();
        PlanHeader header = report.plan().header();
        line("# "
                + terminal.text(
                        RestoreCommandMessage.RESTORE_MD_TITLE, report.folder().id()));
        line("");
        row(terminal.text(RestoreCommandMessage.RESTORE_MD_WHAT), "");
        line("|---|---|");
        row(terminal.text(RestoreCommandMessage.RESTORE_MD_SOURCE), PlanText.source(terminal, header));
        row(terminal.text(RestoreCommandMessage.RESTORE_MD_TARGET), PlanText.target(header));
        row(
                terminal.text(RestoreCommandMessage.RESTORE_MD_OPTIONS),
                String.join(" ", RestoreArguments.of(header.options())));
        row(
                terminal.text(RestoreCommandMessage.RESTORE_MD_STATE),
                RestoreState.of(report).text(terminal, undo));
        report.began()
                .ifPresent(began -> row(terminal.text(RestoreCommandMessage.RESTORE_MD_BEGAN), TimeFormat.text(began)));
        report.ended()
                .ifPresent(ended -> row(terminal.text(RestoreCommandMessage.RESTORE_MD_ENDED), TimeFormat.text(ended)));
        for (Outcome outcome : Outcome.values()) {
            row(
                    terminal.text(RestoreCommandMessage.valueOf("RESTORE_OUTCOME_" + outcome.name())),
                    Long.toString(report.count(outcome)));
        }
        List<String> state = ConsequenceText.lines(terminal, readiness, showAll);
        if (!state.isEmpty()) {
            row(terminal.text(RestoreCommandMessage.RESTORE_MD_READINESS), state.getFirst());
        }
        section(
                RestoreCommandMessage.RESTORE_MD_CONSEQUENCES,
                ConsequenceSummary.of(report, Integer.MAX_VALUE).groupsForReport().stream()
                        .flatMap(group -> group.first().stream())
                        .map(each -> List.of(
                                ConsequenceText.item(each.object(), each.objectDetail()),
                                each.sentence(terminal.locale())))
                        .toList());
        section(
                RestoreCommandMessage.RESTORE_MD_FAILURES,
                report.failures().stream()
                        .map(failure -> List.of(
                                failure.object().toString(), failure.reason().in(terminal.locale())))
                        .toList());
        section(
                RestoreCommandMessage.RESTORE_MD_WARNINGS,
                RestoreText.warnings(report).stream()
                        .map(warning -> List.of(warning.getValue().toString(), warning.getKey()))
                        .toList());
        section(
                RestoreCommandMessage.RESTORE_MD_INCOMPLETE,
                header.incomplete().stream().map(List::of).toList());
    }

    /** A table under a heading; nothing if it has no rows. The message has the heading and the columns, with bars between. */
    private void section(RestoreCommandMessage heading, List<List<String>> rows) {
        if (rows.isEmpty()) {
            return;
        }
        String[] parts = jangada.terminal().text(heading).split("\\|");
        line("");
        line("## " + parts[0]);
        line("");
        String[] columns = Stream.of(parts).skip(1).toArray(String[]::new);
        row(columns);
        line("|" + "---|".repeat(columns.length));
        rows.forEach(cells -> row(cells.toArray(String[]::new)));
    }

    private void row(String... cells) {
        line(Stream.of(cells).map(RestoreReportCommand::escaped).collect(Collectors.joining(" | ", "| ", " |")));
    }

    /** Text that stays in its cell and has no markup. */
    private static String escaped(String text) {
        return Terminal.printable(text)
                .replace("\\", "\\\\")
                .replace("|", "\\|")
                .replace("<", "&lt;")
                .replaceAll("([*_`\\[])", "\\\\$1");
    }

    private void line(String text) {
        jangada.terminal().out().println(text);
    }
}
