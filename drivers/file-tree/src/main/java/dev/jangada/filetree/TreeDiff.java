package dev.jangada.filetree;

import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.SortedEntries;
import dev.jangada.filetree.entry.StoredEntries;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.Listing;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeName;
import dev.jangada.repository.read.BlobReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Compares a path of a stored tree with another tree, or with a directory on a host.
 *
 * @param excluded what is not compared
 * @param changes receives the differences in the order of their paths, including everything below an added or removed directory
 */
public record TreeDiff(StoredTree before, TreePath top, ExcludedPaths excluded, Consumer<Change> changes) {

    /** How a path differs. */
    public enum Kind {
        ADDED("added"),
        REMOVED("removed"),
        /** Its content, its type or the target of its link. */
        CHANGED("changed"),
        /** Only its mode or its owner. */
        METADATA("metadata");

        private final String code;

        Kind(String code) {
            this.code = code;
        }

        /** The name in JSON. */
        public String code() {
            return code;
        }
    }

    /** A path that differs, with what each side has there. */
    public record Change(Kind kind, TreePath path, Optional<Node> before, Optional<Node> after) {}

    /** Compares with a tree of the same repository. Directories that are equal are not read. */
    public void with(StoredTree after) {
        compare(before.repository().blobs(), top, before.find(top.text()), after.find(top.text()));
    }

    private void compare(BlobReader blobs, TreePath path, Optional<Node> old, Optional<Node> now) {
        report(path, old, now, old.isPresent() && now.isPresent() && haveSameContent(old.get(), now.get()));
        if (old.flatMap(StoredTree::subtree).equals(now.flatMap(StoredTree::subtree)) || excluded.covers(path)) {
            return;
        }
        Supplier<Optional<Node>> olds =
                old.flatMap(StoredTree::subtree).map(blobs::nodes).orElse(Optional::empty);
        Supplier<Optional<Node>> news =
                now.flatMap(StoredTree::subtree).map(blobs::nodes).orElse(Optional::empty);
        Optional<Node> left = olds.get();
        Optional<Node> right = news.get();
        while (left.isPresent() || right.isPresent()) {
            int order = left.isEmpty()
                    ? 1
                    : right.isEmpty()
                            ? -1
                            : NodeName.ORDER.compare(
                                    left.get().name(), right.get().name());
            if (!left.equals(right)) {
                compare(
                        blobs,
                        path.child((order <= 0 ? left : right).orElseThrow().name()),
                        left.filter(_ -> order <= 0),
                        right.filter(_ -> order >= 0));
            }
            left = order <= 0 ? olds.get() : left;
            right = order >= 0 ? news.get() : right;
        }
    }

    /**
     * Compares with a directory on a host. No content is read: a file has changed if its size or its modification time has.
     *
     * @return what could not be read there, and was not compared
     */
    public PathSample with(RemoteDirectory after) {
        var unreadable = new AtomicReference<>(PathSample.NONE);
        var closed = new ArrayList<>(after.mountsBelow());
        BiConsumer<Optional<Entry>, Entry> listed = (old, now) -> {
            if (now.state() == Entry.State.UNREADABLE) {
                unreadable.set(unreadable.get().plus(now.path()));
            }
            if (now.state() == Entry.State.LISTED && !closed.contains(now.path())) {
                report(
                        now.path(),
                        old.map(Entry::node),
                        Optional.of(now.node()),
                        old.filter(entry -> entry.looksLike(now)).isPresent());
            } else if (old.filter(Entry::isDirectory).isPresent()) {
                closed.add(now.path());
            }
        };
        try (Listing listing = after.list(List.of(top));
                SortedEntries entries = listing.sorted()) {
            new StoredEntries(before, path -> path.isAtOrBelow(top) || top.isBelow(path))
                    .join(
                            entries,
                            (old, now) -> {
                                if (now.isPresent()) {
                                    listed.accept(Optional.of(old), now.get());
                                } else if (closed.stream().noneMatch(old.path()::isBelow)) {
                                    report(old.path(), Optional.of(old.node()), Optional.empty(), false);
                                }
                            },
                            now -> listed.accept(Optional.empty(), now));
        }
        return unreadable.get();
    }

    private void report(TreePath path, Optional<Node> old, Optional<Node> now, boolean isSameContent) {
        if (!path.isAtOrBelow(top)
                || excluded.covers(path)
                || (isSameContent && access(old).equals(access(now)))) {
            return;
        }
        if (old.isPresent() && now.isPresent()) {
            changes.accept(new Change(isSameContent ? Kind.METADATA : Kind.CHANGED, path, old, now));
        } else if (old.isPresent() || now.isPresent()) {
            changes.accept(new Change(old.isPresent() ? Kind.REMOVED : Kind.ADDED, path, old, now));
        }
    }

    private static Optional<List<Integer>> access(Optional<Node> node) {
        return node.map(Node::attributes).map(its -> List.of(its.permissions(), its.uid(), its.gid()));
    }

    /** All directories have the same. */
    static boolean haveSameContent(Node one, Node other) {
        return one.type() == other.type()
                && one.content().equals(other.content())
                && one.linkTarget().equals(other.linkTarget());
    }
}
