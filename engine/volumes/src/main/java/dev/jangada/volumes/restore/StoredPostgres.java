package dev.jangada.volumes.restore;

import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.StoredTree;
import dev.jangada.repository.format.NodeType;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.PostgresIdentity;
import dev.jangada.volumes.store.TopDirectories;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.wal.ControlFile;
import dev.jangada.volumes.wal.WalBatch;
import dev.jangada.volumes.wal.WalDirectory;
import dev.jangada.volumes.wal.WalEnd;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A PostgreSQL server in volume backups.
 *
 * @param data the backup with its data directory
 * @param dataDirectory empty for the root of the volume, otherwise with a slash in front
 * @param log the backup with {@code pg_wal}, which can be the same
 */
public record StoredPostgres(
        VolumeStore store,
        VolumeBackup data,
        String dataDirectory,
        ControlFile control,
        VolumeBackup log,
        String logDirectory) {

    private static final Pattern SEGMENT_NAME = Pattern.compile("[0-9A-F]{24}");

    /** Whether a backup may have such a server, or its log. */
    public static boolean mayBeIn(VolumeBackup backup) {
        return backup.hasFiles() && backup.summary().database().equals(Optional.of(DatabaseKind.POSTGRESQL.title()));
    }

    /** As {@link PostgresIdentity#dataDirectory}. */
    public static Optional<String> dataDirectory(VolumeStore store, VolumeBackup backup) {
        return PostgresIdentity.dataDirectory(store.content(backup).files());
    }

    /**
     * The server in a backup, if its version is known and its log is from the same run.
     *
     * @param namespace the backups that are restored with it
     * @throws Problem if they cannot be read
     */
    public static Optional<StoredPostgres> in(VolumeStore store, VolumeBackup data, List<VolumeBackup> namespace) {
        StoredTree files = store.content(data).files();
        String directory = dataDirectory(store, data).orElse(null);
        ControlFile control =
                directory == null ? null : control(files, directory).orElse(null);
        if (directory == null || control == null) {
            return Optional.empty();
        }
        if (files.find(directory + "/pg_wal/archive_status").isPresent()) {
            return Optional.of(new StoredPostgres(store, data, directory, control, data, directory + "/pg_wal"));
        }
        List<VolumeName> rest = UnfitCopies.restOfServers(store, namespace).getOrDefault(data.name(), List.of());
        return Stream.concat(namespace.stream().filter(other -> rest.contains(other.name())), Stream.of(data))
                .filter(other -> other.origin().equals(data.origin()))
                .flatMap(other -> TopDirectories.withEntry(store.content(other).files(), "/archive_status", _ -> true)
                        .map(log -> new StoredPostgres(store, data, directory, control, other, log))
                        .stream())
                .findFirst();
    }

    /** Empty if its version is unknown. */
    static Optional<ControlFile> control(StoredTree files, String dataDirectory) {
        return ControlFile.parse(read(files, dataDirectory + "/" + ControlFile.PATH, 0, WalDirectory.PAGE_BYTES));
    }

    static byte[] read(StoredTree files, String path, long offset, int length) {
        try (InputStream in = files.read(path)) {
            in.skipNBytes(Math.min(offset, files.get(path).size()));
            return in.readNBytes(length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The file of the highest timeline that has an LSN. */
    static Optional<String> segment(StoredTree files, String directory, long position, int segmentBytes) {
        String ending = WalDirectory.segmentName(position, segmentBytes);
        var found = new TreeSet<String>();
        files.list(directory, node -> {
            if (node.type() == NodeType.FILE
                    && node.name().endsWith(ending)
                    && SEGMENT_NAME.matcher(node.name()).matches()) {
                found.add(directory + "/" + node.name());
            }
        });
        return found.reversed().stream().findFirst();
    }

    /** Whether a server could have written this state. Only then does a later log continue it. */
    public boolean isConsistent() {
        return Stream.of(data, log).noneMatch(backup -> backup.summary().consistency() == Consistency.LIVE);
    }

    /** Such a copy needs its control file as it is, and so stays a standby. */
    boolean isStandbyInBackupMode() {
        return control.isStandby()
                && store.content(data)
                        .files()
                        .find(dataDirectory + "/backup_label")
                        .isPresent();
    }

    /**
     * Where its own log ends. Reads that from its last checkpoint on.
     *
     * @throws Problem if it cannot be read
     */
    public WalEnd end() {
        StoredTree files = store.content(log).files();
        return WalBatch.endOf(
                new WalDirectory() {
                    @Override
                    public int segmentBytes() {
                        return control.segmentBytes();
                    }

                    @Override
                    public byte[] read(long position, int pages) {
                        return segment(files, logDirectory, position, segmentBytes())
                                .map(path ->
                                        StoredPostgres.read(files, path, position % segmentBytes(), pages * PAGE_BYTES))
                                .orElse(new byte[0]);
                    }
                },
                control.checkpoint());
    }
}
