package dev.jangada.cli.hosts;

import dev.jangada.backup.format.Backup;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.hosts.restore.LocalCopy;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.repository.contents.BrowseRepository;
import dev.jangada.operations.restore.hosts.HostFilesBackup;
import dev.jangada.operations.restore.hosts.RestoreHostFiles;
import dev.jangada.operations.source.KnownFailures;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceName.StoredBackup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada hosts restore}: brings files of a host back from a backup. */
@Command(name = "restore")
final class HostsRestoreCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Parameters(arity = "0..*", paramLabel = "PATH", descriptionKey = "hosts.restore.paths")
    private List<String> paths = new ArrayList<>();

    @Option(names = "--from", paramLabel = "backup:ID", descriptionKey = "hosts.restore.from")
    private String from = StoredBackup.LATEST.toString();

    @Option(names = "--host", paramLabel = "NAME", descriptionKey = "hosts.restore.host")
    @Nullable
    private String host;

    @Option(names = "--workstation", descriptionKey = "hosts.restore.workstation")
    private boolean workstation;

    @Option(names = "--to-dir", paramLabel = "DIR", descriptionKey = "hosts.restore.to")
    @Nullable
    private Path to;

    @Option(names = "--force", descriptionKey = "restore.insist")
    private boolean force;

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @Mixin
    private HostAccessOptions access;

    @Mixin
    private BackupAccessOptions use;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    HostsRestoreCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        String name = host;
        if ((name == null) != workstation) {
            throw new Problem(ExitCode.USAGE, HostsCommandMessage.HOST_OR_WORKSTATION);
        }
        if (workstation && to == null) {
            throw new Problem(ExitCode.USAGE, HostsCommandMessage.WORKSTATION_TO);
        }
        String id = SourceName.parse(from) instanceof StoredBackup(String text, var at) && at.isEmpty() ? text : "";
        if (id.isEmpty()) {
            throw new Problem(ExitCode.USAGE, HostsCommandMessage.NO_BACKUP, from);
        }
        Cluster cluster = access.applyTo(use.cluster(jangada));
        try (Repository repository = cluster.repository().open()) {
            var saved =
                    new HostFilesBackup(cluster, repository, new BrowseRepository(cluster, repository).find(id, false));
            if (name == null) {
                Path directory = Objects.requireNonNull(to);
                HostFilesBackup.InventoryCopy copy = saved.copyInventory(directory);
                printCopied(copy.files(), directory);
                jangada.terminal()
                        .hint(
                                HostsCommandMessage.COPIED_INVENTORY,
                                jangada.globals()
                                        .followUp(
                                                "jangada",
                                                "hosts",
                                                "list",
                                                "--inventory",
                                                copy.path().toString()));
            } else if (to != null) {
                printCopied(LocalCopy.write(to, List.of(saved.select(name, paths))), to);
            } else {
                new KnownFailures(repository, saved.backup())
                        .check(SourceName.parse(from), _ -> false, force)
                        .ifPresent(cluster.notices()::warn);
                restore(saved, name);
            }
        }
        return ExitCode.DONE.code();
    }

    private void printCopied(long files, Path directory) {
        jangada.warnIfOpenToOthers(directory);
        jangada.terminal().say(HostsCommandMessage.COPIED, files, directory);
    }

    private void restore(HostFilesBackup saved, String name) throws IOException {
        Terminal terminal = jangada.terminal();
        RestoreHostFiles.Result result =
                RestoreHostFiles.run(saved, name, paths, force, new RestoreHostFiles.Listener() {
                    @Override
                    public void planned(RestoreHostFiles.Plan plan) {
                        if (!output.isJson()) {
                            Backup backup = saved.backup();
                            terminal.say(
                                    HostsCommandMessage.RESTORE_OF,
                                    backup.id().brief(),
                                    TimeFormat.text(backup.time()),
                                    plan.host());
                            new DifferenceText(terminal).print(plan.differences());
                            if (plan.paths().isEmpty()) {
                                terminal.say(HostsCommandMessage.SAME, name);
                            } else {
                                terminal.say(HostsCommandMessage.WILL_REPLACE, String.join(", ", plan.paths()));
                            }
                            terminal.out().flush();
                        }
                    }

                    @Override
                    public boolean confirm(RestoreHostFiles.Plan plan) {
                        if (!dryRun.isOn()) {
                            Confirmation.require(
                                    jangada,
                                    HostsCommandMessage.ASK,
                                    plan.paths().size(),
                                    name);
                        }
                        return !dryRun.isOn();
                    }
                });
        if (output.isJson()) {
            JsonOutput.print(
                    terminal,
                    HostRestoreJson.of(
                            saved.backup(), name, result.plan().differences(), result.replaced(), result.restarts()));
        } else if (!result.replaced().isEmpty()) {
            new RestoredText(terminal, name).print(result.replaced(), result.restarts());
        } else if (!result.plan().paths().isEmpty()) {
            terminal.say(HostsCommandMessage.DRY_RUN);
        }
    }
}
