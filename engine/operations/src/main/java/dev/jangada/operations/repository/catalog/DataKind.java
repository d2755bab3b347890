package dev.jangada.operations.repository.catalog;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The kinds of data in a repository. Operations that handle a whole repository switch over them without a default, so that a new kind does
 * not compile until each of them handles it.
 */
public enum DataKind {
    /** Backups of etcd, the objects and the host files. */
    BACKUPS,
    /** The recorded changes. */
    CHANGE_LOG,
    /** The results of verifications, drills and restores. */
    AUDIT_RECORDS,
    /** The records that say what each run of volume backups has stored. */
    VOLUME_RUNS,
    /** The files of PVCs and database dumps, in the nested repository. */
    VOLUME_BACKUPS,
    /** The write-ahead log of PostgreSQL, in the nested repository and in recent files. */
    WAL;

    /** What other data refers to arrives first, so that an interruption leaves nothing listed without its data. */
    public static final List<DataKind> COPY_ORDER = Stream.of(values())
            .sorted(Comparator.comparingInt(DataKind::copyRank))
            .toList();

    private int copyRank() {
        return switch (this) {
            case VOLUME_BACKUPS -> 0;
            case VOLUME_RUNS -> 1;
            case BACKUPS -> 2;
            case AUDIT_RECORDS -> 3;
            case CHANGE_LOG -> 4;
            case WAL -> 5;
        };
    }
}
