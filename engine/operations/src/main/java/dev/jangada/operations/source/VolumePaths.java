package dev.jangada.operations.source;

import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.FilePattern;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import dev.jangada.volumes.store.FoundFile;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/** Finds paths in the volume backups of a source, and explains why one is not there. */
public record VolumePaths(SourceVolumes source) {

    /** Finds a file or directory that a user names.
     *
     * @param listCommand the command that lists the files of the volume
     * @throws Problem if there is none; it suggests the path without its beginning, which is often the mount point in a container, or
     *     another backup
     */
    public Node require(VolumeBackup volume, String path, String listCommand) {
        StoredTree files = source.store().content(volume).files();
        List<String> names = StoredTree.names(path);
        String name = volume.name().toString();
        return files.find(path)
                .orElseThrow(() -> linkIn(files, names, name)
                        .or(() -> excluded(volume, names))
                        .or(() -> IntStream.range(1, names.size())
                                .mapToObj(skipped -> String.join("/", names.subList(skipped, names.size())))
                                .filter(shorter -> files.find(shorter).isPresent())
                                .findFirst()
                                .map(meant ->
                                        new Problem(ExitCode.USAGE, SourceMessage.PATH_IS_SHORTER, path, name, meant)))
                        .or(() -> inOtherBackup(volume.name(), path))
                        .orElseGet(() -> new Problem(
                                ExitCode.USAGE, SourceMessage.PATH_NOT_IN_VOLUME, path, name, listCommand)));
    }

    /** The error for a path that another backup has. If none has exactly this one, a path that matches it as a pattern will do. */
    private Optional<Problem> inOtherBackup(VolumeName name, String path) {
        var best = new AtomicReference<Optional<FoundFile>>(Optional.empty());
        FoundFile.search(
                source.store(),
                source.catalog().history(name),
                new FilePattern("/" + path),
                file -> {
                    if (best.get().isEmpty() || file.path().equals(TreePath.parse(path))) {
                        best.set(Optional.of(file));
                    }
                },
                (_, _) -> {});
        return best.get().map(file -> {
            VolumeBackup last = file.versions().getLast().last();
            return new Problem(
                    ExitCode.USAGE,
                    SourceMessage.PATH_IN_OTHER_BACKUP,
                    path,
                    name.toString(),
                    file.path().toString(),
                    last.time().truncatedTo(ChronoUnit.SECONDS),
                    source.sourceOf(last).toString());
        });
    }

    /** The error for a path that the backup has excluded. Such a backup has a warning, which spares the others a read. */
    private Optional<Problem> excluded(VolumeBackup volume, List<String> names) {
        TreePath path = TreePath.of(String.join("/", names));
        if (volume.warnings() == 0) {
            return Optional.empty();
        }
        ExcludedPaths patterns = source.store().record(volume).excluded().filter(pattern -> pattern.covers(path));
        return patterns.isEmpty()
                ? Optional.empty()
                : Optional.of(new Problem(
                        ExitCode.USAGE,
                        SourceMessage.PATH_IS_EXCLUDED,
                        String.join("/", names),
                        volume.name().toString(),
                        patterns.toString()));
    }

    /** The error for a path whose parent is a symbolic link. */
    private static Optional<Problem> linkIn(StoredTree files, List<String> names, String volume) {
        return IntStream.range(1, names.size())
                .mapToObj(length -> String.join("/", names.subList(0, length)))
                .flatMap(parent -> files
                        .find(parent)
                        .filter(node -> node.type() == NodeType.SYMLINK)
                        .map(link -> new Problem(
                                ExitCode.USAGE, SourceMessage.PATH_THROUGH_LINK, parent, volume, link.linkTarget()))
                        .stream())
                .findFirst();
    }
}
