package dev.jangada.filetree.restore;

import dev.jangada.filetree.DatabaseParts;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.HostDirectory;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.filetree.remote.RemoteFile;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.NodeType;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * Restores a stored tree, or some of its paths. Paths keep their place: {@code a/b} is written to {@code TARGET/a/b}. An interrupt cancels a
 * restore.
 *
 * @param paths files and directories of the tree; empty for all of it
 */
public record TreeRestore(StoredTree tree, List<String> paths, Transfer transfer) {

    /** What happens to files that are in the target directory already. */
    public enum Existing {

        /** Files that differ are replaced, and files that the backup does not have are deleted, but only within the selected paths. */
        REPLACE,
        /** As {@link #REPLACE}, and a selected path that the backup does not have is deleted instead of refused. */
        REVERT
    }

    /**
     * Whether a directory of a host has only directories, apart from {@code lost+found}, excluded paths and other file systems.
     *
     * @throws Problem if it is missing or not mounted
     */
    public static boolean isEmpty(HostDirectory directory) {
        return RemoteDirectory.open(directory, Transfer.DEFAULT).isEmpty();
    }

    /**
     * Writes into an existing directory of a host, flushes it to disk, and compares the result with the backup. To continue after a failure,
     * repeat it with {@link Existing#REPLACE}. Excluded paths and other file systems in it stay as they are. The caller decides which directories may be written.
     *
     * @throws Problem before any change, if the target is not mounted or is too small, or the tree is not valid; later,
     *     if writing fails, the result differs, or an owner has lost access
     */
    public RestoredTree toDirectory(HostDirectory target, Existing existing) {
        return toDirectory(target, existing, ExcludedPaths.NONE);
    }

    /**
     * As {@link #toDirectory(HostDirectory, Existing)}.
     *
     * @param neverDeleted paths that get what the backup has, and also keep what it does not have, except for the journals of its databases
     */
    public RestoredTree toDirectory(HostDirectory target, Existing existing, ExcludedPaths neverDeleted) {
        return toDirectory(target, existing, neverDeleted, Optional.empty());
    }

    /** As {@link #toDirectory(HostDirectory, Existing, ExcludedPaths)}, and keeps what an earlier restore has made right already. */
    public RestoredTree toDirectory(
            HostDirectory target, Existing existing, ExcludedPaths neverDeleted, Optional<WrittenTree> earlier) {
        if (tree.root().type() != NodeType.DIRECTORY) {
            throw new Problem(ExitCode.USAGE, TreeMessage.BACKUP_IS_FILE);
        }
        Selection selection = existing == Existing.REVERT ? new Selection(tree, paths) : selection();
        RemoteDirectory remote = RemoteDirectory.open(target, transfer);

        return with(selection, remote, neverDeleted, earlier, DirectoryRestore::run);
    }

    /**
     * Checks that a restore with {@link Existing#REPLACE} would fit into a directory, which may be in use. Changes nothing.
     *
     * @param bytes the size of all files of the tree; with that much free space, the directory is not even listed
     * @param addedBytes what the caller will write after the tree
     * @throws Problem with {@link ExitCode#REFUSED} if it would not fit, or be refused for another reason that a listing shows
     */
    public void requireSpace(HostDirectory target, ExcludedPaths neverDeleted, long bytes, long addedBytes) {
        RemoteDirectory remote = RemoteDirectory.open(target, transfer);
        var selection = new Selection(tree, paths);
        if (remote.availableBytes() < bytes + addedBytes
                && !with(
                        selection,
                        remote,
                        neverDeleted,
                        Optional.empty(),
                        restore -> restore.adding(addedBytes).fitsIfAllIsWritten())) {
            var _ = with(
                    selection,
                    remote,
                    neverDeleted,
                    Optional.empty(),
                    restore -> restore.adding(addedBytes).planWithinSpace());
        }
    }

    private <T> T with(
            Selection selection,
            RemoteDirectory opened,
            ExcludedPaths neverDeleted,
            Optional<WrittenTree> earlier,
            Function<DirectoryRestore, T> work) {
        OptionalInt squashedUid = opened.squashedUid();
        // Root may lose its access when the directory gets its mode.
        RemoteDirectory remote = squashedUid.isPresent() ? opened.asOwner() : opened;
        try (DirectoryChanges changes = squashedUid.isPresent()
                        ? new ChangesAsOwners(remote, squashedUid.getAsInt(), transfer.scratch())
                        : new ChangesAsRoot(remote, transfer.scratch());
                var restore = new DirectoryRestore(
                        selection,
                        new FileData(tree),
                        remote,
                        changes,
                        transfer,
                        path -> neverDeleted.covers(path) && !DatabaseParts.isJournal(tree, path),
                        earlier)) {
            return work.apply(restore);
        }
    }

    /**
     * Overwrites a block device of a host with a tree that is a single file.
     *
     * @throws Problem if the path is not a block device, is mounted or too small, or writing fails
     */
    public RestoredTree toDevice(ConnectedHost host, String path) {
        if (tree.root().type() != NodeType.FILE) {
            throw new Problem(ExitCode.USAGE, TreeMessage.BACKUP_IS_DIRECTORY);
        }
        Entry image = Entry.stored(TreePath.ROOT, tree.root());
        long size = tree.root().size();
        var data = new FileData(tree);
        // Finds missing blobs before anything is overwritten.
        var _ = data.segments(image);
        RemoteFile device = RemoteFile.device(host, path, transfer);
        if (device.size() < size) {
            throw device.script()
                    .problem(
                            ExitCode.REFUSED,
                            TreeMessage.DEVICE_TOO_SMALL,
                            Math.ceilDiv(size, DirectoryRestore.MEGABYTE),
                            device.size() / DirectoryRestore.MEGABYTE);
        }
        return new DeviceRestore(image, data, device, new ByteProgress(transfer.progress())).run();
    }

    /**
     * Writes into a new or empty directory on this machine, which gets its content only when all of it is there. A tree that is a single file
     * is written into it under its name.
     *
     * @throws Problem if the directory is not empty, or writing fails
     */
    public RestoredTree toLocal(Path directory) {
        return new LocalExtraction(selection(), new FileData(tree), transfer).run(directory);
    }

    /**
     * Writes a tar archive. It has no entry for the root, which would change the directory that it is unpacked in.
     *
     * @throws Problem if a path is missing, or data is damaged
     */
    public void toArchive(OutputStream out) throws IOException {
        new ArchiveWriter(new FileData(tree), new ByteProgress(transfer.progress()), false, TreePath::isRoot)
                .write(selection()::entries, out);
    }

    private Selection selection() {
        paths.forEach(tree::get);
        return new Selection(tree, paths);
    }
}
