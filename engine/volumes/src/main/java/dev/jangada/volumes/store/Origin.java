package dev.jangada.volumes.store;

import dev.jangada.backup.format.Backup;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why a volume backup is made, and by which program.
 *
 * @param cluster the name under which the cluster's backups are stored
 * @param backup the {@link Backup#original() original ID} of the backup that it belongs to
 * @param backupTime the time of that backup, which stays known after it is removed; 1.0.0 did not store it
 * @param undoOf the ID of the restore that is about to overwrite the volume. Such a copy is only found by that ID
 * @param tool the program with its version
 */
public record Origin(
        String cluster, Optional<Id> backup, Optional<Instant> backupTime, Optional<String> undoOf, String tool) {

    /** An origin without the time of its backup. */
    public Origin(String cluster, Optional<Id> backup, Optional<String> undoOf, String tool) {
        this(cluster, backup, Optional.empty(), undoOf, tool);
    }

    /** Reads it from the tags of a snapshot. */
    static Origin of(Snapshot snapshot) {
        var tags = new Tags(snapshot.tags());
        return new Origin(
                snapshot.host(),
                tags.find("backup").map(Id::parse),
                tags.find("backup-time").map(Instant::parse),
                tags.find("undo"),
                snapshot.program());
    }

    /** The tags that store it. */
    List<String> tags() {
        return Stream.of(
                        backup.map(id -> Tags.tag("backup", id)),
                        backupTime.map(time -> Tags.tag("backup-time", time)),
                        undoOf.map(id -> Tags.tag("undo", id)))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Data that is read after a backup of etcd and the objects. */
    public static Origin of(Backup backup, String tool) {
        return new Origin(
                backup.cluster(), Optional.of(backup.original()), Optional.of(backup.time()), Optional.empty(), tool);
    }

    /** A copy of the data that a restore is about to overwrite. */
    public static Origin undo(String cluster, String restoreId, String tool) {
        return new Origin(cluster, Optional.empty(), Optional.of(restoreId), tool);
    }

    /** Whether it belongs to a backup, or to a copy of that backup in another repository. */
    public boolean belongsTo(Backup other) {
        return backup.equals(Optional.of(other.original()));
    }

    /** Whether it belongs to a backup or to an earlier one. */
    public boolean isNotAfter(Backup other) {
        return belongsTo(other)
                || backupTime.filter(time -> !time.isAfter(other.time())).isPresent();
    }
}
