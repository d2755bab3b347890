package dev.jangada.volumes.restore;

import dev.jangada.filetree.DatabaseParts;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.HostDirectory;
import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.Listing;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.filetree.restore.PutBack;
import dev.jangada.filetree.restore.RestoredTree;
import dev.jangada.filetree.restore.TreeRestore;
import dev.jangada.filetree.restore.WrittenTree;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.NodeType;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.StoredData;
import dev.jangada.restore.VolumeAccess;
import dev.jangada.volumes.mount.TemporaryObjects;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.mount.VolumePath;
import dev.jangada.volumes.mount.VolumeSource;
import dev.jangada.volumes.mover.Mover;
import dev.jangada.volumes.mover.RestoreTask;
import dev.jangada.volumes.mover.VolumeLocation;
import dev.jangada.volumes.plan.PathExclusions;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.PostgresIdentity;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeContent;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRecord;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeSummary;
import dev.jangada.volumes.store.VolumeWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The files of one volume on its node. */
final class VolumeFiles implements VolumeAccess.OpenVolume {
    /** Has a file for each directory that is partly filled. A directory that was set up by hand outlives its PersistentVolume. */
    private static final String MARKS_DIRECTORY = "/var/lib/jangada/incomplete-volumes";

    /** With a mount point after it, the file by which an administrator confirms that its disk is gone. A reboot removes it. */
    private static final String NO_DISK_PREFIX = "/run/jangada-no-disk";

    private static final int READ_PERMISSION = 04;

    private NodeVolumes.Storage storage;
    private final Map<String, CapturedTree> savedAhead;
    private final VolumePath path;
    private final Mover mover;
    private final KubeObject pvc;
    private final KubeObject volume;

    /** @param savedAhead what the whole restore has saved ahead, by the UID of the volume */
    VolumeFiles(
            NodeVolumes.Storage storage,
            Map<String, CapturedTree> savedAhead,
            VolumePath path,
            Mover mover,
            KubeObject pvc,
            KubeObject volume) {
        this.savedAhead = savedAhead;
        this.storage = storage;
        this.path = path;
        this.mover = mover;
        this.pvc = pvc;
        this.volume = volume;
    }

    /** Nothing shows whether a block device has data. An empty directory is marked, because it is filled next. */
    @Override
    public boolean isEmpty(StoredData files) {
        if (path.isBlock()) {
            return false;
        }
        boolean isEmpty = TreeRestore.isEmpty(
                data(checkTarget(files)).directory(path.host().root()));
        if (isSetUpByHand()) {
            ConnectedHost host = path.host().root();
            if (isEmpty) {
                var _ = host.output(Command.of(
                        "sh",
                        "-c",
                        "umask 077 && mkdir -p \"$1\" && : >\"$2\" && sync \"$1\"",
                        "sh",
                        MARKS_DIRECTORY,
                        mark()));
            } else if (host.run(Command.of("test", "-e", mark())).exit() == 0) {
                throw new Problem(
                        ExitCode.FAILED,
                        VolumeRestoreMessage.DIRECTORY_PARTLY_FILLED,
                        location(),
                        path.host().node());
            }
        }
        return isEmpty;
    }

    @Override
    public boolean hasOtherDatabase(StoredData files) {
        VolumeBackup backup = NodeVolumes.require(storage.catalog(), files);
        return StoredPostgres.mayBeIn(backup)
                && PostgresIdentity.in(storage.store().content(backup).files())
                        .filter(stored -> stored.isReplacedBy(new PostgresIdentity(stored.path(), head(stored.path()))))
                        .isPresent();
    }

    /** Empty if the volume has no such file. */
    private String head(String file) {
        RemoteDirectory directory = RemoteDirectory.open(
                data(ExcludedPaths.NONE).directory(path.host().root()), storage.transfer());
        TreePath name = TreePath.parse(file);
        return directory.canReadByName() && (directory.access(name).orElse(0) & READ_PERMISSION) != 0
                ? new String(directory.readStart(name, PostgresIdentity.HEAD_BYTES), StandardCharsets.ISO_8859_1)
                : "";
    }

    private boolean isSetUpByHand() {
        return VolumeSource.of(volume.tree()).nodePath().isPresent()
                && !path.isBlock()
                && VolumeApi.annotation(volume.tree(), TemporaryObjects.PROVISIONED_BY)
                        .isEmpty();
    }

    /** The directory, or the device of a {@code local} volume, whose mount point is different for each Pod. */
    private String location() {
        return path.isMountPoint() ? VolumeSource.of(volume.tree()).nodePath().orElseThrow() : path.path();
    }

    private String mark() {
        return MARKS_DIRECTORY + "/" + UUID.nameUUIDFromBytes(location().getBytes(StandardCharsets.UTF_8));
    }

    /** It stores no snapshot. If a prune removes the data meanwhile, it is read again. */
    @Override
    public void saveAhead(StoredData replacement, VolumeAccess.Progress progress) {
        ExcludedPaths excluded = checkTarget(replacement);
        try (VolumeWriter writer = undoWriter()) {
            CapturedTree tree = capture(writer, excluded, progress);
            writer.snapshot().flush();
            savedAhead.put(volume.uid(), tree);
        }
    }

    private VolumeWriter undoWriter() {
        return storage.store().write(storage.undo(), storage.catalog().previous(VolumeName.of(pvc)));
    }

    private CapturedTree capture(VolumeWriter writer, ExcludedPaths excluded, VolumeAccess.Progress progress) {
        Transfer transfer = storage.transfer().withProgress(progress::report);
        CapturedTree earlier = savedAhead.remove(volume.uid());
        return earlier == null
                ? writer.capture(mover, data(excluded), transfer)
                : writer.captureAgain(mover, data(excluded), transfer, earlier, Optional.empty());
    }

    @Override
    public StoredData save(StoredData replacement, List<String> paths, VolumeAccess.Progress progress) {
        ExcludedPaths excluded = withoutJournals(checkTarget(replacement), replacement);
        Instant started = Instant.now();
        try (VolumeWriter writer = undoWriter()) {
            CapturedTree tree = capture(writer, excluded, progress);
            if (!tree.unreadable().isEmpty()) {
                throw new Problem(
                        ExitCode.FAILED,
                        VolumeRestoreMessage.CURRENT_DATA_UNREADABLE,
                        tree.unreadable().count(),
                        examples(tree.unreadable()));
            }
            writer.root().entry(tree.node());
            Consistency consistency = tree.changed().isEmpty() ? Consistency.UNCHANGED : Consistency.LIVE;
            return finish(
                    writer,
                    summary(consistency, started, tree.files(), tree.bytes()),
                    tree.changed().count(),
                    tree.fingerprint(),
                    excluded);
        }
    }

    private VolumeSummary summary(Consistency consistency, Instant started, long files, long bytes) {
        return new VolumeSummary(
                VolumeName.of(pvc),
                VolumeMethod.FILES,
                consistency,
                /* withHooks= */ false,
                started,
                Instant.now(),
                files,
                bytes);
    }

    private StoredData finish(
            VolumeWriter writer, VolumeSummary summary, long changedFiles, String fingerprint, ExcludedPaths excluded) {
        VolumeRun.Stored stored = writer.finish(new VolumeRecord(
                summary,
                Optional.of(pvc),
                Optional.of(volume),
                path.host().node(),
                /* pod= */ Optional.empty(),
                changedFiles,
                fingerprint,
                /* dumps= */ List.of(),
                /* warnings= */ List.of(),
                excluded,
                path.diskMountPoint()));
        return NodeVolumes.describe(stored.snapshot(), summary);
    }

    @Override
    public StoredData saveMissing(PlannedData data) {
        HostDirectory target = inUse(data);
        StoredData saved;
        try (VolumeWriter writer = undoWriter()) {
            PutBack.Saved list =
                    putBackOf(data, storage.transfer()).save(target, writer.snapshot(), VolumeContent.DATA);
            writer.root().entry(list.root());
            Consistency consistency = NodeVolumes.require(
                            storage.catalog(), data.files().orElseThrow())
                    .summary()
                    .consistency();
            saved = finish(
                    writer,
                    summary(
                            consistency,
                            Instant.now(),
                            list.survey().missing().count(),
                            list.survey().bytes()),
                    0,
                    "",
                    target.excluded());
        }
        storage = storage.withCurrentCatalog();
        return saved;
    }

    @Override
    public void putBack(PlannedData data, VolumeAccess.Progress progress) {
        PutBack putBack = putBackOf(data, storage.transfer().withProgress(progress::report));
        Optional<RepositoryLock> lock = putBack.trees().getLast().repository().lockForReading();
        try {
            NodeVolumes.warnings(putBack.write(inUse(data)), volume.name()).forEach(storage.warnings());
        } finally {
            lock.ifPresent(RepositoryLock::close);
        }
    }

    @Override
    public void takeBack(PlannedData data) {
        putBackOf(data, storage.transfer()).takeBack(inUse(data)).ifPresent(storage.warnings());
    }

    private PutBack putBackOf(PlannedData data, Transfer transfer) {
        return NodeVolumes.putBack(storage.store(), storage.catalog(), data, transfer);
    }

    private HostDirectory inUse(PlannedData data) {
        if (path.isBlock()) {
            throw new Problem(ExitCode.FAILED, VolumeRestoreMessage.VOLUME_MODE_DIFFERS);
        }
        return data(checkTarget(data.files().orElseThrow()))
                .directory(path.host().root());
    }

    @Override
    public void write(StoredData files, List<String> paths, VolumeAccess.Progress progress) {
        VolumeBackup backup = NodeVolumes.require(storage.catalog(), files);
        VolumeContent content = storage.store().content(backup);
        Optional<RepositoryLock> lock = content.repository().lockForReading();
        try {
            RestoreTask task = task(backup, content, files, paths);
            RestoredTree restored = mover.restore(task, storage.transfer().withProgress(progress::report));
            NodeVolumes.warnings(restored, volume.name()).forEach(storage.warnings());
            if (!path.isBlock()) {
                HostDirectory directory = task.location().directory(path.host().root());
                NodeVolumes.replayFiles(storage.store(), backup, files)
                        .ifPresent(log -> log.write(directory, storage.transfer()));
                EndedStreams.by(storage.store(), backup, paths)
                        .ifPresent(ended -> ended.write(directory, storage.transfer()));
            }
            storage.written()
                    .ifPresent(written -> written.put(
                            volume.uid(), new WrittenVolumes.Write(files.id(), newestChange(task.location()))));

            if (paths.isEmpty() && isSetUpByHand()) {
                var _ = path.host().root().output(Command.of("rm", "-f", "--", mark()));
            }
        } finally {
            lock.ifPresent(RepositoryLock::close);
        }
    }

    @Override
    public void check(StoredData files, List<String> paths) {
        VolumeBackup backup = NodeVolumes.require(storage.catalog(), files);
        RestoreTask task = task(backup, storage.store().content(backup), files, paths);
        new TreeRestore(task.tree(), paths, storage.transfer())
                .requireSpace(
                        task.location().directory(path.host().root()),
                        task.neverDeleted(),
                        files.bytes(),
                        files.replay().map(StoredData.Replay::bytes).orElse(0L));
    }

    private RestoreTask task(VolumeBackup backup, VolumeContent content, StoredData files, List<String> paths) {
        StoredTree tree = content.data().orElseThrow();
        if (path.isBlock() != (tree.root().type() == NodeType.FILE)) {
            throw new Problem(ExitCode.FAILED, VolumeRestoreMessage.VOLUME_MODE_DIFFERS);
        }
        ExcludedPaths excluded = checkTarget(files);
        return new RestoreTask(
                data(withoutJournals(excluded, files)),
                tree,
                paths,
                backup.isUndoCopy() || paths.stream().anyMatch(DatabasePaths::isJournal)
                        ? TreeRestore.Existing.REVERT
                        : TreeRestore.Existing.REPLACE,
                excludedNow().plus(excluded),
                earlierWrite());
    }

    /** Drops the patterns that hide a journal of a restored database. The restore has to delete it, and so its undo copy needs it. */
    private ExcludedPaths withoutJournals(ExcludedPaths excluded, StoredData files) {
        if (excluded.isEmpty()) {
            return excluded;
        }
        StoredTree tree = storage.store()
                .content(NodeVolumes.require(storage.catalog(), files))
                .files();
        var journals = new ArrayList<TreePath>();
        try (Listing listing = RemoteDirectory.open(
                        data(excluded).directory(path.host().root()), storage.transfer())
                .list()) {
            listing.unsorted().forEach(entry -> {
                if (entry.state() == Entry.State.EXCLUDED && DatabaseParts.isJournal(tree, entry.path())) {
                    journals.add(entry.path());
                }
            });
        }
        return excluded.filter(pattern -> journals.stream().noneMatch(pattern::covers));
    }

    /** Empty if retention has removed its backup meanwhile. */
    private Optional<WrittenTree> earlierWrite() {
        return storage.written()
                .flatMap(written -> written.find(volume.uid()))
                .flatMap(write -> storage.catalog().all().stream()
                        .filter(backup -> backup.id().toString().equals(write.backup()))
                        .findFirst()
                        .flatMap(backup -> storage.store().content(backup).data())
                        .map(tree -> new WrittenTree(tree, write.newestChange())));
    }

    private Instant newestChange(VolumeLocation location) {
        return location.isBlock()
                ? Instant.EPOCH
                : WrittenTree.newestChange(location.directory(path.host().root()), storage.transfer());
    }

    private VolumeLocation data(ExcludedPaths excluded) {
        return path.location(VolumeSource.of(volume.tree()), excluded);
    }

    /**
     * Refuses a directory that a backup must not be written to.
     *
     * @return the paths in it that the restore leaves alone
     */
    ExcludedPaths checkTarget(StoredData files) {
        if (path.isBlock()) {
            return ExcludedPaths.NONE;
        }
        path.wholeSystemDirectory().ifPresent(directory -> {
            throw new Problem(
                    ExitCode.REFUSED,
                    VolumeRestoreMessage.WHOLE_SYSTEM_DIRECTORY,
                    volume.name(),
                    directory,
                    path.host().node());
        });
        VolumeBackup backup = NodeVolumes.require(storage.catalog(), files);
        VolumeRecord record = storage.store().record(backup);
        if (record.node().equals(path.host().node())) {
            record.mountPoint().ifPresent(this::requireDisk);
        }
        return backup.isUndoCopy() ? record.excluded() : record.excluded().plus(excludedSince(backup, record));
    }

    /** Without its disk, the path is a directory of the file system below, and the disk would later hide what is written there. */
    private void requireDisk(String mountPoint) {
        boolean isOnDisk = !path.isMountPoint() && (path.path() + "/").startsWith(mountPoint + "/");
        if (!isOnDisk
                || path.diskMountPoint()
                        .filter(now -> now.length() >= mountPoint.length())
                        .isPresent()) {
            return;
        }
        String confirmation = NO_DISK_PREFIX + mountPoint.replaceAll("[^\\w.]", "-");
        if (path.host().root().run(Command.of("test", "-e", confirmation)).exit() != 0) {
            throw new Problem(
                    ExitCode.REFUSED,
                    VolumeRestoreMessage.DISK_NOT_MOUNTED,
                    mountPoint,
                    path.host().node(),
                    confirmation);
        }
    }

    /** What is excluded now, and the restored backup does not have either. It need not be saved for an undo. */
    private ExcludedPaths excludedSince(VolumeBackup backup, VolumeRecord record) {
        return excludedNow()
                .filter(pattern -> !record.excluded().patterns().containsAll(pattern.patterns())
                        && pattern.bytesIn(storage.store().content(backup).files())
                                .isEmpty());
    }

    /** The paths of which the volume may have the only copy: those that the PVC, the settings or its newest backup exclude. */
    private ExcludedPaths excludedNow() {
        ExcludedPaths excluded;
        try {
            excluded = PathExclusions.of(storage.excluded(), pvc.tree());
        } catch (Problem reportedByBackups) {
            excluded = storage.excluded();
        }
        try {
            return storage.catalog()
                    .previous(VolumeName.of(pvc))
                    .map(last -> storage.store().record(last).excluded())
                    .map(excluded::plus)
                    .orElse(excluded);
        } catch (Problem problem) {
            // Damage to the newest backup is a reason to restore an older one.
            if (problem.exitCode() != ExitCode.CORRUPT) {
                throw problem;
            }
            return excluded;
        }
    }

    static String examples(PathSample paths) {
        return String.join(
                ", ", paths.examples().subList(0, Math.min(3, paths.examples().size())));
    }
}
