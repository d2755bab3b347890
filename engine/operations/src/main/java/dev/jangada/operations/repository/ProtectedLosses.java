package dev.jangada.operations.repository;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.holds.Hold;
import dev.jangada.operations.retention.holds.Holds;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.record.SnapshotLosses;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeRuns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the vanished snapshots that pins and holds need. restic and release 1.0 know of neither, so they remove them like any other. */
final class ProtectedLosses {

    private final Repository repository;
    private final SnapshotLosses outer;
    private final List<VolumeBackup> volumes;

    /** With the vanished ones. */
    private final Map<Id, Snapshot> snapshots;

    /** The holds as they were before the loss, by cluster. */
    private final Map<String, List<Hold>> holds = new TreeMap<>();

    ProtectedLosses(Repository repository, SnapshotLosses outer, SnapshotLosses volumes) {
        this.repository = repository;
        this.outer = outer;
        this.volumes = VolumeBackup.vanished(volumes);
        this.snapshots = outer.vanished().isEmpty() && this.volumes.isEmpty()
                ? Map.of()
                : outer.togetherWith(repository.snapshots().all((_, _) -> {}));
        Stream.concat(outer.vanished().values().stream(), volumes.vanished().values().stream())
                .map(Snapshot::host)
                .distinct()
                .forEach(name -> holds.put(name, Holds.list(repository, snapshots, name)));
    }

    /** The IDs of the snapshots that pins and holds need, in both parts of the repository. Some of them have not vanished. */
    Set<Id> ids(Instant now) {
        var needed = new HashSet<Id>();
        var evidence = new EvidenceIndex(EvidenceStore.list(snapshots, Optional.empty()), TrustedTime.at(now));
        List<Backup> backups = snapshots.entrySet().stream()
                .flatMap(entry -> Backup.of(entry.getKey(), entry.getValue()).stream())
                .toList();
        List<VolumeRuns.Entry> runs = VolumeRuns.list(snapshots, Optional.empty());
        for (Backup backup : backups) {
            boolean isKept = evidence.pin(backup, now).isPresent()
                    || holdsOf(backup.cluster())
                            .anyMatch(hold -> !hold.isVolume() && timeOf(hold).equals(Optional.of(backup.time())));
            if (isKept) {
                needed.add(backup.id());
                runs.stream().filter(run -> run.origin().belongsTo(backup)).forEach(run -> needed.add(run.id()));
                volumes.stream()
                        .filter(volume -> volume.origin().belongsTo(backup))
                        .forEach(volume -> needed.add(volume.id()));
            }
            if (isKept || !outer.vanished().containsKey(backup.id())) {
                evidence.pinRecord(backup).ifPresent(last -> needed.add(last.id()));
            }
        }
        volumes.stream()
                .filter(volume -> holdsOf(volume.origin().cluster()).anyMatch(hold -> isHeld(volume, hold)))
                .forEach(volume -> needed.add(volume.id()));
        // The holds themselves are stored in the last backup and the last run.
        for (String name : holds.keySet()) {
            List<Hold> left = Holds.list(repository, name);
            List<Hold> ending = holdsOf(name)
                    .filter(hold -> left.stream().noneMatch(other -> isSame(hold, other)))
                    .toList();
            if (ending.stream().anyMatch(hold -> !hold.isVolume())) {
                new Backups(repository).holds(snapshots, name).lastWritten().ifPresent(last -> needed.add(last.id()));
            }
            if (ending.stream().anyMatch(Hold::isVolume)) {
                VolumeRuns.list(snapshots, Optional.of(name)).stream()
                        .max(VolumeRuns.WRITING_ORDER)
                        .ifPresent(last -> needed.add(last.id()));
            }
        }
        return needed;
    }

    /**
     * The holds that have ended or lost their copy, if what is missing now stays lost.
     *
     * @param volumeLosses what the volume data lacks now
     */
    List<AcceptLosses.LostHold> lostHolds(SnapshotLosses volumeLosses) {
        List<VolumeBackup> gone = VolumeBackup.vanished(volumeLosses);
        var lost = new ArrayList<AcceptLosses.LostHold>();
        for (String name : holds.keySet()) {
            List<Hold> left = Holds.list(repository, name);
            holdsOf(name)
                    .filter(hold -> left.stream()
                                    .noneMatch(other ->
                                            isSame(hold, other) && timeOf(hold).equals(timeOf(other)))
                            || gone.stream().anyMatch(volume -> isHeld(volume, hold)))
                    .forEach(hold -> lost.add(new AcceptLosses.LostHold(name, hold)));
        }
        return lost;
    }

    private Stream<Hold> holdsOf(String cluster) {
        return holds.getOrDefault(cluster, List.of()).stream();
    }

    private static boolean isSame(Hold one, Hold other) {
        return one.subject().equals(other.subject()) && one.reason() == other.reason();
    }

    private static Optional<Instant> timeOf(Hold hold) {
        return hold.copy().map(Hold.Copy::time);
    }

    private static boolean isHeld(VolumeBackup volume, Hold hold) {
        return hold.subject().equals(volume.name().toString())
                && timeOf(hold).equals(Optional.of(volume.summary().finished()));
    }
}
