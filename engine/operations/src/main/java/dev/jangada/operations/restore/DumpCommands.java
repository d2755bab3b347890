package dev.jangada.operations.restore;

import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.source.CommandHints;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.database.LoadableDump;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tells users how to load database dumps, which no restore loads itself.
 *
 * @param sourceName the source that has the dumps
 * @param context the kubeconfig context of the target, unless it is the current one
 */
public record DumpCommands(CommandHints hints, VolumeStore store, String sourceName, Optional<String> context) {

    /**
     * A command line for a shell.
     *
     * @param loads whether it loads the dump; otherwise it only prints it
     */
    public record LoadCommand(String text, boolean loads) {}

    /** The workload of a dump, if it is among the selected objects of a source. A dump is stored as {@code NAME.KIND}. */
    public static Optional<KubeObject> workload(ObjectSource objects, Selection selection, VolumeName dump) {
        int dot = dump.name().lastIndexOf('.');
        if (dot < 0 || !selection.wantsNamespace(dump.namespace())) {
            return Optional.empty();
        }
        return objects.kinds().all().stream()
                .filter(kind -> kind.kind().equalsIgnoreCase(dump.name().substring(dot + 1)) && selection.wants(kind))
                .flatMap(kind -> objects.get(kind, dump.namespace(), dump.name().substring(0, dot)).stream())
                .filter(selection::matches)
                .findFirst();
    }

    /**
     * One command for each dump of a volume backup.
     *
     * @param namespace the namespace of the database in the target
     */
    public List<LoadCommand> of(VolumeBackup backup, String namespace) {
        String name = backup.name().toString();
        var load = new ArrayList<>(List.of("jangada", "volumes", "load", name, "--from", sourceName));
        if (!namespace.equals(backup.name().namespace())) {
            load.addAll(List.of("-n", namespace));
        }
        context.ifPresent(named -> load.addAll(List.of("--to", new SourceName.Live(named).toString())));
        return store.record(backup).dumps().stream()
                .map(_ -> canLoad(backup)
                        ? new LoadCommand(hints.command(load.toArray(String[]::new)), true)
                        : new LoadCommand(
                                hints.command("jangada", "volumes", "cat", name, "--from", sourceName), false))
                .toList();
    }

    private boolean canLoad(VolumeBackup backup) {
        try {
            return LoadableDump.of(store, backup).isPresent();
        } catch (Problem unreadable) {
            // The restore does not need the dump, and "volumes cat" reports the damage.
            return false;
        }
    }
}
