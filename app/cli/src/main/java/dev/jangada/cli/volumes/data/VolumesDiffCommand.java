package dev.jangada.cli.volumes.data;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Colour;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.TreeDiff;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.files.CompareFiles;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import dev.jangada.volumes.store.NodeText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada volumes diff}: shows the files that were added, removed and changed in a volume. */
@Command(name = "diff")
public final class VolumesDiffCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Parameters(index = "0", paramLabel = "PVC", descriptionKey = "volumes.data.pvc")
    private String claim;

    @Parameters(index = "1", paramLabel = "SOURCE", descriptionKey = "volumes.diff.before")
    private String before;

    @Parameters(index = "2", paramLabel = "SOURCE", descriptionKey = "volumes.diff.after")
    private String after;

    @Option(names = "--path", paramLabel = "PATH", descriptionKey = "volumes.diff.path")
    private String path = "";

    @Option(names = "--text", descriptionKey = "volumes.diff.text")
    private boolean withText;

    @Mixin
    private BackupAccessOptions access;

    @Mixin
    private OutputOption output;

    /** A command whose options are not parsed yet. */
    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    public VolumesDiffCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Cluster cluster = access.cluster(jangada);
        var compare = new CompareFiles(
                cluster,
                claim,
                cluster.api().namespace(),
                SourceName.parse(before),
                SourceName.parse(after),
                path,
                withText);
        CompareFiles.Summary summary;
        try (Repository repository = access.open(jangada)) {
            summary = output.isJson() ? json(compare, repository) : print(compare.run(repository, this::print));
        }
        PathSample unreadable = summary.unreadable();
        if (!unreadable.isEmpty()) {
            throw new Problem(
                    ExitCode.INCOMPLETE,
                    VolumeDataMessage.DIFF_UNREADABLE,
                    unreadable.count(),
                    unreadable.examples().getFirst());
        }
        return (summary.counts().isEmpty() ? ExitCode.DONE : ExitCode.DIFFERENT).code();
    }

    private void print(CompareFiles.Difference difference) {
        Terminal terminal = jangada.terminal();
        TreeDiff.Change change = difference.change();
        List<Node> sides =
                Stream.concat(change.before().stream(), change.after().stream()).toList();
        String details = sides.stream()
                .map(node -> change.kind() == TreeDiff.Kind.METADATA
                        ? NodeText.mode(node) + " " + NodeText.owner(node)
                        : node.type() == NodeType.FILE ? terminal.size(node.size()) : node.linkTarget())
                .collect(Collectors.joining(" → "));
        String line = (change.path().text() + (sides.getLast().type() == NodeType.DIRECTORY ? "/  " : "  ") + details)
                .stripTrailing();
        switch (change.kind()) {
            case ADDED -> terminal.line(Colour.GREEN, "+ " + line);
            case REMOVED -> terminal.line(Colour.RED, "- " + line);
            case CHANGED, METADATA -> terminal.line(Colour.YELLOW, "~ " + line);
        }
        difference.lines().forEach(text -> terminal.line("    " + text.replace("\t", "    ")));
    }

    private CompareFiles.Summary print(CompareFiles.Summary summary) {
        Terminal terminal = jangada.terminal();
        Function<TreeDiff.Kind, Long> count = kind -> summary.counts().getOrDefault(kind, 0L);
        if (!summary.counts().isEmpty()) {
            terminal.say(
                    VolumeDataMessage.DIFF_SUMMARY,
                    count.apply(TreeDiff.Kind.ADDED),
                    count.apply(TreeDiff.Kind.REMOVED),
                    count.apply(TreeDiff.Kind.CHANGED) + count.apply(TreeDiff.Kind.METADATA),
                    (summary.bytes() < 0 ? "-" : "+") + terminal.size(Math.abs(summary.bytes())));
        } else if (summary.unreadable().isEmpty()) {
            terminal.say(VolumeDataMessage.DIFF_SAME, summary.volume().toString());
        }
        if (!summary.excluded().isEmpty()) {
            terminal.say(VolumeDataMessage.DIFF_EXCLUDED, summary.excluded().toString());
        }
        return summary;
    }

    private CompareFiles.Summary json(CompareFiles compare, Repository repository) throws IOException {
        // The document begins with the first difference, so that a wrong argument prints none.
        var document = new AtomicReference<Optional<JsonGenerator>>(Optional.empty());
        CompareFiles.Summary summary = compare.run(repository, difference -> {
            TreeDiff.Change change = difference.change();
            ObjectNode each = Json.object()
                    .put("change", change.kind().code())
                    .put("path", change.path().text());
            change.before().ifPresent(node -> each.set("before", VolumeDataJson.of(node)));
            change.after().ifPresent(node -> each.set("after", VolumeDataJson.of(node)));
            difference.lines().forEach(line -> each.withArrayProperty("lines").add(line));
            document.set(document.get().or(() -> Optional.of(start())));
            JsonOutput.write(document.get().orElseThrow(), each);
        });
        try (JsonGenerator json = document.get().orElseGet(this::start)) {
            json.writeEndArray();
            ObjectNode counts = Json.object().put("bytes", summary.bytes());
            Stream.of(TreeDiff.Kind.values())
                    .forEach(kind -> counts.put(kind.code(), summary.counts().getOrDefault(kind, 0L)));
            json.writePOJOField("summary", counts);
            json.writePOJOField("excludedPaths", summary.excluded().patterns());
            json.writeBooleanField("complete", summary.unreadable().isEmpty());
        }
        jangada.terminal().line("");
        return summary;
    }

    private JsonGenerator start() {
        try {
            JsonGenerator json = JsonOutput.start(jangada.terminal());
            json.writeArrayFieldStart("files");
            return json;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
