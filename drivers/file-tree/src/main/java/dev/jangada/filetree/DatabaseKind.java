package dev.jangada.filetree;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The databases that are recognized by the names or the first bytes of their files. The names include those in separate log directories. */
public enum DatabaseKind {
    POSTGRESQL("PostgreSQL", "PG_VERSION|archive_status|PG_[0-9]+_[0-9]{9}"),
    MYSQL("MySQL/MariaDB", "ibdata1|ib_logfile0|#ib_redo[0-9]+|aria_log_control"),
    MONGODB("MongoDB", "WiredTiger|WiredTigerLog[.][0-9]+"),
    REDIS("Redis/Valkey", "appendonly[.]aof|appendonly[.]aof[.]manifest|dump[.]rdb"),
    ELASTICSEARCH("Elasticsearch/OpenSearch", "translog[.]ckp"),
    CLICKHOUSE("ClickHouse", "format_version[.]txt"),
    SQL_SERVER("SQL Server", "master[.]mdf"),
    ROCKSDB("RocksDB/LevelDB", "MANIFEST-[0-9]{6}"),
    ETCD("etcd", "[0-9a-f]{16}-[0-9a-f]{16}[.]wal"),
    LMDB("LMDB", "data[.]mdb"),
    PROMETHEUS("Prometheus", "queries[.]active"),
    RABBITMQ("RabbitMQ", "cluster_nodes[.]config"),
    SQLITE("SQLite", "[^/]+(-wal|[.]db-journal|[.]sqlite3?)");

    /** How every SQLite database begins, whatever its name and journal mode. */
    public static final String SQLITE_HEADER = "SQLite format 3";

    /** A regular expression for the names of all kinds, for Java and as a POSIX extended one. */
    public static final String ALL_NAMES =
            Stream.of(values()).map(kind -> kind.names).collect(Collectors.joining("|"));

    private static final Pattern ANY_NAME = Pattern.compile(ALL_NAMES);

    private final String title;
    private final String names;

    DatabaseKind(String title, String names) {
        this.title = title;
        this.names = names;
    }

    /** The name of the product. Volume backups store it, so it never changes. */
    public String title() {
        return title;
    }

    /** Whether a product is a library, which has no clients in other Pods. Many applications keep a cache in one, beside their uploads. */
    public static boolean isEmbedded(String title) {
        return Stream.of(SQLITE, ROCKSDB, LMDB).anyMatch(kind -> kind.title.equals(title));
    }

    /** Whether a product keeps merging its data into files with new names. */
    public static boolean mergesFiles(String title) {
        return Stream.of(REDIS, ELASTICSEARCH, CLICKHOUSE, ROCKSDB, PROMETHEUS, RABBITMQ)
                .anyMatch(kind -> kind.title.equals(title));
    }

    /** The kind that has a file or directory of this name. */
    public static Optional<DatabaseKind> ofName(String name, boolean isDirectory) {
        return ANY_NAME.matcher(name).matches()
                ? Stream.of(values())
                        .filter(kind -> name.matches(kind.names) && (!isDirectory || kind == POSTGRESQL))
                        .findFirst()
                : Optional.empty();
    }
}
