package dev.jangada.repository.read;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import dev.jangada.repository.format.Tree;
import dev.jangada.repository.messages.RepositoryMessage;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The files of a snapshot. Paths use slashes as separators; the root is the empty path. Reads only the directories on
 * the path and the blobs of the requested file.
 */
public final class SnapshotTree {

    private final BlobReader blobs;
    private final BlobReader exact;
    private final Id root;

    /** Creates a reader for the files below a root. */
    public SnapshotTree(BlobReader blobs, Id root) {
        this(blobs, blobs, root);
    }

    /**
     * Creates a reader for the files below a root.
     *
     * @param exact a reader without read-ahead, for files with several blobs
     */
    public SnapshotTree(BlobReader blobs, BlobReader exact, Id root) {
        this.blobs = blobs;
        this.exact = exact;
        this.root = root;
    }

    /** Loads the root directory. */
    public Tree root() {
        return blobs.tree(root);
    }

    /** Loads a directory. */
    public Tree tree(Id id) {
        return blobs.tree(id);
    }

    /**
     * Iterates over the nodes of a directory in the order of their names, without keeping them.
     *
     * @param consumer called for each node
     */
    public void forEachNode(Id directory, Consumer<Node> consumer) {
        blobs.forEachNode(directory, consumer);
    }

    public Optional<Node> find(Id directory, String name) {
        return blobs.find(directory, name);
    }

    /** Finds a node by its path. The root has no node. */
    public Optional<Node> find(String path) {
        List<String> names = names(path);
        Optional<Id> directory = Optional.of(root);
        Optional<Node> found = Optional.empty();
        for (String name : names) {
            if (directory.isEmpty()) {
                return Optional.empty();
            }
            found = blobs.find(directory.get(), name);
            directory = found.flatMap(Node::subtree);
        }
        return found;
    }

    /**
     * Lists the nodes of a directory.
     *
     * @throws Problem if the path does not exist or is not a directory
     */
    public List<Node> list(String path) {
        if (names(path).isEmpty()) {
            return root().nodes();
        }
        Node node = find(path).orElseThrow(() -> missing(path));
        Id subtree =
                node.subtree().orElseThrow(() -> new Problem(ExitCode.USAGE, RepositoryMessage.NOT_A_DIRECTORY, path));
        return blobs.tree(subtree).nodes();
    }

    /**
     * Opens a file, to be closed by the caller.
     *
     * @throws Problem if the path does not exist or is not a file; reading throws one if a blob is corrupt
     */
    public InputStream read(String path) {
        Node node = find(path).orElseThrow(() -> missing(path));
        if (node.type() != NodeType.FILE) {
            throw new Problem(ExitCode.USAGE, RepositoryMessage.NOT_A_FILE, path);
        }
        return read(node);
    }

    /** Opens a file. */
    public InputStream read(Node file) {
        return content(file);
    }

    private FileContentStream content(Node file) {
        return new FileContentStream(file.content().size() > 1 ? exact : blobs, file.content());
    }

    /** Copies a file to a stream. */
    public void copy(Node file, OutputStream out) throws IOException {
        try (FileContentStream content = content(file)) {
            for (byte[] blob = content.next(); blob != null; blob = content.next()) {
                out.write(blob);
            }
        }
    }

    /**
     * Walks through all nodes in the order of names, directories before their content.
     *
     * @param visitor called for every node
     */
    public void walk(Visitor visitor) {
        walk("", root, visitor);
    }

    private void walk(String path, Id directory, Visitor visitor) {
        for (Node node : blobs.tree(directory).nodes()) {
            String below = path.isEmpty() ? node.name() : path + "/" + node.name();
            boolean enter = visitor.visit(below, node);
            if (enter && node.subtree().isPresent()) {
                walk(below, node.subtree().get(), visitor);
            }
        }
    }

    private static Problem missing(String path) {
        return new Problem(ExitCode.USAGE, RepositoryMessage.PATH_NOT_FOUND, path);
    }

    private static List<String> names(String path) {
        return Arrays.stream(path.split("/")).filter(name -> !name.isEmpty()).toList();
    }

    /** Receives the nodes of a walk. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * Called for each node.
         *
         * @param path from the root, without a leading slash
         * @return whether to descend into it, if it is a directory
         */
        boolean visit(String path, Node node);
    }
}
