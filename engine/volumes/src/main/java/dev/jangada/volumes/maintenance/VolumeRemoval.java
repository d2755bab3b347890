package dev.jangada.volumes.maintenance;

import dev.jangada.backup.retention.KeepList;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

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

    /** For each volume that keeps backups, how many of them each reason keeps. Of several backups, each has only its main reasons. */
    public SortedMap<VolumeName, KeptVolume> keptByVolume() {
        var byVolume = new TreeMap<VolumeName, KeptVolume>();
        kept.stream().collect(Collectors.groupingBy(VolumeBackup::name)).forEach((name, own) -> {
            var counts = new LinkedHashMap<KeepReason, Integer>();
            for (VolumeBackup volume : own.reversed()) {
                List<KeepReason> all = reasons(volume);
                all.stream()
                        .filter(reason -> own.size() == 1 || reason.equals(all.getFirst()) || reason.isProtection())
                        .forEach(reason -> counts.merge(reason, 1, Integer::sum));
            }
            byVolume.put(name, new KeptVolume(own.size(), counts));
        });
        return byVolume;
    }

    /**
     * The backups of one volume that stay.
     *
     * @param counts how many of them each reason keeps
     */
    public record KeptVolume(int backups, Map<KeepReason, Integer> counts) {
        /** The reasons in one line, with their counts unless there is only one backup. */
        public String reasonsIn(Locale locale) {
            return counts.entrySet().stream()
                    .map(count -> count.getKey().in(locale) + (backups == 1 ? "" : " (" + count.getValue() + ")"))
                    .collect(Collectors.joining("; "));
        }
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
