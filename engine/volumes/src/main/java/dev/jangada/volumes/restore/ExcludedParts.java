package dev.jangada.volumes.restore;

import dev.jangada.filetree.DatabaseParts;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.NodeType;
import dev.jangada.volumes.database.LiveCopies;
import dev.jangada.volumes.plan.PathExclusions;
import dev.jangada.volumes.store.TopDirectories;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeRecord;
import dev.jangada.volumes.store.VolumeStore;
import java.util.List;
import java.util.stream.Stream;

/**
 * Recognizes backups whose exclusions have taken a part of their database, which releases up to 1.2.0 did not mark as unprotected. A backup
 * records only the patterns, and not what they have matched.
 */
final class ExcludedParts {

    /** One example of each sort of file that a data directory always has. */
    private static final List<String> USUAL_FILES = List.of(
            // PostgreSQL
            "PG_VERSION",
            "base/1/1259",
            "global/pg_control",
            "pg_xact/0000",
            "pg_multixact/offsets/0000",
            "pg_logical",
            "pg_notify",
            "pg_replslot",
            "pg_serial",
            "pg_snapshots",
            "pg_stat",
            "pg_subtrans",
            "pg_tblspc",
            "pg_twophase",
            "pg_wal/000000010000000000000001",
            // MySQL and MariaDB
            "ibdata1",
            "mysql.ibd",
            "mysql/db.frm",
            "undo_001",
            "undo001",
            "ib_logfile0",
            "#innodb_redo/#ib_redo1",
            // MongoDB
            "WiredTiger.turtle",
            "collection-0-1.wt",
            "index-1-1.wt",
            "journal/WiredTigerLog.0000000001",
            // Elasticsearch, ClickHouse, SQL Server, RocksDB, etcd, Prometheus and RabbitMQ
            "indices/a/0/index/segments_1",
            "indices/a/0/translog/translog-1.tlog",
            "metadata/default.sql",
            "store/a",
            "model.mdf",
            "mastlog.ldf",
            "000001.log",
            "000001.sst",
            "wal/0000000000000000-0000000000000000.wal",
            "chunks_head/000001",
            "msg_stores/vhosts");

    private final StoredTree files;
    private final ExcludedPaths excluded;
    private final String database;

    /** Paths that the patterns of the PVC itself match. Unlike those of the settings, they were written for files that it has. */
    private final List<String> annotated;

    private ExcludedParts(StoredTree files, VolumeRecord record) {
        this.files = files;
        this.excluded = record.excluded();
        this.database = record.summary().database().orElseThrow();
        this.annotated = record.claim().stream()
                .flatMap(claim -> PathExclusions.of(ExcludedPaths.NONE, claim.tree()).patterns().stream())
                .map(pattern -> pattern.replace("**/", "").replace('*', '0'))
                .toList();
    }

    /** A backup with excluded paths has a warning, which spares the others a read. */
    static boolean areMissingIn(VolumeStore store, VolumeBackup backup) {
        if (backup.summary().database().isEmpty()
                || !backup.hasFiles()
                || backup.warnings() == 0
                || backup.summary().isUnprotected()) {
            return false;
        }
        try {
            VolumeRecord record = store.record(backup);
            return !record.excluded().isEmpty()
                    && record.claim()
                            .filter(claim -> LiveCopies.areAccepted(claim, List.of()))
                            .isEmpty()
                    && new ExcludedParts(store.content(backup).files(), record).areMissing();
        } catch (Problem reportedByTheRestore) {
            return false;
        }
    }

    private boolean areMissing() {
        return areMissingBelow("")
                || TopDirectories.find(
                                files,
                                (path, type) -> type == NodeType.DIRECTORY && areMissingBelow(path.substring(1) + "/"))
                        .isPresent();
    }

    private boolean areMissingBelow(String directory) {
        return Stream.concat(USUAL_FILES.stream(), annotated.stream())
                .map(file -> TreePath.of(directory + file))
                .filter(excluded::covers)
                .flatMap(path -> DatabaseParts.serverOf(files, path).stream())
                .anyMatch(kind -> kind.title().equals(database));
    }
}
