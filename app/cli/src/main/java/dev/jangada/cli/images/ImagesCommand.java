package dev.jangada.cli.images;

import dev.jangada.cli.common.CommandGroup;
import dev.jangada.cli.common.CommandTree;
import dev.jangada.cli.common.Jangada;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code jangada images}: commands for the container images in backups. */
@Command(name = "images")
public final class ImagesCommand extends CommandGroup {

    private ImagesCommand() {}

    /** The command with its subcommands. */
    public static CommandLine line(Jangada jangada, CommandTree commands) {
        return commands.group(new ImagesCommand())
                .put("list", () -> new ImagesListCommand(jangada))
                .put("import", () -> new ImagesImportCommand(jangada))
                .put("export", () -> new ImagesExportCommand(jangada))
                .line();
    }
}
