package dev.jangada.volumes.store;

import dev.jangada.filetree.StoredTree;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.NodeType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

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

    /** Empty if the files have no such server, or cannot be read. */
    public static Optional<PostgresIdentity> in(StoredTree files) {
        try {
            return TopDirectories.find(
                            files, (path, type) -> type == NodeType.FILE && path.endsWith("/global/pg_control"))
                    .map(path -> new PostgresIdentity(path, head(files, path)));
        } catch (Problem reportedByChecks) {
            return Optional.empty();
        }
    }

    private static String head(StoredTree files, String path) {
        try (InputStream in = files.read(path)) {
            return new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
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
