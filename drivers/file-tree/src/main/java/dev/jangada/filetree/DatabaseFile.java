package dev.jangada.filetree;

/**
 * A file or directory by which a database is recognized.
 *
 * @param path relative to the captured directory, and without control characters
 */
public record DatabaseFile(DatabaseKind kind, String path) {

    /** The path of an SQLite database without the suffix of its journal; for other kinds, their directory with a final slash. */
    public String prefix() {
        return kind == DatabaseKind.SQLITE
                ? path.replaceFirst("-(wal|journal)$", "")
                : path.substring(0, path.lastIndexOf('/') + 1);
    }
}
