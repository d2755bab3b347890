package dev.jangada.volumes.maintenance;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.holds.ClockDoubt;
import dev.jangada.backup.retention.HeldBackups;
import dev.jangada.backup.retention.KeepList;
import dev.jangada.backup.retention.OldRetention;
import dev.jangada.backup.retention.PlannerComparison;
import dev.jangada.backup.retention.Retention;
import dev.jangada.backup.retention.RetentionCandidate;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Lineage;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeHolds;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The planner before {@link KeepList}, which only {@link PlannerComparison} uses. Decides which volume backups of one cluster to keep. The rules are in {@code docs/design/volume-format.md}.
 *
 * @param volumes oldest first
 * @param runs oldest first
 * @param reader reads the record of a run; empty if it is damaged
 * @param backups the original IDs of the backups that are kept
 */
record OldVolumeExpiry(
        List<VolumeBackup> volumes,
        List<VolumeRuns.Entry> runs,
        Function<VolumeRuns.Entry, Optional<VolumeRun>> reader,
        Set<Id> backups,
        TrustedTime time) {

    /** How long undo copies are kept, and the least time for the data of a deleted PVC. */
    static final Duration MIN_KEPT = Duration.ofDays(30);

    /**
     * The IDs of the volume backups that a policy keeps, and of the earlier data that a restore uses where a backup has none of its own.
     *
     * @param staying the backups that are kept
     */
    Set<Id> kept(RetentionPolicy policy, List<Backup> staying) {
        ClockDoubt clock = ClockDoubt.of(staying);
        var kept = new HashSet<>(kept(policy, clock));
        Set<VolumeName> expired = expired(policy, clock);
        histories(volume -> !expired.contains(volume.name())).forEach(history -> {
            // From which time on a backup without data of its own uses each one.
            var byStart = new TreeMap<Instant, Id>();
            var withOwnData = new HashSet<Id>();
            history.forEach(volume -> {
                byStart.put(volume.origin().backupTime().orElse(volume.summary().finished()), volume.id());
                volume.origin().backup().ifPresent(withOwnData::add);
            });
            staying.stream()
                    .filter(backup -> !withOwnData.contains(backup.original()))
                    .flatMap(backup -> Stream.ofNullable(byStart.floorEntry(backup.time())))
                    .forEach(earlier -> kept.add(earlier.getValue()));
        });
        return withDumps(kept);
    }

    /** Adds the built-in dumps without which some of these backups would be worthless. */
    private Set<Id> withDumps(Set<Id> kept) {
        Map<Origin, List<VolumeBackup>> byRun = volumes.stream()
                .filter(volume -> kept.contains(volume.id()))
                .collect(Collectors.groupingBy(VolumeBackup::origin));
        var all = new HashSet<>(kept);
        volumes.stream()
                .filter(dump -> dump.summary().isBuiltInDump()
                        && byRun.getOrDefault(dump.origin(), List.of()).stream().anyMatch(dump::makesUpFor))
                .forEach(dump -> all.add(dump.id()));
        return all;
    }

    private Set<Id> kept(RetentionPolicy policy, ClockDoubt clock) {
        Predicate<VolumeBackup> isPartial = partial();
        List<RetentionCandidate> candidates = volumes.stream()
                .filter(volume -> !volume.isUndoCopy() && !isMisdatedAndPast(volume))
                .map(volume -> candidate(volume, !isPartial.test(volume)))
                .toList();
        Set<String> byRules = new OldRetention(candidates, List.of(), Retention.DEFAULT_EVIDENCE_KEPT, time.clock())
                .plan(policy).kept().stream().map(kept -> kept.backup().id()).collect(Collectors.toSet());
        Set<VolumeName> expired = expired(policy, clock);
        Set<Id> consistent = lastConsistent(isPartial);
        var holds = new VolumeHolds(volumes, runs);
        Set<Id> held = held(
                holds,
                isPartial,
                clock.certainly(newestFullRun().map(VolumeRuns.Entry::time).orElse(Instant.EPOCH)));
        Set<Id> lastWritten = volumes.stream()
                .map(VolumeBackup::name)
                .distinct()
                .flatMap(name -> holds.lastWritten(name).stream())
                .map(VolumeBackup::id)
                .collect(Collectors.toSet());
        // The clock of a manual run is not compared with any other, so only the date of a stored run proves that time
        // has passed.
        Instant undoSince = clock.certainly(Collections.min(List.of(
                        time.clock(),
                        runs.isEmpty() ? time.clock() : runs.getLast().time())))
                .minus(MIN_KEPT);
        return volumes.stream()
                .filter(volume -> policy.isEmpty()
                        || hasBackup(volume.origin())
                        || held.contains(volume.id())
                        || (volume.isUndoCopy()
                                ? volume.time().isAfter(undoSince)
                                : !expired.contains(volume.name())
                                        && (byRules.contains(volume.id().toString())
                                                || lastWritten.contains(volume.id())
                                                || consistent.contains(volume.id())
                                                || HeldBackups.isInDoubt(volume.time(), clock, policy))))
                .map(VolumeBackup::id)
                .collect(Collectors.toSet());
    }

    /** For each volume, the complete backup that was written last among those that are not live. */
    private Set<Id> lastConsistent(Predicate<VolumeBackup> isPartial) {
        return histories(volume -> volume.summary().consistency() != Consistency.LIVE && !isPartial.test(volume))
                .stream()
                .map(history ->
                        Collections.max(history, VolumeBackup.WRITING_ORDER).id())
                .collect(Collectors.toSet());
    }

    /** The rules keep what is misdated for ever. Once its date has passed, only its backup, a hold or a restore that needs it keeps it. */
    private boolean isMisdatedAndPast(VolumeBackup volume) {
        return time.isMisdated(volume.id(), volume.time()) && !volume.time().isAfter(time.clock());
    }

    /** The copies of the holds that have not expired by a time, and the backups that store those holds. */
    private Set<Id> held(VolumeHolds holds, Predicate<VolumeBackup> isPartial, Instant now) {
        var held = new HashSet<Id>();
        holds.all().stream()
                .filter(hold -> !hold.hasExpired(now))
                .flatMap(hold -> holds.copy(hold).stream())
                .forEach(copy -> {
                    held.add(copy.id());
                    holds.lastWritten(copy.name()).ifPresent(last -> held.add(last.id()));
                    if (isPartial.test(copy)) {
                        volumes.reversed().stream()
                                .filter(volume -> volume.name().equals(copy.name())
                                        && !volume.isUndoCopy()
                                        && volume.time().isBefore(copy.time())
                                        && !isPartial.test(volume))
                                .findFirst()
                                .ifPresent(whole -> held.add(whole.id()));
                    }
                });
        return held;
    }

    /** Some backups of each volume, oldest first, without undo copies. */
    private Collection<List<VolumeBackup>> histories(Predicate<VolumeBackup> filter) {
        return volumes.stream()
                .filter(volume -> !volume.isUndoCopy() && filter.test(volume))
                .collect(Collectors.groupingBy(VolumeBackup::name))
                .values();
    }

    /** Each volume stands for a cluster, so that the rules count its backups separately. */
    private RetentionCandidate candidate(VolumeBackup volume, boolean isComplete) {
        return new RetentionCandidate(
                volume.id().toString(),
                volume.time().atZone(ZoneOffset.UTC),
                volume.name().toString(),
                Set.of(),
                isComplete,
                false,
                "",
                time.isMisdated(volume.id(), volume.time()),
                "");
    }

    /** The newest complete backup of each volume, or its newest if none is complete; its last consistent one; and the last one before a loss of data. */
    Set<Id> last() {
        Predicate<VolumeBackup> isPartial = partial();
        var last = new HashMap<VolumeName, VolumeBackup>();
        volumes.stream()
                .filter(volume -> !volume.isUndoCopy())
                .forEach(volume -> last.merge(
                        volume.name(),
                        volume,
                        (older, newer) -> isPartial.test(newer) && !isPartial.test(older) ? older : newer));
        return withDumps(Stream.of(
                        last.values().stream().map(VolumeBackup::id),
                        lastConsistent(isPartial).stream(),
                        held(new VolumeHolds(volumes, runs), isPartial, Instant.MAX).stream())
                .flatMap(ids -> ids)
                .collect(Collectors.toSet()));
    }

    /** A volume with unreadable files is stored, and is also a gap of its run. A database that is not protected is worth no more. */
    private Predicate<VolumeBackup> partial() {
        var gaps = new HashMap<Optional<Id>, Set<VolumeName>>();
        runs.stream()
                .filter(run -> run.gaps() > 0)
                .flatMap(run -> reader.apply(run).stream())
                .forEach(run -> run.gaps()
                        .forEach(gap -> gaps.computeIfAbsent(run.origin().backup(), _ -> new HashSet<>())
                                .add(gap.name())));
        return volume -> volume.summary().isUnprotected()
                || gaps.getOrDefault(volume.origin().backup(), Set.of()).contains(volume.name());
    }

    /**
     * The volumes that no run has seen for as long as the rules reach back. The time is counted from the newest run that listed all PVCs, so nothing expires while runs fail or are switched off.
     */
    private Set<VolumeName> expired(RetentionPolicy policy, ClockDoubt clock) {
        Instant now = newestFullRun().map(run -> clock.certainly(run.time())).orElse(null);
        if (now == null) {
            return Set.of();
        }
        Instant recent = now.minus(MIN_KEPT);
        var expired = new HashSet<>(unseenSince(Collections.min(List.of(policy.reach(now), recent))));
        // Otherwise the PVCs of daily jobs would stay for as many years as the rules reach back.
        Set<VolumeName> unseen = unseenSince(recent);
        histories(volume -> unseen.contains(volume.name())).stream()
                .map(List::getLast)
                .filter(OldVolumeExpiry::wasShortLived)
                .forEach(last -> expired.add(last.name()));
        return expired;
    }

    private static boolean wasShortLived(VolumeBackup last) {
        return last.lineage()
                .firstSeen()
                .filter(first -> first.plus(Lineage.SHORT_LIFE).isAfter(last.time()))
                .isPresent();
    }

    private Set<VolumeName> unseenSince(Instant since) {
        Set<VolumeName> unseen =
                volumes.stream().map(VolumeBackup::name).collect(Collectors.toCollection(HashSet::new));
        volumes.stream()
                .filter(volume -> !volume.time().isBefore(since))
                .map(VolumeBackup::name)
                .forEach(unseen::remove);
        for (VolumeRuns.Entry entry : runs.reversed()) {
            if (unseen.isEmpty() || entry.time().isBefore(since)) {
                break;
            }
            Optional<VolumeRun> run = reader.apply(entry);
            if (run.isEmpty()) {
                return Set.of();
            }
            run.get().names().forEach(unseen::remove);
        }
        return unseen;
    }

    private Optional<VolumeRuns.Entry> newestFullRun() {
        return runs.reversed().stream()
                .filter(run -> run.isFull() && !time.isMisdated(run.id(), run.time()))
                .findFirst();
    }

    private boolean hasBackup(Origin origin) {
        return origin.backup().filter(backups::contains).isPresent();
    }

    private static OldVolumeExpiry of(VolumeExpiry current) {
        return new OldVolumeExpiry(
                current.volumes(), current.runs(), current.reader(), current.backups(), current.time());
    }

    private static Set<String> texts(Set<Id> ids) {
        return ids.stream().map(Id::toString).collect(Collectors.toSet());
    }

    /** Compares what a policy keeps, and what refuses a removal by ID in the same state. */
    static void compare(VolumeExpiry current, RetentionPolicy policy, List<Backup> staying, KeepList list) {
        if (!PlannerComparison.IS_ON) {
            return;
        }
        PlannerComparison.requireEqual(
                "volume rules by policy", texts(of(current).kept(policy, staying)), list.ids());
        if (!policy.isEmpty()) {
            var _ = current.keepList(RetentionPolicy.NONE, staying);
            return;
        }
        Set<Id> last = of(current).last();
        for (VolumeBackup volume : current.volumes()) {
            boolean isRefused = last.contains(volume.id());
            PlannerComparison.requireEqual(
                    "each volume backup by ID" + (isRefused ? ", refused" : ", allowed"),
                    isRefused,
                    list.refusesById(volume.id().toString()));
        }
    }

    static void compare(VolumeForgetter forgetter, VolumeExpiry current, RetentionPolicy policy, VolumeRemoval plan) {
        if (!PlannerComparison.IS_ON) {
            return;
        }
        var kept = new HashSet<>(of(current).kept(policy, forgetter.staying()));
        forgetter.needed().volumes().forEach(volume -> kept.add(volume.id()));
        forgetter
                .history()
                .lastingNeeds(new AsOf.Newest(), new AsOf.Newest())
                .volumes()
                .forEach(volume -> kept.add(volume.id()));
        List<VolumeBackup> removed = current.volumes().stream()
                .filter(volume -> !kept.contains(volume.id()))
                .toList();
        PlannerComparison.requireEqual(
                "volume backups by policy" + (removed.isEmpty() ? ", none removed" : ", some removed"),
                removed,
                plan.removed());
    }

    static void compare(
            VolumeForgetter forgetter,
            VolumeExpiry current,
            Collection<Backup> leaving,
            Collection<VolumeBackup> named,
            boolean evenTheLast,
            VolumeRemoval plan) {
        if (!PlannerComparison.IS_ON) {
            return;
        }
        Set<Id> last = evenTheLast ? Set.of() : of(current).last();
        Set<Id> used =
                forgetter.needed().volumes().stream().map(VolumeBackup::id).collect(Collectors.toSet());
        PlannerComparison.requireEqual(
                "named volume data",
                current.volumes().stream()
                        .filter(volume -> !last.contains(volume.id())
                                && (named.contains(volume)
                                        || (!used.contains(volume.id())
                                                && leaving.stream().anyMatch(volume.origin()::belongsTo))))
                        .toList(),
                plan.removed());
    }
}
