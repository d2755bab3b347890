package dev.jangada.volumes.restore;

import dev.jangada.filetree.DatabaseParts;
import dev.jangada.filetree.StoredTree;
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
                        DatabaseParts.isSqlite(files, path) ? JOURNALS.stream().map(path::concat) : Stream.empty()))
                .distinct()
                .toList();
    }

    static boolean isJournal(String path) {
        return JOURNALS.stream().anyMatch(path::endsWith);
    }
}
