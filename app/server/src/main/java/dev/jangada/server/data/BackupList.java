package dev.jangada.server.data;

import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.ClusterChange;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.verify.VanishedSnapshots;
import dev.jangada.operations.repository.contents.BackupListing;
import dev.jangada.operations.repository.contents.BackupState;
import dev.jangada.operations.repository.contents.BrowseRepository;
import dev.jangada.operations.repository.contents.KeptBackups;
import java.util.List;
import java.util.Optional;

/**
 * The backups of a cluster, and what was done with them.
 *
 * @param location the repository
 * @param backups the newest first
 * @param evidence what was done with backups, also with those that were removed since, the oldest first
 * @param damaged how many snapshot documents cannot be read, each of which may be a backup
 * @param vanished what is gone although Jangada has not removed it
 * @param clusterChange present if the newest backups were taken from another cluster than older ones, and that is unconfirmed
 * @param holds the last good copies that retention keeps
 */
public record BackupList(
        String location,
        List<ListedBackup> backups,
        List<EvidenceEntry> evidence,
        int damaged,
        VanishedSnapshots vanished,
        Optional<ClusterChange> clusterChange,
        List<Hold> holds) {

    public BackupList {
        backups = List.copyOf(backups);
        evidence = List.copyOf(evidence);
        holds = List.copyOf(holds);
    }

    /** Reads the list. */
    static BackupList of(BrowseRepository stored, String cluster, BackupSizes sizes) {
        BackupListing listing = stored.list(Optional.of(cluster));
        List<Backup> found = listing.backups();
        EvidenceIndex index = listing.evidence();
        DrillHistory drills = DrillHistory.of(index);
        BackupSizes.Known known = sizes.of(stored, found.reversed());
        Optional<KeptBackups> kept = stored.kept(listing, KeptBackups.Depth.LISTED);
        List<ListedBackup> listed = found.reversed().stream()
                .map(backup -> new ListedBackup(
                        backup,
                        listing.condition(backup),
                        index.restore(backup),
                        known.bytes(backup),
                        known.selection(backup),
                        listing.time().isMisdated(backup.id(), backup.time()),
                        listing.pin(backup),
                        kept.map(all -> all.reasons(backup)).orElse(List.of()),
                        drills.failureOf(backup)))
                .toList();
        return new BackupList(
                stored.repository().location(),
                listed,
                index.entries(),
                listing.damaged().size(),
                listing.vanished(),
                listing.clusterChange(),
                listing.holds(cluster));
    }

    /** The newest backup, complete or not; one with a wrong date does not count. */
    public Optional<ListedBackup> newest() {
        return backups.stream().filter(backup -> !backup.isMisdated()).findFirst();
    }

    /** Whether a backup is known to lack something. */
    public boolean isPartial(Backup backup) {
        return backups.stream()
                .anyMatch(listed -> listed.backup().id().equals(backup.id()) && listed.state() == BackupState.PARTIAL);
    }

    /** The restores that have succeeded. */
    public List<EvidenceEntry> restores() {
        return evidence.stream()
                .filter(entry -> entry.kind() == Evidence.Kind.RESTORE && entry.good())
                .toList();
    }

    /** The backup that {@code latest} means on the command line; one of some objects only gives way to one of all. */
    public Optional<Backup> latest() {
        return Backup.latest(backups.stream()
                .filter(backup -> !backup.isMisdated())
                .map(ListedBackup::backup)
                .toList());
    }
}
