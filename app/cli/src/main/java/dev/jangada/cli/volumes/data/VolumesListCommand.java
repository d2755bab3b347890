package dev.jangada.cli.volumes.data;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.cli.volumes.backup.VolumeJson;
import dev.jangada.cli.volumes.backup.VolumeRunView;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import java.io.IOException;
import java.text.NumberFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code jangada volumes list}: lists the newest backup of each volume, or all backups of one. */
@Command(name = "list")
public final class VolumesListCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Parameters(arity = "0..1", paramLabel = "PVC", descriptionKey = "volumes.list.pvc")
    private @Nullable String claim;

    @Mixin
    private OutputOption output;

    @Mixin
    private VolumeSourceOptions source;

    /** A command whose options are not parsed yet. */
    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    public VolumesListCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        try (Repository repository = source.open(jangada)) {
            SourceVolumes volumes = source.listed(jangada, repository);
            Predicate<VolumeName> isShown;
            List<VolumeBackup> found;
            if (claim == null) {
                isShown = name -> VolumeSourceOptions.namespaces(jangada).test(name.namespace());
                found = volumes.all().values().stream()
                        .filter(volume -> isShown.test(volume.name()))
                        .toList();
            } else {
                VolumeName name = source.name(jangada, volumes, claim);
                isShown = name::equals;
                found = volumes.catalog().history(name).stream()
                        .filter(volumes.asOf()::admits)
                        .toList();
            }
            List<Backup> backups = RepositoryCatalog.of(repository).backups(volumes.cluster());
            Optional<VolumeRun> run = run(volumes).map(last -> last.only(isShown));
            OpenDamage known = OpenDamage.read(repository);
            Predicate<VolumeBackup> isDamaged = volume -> known.has(LossKind.VOLUME_BACKUP, volume.id());
            if (output.isJson()) {
                json(found, backups, isDamaged, run);
            } else {
                text(found, backups, isDamaged);
                run.ifPresent(this::notes);
            }
            if (claim == null) {
                volumes.warnings(found).forEach(jangada.terminal()::warn);
            }
            source.vanished(jangada, repository).ifPresent(jangada.terminal()::warn);
        }
        return ExitCode.DONE.code();
    }

    /** A damaged record must not hide the data that can be restored. */
    private Optional<VolumeRun> run(SourceVolumes volumes) {
        try {
            return volumes.run();
        } catch (Problem damaged) {
            jangada.terminal().warn(damaged);
            return Optional.empty();
        }
    }

    private void text(List<VolumeBackup> found, List<Backup> backups, Predicate<VolumeBackup> isDamaged) {
        Terminal terminal = jangada.terminal();
        if (found.isEmpty()) {
            terminal.note(VolumeDataMessage.NO_VOLUME_BACKUPS, source.createCommand(jangada));
            return;
        }
        var table = new TextTable(4);
        table.row(Stream.of(
                        VolumeDataMessage.HEAD_VOLUME,
                        VolumeDataMessage.HEAD_SOURCE,
                        claim == null ? VolumeDataMessage.HEAD_AGE : VolumeDataMessage.HEAD_TIME,
                        VolumeDataMessage.HEAD_CONSISTENCY,
                        VolumeDataMessage.HEAD_FILES,
                        VolumeDataMessage.HEAD_SIZE)
                .map(terminal::text)
                .toList());
        for (VolumeBackup volume : found) {
            table.row(List.of(
                    volume.name().toString(),
                    SourceVolumes.sourceOf(volume, backups).toString(),
                    claim == null
                            ? TimeFormat.ago(terminal, Duration.between(volume.time(), Instant.now()))
                            : TimeFormat.text(volume.time()),
                    isDamaged.test(volume)
                            ? terminal.text(VolumeDataMessage.LABEL_DAMAGED)
                            : terminal.text(volume.summary().consistencyLabel()),
                    NumberFormat.getIntegerInstance(terminal.locale())
                            .format(volume.summary().files()),
                    terminal.size(volume.summary().bytes())));
        }
        terminal.print(table);
        VolumeRunView.explain(
                terminal, found.stream().map(volume -> volume.summary().consistency()));
    }

    private void notes(VolumeRun run) {
        Terminal terminal = jangada.terminal();
        VolumeRunView.printNotes(terminal, run);
        VolumeRunView.printNotCovered(terminal, run);
        terminal.flush();
        run.failure().ifPresent(why -> terminal.warn(VolumeDataMessage.RUN_FAILED, run.started(), why.localized()));
    }

    private void json(
            List<VolumeBackup> found, List<Backup> backups, Predicate<VolumeBackup> isDamaged, Optional<VolumeRun> run)
            throws IOException {
        ObjectNode json = Json.object().put("formatVersion", 1);
        ArrayNode list = json.putArray("volumes");
        found.forEach(volume -> list.add(VolumeDataJson.of(volume)
                .put("source", SourceVolumes.sourceOf(volume, backups).toString())
                .put("damaged", isDamaged.test(volume))));
        run.ifPresent(last -> json.set("lastRun", VolumeJson.of(last)));
        JsonOutput.print(jangada.terminal(), json);
    }
}
