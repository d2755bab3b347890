package dev.jangada.operations.files;

import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.TreeDiff;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.compare.LineDiff;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.restore.LiveVolume;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.operations.source.VolumePaths;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Compares the files of a volume in a backup with those in another one, or in a running cluster.
 *
 * @param volume the PVC, as {@code NAME} or {@code NAMESPACE/NAME}
 * @param namespace its namespace; can be empty if the name is unique
 * @param path the file or directory to compare; empty for the whole volume
 * @param withText whether the changed lines of text files are wanted
 */
public record CompareFiles(
        Cluster cluster,
        String volume,
        Optional<String> namespace,
        SourceName before,
        SourceName after,
        String path,
        boolean withText) {

    /** Larger files are not compared by line. */
    private static final int MAX_TEXT_BYTES = 1 << 20;

    private static final int MAX_LINE_LENGTH = 200;

    /**
     * A path that differs.
     *
     * @param lines as {@link LineDiff} gives them; empty unless they are wanted, and both sides are text
     */
    public record Difference(TreeDiff.Change change, List<String> lines) {}

    /**
     * The result of a comparison.
     *
     * @param counts the differences of each kind that has any
     * @param bytes by how much the files have grown
     * @param excluded what a backup excludes, and was not compared
     * @param unreadable what could not be read in the running volume
     */
    public record Summary(
            VolumeName volume,
            Map<TreeDiff.Kind, Long> counts,
            long bytes,
            ExcludedPaths excluded,
            PathSample unreadable) {}

    /**
     * Passes on the differences in the order of their paths.
     *
     * @throws Problem if a side lacks the volume, or both lack the path
     */
    public Summary run(Repository repository, Consumer<Difference> differences) {
        if (before instanceof SourceName.Live) {
            throw new Problem(ExitCode.USAGE, FilesMessage.BACKUP_FIRST);
        }
        SourceVolumes volumes = SourceVolumes.find(cluster.moments(), repository, before);
        VolumeBackup old = volumes.require(volumes.name(volume, namespace), cluster.notices()::warn);
        Summary summary = StoredFiles.locked(
                repository,
                () -> after instanceof SourceName.Live live
                        ? withLive(volumes.store(), old, live, differences)
                        : withBackup(
                                volumes.store(),
                                old,
                                SourceVolumes.find(cluster.moments(), repository, after)
                                        .require(old.name(), cluster.notices()::warn),
                                differences));
        if (summary.counts.isEmpty()) {
            String list = cluster.hints()
                    .command("jangada", "volumes", "ls", old.name().toString(), "--from", before.toString());
            var _ = new VolumePaths(volumes).require(old, path, list);
        }
        return summary;
    }

    private Summary withBackup(
            VolumeStore store, VolumeBackup old, VolumeBackup now, Consumer<Difference> differences) {
        StoredTree files = store.content(now).files();
        return compare(
                store,
                old,
                excluded(store, old).plus(excluded(store, now)),
                change -> read(files, change.after()),
                diff -> {
                    diff.with(files);
                    return PathSample.NONE;
                },
                differences);
    }

    private Summary withLive(
            VolumeStore store, VolumeBackup old, SourceName.Live source, Consumer<Difference> differences) {
        try (LiveSource live = cluster.sources().openLive(source)) {
            return LiveVolume.read(cluster, live, old.name(), (directory, transfer) -> {
                        RemoteDirectory remote =
                                RemoteDirectory.open(directory.excluding(excluded(store, old)), transfer);
                        return compare(
                                store,
                                old,
                                remote.excluded(),
                                change -> remote.readStart(change.path(), MAX_TEXT_BYTES),
                                diff -> diff.with(remote),
                                differences);
                    })
                    .orElseThrow(() -> new Problem(
                            ExitCode.FAILED, FilesMessage.NOT_IN_USE, old.name().toString()));
        }
    }

    private Summary compare(
            VolumeStore store,
            VolumeBackup old,
            ExcludedPaths excluded,
            Function<TreeDiff.Change, byte[]> readAfter,
            Function<TreeDiff, PathSample> run,
            Consumer<Difference> differences) {
        StoredTree files = store.content(old).files();
        var counts = new EnumMap<TreeDiff.Kind, Long>(TreeDiff.Kind.class);
        var bytes = new AtomicLong();
        PathSample unreadable = run.apply(new TreeDiff(files, TreePath.parse(path), excluded, change -> {
            counts.merge(change.kind(), 1L, Long::sum);
            bytes.addAndGet(change.after().map(Node::size).orElse(0L)
                    - change.before().map(Node::size).orElse(0L));
            boolean hasLines = withText
                    && change.kind() == TreeDiff.Kind.CHANGED
                    && isSmallFile(change.before())
                    && isSmallFile(change.after());
            differences.accept(new Difference(
                    change, hasLines ? lines(read(files, change.before()), readAfter.apply(change)) : List.of()));
        }));
        return new Summary(old.name(), counts, bytes.get(), excluded, unreadable);
    }

    /** Excluded paths come with a warning, which spares the other backups a read. */
    private static ExcludedPaths excluded(VolumeStore store, VolumeBackup backup) {
        return backup.warnings() == 0
                ? ExcludedPaths.NONE
                : store.record(backup).excluded();
    }

    private static boolean isSmallFile(Optional<Node> node) {
        return node.filter(file -> file.type() == NodeType.FILE && file.size() <= MAX_TEXT_BYTES)
                .isPresent();
    }

    private static byte[] read(StoredTree files, Optional<Node> file) {
        try (InputStream content = new StoredTree(files.repository(), file.orElseThrow()).read("")) {
            return content.readNBytes(MAX_TEXT_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> lines(byte[] old, byte[] now) {
        var first = new String(old, StandardCharsets.UTF_8);
        var second = new String(now, StandardCharsets.UTF_8);
        return first.indexOf(0) >= 0 || second.indexOf(0) >= 0
                ? List.of()
                : LineDiff.of(first, second, MAX_LINE_LENGTH);
    }
}
