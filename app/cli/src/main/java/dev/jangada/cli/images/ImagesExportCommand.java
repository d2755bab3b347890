package dev.jangada.cli.images;

import dev.jangada.backup.export.NewFile;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.restore.images.BackupImages;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.images.ImageList;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code jangada images export}: writes the images of a backup as an OCI archive. */
@Command(name = "export")
final class ImagesExportCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Parameters(index = "0", paramLabel = "FILE", descriptionKey = "images.export.file")
    private Path file;

    @Parameters(index = "1..*", paramLabel = "IMAGE", descriptionKey = "images.patterns")
    private List<String> patterns = new ArrayList<>();

    @Mixin
    private ImageSourceOptions source = new ImageSourceOptions();

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    ImagesExportCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() {
        Terminal terminal = jangada.terminal();
        NewFile.require(file);
        try (Repository repository = source.open(jangada)) {
            BackupImages images = source.images(jangada, repository);
            ImageList list = images.list(patterns);
            if (list.images().isEmpty()) {
                ImagesListCommand.printGaps(terminal, list);
                terminal.say(ImagesCommandMessage.NOTHING_EXPORTED);
                return ExitCode.FAILED.code();
            }
            try (Progress progress = Progress.start(terminal)) {
                images.export(list, file, progress.flow(file.toString())::at);
            }
            jangada.warnIfOpenToOthers(file);
            terminal.say(
                    ImagesCommandMessage.IMAGES_EXPORTED,
                    list.images().size(),
                    file,
                    terminal.size(images.bytes(list)));
            list.sharedNames().forEach(name -> terminal.note(ImagesCommandMessage.TAG_IS_SHARED, name));
            ImagesListCommand.printGaps(terminal, list);
            return (list.gaps().isEmpty() ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
        }
    }
}
