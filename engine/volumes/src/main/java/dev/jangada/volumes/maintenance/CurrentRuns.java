package dev.jangada.volumes.maintenance;

import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Reads the records that say how the volumes stand: the newest run of all PVCs, the runs after it, and the newest run of each interval.
 * That can be an earlier one, because a run of all PVCs leaves the frequent volumes out, and stores its record hours after it began.
 */
public final class CurrentRuns {

    private final Function<VolumeRuns.Entry, Optional<VolumeRun>> reader;
    private final NavigableMap<VolumeName, VolumeRun.Interval> intervals = new TreeMap<>();

    /** The reader returns nothing for a record that is to be skipped. */
    public CurrentRuns(Function<VolumeRuns.Entry, Optional<VolumeRun>> reader) {
        this.reader = reader;
    }

    /**
     * What each of those runs still says, in the order of writing.
     *
     * @param entries all runs in that order
     */
    public Map<VolumeRuns.Entry, VolumeRun> read(List<VolumeRuns.Entry> entries) {
        int full = Math.max(
                0, entries.stream().map(VolumeRuns.Entry::isFull).toList().lastIndexOf(true));
        var newestOfInterval = new HashMap<String, VolumeRuns.Entry>();
        entries.forEach(entry -> entry.application().ifPresent(key -> newestOfInterval.put(key, entry)));
        var later = new LinkedHashMap<VolumeRuns.Entry, VolumeRun>();
        for (VolumeRuns.Entry entry : entries.subList(full, entries.size())) {
            if (entry.application().isEmpty() || newestOfInterval.containsValue(entry)) {
                reader.apply(entry).ifPresent(run -> later.put(entry, note(entry, run)));
            }
        }
        var runs = new LinkedHashMap<VolumeRuns.Entry, VolumeRun>();
        for (VolumeRuns.Entry entry : entries.subList(0, full)) {
            if (newestOfInterval.containsValue(entry)
                    && intervals.keySet().stream().anyMatch(name -> isAbout(entry, name))) {
                reader.apply(entry).map(run -> run.only(intervals::containsKey)).ifPresent(run -> {
                    run.intervals()
                            .forEach(interval ->
                                    intervals.merge(interval.name(), interval, CurrentRuns::withNewerBackup));
                    runs.put(entry, run);
                });
            }
        }
        runs.putAll(later);
        return runs;
    }

    private VolumeRun note(VolumeRuns.Entry entry, VolumeRun run) {
        if (run.failure().isEmpty()) {
            var before = new HashMap<>(intervals);
            intervals.keySet().removeIf(name -> isAbout(entry, name));
            run.intervals()
                    .forEach(interval -> intervals.put(
                            interval.name(),
                            withNewerBackup(interval, before.getOrDefault(interval.name(), interval))));
        }
        return run;
    }

    private static boolean isAbout(VolumeRuns.Entry entry, VolumeName name) {
        return entry.application()
                .filter(key -> key.startsWith(name.namespace() + "/"))
                .isPresent();
    }

    private static VolumeRun.Interval withNewerBackup(VolumeRun.Interval current, VolumeRun.Interval other) {
        return other.newest().orElse(Instant.MIN).isAfter(current.newest().orElse(Instant.MIN))
                ? new VolumeRun.Interval(current.name(), current.every(), other.newest(), other.took())
                : current;
    }

    /** The volumes that have an interval, after {@link #read}. */
    Collection<VolumeRun.Interval> intervals() {
        return intervals.values();
    }
}
