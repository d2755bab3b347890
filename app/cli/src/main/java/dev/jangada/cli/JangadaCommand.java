package dev.jangada.cli;

import dev.jangada.cli.backup.BackupCommand;
import dev.jangada.cli.certificates.CertificatesCommand;
import dev.jangada.cli.cluster.ClusterCommand;
import dev.jangada.cli.common.CommandGroup;
import dev.jangada.cli.common.CommandTree;
import dev.jangada.cli.common.FleetArguments;
import dev.jangada.cli.common.GlobalOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.Version;
import dev.jangada.cli.config.ConfigCommand;
import dev.jangada.cli.demo.DemoCommand;
import dev.jangada.cli.etcd.EtcdCommand;
import dev.jangada.cli.hosts.HostsCommand;
import dev.jangada.cli.images.ImagesCommand;
import dev.jangada.cli.notify.NotifyCommand;
import dev.jangada.cli.objects.DiffCommand;
import dev.jangada.cli.objects.DumpCommand;
import dev.jangada.cli.objects.GetCommand;
import dev.jangada.cli.objects.HistoryCommand;
import dev.jangada.cli.recover.RecoverCommand;
import dev.jangada.cli.repository.RepositoryCommand;
import dev.jangada.cli.restore.MoveCommand;
import dev.jangada.cli.restore.RestoreCommand;
import dev.jangada.cli.schedule.ScheduleCommand;
import dev.jangada.cli.serve.ServeCommand;
import dev.jangada.cli.setup.SetupCommand;
import dev.jangada.cli.status.StatusCommand;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.volumes.VolumesCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada}: the root command, with all commands in the order of the help. */
@Command(name = "jangada", versionProvider = Version.class)
final class JangadaCommand extends CommandGroup {

    @Mixin
    private GlobalOptions globals;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            descriptionKey = "help",
            scope = CommandLine.ScopeType.INHERIT)
    boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            descriptionKey = "version")
    boolean version;

    private JangadaCommand(Terminal terminal) {
        this.globals = new GlobalOptions(terminal);
    }

    GlobalOptions globals() {
        return globals;
    }

    /** The command line with its commands. */
    static CommandLine line(Terminal terminal, CommandTree commands) {
        var root = new JangadaCommand(terminal);
        var jangada = new Jangada(terminal, root.globals);
        CommandLine line = commands.group(root)
                .put("setup", () -> new SetupCommand(jangada, Main::run))
                .put("demo", () -> new DemoCommand(jangada, Main::run))
                .put("get", () -> new GetCommand(jangada))
                .put("diff", () -> new DiffCommand(jangada))
                .put("history", () -> new HistoryCommand(jangada))
                .put("serve", () -> ServeCommand.line(jangada, commands))
                .put("dump", () -> new DumpCommand(jangada))
                .put("restore", () -> RestoreCommand.line(jangada, commands))
                .put("move", () -> new MoveCommand(jangada))
                .put("volumes", () -> VolumesCommand.line(jangada, commands))
                .put("images", () -> ImagesCommand.line(jangada, commands))
                .put("backup", () -> BackupCommand.line(jangada, commands))
                .put("hosts", () -> HostsCommand.line(jangada, commands))
                .put("etcd", () -> EtcdCommand.line(jangada, commands))
                .put("recover", () -> RecoverCommand.line(jangada, commands))
                .put("certificates", () -> CertificatesCommand.line(jangada, commands))
                .put("schedule", () -> ScheduleCommand.line(jangada, commands))
                .put("notify", () -> NotifyCommand.line(jangada, commands))
                .put("status", () -> new StatusCommand(jangada))
                .put("cluster", () -> ClusterCommand.line(jangada, commands, Main::run))
                .put("repository", () -> RepositoryCommand.line(jangada, commands))
                .put("config", () -> ConfigCommand.line(jangada, commands))
                .put("options", OptionsCommand::new)
                .put("completion", () -> new CompletionCommand(terminal))
                .line();
        FleetArguments.enable(line, jangada, commands.arguments());
        return line;
    }
}
