package dev.jangada.repository.check;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import dev.jangada.repository.read.BlobReader;
import dev.jangada.repository.read.BoundedTreeReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads every tree once and counts the readable and lost files below it. Keeps about 200 bytes of memory a tree. */
final class TreeChecker {

    private static final int MOST_PATHS = 1000;

    private final BlobReader blobs;
    private final BoundedTreeReader trees;
    private final int parallel;
    private final Predicate<Blob> readable;
    private final Predicate<Blob> archived;
    private final BiConsumer<Id, LocalizedMessage> unreadable;
    private final Map<Id, Summary> summaries = new ConcurrentHashMap<>();
    private final Map<Id, Totals> totals = new HashMap<>();

    /**
     * Creates a checker.
     *
     * @param readable whether a data blob can be read
     * @param archived whether a blob is intact only in an archive class
     * @param unreadable called for each unreadable tree
     */
    TreeChecker(
            BlobReader blobs,
            int parallel,
            Predicate<Blob> readable,
            Predicate<Blob> archived,
            BiConsumer<Id, LocalizedMessage> unreadable) {
        this.blobs = blobs;
        this.trees = new BoundedTreeReader(blobs);
        this.parallel = parallel;
        this.readable = readable;
        this.archived = archived;
        this.unreadable = unreadable;
    }

    /** Reads all trees below the given roots, level by level. */
    void read(Collection<Id> roots, CheckProgress progress) {
        Set<Id> level = new HashSet<>(roots);
        while (!level.isEmpty()) {
            Set<Id> next = ConcurrentHashMap.newKeySet();
            Workers.forEach(level, parallel, id -> {
                Summary summary = summarize(id);
                summaries.put(id, summary);
                next.addAll(summary.subtrees());
                progress.trees(summaries.size());
            });
            next.removeAll(summaries.keySet());
            level = next;
        }
    }

    private Summary summarize(Id id) {
        var look = new Look();
        try {
            trees.forEachNode(id, look);
        } catch (Problem e) {
            boolean isArchived = DamageReason.isArchived(e);
            if (!isArchived) {
                unreadable.accept(id, DamageReason.ofOrThrow(e));
            }
            return new Summary(isArchived, List.of(), 0, 0, 0, isArchived);
        }
        return new Summary(
                true,
                List.copyOf(look.subtrees),
                look.files,
                look.bytes,
                look.lost,
                look.hasArchived || archived.test(Blob.tree(id)));
    }

    private boolean isReadable(Node file) {
        return file.content().stream().allMatch(id -> readable.test(Blob.data(id)));
    }

    int trees() {
        return summaries.size();
    }

    /** Returns the totals of a tree and everything below it. */
    Totals totals(Id id) {
        Totals known = totals.get(id);
        if (known != null) {
            return known;
        }
        Summary summary = summaries.get(id);
        if (summary == null || !summary.readable()) {
            return new Totals(0, 0, 0, 1, false);
        }
        long files = summary.files();
        long bytes = summary.bytes();
        long lost = summary.lost();
        long lostDirectories = 0;
        boolean hasArchived = summary.hasArchived();
        for (Id subtree : summary.subtrees()) {
            Totals below = totals(subtree);
            files += below.files();
            bytes += below.bytes();
            lost += below.lostFiles();
            lostDirectories += below.lostDirectories();
            hasArchived |= below.hasArchived();
        }
        var sum = new Totals(files, bytes, lost, lostDirectories, hasArchived);
        totals.put(id, sum);
        return sum;
    }

    /** Returns the paths of lost files and directories below a root. */
    List<String> lostPaths(Id root) {
        var paths = new ArrayList<String>();
        collect("", root, paths);
        return paths;
    }

    private void collect(String path, Id id, List<String> paths) {
        Summary summary = summaries.get(id);
        if (summary == null || !summary.readable()) {
            paths.add(path + "/");
            return;
        }
        for (Node node : blobs.tree(id).nodes()) {
            if (paths.size() >= MOST_PATHS) {
                return;
            }
            String below = path + "/" + node.name();
            if (node.type() == NodeType.FILE && !isReadable(node)) {
                paths.add(below);
            } else if (node.subtree().isPresent()) {
                Totals inside = totals(node.subtree().get());
                if (inside.lostFiles() > 0 || inside.lostDirectories() > 0) {
                    collect(below, node.subtree().get(), paths);
                }
            }
        }
    }

    /** Adds up the nodes of one tree. */
    private final class Look implements Consumer<Node> {

        private final List<Id> subtrees = new ArrayList<>();
        private long files;
        private long bytes;
        private long lost;
        private boolean hasArchived;

        @Override
        public void accept(Node node) {
            node.subtree().ifPresent(subtrees::add);
            if (node.type() != NodeType.FILE) {
                return;
            }
            hasArchived = hasArchived || node.content().stream().anyMatch(id -> archived.test(Blob.data(id)));
            if (isReadable(node)) {
                files++;
                bytes += node.size();
            } else {
                lost++;
            }
        }
    }

    private record Summary(
            boolean readable, List<Id> subtrees, long files, long bytes, long lost, boolean hasArchived) {}

    /** File and byte counts of a tree and everything below it. */
    record Totals(long files, long bytes, long lostFiles, long lostDirectories, boolean hasArchived) {}
}
