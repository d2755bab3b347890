package dev.jangada.volumes.drill;

import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.StoredTree;
import dev.jangada.hosts.CommandResult;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import dev.jangada.volumes.database.CheckedServer;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeStore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A database in the files of a volume backup. A drill must find the same one running.
 *
 * @param path in the PVC: the data directory, or the file of SQLite
 * @param identity the system identifier of PostgreSQL; empty for other kinds
 * @param user the owner of its files
 * @param wasInUse false if nothing shows that the backed-up Pod has started a server on it
 */
record StoredDatabase(
        DatabaseKind kind, String claim, String path, String identity, long user, long group, boolean wasInUse) {

    /** A file server has its own clock. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

    /** The search goes level by level, and databases are near the top. */
    private static final int MAX_DIRECTORIES = 2000;

    private static final int MAX_SQLITE_HEADERS = 200;
    private static final int MAX_SQLITE_DATABASES = 20;
    private static final int SQLITE_MIN_PAGE_BYTES = 512;
    private static final Pattern SQLITE_NAME = Pattern.compile("(?s).+\\.(db|sqlite3?)");
    private static final Pattern STORED_FILES =
            Pattern.compile("(?i)/(uploads?|downloads?|attachments?|backups?|files(_\\w+)?)/");

    private static StoredDatabase of(
            DatabaseKind kind, String claim, String path, String identity, Node file, boolean wasInUse) {
        return new StoredDatabase(
                kind,
                claim,
                path,
                identity,
                Integer.toUnsignedLong(file.attributes().uid()),
                Integer.toUnsignedLong(file.attributes().gid()),
                wasInUse);
    }

    /** The name of the product, and for SQLite of the file. */
    String title() {
        return kind == DatabaseKind.SQLITE
                ? kind.title() + " " + CommandResult.printable(path.substring(1))
                : kind.title();
    }

    /** Whether both have the same identity, as a server and its base backup do. */
    boolean isCopyOf(StoredDatabase other) {
        return !identity.isEmpty() && identity.equals(other.identity);
    }

    /** The databases that a drill can check in the volumes of a workload. */
    static List<StoredDatabase> find(StoredWorkload workload, VolumeStore store) {
        var found = new ArrayList<StoredDatabase>();
        workload.files()
                .forEach((claim, backup) ->
                        found.addAll(find(workload, claim, store.content(backup).files(), backup)));
        return found;
    }

    private static List<StoredDatabase> find(
            StoredWorkload workload, String claim, StoredTree files, VolumeBackup backup) {
        var found = new ArrayList<StoredDatabase>();
        var candidates = new ArrayList<String>();
        var directories = new ArrayDeque<>(List.of(""));
        for (int read = 0; read < MAX_DIRECTORIES && !directories.isEmpty(); read++) {
            String directory = directories.remove();
            Optional<StoredDatabase> server = serverIn(workload, claim, files, directory);
            if (server.isPresent()) {
                found.add(server.get());
                continue;
            }
            files.list(directory, node -> {
                String path = directory + "/" + node.name();
                if (node.type() == NodeType.DIRECTORY && directories.size() < MAX_DIRECTORIES) {
                    directories.add(path);
                } else if (candidates.size() < MAX_SQLITE_HEADERS && mayBeSqlite(node, backup) && !isOnlyStored(path)) {
                    candidates.add(path);
                }
            });
        }
        byte[] header = DatabaseKind.SQLITE_HEADER.getBytes(StandardCharsets.US_ASCII);
        candidates.stream()
                .filter(path -> {
                    byte[] first = files.head(path, header.length);
                    // Other products use these names too, but no format begins with zeros only.
                    return Arrays.equals(first, header)
                            || (SQLITE_NAME.matcher(path).matches() && Arrays.equals(first, new byte[header.length]));
                })
                .limit(MAX_SQLITE_DATABASES)
                .forEach(path -> found.add(of(DatabaseKind.SQLITE, claim, path, "", files.get(path), true)));
        return found;
    }

    /** Whether the application probably never opens a file. A broken upload says nothing against the backup. */
    static boolean isOnlyStored(String path) {
        return STORED_FILES.matcher(path).find();
    }

    private static boolean mayBeSqlite(Node node, VolumeBackup backup) {
        return node.type() == NodeType.FILE
                && node.size() > 0
                && (SQLITE_NAME.matcher(node.name()).matches()
                        || (node.size() % SQLITE_MIN_PAGE_BYTES == 0
                                && backup.summary().database().equals(Optional.of(DatabaseKind.SQLITE.title()))));
    }

    private static Optional<StoredDatabase> serverIn(
            StoredWorkload workload, String claim, StoredTree files, String directory) {
        Function<String, Optional<Node>> entry = name -> files.find(directory + "/" + name);
        // Applications keep exports of Redis and etcd in their own volumes.
        for (CheckedServer server : CheckedServer.all()
                .filter(each -> each.hasOwnMethod() || workload.images().anyMatch(each::equals))
                .toList()) {
            Optional<Node> file = server.dataFile(name -> entry.apply(name).isPresent())
                    .flatMap(entry)
                    .filter(node -> node.type() == NodeType.FILE);
            if (file.isPresent()) {
                Instant begun = workload.startTime().minus(CLOCK_TOLERANCE);
                boolean wasInUse = server.filesOfRunningServer().isEmpty()
                        || server.filesOfRunningServer().stream()
                                .flatMap(name -> entry.apply(name).stream())
                                .anyMatch(node -> node.size() > 0
                                        && node.attributes().modified().isAfter(begun));
                return Optional.of(
                        of(server.kind(), claim, directory, server.identity(files, directory), file.get(), wasInUse));
            }
        }
        return Optional.empty();
    }
}
