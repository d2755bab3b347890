package dev.jangada.filetree;

import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files without which a database is not whole. Server logs, sockets and temporary files are not among them. */
public final class DatabaseParts {

    private static final Pattern SQLITE_JOURNAL = Pattern.compile("(.+)-(wal|journal|shm)", Pattern.DOTALL);

    private static final int SQLITE_MIN_PAGE_BYTES = 512;
    private static final int MAX_KNOWN_SIGNS = 10_000;

    private static final List<Layout> LAYOUTS = List.of(
            new Layout(
                    DatabaseKind.POSTGRESQL,
                    "PG_VERSION|global|archive_status",
                    "pg_(wal|xlog)|(pg_(wal|xlog)/)?([0-9A-F]{24}|[0-9A-F]{8}[.]history)",
                    "PG_VERSION|backup_label|pg_(dynshmem|logical|notify|replslot|serial|snapshots|stat|subtrans)"
                            + "|(?!.*(pgsql_tmp|pg_internal))(base|global|pg_(xact|clog|multixact|commit_ts|twophase|tblspc))(/.*)?"),
            new Layout(
                    DatabaseKind.MYSQL,
                    "ibdata1|mysql.ibd|ib_logfile0|aria_log_control",
                    "ib_logfile[0-9]+|#innodb_redo(/.*)?|aria_log[.][0-9]+|undo_?[0-9]{3}|#ib_.*[.]dblwr",
                    // Every other directory in it is a schema.
                    "aria_log_control|(?!(ibtmp1|ib_buffer_pool|logs?|te?mp|cache|backups?|core|.*_info)$)\\w+"
                            + "|([^/]+/)?[^/]+[.](ibd|ibu|frm|MY[DI]|MA[DI])"),
            new Layout(
                    DatabaseKind.MONGODB,
                    "WiredTiger|storage.bson",
                    "journal|journal/WiredTigerLog[.][0-9]+",
                    "WiredTiger([.]turtle)?|collection|index|.*[.]wt"),
            new Layout(
                    DatabaseKind.REDIS,
                    "dump.rdb|appendonly.aof.manifest",
                    "appendonlydir(/.*)?|appendonly[.]aof.*",
                    ""),
            new Layout(
                    DatabaseKind.ELASTICSEARCH,
                    "node.lock",
                    "indices/[^/]+/[0-9]+/translog(/.*)?",
                    "(?!.*[.](tmp|lock)$)(indices|_state)(/.*)?"),
            new Layout(
                    DatabaseKind.CLICKHOUSE, "format_schemas", "", "(?!.*/(tmp_|detached))(store|data|metadata)(/.*)?"),
            new Layout(DatabaseKind.SQL_SERVER, "master.mdf", "(?!templog)[^/]+[.]ldf", "(?!tempdb)[^/]+[.][mn]df"),
            new Layout(
                    DatabaseKind.ROCKSDB, "CURRENT", "[0-9]{6,}[.]log", "MANIFEST-[0-9]+|[0-9]{6,}[.](sst|ldb|blob)"),
            new Layout(DatabaseKind.ETCD, "snap/db", "wal|wal/[^/]+[.]wal", "snap/[^/]+[.]snap"),
            new Layout(
                    DatabaseKind.PROMETHEUS,
                    "queries.active",
                    "(wal|wbl|chunks_head)(/.*)?",
                    "[0-9A-Z]{26}/(chunks(/.*)?|index|meta[.]json)"),
            new Layout(
                    DatabaseKind.RABBITMQ,
                    "cluster_nodes.config",
                    "LATEST[.]LOG|(quorum|coordination)/[^/]+/[^/]+[.]wal",
                    "(msg_stores|quorum|coordination|stream)(/.*)?|[^/]+[.](DAT|DCD|DCL)"));

    /**
     * The data directory of a product. All paths are relative to it.
     *
     * @param signs one of these shows that a directory is one
     * @param journals what the server replays when it starts
     */
    private record Layout(DatabaseKind kind, List<String> signs, Pattern journals, Pattern data) {

        Layout(DatabaseKind kind, String signs, String journals, String data) {
            this(kind, List.of(signs.split("[|]")), Pattern.compile(journals), Pattern.compile(data));
        }
    }

    /** What a path is if another one, the sign, exists. */
    private record Role(DatabaseKind kind, TreePath sign, boolean isJournal) {}

    private DatabaseParts() {}

    /**
     * For each kind of database in a directory, one of its files that is excluded.
     *
     * @param listing opens the entries, in any order
     */
    public static List<DatabaseFile> excluded(Supplier<Entries> listing) {
        var bySign = new HashMap<TreePath, DatabaseFile>();
        listing.get().forEach(entry -> {
            // SQLite builds that index of its journal again.
            if (entry.state() == Entry.State.EXCLUDED && !entry.path().key().endsWith("-shm")) {
                roles(entry.path())
                        .forEach(role -> bySign.putIfAbsent(
                                role.sign,
                                new DatabaseFile(role.kind, entry.path().toString(), true)));
            }
        });
        Map<DatabaseKind, DatabaseFile> found = new EnumMap<>(DatabaseKind.class);
        if (!bySign.isEmpty()) {
            listing.get().forEach(entry -> {
                DatabaseFile part = bySign.get(entry.path());
                if (part != null
                        && entry.state() != Entry.State.EXCLUDED
                        && (part.kind() != DatabaseKind.SQLITE || entry.isFile())) {
                    found.putIfAbsent(part.kind(), part);
                }
            });
        }
        return List.copyOf(found.values());
    }

    /** Whether a path, which a backup need not have, is a journal of one of its databases. A newer one would corrupt that database. */
    public static boolean isJournal(StoredTree tree, TreePath path) {
        return roles(path).stream().filter(Role::isJournal).anyMatch(role -> hasSign(tree, role));
    }

    /** The database of which a path of a backup is only a part. SQLite does not count, because its journals are restored with it. */
    public static Optional<DatabaseKind> serverOf(StoredTree tree, TreePath path) {
        return roles(path).stream()
                .filter(role -> role.kind != DatabaseKind.SQLITE && hasSign(tree, role))
                .map(Role::kind)
                .findFirst();
    }

    /** Whether a path of a backup is an SQLite database. */
    public static boolean isSqlite(StoredTree tree, String path) {
        if (tree.find(path).filter(node -> node.type() == NodeType.FILE).isEmpty()) {
            return false;
        }
        return new String(tree.head(path, DatabaseKind.SQLITE_HEADER.length()), StandardCharsets.ISO_8859_1)
                .equals(DatabaseKind.SQLITE_HEADER);
    }

    /** Returns what tells to which database of some backups, which share a repository, one of their entries belongs. For one thread. */
    public static BiFunction<TreePath, Node, Optional<DatabaseKind>> recognizer(List<StoredTree> trees) {
        var known = new HashMap<Role, Boolean>();
        Predicate<Role> isPresent = role -> trees.reversed().stream().anyMatch(tree -> hasSign(tree, role));
        return (path, node) -> {
            if (known.size() > MAX_KNOWN_SIGNS) {
                known.clear();
            }
            return DatabaseKind.ofName(path.nodeName(), node.type() == NodeType.DIRECTORY)
                    .or(() -> roles(path).stream()
                            .filter(role -> known.computeIfAbsent(role, isPresent::test))
                            .map(Role::kind)
                            .findFirst())
                    .or(() -> Optional.of(DatabaseKind.SQLITE)
                            .filter(_ -> node.size() > 0
                                    && node.size() % SQLITE_MIN_PAGE_BYTES == 0
                                    && isSqlite(new StoredTree(trees.getLast().repository(), node), "")));
        };
    }

    private static boolean hasSign(StoredTree tree, Role role) {
        return role.kind == DatabaseKind.SQLITE
                ? isSqlite(tree, role.sign.text())
                : tree.find(role.sign.text()).isPresent();
    }

    private static List<Role> roles(TreePath path) {
        String text = path.key().replace('\0', '/');
        var roles = new ArrayList<Role>();
        Matcher sqlite = SQLITE_JOURNAL.matcher(text);
        if (sqlite.matches()) {
            roles.add(new Role(DatabaseKind.SQLITE, TreePath.ofLatin1(sqlite.group(1)), true));
        }
        int start = 0;
        do {
            String directory = text.substring(0, start);
            String below = text.substring(start);
            for (Layout layout : LAYOUTS) {
                boolean isJournal = layout.journals.matcher(below).matches();
                if (isJournal || layout.data.matcher(below).matches()) {
                    layout.signs.forEach(
                            sign -> roles.add(new Role(layout.kind, TreePath.ofLatin1(directory + sign), isJournal)));
                }
            }
            start = text.indexOf('/', start) + 1;
        } while (start > 0);
        return roles;
    }
}
