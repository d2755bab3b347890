package dev.jangada.cli.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.fleet.UserFleet;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreSummary;
import dev.jangada.restore.Restores;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada restore list}: the restores that were planned or applied on this machine. */
@Command(name = "list")
final class RestoreListCommand implements Callable<Integer> {

    private final Jangada jangada;
    private final RestoreCommand restore;

    @Mixin
    private OutputOption output = new OutputOption();

    RestoreListCommand(Jangada jangada, RestoreCommand restore) {
        this.jangada = jangada;
        this.restore = restore;
    }

    @Override
    public Integer call() throws IOException {
        restore.requireNoOptions("list");
        var summaries = new ArrayList<RestoreSummary>();
        var undos = new HashMap<String, String>();
        boolean all = true;
        for (Restores restores : listed()) {
            all &= read(jangada, restores, summaries::add);
            if (!output.isJson()) {
                undos.putAll(restores.completeUndos());
            }
        }
        summaries.sort(Comparator.comparing(summary -> summary.plan().header().created()));
        if (output.isJson()) {
            ObjectNode document = Json.object().put("formatVersion", 1);
            summaries.stream().map(RestoreJson::summary).forEach(document.putArray("restores")::add);
            JsonOutput.print(jangada.terminal(), document);
        } else if (summaries.isEmpty()) {
            jangada.terminal().say(RestoreCommandMessage.RESTORE_LIST_EMPTY);
        } else {
            table(summaries, undos);
        }
        return (all ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
    }

    /** A user who has named no cluster sees the restores of all. */
    private List<Restores> listed() {
        return jangada.globals().namesNoSettings()
                ? new UserFleet(jangada.folders()).allRestores()
                : List.of(RestoreRun.restores(jangada));
    }

    /**
     * Reads the summaries of all restores. A damaged one is reported, and does not hide the others.
     *
     * @return whether all could be read
     */
    static boolean read(Jangada jangada, Restores restores, Consumer<RestoreSummary> summaries) {
        boolean all = true;
        for (RestoreFolder folder : restores.list()) {
            try {
                summaries.accept(RestoreSummary.of(folder));
            } catch (Problem problem) {
                jangada.terminal().note(CommandMessage.GAP, folder.id(), problem);
                all = false;
            }
        }
        return all;
    }

    private void table(List<RestoreSummary> summaries, Map<String, String> undos) {
        Terminal terminal = jangada.terminal();
        var table = new TextTable(5);
        // The ID has the time, too.
        table.omitIfTooWide(2);
        table.row(Stream.of(terminal.text(RestoreCommandMessage.RESTORE_LIST_COLUMNS)
                        .split("\\|"))
                .toList());
        for (RestoreSummary summary : summaries) {
            PlanHeader header = summary.plan().header();
            table.row(List.of(
                    summary.folder().id(),
                    RestoreState.of(summary)
                            .text(
                                    terminal,
                                    Optional.ofNullable(
                                            undos.get(summary.folder().id()))),
                    TimeFormat.text(header.created()),
                    Terminal.printable(PlanText.source(terminal, header)),
                    Terminal.printable(header.target().context()),
                    Long.toString(header.writes()),
                    Long.toString(summary.failed())));
        }
        terminal.print(table);
    }
}
