package dev.jangada.volumes.store;

import dev.jangada.filetree.StoredTree;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.NodeType;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells whether {@code initdb} has run again in the data directory of a backup, as it does when a Pod starts on an emptied volume. The size
 * does not show that: an empty database has 30 MB.
 *
 * @param path of the control file
 * @param head the beginning of that file
 */
public record PostgresIdentity(String path, String head) {

    /** The system identifier, and the versions of the control file and the catalog. */
    public static final int HEAD_BYTES = 16;

    private static final String CONTROL_FILE = "/global/pg_control";

    /** The data directory in a backup. If it has several, as after an upgrade, that of a running server comes first. */
    public static Optional<String> dataDirectory(StoredTree files) {
        return Stream.of("/postmaster.pid", "/global")
                .flatMap(name -> TopDirectories.withEntry(
                        files,
                        name,
                        directory -> files.find(directory + CONTROL_FILE)
                                .filter(node -> node.type() == NodeType.FILE)
                                .isPresent())
                        .stream())
                .findFirst();
    }

    /** Empty if the files have no such server, or cannot be read. */
    public static Optional<PostgresIdentity> in(StoredTree files) {
        try {
            return dataDirectory(files)
                    .map(directory -> directory + CONTROL_FILE)
                    .map(path -> new PostgresIdentity(
                            path, new String(files.head(path, HEAD_BYTES), StandardCharsets.ISO_8859_1)));
        } catch (Problem reportedByChecks) {
            return Optional.empty();
        }
    }

    /** Whether a later control file is of another database. An upgrade changes the identifier too, but also the versions. */
    public boolean isReplacedBy(PostgresIdentity later) {
        return path.equals(later.path)
                && head.length() == HEAD_BYTES
                && later.head.length() == HEAD_BYTES
                && !head.equals(later.head)
                && head.endsWith(later.head.substring(Long.BYTES));
    }
}
