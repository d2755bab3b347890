package dev.jangada.operations.repository;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.operations.Cluster;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Replaces the damaged records of volume runs. One that describes a kept volume backup never expires, and would stop every prune. */
final class DamagedRunRecords {

    private DamagedRunRecords() {}

    /** Returns whether any was replaced. */
    static boolean replace(Cluster cluster, Repository repository) {
        if (OpenDamage.read(repository)
                        .only(LossKind.VOLUME_RUN::equals)
                        .losses()
                        .isEmpty()
                || repository.recent().checkDeletePermission().isPresent()) {
            return false;
        }
        // The user may have put the pack back since the last check.
        new CheckRepository(cluster, repository).reassess().forEach(cluster.notices()::warn);
        OpenDamage still = OpenDamage.read(repository);
        var store = new VolumeStore(repository);
        List<VolumeBackup> volumes = store.catalog(Optional.empty()).all();
        List<Backup> backups = new Backups(repository).list(Optional.empty());
        var replaced = new ArrayList<Id>();
        for (VolumeRuns.Entry run : store.runs().list(Optional.empty())) {
            if (!still.has(LossKind.VOLUME_RUN, run.id())) {
                continue;
            }
            List<VolumeBackup> own = volumes.stream()
                    .filter(volume -> volume.origin().equals(run.origin()))
                    .toList();
            // Otherwise the record is the proof that a kept backup has lost volumes.
            if (own.size() >= run.volumes() || backups.stream().noneMatch(run.origin()::belongsTo)) {
                store.runs().addSummary(run, own).ifPresent(cluster.notices()::warn);
                replaced.add(run.id());
            }
        }
        if (!replaced.isEmpty()) {
            repository.forget(replaced).ifPresent(cluster.notices()::warn);
            cluster.notices().warn(UpkeepMessage.RUN_RECORDS_REPLACED, replaced.size());
        }
        return !replaced.isEmpty();
    }
}
