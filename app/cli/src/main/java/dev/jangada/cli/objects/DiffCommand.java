package dev.jangada.cli.objects;

import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.common.SelectionOptions;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.compare.DiffListener;
import dev.jangada.kube.model.compare.DiffOptions;
import dev.jangada.kube.model.compare.DiffSummary;
import dev.jangada.operations.source.MonitoredSource;
import dev.jangada.operations.source.SourceComparison;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceOpener;
import dev.jangada.operations.source.SourcePair;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada diff}: shows the objects that were added, removed and changed between two sources. */
@Command(name = "diff")
public final class DiffCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Parameters(index = "0", paramLabel = "SOURCE", descriptionKey = "diff.before")
    private String before;

    @Parameters(index = "1", paramLabel = "SOURCE", descriptionKey = "diff.after")
    private String after;

    @Mixin
    private SelectionOptions selection;

    @Option(names = "--all", descriptionKey = "diff.all")
    private boolean all;

    @Option(
            names = "--scrub",
            paramLabel = "LEVEL",
            descriptionKey = "diff.scrub",
            converter = ScrubLevel.class,
            completionCandidates = ScrubLevel.class)
    private SanitizeOptions.@Nullable Level scrub;

    @Option(names = "--show-secrets", descriptionKey = "diff.show-secrets")
    private boolean showSecrets;

    @Mixin
    private BackupAccessOptions repository;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    public DiffCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Terminal terminal = jangada.terminal();
        if (showSecrets && !terminal.outIsTerminal()) {
            throw new Problem(ExitCode.USAGE, ObjectsMessage.SECRETS_ONLY_ON_TERMINAL);
        }
        DiffSummary summary;
        SourceOpener sources = repository.sources(jangada);
        try (SourcePair both = sources.openBoth(SourceName.parse(before), SourceName.parse(after))) {
            ObjectSource first = both.before();
            ObjectSource second = both.after();
            Selection typed = selection.selection(jangada.globals().namespaces(), first, second);
            Selection readable =
                    sources.withinPermissions(second, sources.withinPermissions(first, typed, _ -> true), _ -> true);
            DiffOptions options = SourceComparison.options(first, second, readable, all, Optional.ofNullable(scrub));
            jangada.warnOfUnknownNamespaces(options.selection(), first, second);
            // Only now: a document that is begun must be ended.
            Report report = output.isJson()
                    ? new JsonDiffReport(terminal, showSecrets, both)
                    : new TextDiffReport(terminal, showSecrets, before, after, typed, options);
            try (Progress progress = progress()) {
                summary = SourceComparison.run(
                        new MonitoredSource(first, progress),
                        new MonitoredSource(second, progress),
                        options,
                        progress.clearing(report));
            }
            report.end(summary);
            if (!output.isJson() && SourceComparison.omitsVolumes(both)) {
                terminal.say(ObjectsMessage.DIFF_VOLUMES_NOT_COMPARED);
            }
            SelectionOptions.warnOfUnusedNames(jangada, options.selection());
        }
        Stream.concat(summary.before().spanning().stream(), summary.after().spanning().stream())
                .forEach(reading -> jangada.noteRevisions(reading.kind(), reading.resourceVersions()));
        if (!summary.complete()) {
            List<Gap> gaps = Stream.concat(summary.before().gaps().stream(), summary.after().gaps().stream())
                    .toList();
            GapNotes.print(terminal, gaps);
            terminal.note(ObjectsMessage.DIFF_INCOMPLETE);
            return GapNotes.exitCode(gaps).code();
        }
        if (summary.isSame() && summary.notComparable() > 0) {
            return ExitCode.INCOMPLETE.code();
        }
        return (summary.isSame() ? ExitCode.DONE : ExitCode.DIFFERENT).code();
    }

    /** Progress, unless JSON is printed on the same terminal. */
    private Progress progress() {
        return output.isJson() && jangada.terminal().outIsTerminal()
                ? Progress.none(jangada.terminal())
                : Progress.start(jangada.terminal());
    }

    /** The output of a comparison: its differences while they are found, then a summary. */
    interface Report extends DiffListener {

        /**
         * Prints the numbers of the comparison, and what was not compared.
         *
         * @throws IOException if the output fails
         */
        void end(DiffSummary summary) throws IOException;
    }
}
