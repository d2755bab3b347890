package dev.jangada.cli.volumes.data;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.files.StoredFiles;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.space.VolumeSpace;
import dev.jangada.volumes.store.VolumeName;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada volumes space}: shows what each namespace and volume takes of the repository, and what makes it grow. */
@Command(name = "space")
public final class VolumesSpaceCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private BackupAccessOptions access;

    @Mixin
    private OutputOption output;

    /** A command whose options are not parsed yet. */
    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    public VolumesSpaceCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        try (Repository repository = access.open(jangada)) {
            var files = new StoredFiles(access.cluster(jangada), repository);
            Predicate<String> isShown = VolumeSourceOptions.namespaces(jangada);
            List<VolumeSpace.Namespace> shown = files.space().namespaces().stream()
                    .filter(namespace -> isShown.test(namespace.name()))
                    .sorted(Comparator.comparingLong(
                            namespace -> -namespace.usage().bytes()))
                    .toList();
            if (output.isJson()) {
                json(shown, files.freeBytes());
            } else if (shown.isEmpty()) {
                jangada.terminal()
                        .note(
                                VolumeDataMessage.NO_VOLUME_BACKUPS,
                                access.followUp(jangada, "jangada", "backup", "create", "--volumes"));
            } else {
                text(shown, files.freeBytes());
            }
        }
        return ExitCode.DONE.code();
    }

    private void text(List<VolumeSpace.Namespace> namespaces, OptionalLong free) {
        Terminal terminal = jangada.terminal();
        var table = new TextTable(1);
        table.row(List.of(terminal.text(VolumeDataMessage.SPACE_COLUMNS).split("\\|")));
        BiConsumer<String, VolumeSpace.Usage> row = (name, usage) -> table.row(List.of(
                name,
                terminal.size(usage.bytes()),
                terminal.size(usage.dailyBytes()),
                terminal.size(usage.exclusiveBytes())));
        for (VolumeSpace.Namespace namespace : namespaces) {
            row.accept(namespace.name(), namespace.usage());
            namespace.volumes().stream()
                    .sorted(Comparator.comparingLong(volume -> -volume.usage().bytes()))
                    .forEach(volume -> row.accept("  " + volume.name().name(), volume.usage()));
        }
        terminal.print(table);
        free.ifPresent(bytes -> terminal.say(VolumeDataMessage.SPACE_FREE, terminal.size(bytes)));
        new VolumeSpace(namespaces).fastestGrowing().forEach(each -> print(each.getKey(), each.getValue()));
    }

    private void print(VolumeName volume, VolumeSpace.Growth growth) {
        Terminal terminal = jangada.terminal();
        terminal.line("");
        terminal.say(
                VolumeDataMessage.SPACE_GROWTH,
                volume.toString(),
                growth.path(),
                terminal.size(growth.dailyBytes()),
                growth.exclusion().isPresent() ? 1 : 0);
        growth.command(volume).ifPresent(command -> terminal.line("  " + Terminal.printable(command)));
    }

    private void json(List<VolumeSpace.Namespace> namespaces, OptionalLong free) throws IOException {
        ObjectNode json = Json.object().put("formatVersion", 1);
        free.ifPresent(bytes -> json.put("freeBytes", bytes));
        ArrayNode list = json.putArray("namespaces");
        for (VolumeSpace.Namespace namespace : namespaces) {
            ArrayNode volumes = add(list, namespace.name(), namespace.usage()).putArray("volumes");
            for (VolumeSpace.Volume volume : namespace.volumes()) {
                ArrayNode paths = add(volumes, volume.name().name(), volume.usage())
                        .put("backups", volume.backups())
                        .putArray("growth");
                for (VolumeSpace.Growth growth : volume.growth()) {
                    ObjectNode each =
                            paths.addObject().put("path", growth.path()).put("dailyBytes", growth.dailyBytes());
                    growth.exclusion().ifPresent(annotation -> each.put("exclusion", annotation));
                }
            }
        }
        JsonOutput.print(jangada.terminal(), json);
    }

    private static ObjectNode add(ArrayNode list, String name, VolumeSpace.Usage usage) {
        return list.addObject()
                .put("name", name)
                .put("bytes", usage.bytes())
                .put("dailyBytes", usage.dailyBytes())
                .put("exclusiveBytes", usage.exclusiveBytes());
    }
}
