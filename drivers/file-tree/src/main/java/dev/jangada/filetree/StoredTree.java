package dev.jangada.filetree;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import dev.jangada.repository.messages.RepositoryMessage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A captured directory, or the single file of a device or stream. Paths are relative to it; {@code ""}, {@code .} and {@code /} are the root.
 * Links are never followed. Hold {@link Repository#lockForReading} during long reads.
 *
 * @param root the node that the capture returned
 */
public record StoredTree(Repository repository, Node root) {

    /** Splits a path as a user writes it. */
    public static List<String> names(String path) {
        return Arrays.stream(path.split("/"))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
    }

    /** Finds a node by its path. */
    public Optional<Node> find(String path) {
        Optional<Node> found = Optional.of(root);
        for (String name : names(path)) {
            found = found.flatMap(StoredTree::subtree)
                    .flatMap(directory -> repository.blobs().find(directory, name));
        }
        return found;
    }

    /**
     * Returns the node at a path.
     *
     * @throws Problem if there is none
     */
    public Node get(String path) {
        return find(path).orElseThrow(() -> new Problem(ExitCode.USAGE, RepositoryMessage.PATH_NOT_FOUND, path));
    }

    /**
     * Passes the entries of a directory to a consumer, sorted by name; for any other path, its own node.
     *
     * @throws Problem if the path does not exist
     */
    public void list(String path, Consumer<Node> consumer) {
        Node node = get(path);
        subtree(node).ifPresentOrElse(id -> repository.blobs().forEachNode(id, consumer), () -> consumer.accept(node));
    }

    /**
     * Passes everything below a directory to a consumer, with its path from the root; for any other path, its own node.
     *
     * @throws Problem if the path does not exist
     */
    public void walk(String path, BiConsumer<String, Node> consumer) {
        Node node = get(path);
        String start = String.join("/", names(path));
        subtree(node).ifPresentOrElse(id -> walk(start, id, consumer), () -> consumer.accept(start, node));
    }

    private void walk(String path, Id directory, BiConsumer<String, Node> consumer) {
        repository.blobs().forEachNode(directory, node -> {
            String below = path.isEmpty() ? node.name() : path + "/" + node.name();
            consumer.accept(below, node);
            subtree(node).ifPresent(id -> walk(below, id, consumer));
        });
    }

    /**
     * Opens a file, to be closed by the caller.
     *
     * @throws Problem if the path does not exist or is not a regular file; reading throws one if the data is damaged
     */
    public InputStream read(String path) {
        Node node = get(path);
        if (node.type() != NodeType.FILE) {
            throw new Problem(ExitCode.USAGE, RepositoryMessage.NOT_A_FILE, path);
        }
        // The root of this reader is not used.
        return repository.tree(new Id(0, 0, 0, 0)).read(node);
    }

    /** The first bytes of a file, or all of a shorter one. Fails as {@link #read} does. */
    public byte[] head(String path, int bytes) {
        try (InputStream in = read(path)) {
            return in.readNBytes(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A crafted link could have a subtree too. */
    static Optional<Id> subtree(Node node) {
        return node.type() == NodeType.DIRECTORY ? node.subtree() : Optional.empty();
    }
}
