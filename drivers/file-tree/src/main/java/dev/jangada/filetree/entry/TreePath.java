package dev.jangada.filetree.entry;

import dev.jangada.filetree.StoredTree;
import dev.jangada.hosts.CommandResult;
import dev.jangada.repository.format.NodeName;
import java.nio.charset.StandardCharsets;

/**
 * A path below the root of a tree, as bytes. Paths sort as a walk meets them: a directory, then its entries by the bytes of their names.
 *
 * @param key one char for each byte, with 0 instead of a slash; empty for the root
 */
public record TreePath(String key) implements Comparable<TreePath> {

    /** The directory itself. */
    public static final TreePath ROOT = new TreePath("");

    /** Linux's PATH_MAX, less {@code ./}, a final slash and the terminator. */
    private static final int MAX_BYTES = 4092;

    /** Converts a path with slashes, whose names are in UTF-8 on the host. */
    public static TreePath of(String path) {
        return ofLatin1(new String(path.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
    }

    /** Converts a path with slashes, given with one char for each byte. A leading {@code ./} and a final slash are ignored. */
    public static TreePath ofLatin1(String path) {
        String trimmed = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        return trimmed.equals(".")
                ? ROOT
                : new TreePath(
                        trimmed.substring(trimmed.startsWith("./") ? 2 : 0).replace('/', '\0'));
    }

    /** Converts a path as a user writes it. */
    public static TreePath parse(String path) {
        TreePath found = ROOT;
        for (String name : StoredTree.names(path)) {
            found = found.child(name);
        }
        return found;
    }

    /** Returns the path as {@link #parse} takes it, with any control characters; {@code .} for the root. */
    public String text() {
        return isRoot() ? "." : NodeName.of(bytes()).substring(2);
    }

    /** Whether this path is another one, or somewhere inside it. */
    public boolean isAtOrBelow(TreePath top) {
        return equals(top) || isBelow(top);
    }

    /** Returns the path of an entry of this directory, by the name of its node. */
    public TreePath child(String name) {
        var last = new String(NodeName.bytes(name), StandardCharsets.ISO_8859_1);
        return new TreePath(isRoot() ? last : key + '\0' + last);
    }

    public boolean isRoot() {
        return key.isEmpty();
    }

    /** Returns the directory that has this entry; the root for the root. */
    public TreePath parent() {
        return new TreePath(key.substring(0, Math.max(0, key.lastIndexOf(0))));
    }

    /** Whether programs on a host can open it. */
    public boolean fitsSystemCalls() {
        return key.length() <= MAX_BYTES;
    }

    /** Returns the last part, as a node has it; {@code root} for the root, because a node needs a name. */
    public String nodeName() {
        return isRoot()
                ? "root"
                : NodeName.of(key.substring(key.lastIndexOf(0) + 1).getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Whether this path is somewhere inside a directory. */
    public boolean isBelow(TreePath directory) {
        int length = directory.key.length();
        return key.length() > length && (length == 0 || key.charAt(length) == 0 && key.startsWith(directory.key));
    }

    /** Whether this path is directly in a directory. */
    public boolean isChildOf(TreePath directory) {
        return isBelow(directory) && key.indexOf(0, directory.key.length() + 1) < 0;
    }

    /** Returns the bytes of {@code ./a/b}, which no program takes for an option. */
    public byte[] bytes() {
        return ("./" + key.replace('\0', '/')).getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public int compareTo(TreePath other) {
        return key.compareTo(other.key);
    }

    /** Returns the path for messages, without control characters. */
    @Override
    public String toString() {
        var text = new String(bytes(), StandardCharsets.UTF_8);
        return isRoot() ? "." : CommandResult.printable(text.substring(2));
    }
}
