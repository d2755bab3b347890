package dev.jangada.cli.backup;

import dev.jangada.backup.Backups;
import dev.jangada.backup.export.Export;
import dev.jangada.backup.format.Backup;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.etcd.client.SnapshotRecord;
import dev.jangada.kube.dump.DumpOptions;
import dev.jangada.kube.dump.DumpResult;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.backup.StoredEtcdData;
import dev.jangada.operations.recover.installation.Installation;
import dev.jangada.operations.repository.contents.BrowseRepository;
import dev.jangada.operations.setup.workstation.SavedSettings;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada backup export}: writes a backup into plain files. */
@Command(name = "export")
final class BackupExportCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Parameters(index = "0", arity = "0..1", paramLabel = "ID", descriptionKey = "backup.id")
    private String id = Backups.LATEST;

    @Option(names = "--dump", paramLabel = "DIR", descriptionKey = "backup.export.dump")
    @Nullable
    private Path dump;

    @Option(names = "--etcd", paramLabel = "FILE", descriptionKey = "backup.export.etcd")
    @Nullable
    private Path etcd;

    @Option(names = "--tar", paramLabel = "FILE", descriptionKey = "backup.export.tar")
    @Nullable
    private Path tar;

    @Option(names = "--settings", paramLabel = "FILE", descriptionKey = "backup.export.settings")
    @Nullable
    private Path settings;

    @Option(names = "--installation", paramLabel = "DIR", descriptionKey = "backup.export.installation")
    @Nullable
    private Path installation;

    @Mixin
    private BackupAccessOptions use;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    BackupExportCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() {
        Terminal terminal = jangada.terminal();
        if (Stream.of(dump, etcd, tar, settings, installation)
                        .filter(Objects::nonNull)
                        .count()
                != 1) {
            throw new Problem(ExitCode.USAGE, BackupCommandMessage.EXPORT_ONE_FORM);
        }
        var name = (SourceName.StoredBackup) SourceName.parse(
                SourceName.StoredBackup.from(id).isPresent() ? id : new SourceName.StoredBackup(id).toString());
        if (name.at().isPresent()) {
            return moment(name);
        }
        try (Repository repository = use.open(jangada)) {
            BrowseRepository backups = use.browse(jangada, repository);
            Backup backup = backups.findToRead(name.id());
            Export export = backups.export(backup);
            if (etcd != null) {
                long size = export.etcd(etcd);
                jangada.warnIfOpenToOthers(etcd);
                if (Files.exists(SnapshotRecord.fileOf(etcd))) {
                    terminal.say(
                            BackupCommandMessage.EXPORTED_ETCD,
                            etcd,
                            terminal.exactSize(size),
                            SnapshotRecord.fileOf(etcd));
                } else {
                    terminal.say(
                            BackupCommandMessage.EXPORTED_SNAPSHOT,
                            etcd,
                            terminal.exactSize(size),
                            backup.withSqlite() ? 1 : 0);
                }
            } else if (tar != null) {
                export.tar(tar);
                jangada.warnIfOpenToOthers(tar);
                terminal.say(BackupCommandMessage.EXPORTED_TAR, tar, backup.id().brief());
                int volumes = backups.list(Optional.of(backup.cluster()))
                        .volumes(backup)
                        .size();
                if (volumes > 0) {
                    terminal.note(BackupCommandMessage.EXPORTED_TAR_NO_VOLUMES, volumes, backup.sourceName());
                }
            } else if (settings != null) {
                settings(backups.settings(backup), settings);
            } else if (installation != null) {
                Installation written = backups.installation(backup, installation, terminal.locale());
                written.notes(Optional.empty()).forEach(terminal::warn);
                terminal.paragraph(terminal.text(written.instruction()));
            } else if (dump != null) {
                return dump(backups.objects(backup), dump);
            }
        }
        return ExitCode.DONE.code();
    }

    private void settings(SavedSettings saved, Path file) {
        Terminal terminal = jangada.terminal();
        List<String> programs = saved.export(file);
        if (saved.isComplete()) {
            Path files = SavedSettings.filesOf(file);
            terminal.say(BackupCommandMessage.EXPORTED_ALL_SETTINGS, file, Files.exists(files) ? 1 : 0, files);
        } else {
            terminal.say(
                    BackupCommandMessage.EXPORTED_SETTINGS,
                    file,
                    saved.manifest().hostFiles().hosts().size());
        }
        if (!programs.isEmpty()) {
            terminal.say(BackupCommandMessage.EXPORTED_PROGRAMS);
            programs.forEach(program -> terminal.line("  " + program));
        }
    }

    private int moment(SourceName.StoredBackup name) {
        if (dump != null) {
            ObjectSource source = use.sources(jangada).open(name);
            return dump(source, dump);
        }
        if (etcd == null) {
            throw new Problem(ExitCode.USAGE, BackupCommandMessage.EXPORT_MOMENT_FORM, name);
        }
        try (Repository repository = use.open(jangada);
                StoredEtcdData data = use.browse(jangada, repository).etcdData(name)) {
            if (data.revision() < data.snapshot().revision()) {
                throw new Problem(
                        ExitCode.USAGE,
                        BackupCommandMessage.EXPORT_EARLIER_REVISION,
                        name,
                        data.backup().sourceName());
            }
            long size = data.export(etcd);
            jangada.warnIfOpenToOthers(etcd);
            Terminal terminal = jangada.terminal();
            terminal.say(
                    BackupCommandMessage.EXPORTED_MOMENT,
                    etcd,
                    terminal.exactSize(size),
                    Long.toString(data.revision()));
        }
        return ExitCode.DONE.code();
    }

    private int dump(ObjectSource source, Path directory) {
        Terminal terminal = jangada.terminal();
        try (source) {
            DumpResult result = Export.dump(
                    source,
                    directory,
                    DumpOptions.DEFAULT.withConversion(),
                    jangada.globals().cluster().tool(),
                    Clock.systemUTC());
            jangada.warnIfOpenToOthers(directory);
            result.gaps().forEach(gap -> terminal.note(CommandMessage.GAP, gap.name(), gap.problem()));
            terminal.say(BackupCommandMessage.EXPORTED_DUMP, result.objects(), directory);
            return (result.complete() ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
        }
    }
}
