package dev.jangada.volumes.maintenance;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.NumberTag;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The volume backups and run records of one cluster, as they were listed at one time. It tells what a restore uses, by the rule of {@link
 * AsOf}, and what of that no longer exists. It never loads the index of the volume data, and reads a record only if the snapshot
 * documents leave a question open. Not thread-safe.
 */
public final class VolumeHistory {
    private final VolumeStore store;
    private final List<VolumeBackup> volumes;
    private final List<VolumeRuns.Entry> allRuns;
    private final List<VolumeRuns.Entry> runs;
    private final Map<VolumeName, List<VolumeBackup>> byName;
    private final Map<Optional<Id>, List<VolumeBackup>> byBackup;
    private final Map<Optional<Id>, List<VolumeRuns.Entry>> runsByBackup;
    private final Map<Id, Optional<VolumeRun>> records = new HashMap<>();
    private final Map<Id, Optional<Set<VolumeName>>> knownNames = new HashMap<>();
    private @Nullable List<VolumeRuns.Entry> runsWithLoss;
    private @Nullable OpenDamage damage;

    /**
     * Makes no request.
     *
     * @param runs oldest first. They must have been listed before the volume backups, because a run in progress stores its record last
     * @param volumes oldest first
     */
    public VolumeHistory(VolumeStore store, List<VolumeRuns.Entry> runs, List<VolumeBackup> volumes) {
        this.store = store;
        this.volumes = List.copyOf(volumes);
        this.allRuns = List.copyOf(runs);
        this.runs = withoutReplaced(runs);
        List<VolumeBackup> regular =
                volumes.stream().filter(volume -> !volume.isUndoCopy()).toList();
        this.byName = regular.stream().collect(Collectors.groupingBy(VolumeBackup::name));
        this.byBackup = regular.stream()
                .collect(Collectors.groupingBy(volume -> volume.origin().backup()));
        this.runsByBackup = this.runs.stream()
                .collect(Collectors.groupingBy(run -> run.origin().backup()));
    }

    /** A rewritten record can exist beside the one that it replaces, which names more volumes: in a second repository, or after a kill. */
    private static List<VolumeRuns.Entry> withoutReplaced(List<VolumeRuns.Entry> runs) {
        var current = new LinkedHashMap<RunKey, VolumeRuns.Entry>();
        runs.forEach(run -> current.merge(
                new RunKey(run.origin(), run.time()),
                run,
                (one, other) -> one.volumes() <= other.volumes() ? one : other));
        return List.copyOf(current.values());
    }

    /** All volume backups, oldest first, including undo copies. */
    public List<VolumeBackup> volumes() {
        return volumes;
    }

    /** All run records, oldest first. */
    public List<VolumeRuns.Entry> runs() {
        return allRuns;
    }

    /**
     * What a restore uses. Like {@link VolumeCatalog#find(AsOf)}, it includes the last data of PVCs that had been deleted by then.
     *
     * @param last equal to {@code first}, or the end of a period in which any moment can be restored
     */
    public VolumeNeeds needs(AsOf first, AsOf last) {
        return needs(first, last, _ -> true);
    }

    /**
     * The part of {@link #needs} that retention must not remove. It omits the PVCs that had been deleted by then, whose data would otherwise
     * never expire.
     */
    public VolumeNeeds lastingNeeds(AsOf first, AsOf last) {
        List<VolumeRuns.Entry> inEffect = runsInEffect(first, first);
        return needs(
                first,
                last,
                volume -> !isBefore(volume, inEffect)
                        || existed(volume.name(), inEffect)
                        || wasReadAfter(volume, timeOf(first)));
    }

    private VolumeNeeds needs(AsOf first, AsOf last, Predicate<VolumeBackup> counts) {
        var used = new ArrayList<>(find(first).values().stream().filter(counts).toList());
        if (!first.equals(last)) {
            volumes.stream()
                    .filter(volume -> !volume.isUndoCopy() && last.admits(volume) && !first.admits(volume))
                    .forEach(used::add);
        }
        var describing = new ArrayList<>(runsInEffect(first, last));
        used.stream()
                .map(volume -> volume.origin().backup())
                .distinct()
                .forEach(backup -> describing.addAll(runsByBackup.getOrDefault(backup, List.of())));
        return new VolumeNeeds(used, describing);
    }

    /** As {@link VolumeCatalog#find(AsOf)}, with the images, and without looking at every volume backup for each of hundreds of backups. */
    private Map<VolumeName, VolumeBackup> find(AsOf asOf) {
        var found = new HashMap<VolumeName, VolumeBackup>();
        byName.forEach((name, history) -> {
            int end = countUpTo(history, timeOf(asOf));
            // The volumes of an earlier backup can be read after a later one.
            while (end < history.size() && asOf.admits(history.get(end))) {
                end++;
            }
            history.subList(0, end).reversed().stream()
                    .filter(asOf::admits)
                    .findFirst()
                    .ifPresent(volume -> found.put(name, volume));
        });
        if (asOf instanceof AsOf.OfBackup(Backup backup)) {
            byBackup.getOrDefault(Optional.of(backup.original()), List.of())
                    .forEach(own -> found.merge(
                            own.name(), own, (one, other) -> one.time().isAfter(other.time()) ? one : other));
        }
        return found;
    }

    private static int countUpTo(List<VolumeBackup> oldestFirst, Instant time) {
        int low = 0;
        int high = oldestFirst.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (oldestFirst.get(middle).time().isAfter(time)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private static Instant timeOf(AsOf asOf) {
        return switch (asOf) {
            case AsOf.Newest _ -> Instant.MAX;
            case AsOf.OfBackup(Backup backup) -> backup.time();
            case AsOf.Time(Instant time) -> time;
        };
    }

    private static boolean isOwn(VolumeRuns.Entry run, AsOf asOf) {
        return asOf instanceof AsOf.OfBackup(Backup backup) && run.origin().belongsTo(backup);
    }

    private static boolean hasBegun(VolumeRuns.Entry run, AsOf asOf) {
        return isAwaited(run, asOf) || !run.time().isAfter(timeOf(asOf));
    }

    /** Whether a restore uses the data of a run whenever that ended. */
    private static boolean isAwaited(VolumeRuns.Entry run, AsOf asOf) {
        return asOf instanceof AsOf.OfBackup(Backup backup) && run.origin().isNotAfter(backup);
    }

    /** The newest run of all PVCs that had begun at first, and the runs after it, oldest first. */
    private List<VolumeRuns.Entry> runsInEffect(AsOf first, AsOf last) {
        var found = new ArrayList<VolumeRuns.Entry>();
        for (VolumeRuns.Entry run : runs.reversed()) {
            if (hasBegun(run, last)) {
                found.add(run);
                if (run.isFull() && hasBegun(run, first)) {
                    break;
                }
            }
        }
        return found.reversed();
    }

    private static boolean isBefore(VolumeBackup volume, List<VolumeRuns.Entry> inEffect) {
        return !inEffect.isEmpty()
                && volume.time().isBefore(inEffect.getFirst().time())
                && !volume.origin().backup().equals(inEffect.getFirst().origin().backup());
    }

    /** Whether the PVC of a volume backup still existed later. A record that 1.0.0 has rewritten does not show that. */
    private boolean wasReadAfter(VolumeBackup volume, Instant time) {
        return byName.getOrDefault(volume.name(), List.of()).stream()
                .anyMatch(
                        later -> later.time().isAfter(time) && later.claimUid().equals(volume.claimUid()));
    }

    /** Whether some runs knew a PVC. In doubt, they did. */
    private boolean existed(VolumeName name, List<VolumeRuns.Entry> inEffect) {
        return inEffect.stream().noneMatch(VolumeRuns.Entry::isFull)
                || inEffect.stream()
                        .anyMatch(run -> knownNames
                                .computeIfAbsent(
                                        run.id(),
                                        _ -> read(run)
                                                .map(record -> Stream.concat(record.names(), record.removed().stream())
                                                        .collect(Collectors.toSet())))
                                .map(names -> names.contains(name))
                                .orElse(true));
    }

    /**
     * What a restore should use according to the run records, and no longer exists. The restore would take older data, or none.
     *
     * @param last equal to {@code first}, or the end of a period in which any moment can be restored
     */
    public List<Loss> losses(AsOf first, AsOf last) {
        List<VolumeRuns.Entry> suspect = runsWithLoss().stream()
                .filter(run -> hasBegun(run, last) && (isOwn(run, first) || provesLoss(run)))
                .toList();
        if (suspect.isEmpty()) {
            return List.of();
        }
        List<VolumeRuns.Entry> inEffect = runsInEffect(first, last);
        List<VolumeRuns.Entry> atFirst = runsInEffect(first, first);
        Map<VolumeName, VolumeBackup> used = find(first);
        var losses = new ArrayList<Loss>();
        var earlier = new HashMap<VolumeName, Loss>();
        for (VolumeRuns.Entry run : suspect) {
            Optional<VolumeRun> record = read(run);
            if (record.isEmpty() && (isOwn(run, first) || inEffect.contains(run))) {
                // The snapshot document of the record still says how many there were.
                for (long i = existing(run).size(); i < run.volumes(); i++) {
                    losses.add(new Loss(run.id(), i, Optional.empty()));
                }
            }
            List<VolumeRun.Stored> stored = record.map(VolumeRun::stored).orElse(List.of());
            Set<VolumeKey> existing = existing(run);
            for (int i = 0; i < stored.size(); i++) {
                VolumeSummary volume = stored.get(i).summary();
                if (existing.contains(VolumeKey.of(volume))) {
                    continue;
                }
                var loss = new Loss(run.id(), i, Optional.of(volume.name()));
                VolumeBackup instead = used.get(volume.name());
                if (isOwn(run, first)) {
                    losses.add(loss);
                    earlier.remove(volume.name());
                } else if (!isAwaited(run, first) && volume.finished().isAfter(timeOf(first))) {
                    if (!volume.finished().isAfter(timeOf(last))) {
                        losses.add(loss);
                    }
                } else if ((instead == null || instead.time().isBefore(volume.started()))
                        && existed(volume.name(), atFirst)) {
                    earlier.put(volume.name(), loss);
                }
            }
        }
        losses.addAll(earlier.values());
        return losses;
    }

    /**
     * Whether a record proves a loss for other backups than its own. The versions that wrote no sequence numbers removed some of the data that
     * such backups restore, and removed the record with the last of it.
     */
    private boolean provesLoss(VolumeRuns.Entry run) {
        return NumberTag.sequence(run.tags()) > 0
                || !byBackup.containsKey(run.origin().backup());
    }

    /** The runs that have stored more than exists. After a backup is removed, that is also how retention leaves its run. */
    private List<VolumeRuns.Entry> runsWithLoss() {
        if (runsWithLoss == null) {
            runsWithLoss = runs.stream()
                    .filter(run -> existing(run).size()
                            < runsByBackup.getOrDefault(run.origin().backup(), List.of()).stream()
                                    .mapToLong(VolumeRuns.Entry::volumes)
                                    .sum())
                    .toList();
        }
        return runsWithLoss;
    }

    private Set<VolumeKey> existing(VolumeRuns.Entry run) {
        return byBackup.getOrDefault(run.origin().backup(), List.of()).stream()
                .map(volume -> VolumeKey.of(volume.summary()))
                .collect(Collectors.toSet());
    }

    /** Identifies a volume backup among those of its run. A copy has another snapshot ID. */
    record VolumeKey(VolumeName name, Instant started) {
        static VolumeKey of(VolumeSummary volume) {
            return new VolumeKey(volume.name(), volume.started());
        }
    }

    /** Identifies a run. Its record gets another snapshot ID when it is rewritten. */
    private record RunKey(Origin origin, Instant time) {}

    /** Whether a check has found a volume backup damaged. The first call reads the damage log. */
    boolean isDamaged(VolumeBackup volume) {
        if (damage == null) {
            damage = store.damage();
        }
        return damage.has(LossKind.VOLUME_BACKUP, volume.id());
    }

    /** The record of a run; empty if it is damaged. */
    Optional<VolumeRun> read(VolumeRuns.Entry run) {
        return records.computeIfAbsent(run.id(), _ -> {
            try {
                return Optional.of(store.runs().read(run));
            } catch (Problem problem) {
                if (problem.exitCode() != ExitCode.CORRUPT) {
                    throw problem;
                }
                return Optional.empty();
            }
        });
    }

    /**
     * A volume backup that no longer exists.
     *
     * @param run the ID of the record that names it
     * @param position its place in that record
     * @param name its volume; empty if the record is damaged
     */
    public record Loss(Id run, long position, Optional<VolumeName> name) {}
}
