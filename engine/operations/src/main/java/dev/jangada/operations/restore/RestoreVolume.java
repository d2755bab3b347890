package dev.jangada.operations.restore;

import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.restore.RestoredTree;
import dev.jangada.filetree.restore.TreeRestore;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.operations.source.VolumePaths;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.StoredData;
import dev.jangada.restore.VolumeAccess;
import dev.jangada.volumes.restore.DatabasePaths;
import dev.jangada.volumes.restore.NodeVolumes;
import dev.jangada.volumes.restore.VolumeRestoreMessage;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeContent;
import dev.jangada.volumes.store.VolumeName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Restores files from the backup of one volume: into an existing PVC, or to this machine.
 *
 * @param from the backup or moment
 * @param volume the PVC in the backup, as {@code NAME} or {@code NAMESPACE/NAME}
 * @param namespace its namespace; can be empty if the name is unique
 * @param paths the files and directories to restore; empty for all
 * @param isForced whether the user insists on data that is known to be bad
 */
public record RestoreVolume(
        Cluster cluster,
        SourceName from,
        String volume,
        Optional<String> namespace,
        List<String> paths,
        boolean isForced) {

    public RestoreVolume {
        paths = paths.stream()
                .map(path -> String.join("/", StoredTree.names(path)))
                .distinct()
                .toList();
        paths = paths.contains("") ? List.of() : paths;
    }

    /**
     * Plans to overwrite the data of a PVC, or to put back its paths without a stop if they are all missing. Nothing is changed;
     * {@link ApplyRestore} applies the plan.
     *
     * @param savesCurrent whether the current data is saved for an undo
     * @throws Problem if the source lacks the volume or one of the paths, or the cluster lacks the PVC
     */
    public PlannedRestore plan(SourceName.Live to, VolumeName pvc, boolean savesCurrent) {
        return plan(to, pvc, savesCurrent, cluster.restores()::create, /* withRestOfServer= */ false);
    }

    /**
     * Plans to add files to a PVC without stopping a Pod or replacing a file.
     *
     * @param allowsUndo whether the list of the added files is saved in the repository
     * @param ownFolder gives the folder of the restore, once source and target are open
     * @throws Problem as {@link #plan}, and if a file belongs to a database
     */
    public PlannedRestore planPutBack(
            SourceName.Live to,
            VolumeName pvc,
            PutBackRequest request,
            boolean allowsUndo,
            Supplier<RestoreFolder> ownFolder) {
        var _ = SourceVolumes.requireBackup(from);
        try (var opened = new OpenSources()) {
            Repository repository = opened.add(cluster.repository().open());
            SourceVolumes volumes = SourceVolumes.find(cluster.moments(), repository, from);
            // The plan has the warnings as notes.
            VolumeBackup backup = backup(volumes, _ -> {}, chosen -> PutBackDraft.earlier(volumes, chosen, request));
            LiveSource live = opened.add(cluster.sources().openLive(to));
            var draft = new OverwriteDraft(cluster, from, volumes, live, pvc.namespace(), isForced);
            draft.add(
                    backup,
                    pvc.name(),
                    new PutBackDraft(cluster, volumes, live, pvc, backup)
                            .of(request, data(volumes, backup, paths, allowsUndo), draft::note));
            return opened.handOver(draft.plan(ownFolder).keeping(repository));
        }
    }

    /**
     * Plans to overwrite a PVC with its own backup, and a whole one together with those that have the rest of its database. Their data is saved first.
     *
     * @param ownFolder gives the folder of the restore, once source and target are open
     */
    public PlannedRestore planWithRestOfServer(SourceName.Live to, VolumeName pvc, Supplier<RestoreFolder> ownFolder) {
        return plan(to, pvc, /* savesCurrent= */ true, ownFolder, /* withRestOfServer= */ paths.isEmpty());
    }

    private PlannedRestore plan(
            SourceName.Live to,
            VolumeName pvc,
            boolean savesCurrent,
            Supplier<RestoreFolder> ownFolder,
            boolean withRestOfServer) {
        var _ = SourceVolumes.requireBackup(from);
        try (var opened = new OpenSources()) {
            Repository repository = opened.add(cluster.repository().open());
            SourceVolumes volumes = paths.isEmpty()
                    ? SourceVolumes.findWithLog(cluster.moments(), repository, from)
                    : SourceVolumes.find(cluster.moments(), repository, from);
            var warnings = new ArrayList<Problem>();
            VolumeBackup backup = backup(volumes, warnings::add);
            // The plan has these as notes.
            volumes.warnings(List.of(backup)).forEach(note -> warnings.removeIf(warning -> warning.is(note.message())));
            warnings.forEach(cluster.notices()::warn);
            List<String> selected =
                    DatabasePaths.withJournals(volumes.store().content(backup).files(), paths);
            LiveSource live = opened.add(cluster.sources().openLive(to));
            var draft = new OverwriteDraft(cluster, from, volumes, live, pvc.namespace(), isForced);
            draft.add(
                    backup,
                    pvc.name(),
                    new PutBackDraft(cluster, volumes, live, pvc, backup)
                            .insteadOf(data(volumes, backup, selected, savesCurrent), draft::note));
            if (withRestOfServer) {
                for (VolumeName name : draft.restOfServers()) {
                    VolumeBackup rest = volumes.require(name, _ -> {});
                    draft.add(rest, name.name(), data(volumes, rest, List.of(), savesCurrent));
                }
            }
            return opened.handOver(draft.plan(ownFolder).keeping(repository));
        }
    }

    /**
     * Plans to overwrite several PVCs with their own backups, in one stop of their workloads.
     *
     * @throws Problem if the cluster or the source lacks them
     */
    public static PlannedRestore plan(
            Cluster cluster,
            SourceName from,
            SourceName.Live to,
            String namespace,
            VolumeSet set,
            boolean savesCurrent,
            boolean isForced) {
        var _ = SourceVolumes.requireBackup(from);
        try (var opened = new OpenSources()) {
            Repository repository = opened.add(cluster.repository().open());
            SourceVolumes volumes = SourceVolumes.findWithLog(cluster.moments(), repository, from);
            var draft = new OverwriteDraft(
                    cluster, from, volumes, opened.add(cluster.sources().openLive(to)), namespace, isForced);
            for (String pvc : draft.select(set)) {
                // The plan has the warnings as notes.
                VolumeBackup backup = new RestoreVolume(cluster, from, pvc, Optional.of(namespace), List.of(), isForced)
                        .backup(volumes, _ -> {});
                draft.add(backup, pvc, data(volumes, backup, List.of(), savesCurrent));
            }
            return opened.handOver(draft.plan(cluster.restores()::create).keeping(repository));
        }
    }

    private static PlannedData data(
            SourceVolumes volumes, VolumeBackup backup, List<String> paths, boolean savesCurrent) {
        return new PlannedData(
                PlannedData.Use.OVERWRITE, Optional.of(selectedData(volumes, backup, paths)), paths, savesCurrent);
    }

    /** The volume backup, with the size of the selected paths. */
    private static StoredData selectedData(SourceVolumes volumes, VolumeBackup backup, List<String> paths) {
        StoredData all = volumes.describe(backup);
        if (paths.isEmpty()) {
            return all;
        }
        StoredTree files = volumes.store().content(backup).files();
        var bytes = new LongAdder();
        paths.stream()
                .filter(path -> files.find(path).isPresent()
                        && paths.stream().noneMatch(parent -> path.startsWith(parent + "/")))
                .forEach(path -> files.walk(path, (_, node) -> bytes.add(node.size())));
        return new StoredData(all.id(), all.time(), bytes.sum(), all.consistency(), all.withHooks());
    }

    private VolumeBackup backup(SourceVolumes volumes, Consumer<Problem> warn) {
        return backup(volumes, warn, _ -> List.of());
    }

    /** @param others gives the backups in which a path may be instead */
    private VolumeBackup backup(
            SourceVolumes volumes, Consumer<Problem> warn, Function<VolumeBackup, List<VolumeBackup>> others) {
        VolumeBackup backup = volumes.require(volumes.name(volume, namespace), warn);
        if (!backup.hasFiles()) {
            throw new Problem(
                    ExitCode.USAGE,
                    VolumeRestoreMessage.VOLUME_BACKUP_WITHOUT_FILES,
                    backup.name().toString());
        }
        String list = cluster.hints()
                .command("jangada", "volumes", "ls", backup.name().toString(), "--from", from.toString());
        for (String path : paths) {
            if (others.apply(backup).stream()
                    .noneMatch(other ->
                            volumes.store().content(other).files().find(path).isPresent())) {
                var _ = new VolumePaths(volumes).require(backup, path, list);
            }
        }
        return backup;
    }

    /**
     * Files that were written to this machine.
     *
     * @param source the volume backup that they are from
     */
    public record Extracted(StoredData source, long files, long bytes) {}

    /**
     * Writes the files into a new or empty directory on this machine. Needs no cluster.
     *
     * @throws Problem if the source lacks the volume or one of the paths, or the directory cannot be written
     */
    public Extracted extract(Path directory, VolumeAccess.Progress progress) {
        var _ = SourceVolumes.requireBackup(from);
        try (Repository repository = cluster.repository().open()) {
            SourceVolumes volumes = SourceVolumes.find(cluster.moments(), repository, from);
            VolumeBackup backup = backup(volumes, cluster.notices()::warn);
            VolumeContent content = volumes.store().content(backup);
            Optional<RepositoryLock> lock = content.repository().lockForReading();
            try {
                RestoredTree restored = new TreeRestore(
                                content.data().orElseThrow(),
                                DatabasePaths.withJournals(content.files(), paths).stream()
                                        .filter(path ->
                                                content.files().find(path).isPresent())
                                        .toList(),
                                RestoreStorage.transfer(cluster).withProgress(progress::report))
                        .toLocal(directory);
                NodeVolumes.warnings(restored, directory.toString()).forEach(cluster.notices()::warn);
                return new Extracted(
                        NodeVolumes.describe(backup.id(), backup.summary()), restored.files(), restored.bytes());
            } finally {
                lock.ifPresent(RepositoryLock::close);
            }
        }
    }
}
