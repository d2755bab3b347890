package dev.jangada.cli.volumes.data;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.StoredTree;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import dev.jangada.volumes.store.NodeText;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada volumes ls}: lists the files in a volume backup, without holding the list in memory. */
@Command(name = "ls")
public final class VolumesLsCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Parameters(index = "1", arity = "0..1", paramLabel = "PATH", descriptionKey = "volumes.ls.path")
    private String path = "";

    @Option(
            names = {"-R", "--recursive"},
            descriptionKey = "volumes.ls.recursive")
    private boolean recursive;

    @Mixin
    private OutputOption output;

    @Mixin
    private VolumeArguments arguments;

    /** A command whose options are not parsed yet. */
    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    public VolumesLsCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        arguments.read(jangada, this::print);
        return ExitCode.DONE.code();
    }

    private void print(VolumeArguments.Selected volume) throws IOException {
        StoredTree files = volume.content().files();
        // Fails before anything is printed.
        boolean isDirectory = volume.require(path).type() == NodeType.DIRECTORY;
        // Excluded paths come with a warning. Other backups can be listed even if their record is damaged.
        ExcludedPaths excluded = volume.backup().warnings() == 0
                ? ExcludedPaths.NONE
                : volume.volumes().store().record(volume.backup()).excluded();
        if (!output.isJson()) {
            list(files, isDirectory, this::line);
            if (!excluded.isEmpty()) {
                jangada.terminal().note(VolumeDataMessage.PATHS_EXCLUDED, excluded.toString());
            }
            return;
        }
        try (JsonGenerator json = JsonOutput.start(jangada.terminal())) {
            json.writeObjectField("volume", VolumeDataJson.of(volume.backup()));
            json.writeArrayFieldStart("excludedPaths");
            for (String pattern : excluded.patterns()) {
                json.writeString(pattern);
            }
            json.writeEndArray();
            json.writeArrayFieldStart("entries");
            list(
                    files,
                    isDirectory,
                    (name, node) -> JsonOutput.write(
                            json, Json.object().put("path", name).setAll(VolumeDataJson.of(node))));
            json.writeEndArray();
            json.writeEndObject();
        }
        jangada.terminal().line("");
    }

    /** Paths are from the root of the volume, so that they can be passed to other commands. */
    private void list(StoredTree files, boolean isDirectory, BiConsumer<String, Node> entry) {
        if (recursive || !isDirectory) {
            files.walk(path, (name, node) -> entry.accept(name.isEmpty() ? "." : name, node));
        } else {
            String directory =
                    StoredTree.names(path).stream().map(name -> name + "/").collect(Collectors.joining());
            files.list(path, node -> entry.accept(directory + node.name(), node));
        }
    }

    private void line(String name, Node node) {
        Terminal terminal = jangada.terminal();
        terminal.line("%s %11s %8s  %s  %s%s"
                .formatted(
                        NodeText.mode(node),
                        NodeText.owner(node),
                        node.type() == NodeType.FILE ? terminal.size(node.size()) : "-",
                        TimeFormat.text(node.attributes().modified()),
                        name,
                        node.type() == NodeType.SYMLINK ? " -> " + node.linkTarget() : ""));
    }
}
