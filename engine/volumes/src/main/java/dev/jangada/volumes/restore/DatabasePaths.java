package dev.jangada.volumes.restore;

import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.StoredTree;
import dev.jangada.repository.format.NodeType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** The files that must be restored together. */
public final class DatabasePaths {
    private static final List<String> JOURNALS = List.of("-wal", "-shm", "-journal");

    private DatabasePaths() {}

    /**
     * Adds the journals of SQLite databases, also those that the backup lacks, which a restore then deletes. The stored journal has committed
     * transactions, and SQLite would apply a newer one to the old file.
     */
    public static List<String> withJournals(StoredTree files, List<String> paths) {
        return paths.stream()
                .flatMap(path -> Stream.concat(
                        Stream.of(path),
                        isSqlite(files, path) ? JOURNALS.stream().map(path::concat) : Stream.empty()))
                .distinct()
                .toList();
    }

    static boolean isJournal(String path) {
        return JOURNALS.stream().anyMatch(path::endsWith);
    }

    private static boolean isSqlite(StoredTree files, String path) {
        if (files.get(path).type() != NodeType.FILE) {
            return false;
        }
        try (InputStream in = files.read(path)) {
            return new String(in.readNBytes(DatabaseKind.SQLITE_HEADER.length()), StandardCharsets.ISO_8859_1)
                    .equals(DatabaseKind.SQLITE_HEADER);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
