package dev.jangada.filetree.restore;

import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.HostDirectory;
import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.capture.TreeBuilder;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.write.SnapshotWriter;
import java.util.List;
import java.util.Optional;

/**
 * Adds backed-up entries to a directory that is in use, and takes them back. It never changes an entry that it has not written. The caller
 * decides which directories may be written.
 *
 * @param trees oldest first; each path gets its newest version
 * @param paths files and directories of any of the trees; empty for all
 * @param suffix is appended to each of the paths, so that they are written beside the current ones; can be empty
 * @param skipsExisting whether a file that exists in another version counts as done
 */
public record PutBack(
        List<StoredTree> trees, List<String> paths, String suffix, boolean skipsExisting, Transfer transfer) {

    /**
     * What a directory lacks.
     *
     * @param missing without directories
     * @param bytes their total size
     * @param lacksAll whether none of the paths exists, and nothing is in their way
     */
    public record Survey(PathSample missing, long bytes, boolean lacksAll) {}

    /** The result of {@link #save}. */
    public record Saved(Node root, Survey survey) {}

    /**
     * Looks at a directory, and changes nothing.
     *
     * @throws Problem if it lacks a file of a database, which must not appear while its server runs; so do the other methods
     */
    public Survey survey(HostDirectory target) {
        try (var missing = new MissingEntries(this, RemoteDirectory.open(target, transfer))) {
            return missing.survey();
        }
    }

    /**
     * Stores what {@link #write} would add, as a tree that refers to the data of the backups. A put-back of only that tree does the same,
     * and can be taken back.
     */
    public Saved save(HostDirectory target, SnapshotWriter writer, String name) {
        var builder = new TreeBuilder(writer);
        try (var missing = new MissingEntries(this, RemoteDirectory.open(target, transfer))) {
            // A directory that is not created is stored without its inode.
            missing.open()
                    .forEach(entry -> builder.add(
                            entry.isDirectory() && entry.state() != Entry.State.STORED
                                    ? entry.with(Entry.State.MISSING)
                                    : entry.with(Entry.State.STORED)));
            return new Saved(builder.finish(name), missing.survey());
        }
    }

    /**
     * Writes what is missing. A file or a whole directory appears in one step, with all its metadata. Can be repeated.
     *
     * @throws Problem if writing fails; or at the end, if something else has taken the place of an entry
     */
    public RestoredTree write(HostDirectory target) {
        RemoteDirectory remote = RemoteDirectory.open(target, transfer);
        remote.sweep(Staging.PREFIX);
        try (var missing = new MissingEntries(this, remote);
                // A pattern could match a path in the staging directory.
                var staging = new Staging(
                        RemoteDirectory.open(target.excluding(ExcludedPaths.NONE), transfer),
                        new FileData(trees.getLast()),
                        transfer)) {
            missing.open().forEach(staging::add);
            return staging.write();
        }
    }

    /**
     * Deletes what a tree from {@link #save} has added: the files that are unchanged, and the directories that are empty then.
     *
     * @return what to tell about the files that have changed, and stay
     * @throws Problem at the end, if others could not be deleted
     */
    public Optional<Problem> takeBack(HostDirectory target) {
        return new TakeBack(
                        new Selection(trees.getLast(), paths),
                        tops(""),
                        RemoteDirectory.open(target, transfer),
                        transfer.scratch())
                .run();
    }

    /** The paths that are not below another one, each with an ending. */
    List<TreePath> tops(String ending) {
        List<TreePath> all = paths.isEmpty()
                ? List.of(TreePath.ROOT)
                : paths.stream().map(TreePath::parse).toList();
        return all.stream()
                .filter(path -> all.stream().noneMatch(path::isBelow))
                .map(path -> path.isRoot() ? path : path.parent().child(path.nodeName() + ending))
                .toList();
    }
}
