package dev.jangada.server.data;

import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.IdPrefix;
import dev.jangada.operations.repository.contents.BackupCondition;
import dev.jangada.operations.repository.contents.BackupListing;
import dev.jangada.operations.repository.contents.BackupState;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Everything about a backup apart from its objects.
 *
 * @param listing all backups of the cluster
 * @param condition how good it is
 * @param manifest what it holds; empty if that cannot be read
 * @param unreadable why the manifest cannot be read
 * @param evidence what was done with it, the oldest first
 * @param nearestComplete for a backup that is not sound, the complete one next to it in time
 */
public record BackupDetails(
        Backup backup,
        BackupListing listing,
        BackupCondition condition,
        Optional<BackupManifest> manifest,
        Optional<Problem> unreadable,
        List<EvidenceEntry> evidence,
        Optional<Backup> nearestComplete) {

    public BackupDetails {
        evidence = List.copyOf(evidence);
    }

    public BackupState state() {
        return condition.state();
    }

    /** The size of the objects and the snapshot of etcd; 0 if the manifest cannot be read. */
    public long bytes() {
        return manifest.map(BackupSizes::bytes).orElse(0L);
    }

    /**
     * Reads a backup of a cluster; those of others are not shown.
     *
     * @param id its ID, or the beginning of it
     * @return empty if there is no such backup
     * @throws Problem if the repository cannot be read
     */
    public static Optional<BackupDetails> find(ClusterData data, String id) {
        BackupListing listing = data.listing();
        return backup(listing, id).map(backup -> of(data, listing, backup));
    }

    /** The only backup whose ID or original ID begins with a text. */
    public static Optional<Backup> backup(BackupListing listing, String id) {
        List<Backup> found = new IdPrefix(id).among(listing.backups());
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    private static BackupDetails of(ClusterData data, BackupListing listing, Backup backup) {
        BackupCondition condition = listing.inspect(backup);
        Optional<BackupManifest> manifest = Optional.empty();
        Optional<Problem> unreadable = Optional.empty();
        try {
            manifest = Optional.of(data.browse().manifest(backup));
        } catch (Problem problem) {
            unreadable = Optional.of(problem);
        }

        Optional<Backup> nearest = condition.state().isSound() && unreadable.isEmpty()
                ? Optional.empty()
                : listing.backups().stream()
                        .filter(other -> other.holds() != Backup.Holds.PART && !other.equals(backup))
                        .sorted(Comparator.comparing(other ->
                                Duration.between(other.time(), backup.time()).abs()))
                        .filter(other -> listing.condition(other).state().isSound()
                                && listing.inspect(other).state().isSound())
                        .findFirst();
        return new BackupDetails(
                backup,
                listing,
                condition,
                manifest,
                unreadable,
                listing.evidence().about(backup),
                nearest);
    }
}
