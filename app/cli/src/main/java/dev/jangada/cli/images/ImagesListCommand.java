package dev.jangada.cli.images;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.restore.images.BackupImages;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.images.ImageList;
import dev.jangada.volumes.images.StoredImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code jangada images list}: lists the images of a backup, and those that it lacks. */
@Command(name = "list")
final class ImagesListCommand implements Callable<Integer> {

    private static final int DIGEST_DIGITS = 12;

    private final Jangada jangada;

    @Parameters(paramLabel = "IMAGE", descriptionKey = "images.patterns")
    private List<String> patterns = new ArrayList<>();

    @Mixin
    private OutputOption output = new OutputOption();

    @Mixin
    private ImageSourceOptions source = new ImageSourceOptions();

    ImagesListCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        try (Repository repository = source.open(jangada)) {
            BackupImages images = source.images(jangada, repository);
            ImageList list = images.list(patterns);
            if (output.isJson()) {
                json(images, list);
            } else {
                text(images, list);
            }
        }
        return ExitCode.DONE.code();
    }

    private void text(BackupImages images, ImageList list) {
        Terminal terminal = jangada.terminal();
        var table = new TextTable(3);
        table.omitIfTooWide(2);
        table.row(List.of(terminal.text(ImagesCommandMessage.IMAGE_COLUMNS).split(",", -1)));
        for (StoredImage image : list.images()) {
            table.row(List.of(
                    Terminal.printable(image.name().replaceFirst("@.*", "@DIGEST")),
                    image.root().file().substring(0, DIGEST_DIGITS),
                    Terminal.printable(image.platform()),
                    Integer.toString(image.nodes().size()),
                    terminal.size(image.bytes())));
        }
        if (!list.images().isEmpty()) {
            terminal.print(table);
        }
        terminal.say(
                ImagesCommandMessage.IMAGES_TOTAL,
                list.stored(),
                list.wanted(),
                terminal.size(images.bytes(list)),
                images.time());
        printGaps(terminal, list);
    }

    /** Images with the same reason share it. */
    static void printGaps(Terminal terminal, ImageList list) {
        list.gaps().entrySet().stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getValue,
                        LinkedHashMap::new,
                        Collectors.mapping(Map.Entry::getKey, Collectors.joining(", "))))
                .forEach((why, names) -> terminal.say(ImagesCommandMessage.IMAGES_MISSING, names, why.localized()));
    }

    private void json(BackupImages images, ImageList list) throws IOException {
        ObjectNode json = Json.object()
                .put("formatVersion", 1)
                .put("time", images.time().toString())
                .put("bytes", images.bytes(list));
        ArrayNode all = json.putArray("images");
        for (StoredImage image : list.images()) {
            ObjectNode entry = all.addObject()
                    .put("name", image.name())
                    .put("digest", image.root().digest())
                    .put("platform", image.platform())
                    .put("bytes", image.bytes());
            image.nodes().forEach(entry.putArray("nodes")::add);
            image.use().alwaysPulledBy().forEach(entry.putArray("alwaysPulledBy")::add);
        }
        ArrayNode gaps = json.putArray("gaps");
        list.gaps().forEach((name, why) -> gaps.addObject().put("name", name).put("message", why.english()));
        JsonOutput.print(jangada.terminal(), json);
    }
}
