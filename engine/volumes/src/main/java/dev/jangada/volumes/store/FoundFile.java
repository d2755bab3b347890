package dev.jangada.volumes.store;

import dev.jangada.filetree.FilePattern;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.TreeSearch;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One path in the backups of a volume.
 *
 * @param versions oldest first; never empty
 */
public record FoundFile(VolumeName volume, TreePath path, List<Version> versions) {

    /**
     * One content of a file, or one period in which a directory existed.
     *
     * @param node as the last backup has it
     * @param goneIn the next backup, if that lacks the path
     */
    public record Version(Node node, VolumeBackup first, VolumeBackup last, Optional<VolumeBackup> goneIn) {}

    /**
     * Passes on the matching paths of a volume, in their order.
     *
     * @param backups those of one volume, oldest first
     * @param damaged receives the backups that cannot be searched completely. Their paths seem to be missing
     */
    public static void search(
            VolumeStore store,
            List<VolumeBackup> backups,
            FilePattern pattern,
            Consumer<FoundFile> found,
            BiConsumer<VolumeBackup, Problem> damaged) {
        var readable = new ArrayList<VolumeBackup>();
        var trees = new ArrayList<StoredTree>();
        for (VolumeBackup backup :
                backups.stream().filter(VolumeBackup::hasFiles).toList()) {
            try {
                trees.add(store.content(backup).files());
                readable.add(backup);
            } catch (Problem problem) {
                if (problem.exitCode() != ExitCode.CORRUPT) {
                    throw problem;
                }
                damaged.accept(backup, problem);
            }
        }
        new TreeSearch(
                        pattern,
                        (path, versions) -> found.accept(of(path, versions, readable)),
                        (problem, index) -> damaged.accept(readable.get(index), problem))
                .run(trees);
    }

    private static FoundFile of(TreePath path, List<TreeSearch.Version> found, List<VolumeBackup> backups) {
        var versions = new ArrayList<Version>();
        for (int i = 0; i < found.size(); i++) {
            TreeSearch.Version each = found.get(i);
            int next = each.last() + 1;
            boolean stays = next == backups.size()
                    || (i + 1 < found.size() && found.get(i + 1).first() == next);
            boolean isSameDirectory = i > 0
                    && versions.getLast().goneIn.isEmpty()
                    && Stream.of(each.node(), versions.getLast().node)
                            .allMatch(node -> node.type() == NodeType.DIRECTORY);
            versions.add(new Version(
                    each.node(),
                    isSameDirectory ? versions.removeLast().first : backups.get(each.first()),
                    backups.get(each.last()),
                    stays ? Optional.empty() : Optional.of(backups.get(next))));
        }
        return new FoundFile(backups.getFirst().name(), path, versions);
    }
}
