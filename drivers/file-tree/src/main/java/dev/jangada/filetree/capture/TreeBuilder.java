package dev.jangada.filetree.capture;

import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.Pieces;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import dev.jangada.repository.format.TreeEncoder;
import dev.jangada.repository.write.SnapshotWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Saves sorted entries as trees. Of the directories, only those above the current entry are in memory. */
public final class TreeBuilder {

    /** Room for the next node and the end of the tree. */
    private static final long RESERVE_BYTES = 128 << 20;

    private final SnapshotWriter writer;
    private final Deque<Directory> open = new ArrayDeque<>();

    /** The blobs of the larger files with hard links. */
    private final Map<Entry.Inode, Node> firstLinks = new HashMap<>();

    private record Directory(Entry entry, TreeEncoder nodes) {}

    public TreeBuilder(SnapshotWriter writer) {
        this.writer = writer;
    }

    /** Adds an entry if it is stored. A missing directory is kept too, for the entries in it. */
    public void add(Entry entry) {
        if (entry.state() != Entry.State.STORED && !(entry.state() == Entry.State.MISSING && entry.isDirectory())) {
            return;
        }
        while (open.size() > 1 && !entry.path().isBelow(open.element().entry.path())) {
            closeDirectory();
        }
        if (!entry.path().isRoot()
                && !entry.path().isChildOf(open.element().entry.path())) {
            // Its directory was replaced by a file during the listing.
            return;
        }
        if (entry.isDirectory()) {
            open.push(new Directory(entry, new TreeEncoder()));
        } else {
            append(withBlobsOfFirstLink(entry));
        }
    }

    /** The cuts follow the history of each path, but a restore links only names that have the same blobs. */
    private Node withBlobsOfFirstLink(Entry entry) {
        Node node = entry.node();
        return entry.sharedInode()
                .filter(_ -> node.size() > Pieces.SMALL_FILE_BYTES)
                .map(inode -> firstLinks.putIfAbsent(
                        new Entry.Inode(inode.device(), inode.number(), inode.changed(), List.of()), node))
                .filter(first -> first.size() == node.size())
                .map(first -> node.withContent(node.size(), first.content(), node.extendedAttributes()))
                .orElse(node);
    }

    /** Returns the root, which was the first entry. */
    public Node finish(String name) {
        while (open.size() > 1) {
            closeDirectory();
        }
        return save(open.pop(), name);
    }

    private void closeDirectory() {
        Directory directory = open.pop();
        append(save(directory, directory.entry.node().name()));
    }

    private void append(Node node) {
        Directory parent = open.element();
        if (parent.nodes.length() > TreeEncoder.MAX_BYTES - RESERVE_BYTES) {
            throw new Problem(
                    ExitCode.FAILED,
                    TreeMessage.DIRECTORY_TOO_LARGE,
                    parent.entry.path().toString());
        }
        parent.nodes.add(node);
    }

    private Node save(Directory directory, String name) {
        Node node = directory.entry.node();
        // Without its inode, a directory whose attributes are missing does not count as unchanged next time.
        long inode = directory.entry.state() == Entry.State.STORED ? node.inode() : 0;
        Id tree = writer.saveTree(directory.nodes.finish());
        return new Node(
                name,
                NodeType.DIRECTORY,
                node.attributes(),
                inode,
                0,
                0,
                "",
                List.of(),
                Optional.of(tree),
                0,
                node.extendedAttributes());
    }
}
