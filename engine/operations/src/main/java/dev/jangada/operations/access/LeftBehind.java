package dev.jangada.operations.access;

import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.record.LocalRecord;
import dev.jangada.volumes.store.VolumeRuns;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Decides which of the backups, pins and volume runs of an earlier repository the present one lacks. */
final class LeftBehind {

    private final Instant now;

    /** With those that have vanished, which are reported already. */
    private final Map<Id, Snapshot> present;

    LeftBehind(Repository repository) {
        this.now = repository.clock().instant();
        this.present = new HashMap<>(repository.snapshots().all((_, _) -> {}));
        var absent = repository.record().recorded().stream()
                .filter(id -> !present.containsKey(id))
                .collect(Collectors.toSet());
        present.putAll(repository.record().snapshots(absent));
    }

    /**
     * Those of some snapshots that are missing, and that Jangada is not known to have removed.
     *
     * @param isCopy whether the repository also gets the audit records about backups that only its source has removed
     */
    Map<Id, Snapshot> among(Map<Id, Snapshot> former, boolean isCopy) {
        var all = new HashMap<>(former);
        all.putAll(present);
        EvidenceIndex evidence = index(all);
        List<Backup> here = backups(present);
        Set<Instant> times = here.stream().map(Backup::time).collect(Collectors.toSet());
        Set<String> mentioned = index(present).entries().stream()
                .map(entry -> entry.about().original())
                .collect(Collectors.toSet());
        var missing = new TreeMap<Id, Snapshot>();
        var kept = new HashMap<Id, Backup>();
        here.forEach(backup -> kept.put(backup.original(), backup));
        for (Backup backup : backups(former)) {
            // A rewrite with restic changes everything but the time.
            boolean isHere = kept.containsKey(backup.original())
                    || (times.contains(backup.time())
                            && here.stream()
                                    .anyMatch(other -> other.time().equals(backup.time())
                                            && other.cluster().equals(backup.cluster())));
            // An audit record is written and copied after its backup. If only that is here, another machine has removed
            // the backup.
            boolean isRemoved = !isCopy
                    && mentioned.contains(backup.original().toString())
                    && evidence.pin(backup, now).isEmpty();
            if (!isHere && !isRemoved) {
                missing.put(backup.id(), backup.snapshot());
                kept.put(backup.original(), backup);
            }
        }
        for (VolumeRuns.Entry run : VolumeRuns.list(former, Optional.empty())) {
            if (run.origin().backup().filter(kept::containsKey).isPresent() && !hasRunLike(run)) {
                missing.put(run.id(), former.get(run.id()));
            }
        }
        EvidenceIndex pinsHere = index(present);
        for (Backup backup : kept.values()) {
            Optional<EvidenceEntry> own = pinsHere.pinRecord(backup);
            evidence.pinRecord(backup)
                    .filter(last ->
                            own.isEmpty() || last.begun().isAfter(own.get().begun()))
                    .ifPresent(last -> missing.put(last.id(), former.get(last.id())));
        }
        return missing;
    }

    private boolean hasRunLike(VolumeRuns.Entry run) {
        return present.values().stream()
                .anyMatch(
                        other -> other.time().equals(run.time()) && other.tags().contains(Repository.VOLUME_RUN_TAG));
    }

    /**
     * Stands for the last scheduled backup, if that is neither here, nor is any other that was made in this repository or later.
     *
     * @param made its time, in whole seconds
     */
    Map<Id, Snapshot> lastScheduled(String cluster, Instant made) {
        if (backups(present).stream()
                .filter(backup -> backup.cluster().equals(cluster))
                .anyMatch(backup ->
                        backup.copiedFrom().isEmpty() || !backup.time().isBefore(made))) {
            return Map.of();
        }
        // As a limited backup, it has no effect on the holds of the next one.
        Snapshot unknown = LocalRecord.placeholder(cluster, made, List.of(Backup.TAG, Backup.TAG + "-part=unknown"));
        return Map.of(Id.of(unknown.bytes()), unknown);
    }

    private EvidenceIndex index(Map<Id, Snapshot> snapshots) {
        return new EvidenceIndex(EvidenceStore.list(snapshots, Optional.empty()), TrustedTime.at(now));
    }

    private static List<Backup> backups(Map<Id, Snapshot> snapshots) {
        return snapshots.entrySet().stream()
                .flatMap(entry -> Backup.of(entry.getKey(), entry.getValue()).stream())
                .toList();
    }
}
