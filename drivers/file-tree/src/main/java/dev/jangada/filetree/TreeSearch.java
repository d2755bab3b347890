package dev.jangada.filetree;

import dev.jangada.filetree.entry.TreePath;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeName;
import dev.jangada.repository.read.BlobReader;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Searches the successive backups of a directory in one walk. A subdirectory is read once for each change, however many backups have it.
 *
 * @param found receives each match with its versions, oldest first, in the order of the paths. A directory has a version for each change below it
 * @param damaged receives each directory that cannot be read, with the index of the first tree that has it
 */
public record TreeSearch(Filter filter, BiConsumer<TreePath, List<Version>> found, ObjIntConsumer<Problem> damaged) {

    /** About 40 MB. A directory with more matching versions is read in several parts. */
    private static final int MAX_VERSIONS = 100_000;

    /** So many blobs of a file take the memory of one more version. */
    private static final int BLOBS_PER_VERSION = 8;

    /** Selects the matches. */
    public interface Filter {

        /** Whether a path that ends with this name can match. Other files are not parsed. */
        boolean mayMatch(String name);

        boolean matches(TreePath path);

        /** Whether anything below a directory can match. */
        boolean enters(TreePath directory);
    }

    /**
     * The content that a path has from one tree to another, both given by their index.
     *
     * @param node as in the last of these trees
     */
    public record Version(Node node, int first, int last) {}

    /** Searches trees of one repository, which are ordered from the oldest to the newest. */
    public void run(List<StoredTree> trees) {
        var roots = new ArrayList<Version>();
        for (int i = 0; i < trees.size(); i++) {
            var _ = append(roots, new Version(trees.get(i).root(), i, i));
        }
        trees.stream().findFirst().ifPresent(tree -> search(tree.repository().blobs(), TreePath.ROOT, roots));
    }

    private void search(BlobReader blobs, TreePath directory, List<Version> states) {
        for (String from = ""; from != null; ) {
            var part = new Part(directory, from);
            for (Version state : states) {
                try {
                    StoredTree.subtree(state.node)
                            .ifPresent(id ->
                                    blobs.forEachDirectoryOr(id, filter::mayMatch, node -> part.add(node, state)));
                } catch (Problem problem) {
                    if (problem.exitCode() != ExitCode.CORRUPT) {
                        throw problem;
                    }
                    damaged.accept(problem, state.first);
                }
            }
            part.names.forEach((name, versions) -> {
                TreePath path = directory.child(name);
                if (filter.matches(path)) {
                    found.accept(path, versions);
                }
                if (filter.enters(path)) {
                    search(blobs, path, versions);
                }
            });
            from = part.end;
        }
    }

    /** Returns false if it only prolongs the last version. */
    private static boolean append(List<Version> versions, Version next) {
        boolean isSame = !versions.isEmpty()
                && versions.getLast().last + 1 == next.first
                && TreeDiff.haveSameContent(versions.getLast().node, next.node)
                && versions.getLast().node.subtree().equals(next.node.subtree());
        versions.add(isSame ? new Version(next.node, versions.removeLast().first, next.last) : next);
        return !isSame;
    }

    /** The first names of a directory that fit into memory, from one on. */
    private final class Part {

        private final NavigableMap<String, List<Version>> names = new TreeMap<>(NodeName.ORDER);
        private final TreePath directory;
        private final String from;

        /** The first name that does not fit. */
        private @Nullable String end;

        private long weight;

        Part(TreePath directory, String from) {
            this.directory = directory;
            this.from = from;
        }

        void add(Node node, Version parent) {
            String name = node.name();
            if (NodeName.ORDER.compare(name, from) < 0
                    || (end != null && NodeName.ORDER.compare(name, end) >= 0)
                    || !(names.containsKey(name)
                            || filter.enters(directory.child(name))
                            || filter.matches(directory.child(name)))) {
                return;
            }
            var version = new Version(node, parent.first, parent.last);
            weight += append(names.computeIfAbsent(name, _ -> new ArrayList<>(1)), version) ? weight(version) : 0;
            while (weight > MAX_VERSIONS && names.size() > 1) {
                end = names.lastKey();
                weight -= names.pollLastEntry().getValue().stream()
                        .mapToLong(Part::weight)
                        .sum();
            }
        }

        private static long weight(Version version) {
            return 1L + version.node.content().size() / BLOBS_PER_VERSION;
        }
    }
}
