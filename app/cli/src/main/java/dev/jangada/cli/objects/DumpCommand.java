package dev.jangada.cli.objects;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.FromOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.LeftOutCounts;
import dev.jangada.cli.common.MomentJson;
import dev.jangada.cli.common.OmittedKinds;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.common.SelectionOptions;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.dump.DumpMessage;
import dev.jangada.kube.dump.DumpOptions;
import dev.jangada.kube.dump.DumpResult;
import dev.jangada.kube.dump.DumpWriter;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.operations.source.ChosenMoment;
import dev.jangada.operations.source.MonitoredSource;
import dev.jangada.operations.source.NamespaceAccess;
import dev.jangada.operations.source.PartialObjectsSource;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceOpener;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada dump}: writes the objects of a source into three JSON files. */
@Command(name = "dump")
public final class DumpCommand implements Callable<Integer> {

    private static final int KINDS_AT_A_TIME = 4;

    private final Jangada jangada;

    @Parameters(paramLabel = "DIR", descriptionKey = "dump.directory")
    private Path directory;

    @Mixin
    private FromOption from;

    @Mixin
    private SelectionOptions selection;

    @Option(
            names = "--scrub",
            paramLabel = "LEVEL",
            descriptionKey = "dump.scrub",
            converter = ScrubLevel.class,
            completionCandidates = ScrubLevel.class)
    private SanitizeOptions.Level scrub = SanitizeOptions.Level.GUIDE;

    @Option(names = "--all-kinds", fallbackValue = "true", descriptionKey = "dump.all-kinds")
    private boolean allKinds = true;

    @Option(names = "--system-namespaces", descriptionKey = "dump.system-namespaces")
    private boolean systemNamespaces;

    @Option(names = "--finished-jobs", descriptionKey = "dump.finished-jobs")
    private boolean finishedJobs;

    @Option(names = "--node-owned", descriptionKey = "dump.node-owned")
    private boolean nodeOwned;

    @Option(names = "--force", descriptionKey = "dump.force")
    private boolean force;

    @Mixin
    private BackupAccessOptions repository;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    public DumpCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Terminal terminal = jangada.terminal();
        DumpResult result;
        Duration took;
        Optional<ChosenMoment> moment;
        SourceOpener sources = repository.sources(jangada);
        try (ObjectSource source = sources.open(from.source())) {
            moment = ChosenMoment.of(source);
            var options = new DumpOptions(
                    new SanitizeOptions(scrub, systemNamespaces, finishedJobs, nodeOwned),
                    allKinds,
                    sources.withinPermissions(
                            source,
                            selection.selection(jangada.globals().namespaces(), source),
                            this::keepsEarlierDump),
                    KINDS_AT_A_TIME,
                    force);
            if (source.as(LiveSource.class).isEmpty()) {
                // A cluster serves what it gives; files may hold versions that no cluster takes any more.
                options = options.withConversion();
            }
            jangada.warnOfUnknownNamespaces(options.selection(), source);
            // The dump itself is reported as incomplete.
            source.as(PartialObjectsSource.class)
                    .ifPresent(watched -> watched.partialObjects().suppress());
            try (Progress progress = Progress.start(terminal)) {
                result = new DumpWriter(jangada.globals().cluster().tool(), Clock.systemUTC())
                        .write(new MonitoredSource(source, progress), directory, options);
                took = progress.elapsed();
            }
            SelectionOptions.warnOfUnusedNames(jangada, options.selection());
        }
        Map<Boolean, List<Gap>> gaps = result.gaps().stream()
                .collect(Collectors.partitioningBy(gap -> gap.problem().is(DumpMessage.PARTIAL_OBJECTS)));
        gaps.getOrDefault(true, List.of())
                .forEach(gap -> terminal.note(ObjectsMessage.DUMP_REMARK, gap.name(), gap.problem()));
        GapNotes.print(terminal, gaps.getOrDefault(false, List.of()));
        for (DumpResult.Remark remark : result.remarks()) {
            terminal.note(
                    ObjectsMessage.DUMP_REMARK, remark.object(), remark.note().in(terminal.locale()));
        }
        for (DumpResult.DumpedKind kind : result.kinds()) {
            if (kind.spansRevisions()) {
                jangada.noteRevisions(kind.kind(), kind.revisions());
            }
        }
        jangada.warnIfOpenToOthers(directory);
        if (output.isJson()) {
            printJson(result, took, moment);
        } else {
            printText(result, took);
        }
        if (systemNamespaces) {
            terminal.note(ObjectsMessage.DUMP_SYSTEM_NAMESPACES);
        }
        if (result.complete()) {
            return ExitCode.DONE.code();
        }
        terminal.note(ObjectsMessage.DUMP_INCOMPLETE);
        return GapNotes.exitCode(result.gaps()).code();
    }

    /** A script with {@code --force} must not replace a wider dump after its account has lost permissions. */
    private boolean keepsEarlierDump(NamespaceAccess access) {
        if (!force) {
            return true;
        }
        try (ObjectSource earlier = jangada.globals().cluster().sources().open(new SourceName.Dump(directory))) {
            return !access.lacksPartOf(
                    earlier.coverage().selection(), earlier.coverage().kinds());
        } catch (Problem noDump) {
            return true;
        }
    }

    private void printText(DumpResult result, Duration took) {
        Terminal terminal = jangada.terminal();
        long kinds = result.kinds().stream().filter(kind -> kind.objects() > 0).count();
        terminal.say(ObjectsMessage.DUMP_DONE, result.objects(), kinds, result.directory(), took);
        result.leftOut().entrySet().stream()
                .filter(count -> terminal.isVerbose() || !count.getKey().isRecreated())
                .sorted(Map.Entry.comparingByKey())
                .forEach(count -> terminal.say(ObjectsMessage.DUMP_SKIPPED, skipped(count.getKey(), count.getValue())));
        OmittedKinds.print(terminal, result);
        result.keptAside().ifPresent(aside -> terminal.note(ObjectsMessage.DUMP_KEPT_ASIDE, aside));
        if (terminal.isVerbose() && scrub != SanitizeOptions.Level.NONE) {
            // kubectl asks what every kind is before it applies anything: of custom ones the definitions must be there.
            ObjectsMessage hint =
                    hasDefinitions(result) ? ObjectsMessage.DUMP_APPLY_HINT_CUSTOM : ObjectsMessage.DUMP_APPLY_HINT;
            List<String> lines = terminal.text(hint, Terminal.printable(directory.toString()))
                    .lines()
                    .toList();
            terminal.paragraph(lines.getFirst());
            // The others are commands, and a pipeline must not be wrapped.
            lines.stream().skip(1).forEach(terminal::line);
        }
    }

    /** The objects that were skipped for a reason, with the option that includes them if there is one. */
    private String skipped(Sanitizer.Reason reason, long count) {
        Terminal terminal = jangada.terminal();
        String objects = LeftOutCounts.text(terminal, Map.of(reason, count));
        return switch (reason) {
            case SYSTEM_NAMESPACE -> terminal.text(ObjectsMessage.DUMP_SKIPPED_UNLESS, objects, "--system-namespaces");
            case FINISHED_JOB -> terminal.text(ObjectsMessage.DUMP_SKIPPED_UNLESS, objects, "--finished-jobs");
            case MADE_BY_SYSTEM, MADE_BY_CONTROLLER, BEING_DELETED, SERVICE_ACCOUNT_TOKEN, TRANSIENT -> objects;
        };
    }

    private static boolean hasDefinitions(DumpResult result) {
        return result.kinds().stream()
                .anyMatch(kind -> kind.kind().kind().equals("CustomResourceDefinition") && kind.objects() > 0);
    }

    private void printJson(DumpResult result, Duration took, Optional<ChosenMoment> moment) throws IOException {
        ObjectNode tree = Json.object();
        tree.put("formatVersion", 1)
                .put("directory", result.directory().toString())
                .put("complete", result.complete())
                .put("objects", result.objects())
                .put("bytes", result.bytes())
                .put("seconds", took.toMillis() / 1000.0);
        moment.ifPresent(chosen -> tree.set("moment", MomentJson.of(chosen)));
        var kinds = tree.putArray("kinds");
        for (DumpResult.DumpedKind kind : result.kinds()) {
            ObjectNode entry = kinds.addObject()
                    .put("kind", kind.kind().resourceName())
                    .put("apiVersion", kind.kind().apiVersion())
                    .put("objects", kind.objects());
            kind.revisions().forEach(entry.putArray("resourceVersions")::add);
            if (kind.partial().count() > 0) {
                entry.put("partial", kind.partial().count());
            }
        }
        var others = tree.putArray("otherKinds");
        result.omittedKinds()
                .forEach(other -> others.addObject()
                        .put("kind", other.kind().resourceName())
                        .put("apiVersion", other.kind().apiVersion())
                        .put("objects", other.objects()));
        tree.set("leftOut", LeftOutCounts.json(result.leftOut()));
        var gaps = tree.putArray("gaps");
        result.gaps()
                .forEach(gap -> gaps.addObject()
                        .put("what", gap.name())
                        .put("why", gap.problem().getMessage()));
        var remarks = tree.putArray("remarks");
        result.remarks()
                .forEach(remark -> remarks.addObject()
                        .put("object", remark.object().toString())
                        .put("text", remark.note().toString()));
        result.keptAside().ifPresent(aside -> tree.put("keptAside", aside.toString()));
        JsonOutput.print(jangada.terminal(), tree);
    }
}
