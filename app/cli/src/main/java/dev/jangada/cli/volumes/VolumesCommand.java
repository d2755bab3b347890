package dev.jangada.cli.volumes;

import dev.jangada.cli.common.CommandGroup;
import dev.jangada.cli.common.CommandTree;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.restore.RebindCommand;
import dev.jangada.cli.restore.VolumeRestoreCommand;
import dev.jangada.cli.volumes.backup.VolumesPlanCommand;
import dev.jangada.cli.volumes.data.VolumesCatCommand;
import dev.jangada.cli.volumes.data.VolumesDiffCommand;
import dev.jangada.cli.volumes.data.VolumesFindCommand;
import dev.jangada.cli.volumes.data.VolumesListCommand;
import dev.jangada.cli.volumes.data.VolumesLoadCommand;
import dev.jangada.cli.volumes.data.VolumesLsCommand;
import dev.jangada.cli.volumes.data.VolumesSpaceCommand;
import dev.jangada.cli.volumes.exec.VolumesExecCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code jangada volumes}: commands for PersistentVolumes and their data. */
@Command(name = "volumes")
public final class VolumesCommand extends CommandGroup {

    private VolumesCommand() {}

    /** The command with its subcommands. */
    public static CommandLine line(Jangada jangada, CommandTree commands) {
        return commands.group(new VolumesCommand())
                .put("plan", () -> new VolumesPlanCommand(jangada))
                .put("list", () -> new VolumesListCommand(jangada))
                .put("ls", () -> new VolumesLsCommand(jangada))
                .put("cat", () -> new VolumesCatCommand(jangada))
                .put("find", () -> new VolumesFindCommand(jangada))
                .put("diff", () -> new VolumesDiffCommand(jangada))
                .put("space", () -> new VolumesSpaceCommand(jangada))
                .put("exec", () -> new VolumesExecCommand(jangada))
                .put("restore", () -> new VolumeRestoreCommand(jangada))
                .put("load", () -> new VolumesLoadCommand(jangada))
                .put("rebind", () -> new RebindCommand(jangada))
                .line();
    }
}
