package dev.jangada.filetree.restore;

import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.StoredEntries;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.repository.format.ExtendedAttribute;
import dev.jangada.repository.format.Node;
import java.util.ArrayList;
import java.util.List;

/** The entries of a stored tree that a restore writes: the chosen paths, everything below them, and the directories above them. */
final class Selection {

    private final StoredTree tree;
    private final List<TreePath> chosen = new ArrayList<>();

    Selection(StoredTree tree, List<String> paths) {
        this.tree = tree;
        for (String path : paths.isEmpty() ? List.of("") : paths) {
            chosen.add(TreePath.parse(path));
        }
    }

    /** Whether a path is chosen or below a chosen one. */
    boolean contains(TreePath path) {
        for (TreePath top : chosen) {
            if (path.isAtOrBelow(top)) {
                return true;
            }
        }
        return false;
    }

    /** Opens the entries. A tree that is a single file gives only that, under its name. */
    Entries entries() {
        var stored = new StoredEntries(
                tree, path -> contains(path) || chosen.stream().anyMatch(top -> top.isBelow(path)));
        return () -> {
            Entry entry = stored.next();
            return entry == null ? null : restorable(entry);
        };
    }

    static Entry restorable(Entry entry) {
        Node node = entry.node();
        TreePath path = entry.path().isRoot() && !entry.isDirectory() ? TreePath.ROOT.child(node.name()) : entry.path();
        // The container runtime sets the SELinux label that fits the new Pod.
        List<ExtendedAttribute> attributes = node.extendedAttributes().stream()
                .filter(attribute -> !attribute.name().equals("security.selinux")
                        && attribute.name().indexOf(0) < 0)
                .toList();
        boolean isSupported = switch (node.type()) {
            case FILE, DIRECTORY, SYMLINK, PIPE -> true;
            case BLOCK_DEVICE, CHARACTER_DEVICE, SOCKET, IRREGULAR -> false;
        };
        return new Entry(
                path,
                node.withContent(entry.isFile() ? node.size() : 0, node.content(), attributes),
                isSupported ? Entry.State.STORED : Entry.State.SKIPPED,
                0);
    }
}
