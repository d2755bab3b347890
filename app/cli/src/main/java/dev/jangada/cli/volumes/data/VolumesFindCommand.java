package dev.jangada.cli.volumes.data;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.filetree.FilePattern;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.files.StoredFiles;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.NodeType;
import dev.jangada.volumes.store.FoundFile;
import dev.jangada.volumes.store.VolumeName;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code jangada volumes find}: searches all volume backups for files, and prints each with its versions while the search runs. */
@Command(name = "find")
public final class VolumesFindCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Parameters(index = "0", paramLabel = "PATTERN", descriptionKey = "volumes.find.pattern")
    private String pattern;

    @Parameters(index = "1", arity = "0..1", paramLabel = "PVC", descriptionKey = "volumes.find.pvc")
    private @Nullable String claim;

    @Mixin
    private BackupAccessOptions access;

    @Mixin
    private OutputOption output;

    /** A command whose options are not parsed yet. */
    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    public VolumesFindCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Cluster cluster = access.cluster(jangada);
        Terminal terminal = jangada.terminal();
        StoredFiles.Search search;
        try (Repository repository = access.open(jangada)) {
            var files = new StoredFiles(cluster, repository);
            Predicate<String> namespaces = VolumeSourceOptions.namespaces(jangada);
            Predicate<VolumeName> isWanted = claim == null
                    ? name -> namespaces.test(name.namespace())
                    : files.name(claim, cluster.api().namespace())::equals;
            search = output.isJson()
                    ? json(files, isWanted)
                    : files.find(new FilePattern(pattern), isWanted, file -> print(files, file));
        }
        terminal.flush();
        search.damaged().forEach(terminal::warn);
        if (!search.damaged().isEmpty()) {
            return ExitCode.CORRUPT.code();
        }
        if (search.matches() == 0) {
            throw new Problem(
                    ExitCode.FAILED,
                    VolumeDataMessage.FIND_NOTHING,
                    pattern,
                    search.backups(),
                    search.volumes(),
                    access.followUp(jangada, "jangada", "volumes", "list"));
        }
        return ExitCode.DONE.code();
    }

    private void print(StoredFiles files, FoundFile file) {
        Terminal terminal = jangada.terminal();
        FoundFile.Version newest = file.versions().getLast();
        terminal.line(
                file.volume() + ": " + file.path().text() + (newest.node().type() == NodeType.DIRECTORY ? "/" : ""));
        var table = new TextTable(3, 2);
        table.row(Stream.of(
                        VolumeDataMessage.HEAD_FIRST_SEEN,
                        VolumeDataMessage.HEAD_LAST_SEEN,
                        VolumeDataMessage.HEAD_SOURCE,
                        VolumeDataMessage.HEAD_SIZE)
                .map(terminal::text)
                .toList());
        for (FoundFile.Version version : file.versions()) {
            table.row(List.of(
                    TimeFormat.text(version.first().time()),
                    TimeFormat.text(version.last().time()),
                    files.source(version.last()),
                    version.node().type() == NodeType.FILE
                            ? terminal.size(version.node().size())
                            : "-"));
            version.goneIn()
                    .ifPresent(next -> table.row(
                            List.of(TimeFormat.text(next.time()), terminal.text(VolumeDataMessage.LABEL_GONE))));
        }
        table.lines().forEach(line -> terminal.line("  " + line));
        terminal.line("  "
                + files.restoreCommand(file, newest)
                        .map(command -> terminal.text(VolumeDataMessage.FIND_RESTORE, command))
                        .orElseGet(() -> terminal.text(VolumeDataMessage.FIND_RESTORE_DIRECTORY)));
        terminal.line("");
    }

    private StoredFiles.Search json(StoredFiles files, Predicate<VolumeName> isWanted) throws IOException {
        StoredFiles.Search search;
        try (JsonGenerator json = JsonOutput.start(jangada.terminal())) {
            json.writeArrayFieldStart("files");
            search = files.find(new FilePattern(pattern), isWanted, file -> JsonOutput.write(json, json(files, file)));
            json.writeEndArray();
            json.writeNumberField("searchedBackups", search.backups());
            json.writeBooleanField("complete", search.damaged().isEmpty());
        }
        jangada.terminal().line("");
        return search;
    }

    private static ObjectNode json(StoredFiles files, FoundFile file) {
        ObjectNode json = Json.object()
                .put("namespace", file.volume().namespace())
                .put("name", file.volume().name())
                .put("path", file.path().text());
        for (FoundFile.Version version : file.versions()) {
            ObjectNode each = VolumeDataJson.of(version.node())
                    .put("firstSeen", version.first().time().toString())
                    .put("lastSeen", version.last().time().toString())
                    .put("source", files.source(version.last()));
            version.goneIn().ifPresent(next -> each.put("goneAt", next.time().toString()));
            files.restoreCommand(file, version).ifPresent(command -> each.put("restoreCommand", command));
            json.withArrayProperty("versions").add(each);
        }
        return json;
    }
}
