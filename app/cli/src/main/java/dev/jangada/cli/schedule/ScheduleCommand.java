package dev.jangada.cli.schedule;

import dev.jangada.cli.common.CommandGroup;
import dev.jangada.cli.common.CommandTree;
import dev.jangada.cli.common.Jangada;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code jangada schedule}: commands for scheduled backups. */
@Command(name = "schedule")
public final class ScheduleCommand extends CommandGroup {

    private ScheduleCommand() {}

    /** The command with its subcommands. */
    public static CommandLine line(Jangada jangada, CommandTree commands) {
        return commands.group(new ScheduleCommand())
                .put("install", () -> new ScheduleInstallCommand(jangada))
                .put("status", () -> new ScheduleStatusCommand(jangada))
                .put("pause", () -> new SchedulePauseCommand(jangada))
                .put("resume", () -> new ScheduleResumeCommand(jangada))
                .put("remove", () -> new ScheduleRemoveCommand(jangada))
                .put("run", () -> new ScheduleRunCommand(jangada))
                .line();
    }
}
