package dev.jangada.volumes.mover;

import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.restore.RestoredTree;
import dev.jangada.filetree.restore.TreeRestore;
import dev.jangada.filetree.restore.WrittenTree;
import dev.jangada.hosts.ConnectedHost;
import java.util.List;
import java.util.Optional;

/**
 * Makes a volume equal to a backup. Can be repeated after a failure.
 *
 * @param paths the only paths that are changed; empty for the whole volume
 * @param neverDeleted paths that also keep what the backup does not have
 * @param earlier what the volume has from an earlier restore, if that may be trusted
 */
public record RestoreTask(
        VolumeLocation location,
        StoredTree tree,
        List<String> paths,
        TreeRestore.Existing existing,
        ExcludedPaths neverDeleted,
        Optional<WrittenTree> earlier) {
    /** Does the work in this process. */
    public RestoredTree run(ConnectedHost root, Transfer transfer) {
        var restore = new TreeRestore(tree, paths, transfer);
        return location.isBlock()
                ? restore.toDevice(root, location.path())
                : restore.toDirectory(location.directory(root), existing, neverDeleted, earlier);
    }
}
