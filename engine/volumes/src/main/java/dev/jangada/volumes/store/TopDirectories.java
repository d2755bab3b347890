package dev.jangada.volumes.store;

import dev.jangada.filetree.StoredTree;
import dev.jangada.repository.format.NodeType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Searches the first directories of a volume backup, because the data directory of a database is near the top. */
public final class TopDirectories {
    private static final int MAX_DIRECTORIES = 50;

    private TopDirectories() {}

    /**
     * The first entry that passes a test. Paths begin with a slash.
     *
     * @throws dev.jangada.problem.Problem if the tree is damaged
     */
    public static Optional<String> find(StoredTree files, BiPredicate<String, NodeType> test) {
        var directories = new ArrayList<>(List.of(""));
        var found = new ArrayList<String>();
        for (int i = 0; i < directories.size() && found.isEmpty(); i++) {
            String directory = directories.get(i);
            files.list(directory, node -> {
                String path = directory + "/" + node.name();
                if (found.isEmpty() && test.test(path, node.type())) {
                    found.add(path);
                } else if (node.type() == NodeType.DIRECTORY && directories.size() < MAX_DIRECTORIES) {
                    directories.add(path);
                }
            });
        }
        return found.stream().findFirst();
    }

    /** The first directory that has an entry, such as {@code /PG_VERSION}, and passes a test. */
    public static Optional<String> withEntry(StoredTree files, String entry, Predicate<String> test) {
        UnaryOperator<String> parent = path -> path.substring(0, path.length() - entry.length());
        return find(files, (path, _) -> path.endsWith(entry) && test.test(parent.apply(path)))
                .map(parent);
    }
}
