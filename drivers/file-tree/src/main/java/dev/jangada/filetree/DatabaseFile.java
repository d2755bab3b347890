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

    /** Whether it is the file from which PostgreSQL resets an unlogged table after a crash. */
    public boolean isOfUnloggedTable() {
        return kind == DatabaseKind.POSTGRESQL && path.matches("(.*/)?(base|PG_[0-9_]+)/[0-9]+/[0-9]+_init");
    }

    /** The path of an SQLite database without the suffix of its journal; for other kinds, their directory with a final slash. */
    public String prefix() {
        return kind == DatabaseKind.SQLITE
                ? path.replaceFirst("-(wal|journal)$", "")
                : path.substring(0, path.lastIndexOf('/') + 1);
    }
}
