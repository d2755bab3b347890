package dev.jangada.filetree;

/**
 * A file or directory by which a database is recognized.
 *
 * @param path relative to the captured directory, and without control characters
 * @param isExcluded whether the capture lacks it, although its database needs it
 */
public record DatabaseFile(DatabaseKind kind, String path, boolean isExcluded) {

    /** One that the capture has. */
    public DatabaseFile(DatabaseKind kind, String path) {
        this(kind, path, false);
    }

    /** The path of an SQLite database without the suffix of its journal; for other kinds, their directory with a final slash. */
    public String prefix() {
        return kind == DatabaseKind.SQLITE
                ? path.replaceFirst("-(wal|journal)$", "")
                : path.substring(0, path.lastIndexOf('/') + 1);
    }
}
