package dev.jangada.cli.backup;

import dev.jangada.cli.common.CommandGroup;
import dev.jangada.cli.common.CommandTree;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.drill.DrillCommand;
import dev.jangada.cli.evidence.EvidenceCommand;
import dev.jangada.cli.incident.IncidentsCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code jangada backup}: commands for backups. */
@Command(name = "backup")
public final class BackupCommand extends CommandGroup {

    private BackupCommand() {}

    /** The command with its subcommands. */
    public static CommandLine line(Jangada jangada, CommandTree commands) {
        return commands.group(new BackupCommand())
                .put("create", () -> new BackupCreateCommand(jangada))
                .put("record", () -> new BackupRecordCommand(jangada))
                .put("list", () -> new BackupListCommand(jangada))
                .put("show", () -> new BackupShowCommand(jangada))
                .put("incidents", () -> new IncidentsCommand(jangada))
                .put("verify", () -> new BackupVerifyCommand(jangada))
                .put("drill", () -> new DrillCommand(jangada))
                .put("pin", () -> new BackupPinCommand(jangada))
                .put("unpin", () -> new BackupUnpinCommand(jangada))
                .put("forget", () -> new BackupForgetCommand(jangada))
                .put("prune", () -> new BackupPruneCommand(jangada))
                .put("copy", () -> new BackupCopyCommand(jangada))
                .put("export", () -> new BackupExportCommand(jangada))
                .put("evidence", () -> new EvidenceCommand(jangada))
                .line();
    }
}
