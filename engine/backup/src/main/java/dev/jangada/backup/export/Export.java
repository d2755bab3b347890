package dev.jangada.backup.export;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.read.BackupEtcdSnapshot;
import dev.jangada.backup.replay.ReplayedSnapshot;
import dev.jangada.etcd.client.SnapshotRecord;
import dev.jangada.kube.dump.DumpOptions;
import dev.jangada.kube.dump.DumpResult;
import dev.jangada.kube.dump.DumpWriter;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.read.SnapshotTree;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Exports a backup as plain files: a dump, etcd's snapshot, or a tar archive. These have mode 0600 and appear under
 * their name only when they are complete.
 */
public final class Export {

    private static final int DIRECTORY = 0700;

    private final Repository repository;
    private final Backup backup;

    /** Exports the given backup. */
    public Export(Repository repository, Backup backup) {
        this.repository = repository;
        this.backup = backup;
    }

    /**
     * Writes the backup's objects as a dump, see {@link DumpWriter}.
     *
     * @param directory the new directory; its parent must exist
     * @throws Problem if it exists already or cannot be written
     */
    public static DumpResult dump(ObjectSource source, Path directory, DumpOptions options, String tool, Clock clock) {
        // The usual message names {@code --force}, which this command does not have.
        NewFile.require(directory);
        return new DumpWriter(tool, clock).write(source, directory, options);
    }

    /**
     * Writes etcd's snapshot as the member sent it, and its description beside it ({@code FILE.json}), like
     * {@code etcd save}.
     *
     * @param file the new file; its directory must exist
     * @return the size of the snapshot in bytes
     * @throws Problem if the backup has no snapshot, it is damaged, or the file cannot be written
     */
    public long etcd(Path file) {
        Node snapshot = BackupEtcdSnapshot.of(repository, backup).file();
        SnapshotTree tree = repository.treeWithReadAhead(backup.tree());
        NewFile.require(file);
        // The description first, so that a snapshot never exists without it.
        Path beside = SnapshotRecord.fileOf(file);
        Optional<Node> record = tree.find(BackupLayout.SNAPSHOT_RECORD);
        record.ifPresent(node -> NewFile.write(beside, out -> tree.copy(node, out)));
        boolean written = false;
        try {
            NewFile.write(file, out -> tree.copy(snapshot, out));
            written = true;
        } finally {
            if (!written && record.isPresent()) {
                NewFile.remove(beside);
            }
        }
        return snapshot.size();
    }

    /**
     * Writes the etcd snapshot of a moment after a backup. It has no description, because no member has sent it.
     *
     * @param replay called after the path was checked
     * @param file the new file; its directory must exist
     * @return the size of the snapshot in bytes
     * @throws Problem if the file cannot be written
     */
    public static long etcd(Supplier<ReplayedSnapshot> replay, Path file) {
        NewFile.require(file);
        try (ReplayedSnapshot snapshot = replay.get()) {
            NewFile.write(file, snapshot::writeTo);
            return snapshot.size();
        }
    }

    /**
     * Writes one file of the backup.
     *
     * @param path its path in the backup
     * @param file the new file; its directory must exist
     * @throws Problem if it is damaged, or the file cannot be written
     */
    public void file(String path, Path file) {
        SnapshotTree tree = repository.treeWithReadAhead(backup.tree());
        Node node = tree.find(path).orElseThrow();
        NewFile.write(file, out -> tree.copy(node, out));
    }

    /**
     * Writes the complete backup as a tar file.
     *
     * @param file the new file; its directory must exist
     * @throws Problem if something is damaged, or the file cannot be written
     */
    public void tar(Path file) {
        NewFile.write(file, this::tar);
    }

    /**
     * Writes the complete backup as a tar stream with one top directory, {@code backup-ID}. The caller closes the
     * stream.
     *
     * @throws Problem if something is damaged; the stream is incomplete then
     * @throws IOException if {@code out} cannot be written
     */
    public void tar(OutputStream out) throws IOException {
        SnapshotTree tree = repository.treeWithReadAhead(backup.tree());
        var tar = new TarStream(out);
        String top = "backup-" + backup.id().brief();
        tar.directory(top, NodeAttributes.of(DIRECTORY, backup.time()));
        try {
            tree.walk((path, node) -> {
                add(tar, tree, top + "/" + path, node, out);
                return true;
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        tar.finish();
    }

    private void add(TarStream tar, SnapshotTree tree, String path, Node node, OutputStream out) {
        NodeAttributes attributes = node.attributes();
        try {
            switch (node.type()) {
                case FILE -> {
                    tar.file(path, attributes, node.size());
                    tree.copy(node, out);
                    tar.endFile(node.size());
                }
                case DIRECTORY -> {
                    // Only directories of hosts have a time.
                    tar.directory(
                            path,
                            attributes.modified().equals(Instant.EPOCH)
                                    ? NodeAttributes.of(attributes.permissions(), backup.time())
                                    : attributes);
                }
                case SYMLINK -> {
                    tar.link(path, attributes, node.linkTarget());
                }
                default -> {}
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
