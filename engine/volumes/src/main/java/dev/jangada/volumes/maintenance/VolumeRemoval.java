package dev.jangada.volumes.maintenance;

import dev.jangada.backup.retention.KeepList;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import java.util.List;
import java.util.Set;

/**
 * A plan to remove volume backups. Changes nothing by itself.
 *
 * @param removedRuns the records of runs that describe nothing that is kept
 * @param shortenedRuns the records that stay, and must no longer name what is removed
 * @param reasons why volume backups stay; in a removal by ID, only the reasons that prevent it
 */
public record VolumeRemoval(
        List<VolumeBackup> kept,
        List<VolumeBackup> removed,
        List<VolumeRuns.Entry> removedRuns,
        List<ShortenedRun> shortenedRuns,
        KeepList reasons) {
    public VolumeRemoval {
        kept = List.copyOf(kept);
        removed = List.copyOf(removed);
        removedRuns = List.copyOf(removedRuns);
        shortenedRuns = List.copyOf(shortenedRuns);
    }

    /** The plans of several clusters as one. */
    public static VolumeRemoval of(List<VolumeRemoval> plans) {
        return new VolumeRemoval(
                plans.stream().flatMap(plan -> plan.kept.stream()).toList(),
                plans.stream().flatMap(plan -> plan.removed.stream()).toList(),
                plans.stream().flatMap(plan -> plan.removedRuns.stream()).toList(),
                plans.stream().flatMap(plan -> plan.shortenedRuns.stream()).toList(),
                new KeepList(plans.stream()
                        .flatMap(plan -> plan.reasons.entries().stream())
                        .toList()));
    }

    /** Why a volume backup stays. */
    public List<KeepReason> reasons(VolumeBackup volume) {
        return reasons.reasons(volume.id().toString());
    }

    /** Whether nothing is removed. */
    public boolean isEmpty() {
        return removed.isEmpty() && removedRuns.isEmpty();
    }

    /**
     * A record that is replaced, because what it names would count as {@link MissingVolumes}.
     *
     * @param id the record as it is stored
     * @param without the volumes that the new record omits
     */
    public record ShortenedRun(Id id, VolumeRun run, Set<VolumeName> without) {}
}
