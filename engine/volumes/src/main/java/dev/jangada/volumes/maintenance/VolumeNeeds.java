package dev.jangada.volumes.maintenance;

import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeRuns;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * The volume data that a restore uses.
 *
 * @param volumes the volume backups that exist, oldest first
 * @param runs the records that describe them and say what is not covered, oldest first
 */
public record VolumeNeeds(List<VolumeBackup> volumes, List<VolumeRuns.Entry> runs) {
    /** Nothing is needed. */
    public static final VolumeNeeds NONE = new VolumeNeeds(List.of(), List.of());

    public VolumeNeeds {
        volumes = volumes.stream()
                .distinct()
                .sorted(Comparator.comparing(VolumeBackup::time))
                .toList();
        runs = runs.stream()
                .distinct()
                .sorted(Comparator.comparing(VolumeRuns.Entry::time))
                .toList();
    }

    /** What several restores use together. */
    public static VolumeNeeds of(Collection<VolumeNeeds> all) {
        return new VolumeNeeds(
                all.stream().flatMap(needs -> needs.volumes().stream()).toList(),
                all.stream().flatMap(needs -> needs.runs().stream()).toList());
    }
}
