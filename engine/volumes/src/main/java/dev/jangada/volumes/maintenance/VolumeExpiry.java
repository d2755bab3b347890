package dev.jangada.volumes.maintenance;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.holds.ClockDoubt;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.retention.HeldBackups;
import dev.jangada.backup.retention.KeepList;
import dev.jangada.backup.retention.KeepList.Entry;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.backup.retention.KeepReason.Volume;
import dev.jangada.backup.retention.Retention;
import dev.jangada.backup.retention.RetentionCandidate;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Lineage;
import dev.jangada.volumes.store.MissedInterval;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeHolds;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules that keep the volume backups of one cluster. They are defined in {@code docs/design/volume-format.md}.
 *
 * @param volumes oldest first
 * @param runs oldest first
 * @param reader reads the record of a run; empty if it is damaged
 * @param backups the original IDs of the backups that are kept
 */
record VolumeExpiry(
        List<VolumeBackup> volumes,
        List<VolumeRuns.Entry> runs,
        Function<VolumeRuns.Entry, Optional<VolumeRun>> reader,
        Set<Id> backups,
        TrustedTime time,
        Predicate<VolumeBackup> isDamaged) {

    /** How long undo copies are kept, and the least time for the data of a deleted PVC. */
    static final Duration MIN_KEPT = Duration.ofDays(30);

    /**
     * The entries of all rules. A new rule is a line here, and then counts for both ways of removal.
     *
     * @param staying the backups that are kept
     */
    KeepList keepList(RetentionPolicy policy, List<Backup> staying, ClockDoubt clock) {
        Predicate<VolumeBackup> isPartial = partial();
        var holds = new VolumeHolds(volumes, runs);
        Set<VolumeName> expired = policy.isEmpty() ? Set.of() : expired(policy, clock);
        // Only the rules that read all volume backups can keep the data of an expired volume.
        Collection<List<VolumeBackup>> current = histories(volume -> !expired.contains(volume.name()));

        var entries = new ArrayList<Entry>();
        entries.addAll(each(volumes, _ -> policy.isEmpty(), KeepReason.Safety.NO_RULE));
        entries.addAll(each(volumes, volume -> hasBackup(volume.origin()), Volume.WITH_BACKUP));
        entries.addAll(held(holds, isPartial, clock));
        entries.addAll(undoCopies(clock));
        for (List<VolumeBackup> history : current) {
            entries.addAll(byPolicy(history, policy, isPartial));
            entries.addAll(newest(history, policy, isPartial));
            entries.addAll(lastConsistent(history, isPartial));
            entries.addAll(each(
                    history,
                    volume -> HeldBackups.isInDoubt(volume.time(), clock, policy),
                    KeepReason.Safety.DOUBTFUL_CLOCK));
            holds.lastWritten(history.getFirst().name())
                    .ifPresent(last -> entries.add(entry(last, KeepReason.Safety.LAST_WRITTEN, false)));
            entries.addAll(earlierData(history, staying));
        }
        var list = new KeepList(entries);
        return list.with(dumps(list));
    }

    static Entry entry(VolumeBackup volume, KeepReason reason, boolean refusesById) {
        return new Entry(volume.id().toString(), reason, refusesById);
    }

    private static List<Entry> each(List<VolumeBackup> some, Predicate<VolumeBackup> isKept, KeepReason reason) {
        return some.stream()
                .filter(isKept)
                .map(volume -> entry(volume, reason, false))
                .toList();
    }

    /** What the rules for backups keep of one volume. */
    private List<Entry> byPolicy(
            List<VolumeBackup> history, RetentionPolicy policy, Predicate<VolumeBackup> isPartial) {
        List<RetentionCandidate> candidates = history.stream()
                .filter(volume -> !isMisdatedAndPast(volume))
                .map(volume -> candidate(volume, !isPartial.test(volume)))
                .toList();
        var entries = new ArrayList<Entry>();
        for (Entry entry : Retention.keepList(candidates, policy, time.clock()).entries()) {
            KeepReason reason = switch (entry.reason()) {
                case KeepReason.Safety.LAST_COMPLETE -> Volume.NEWEST_COMPLETE;
                case KeepReason.Safety.LAST_AT_ALL -> Volume.NEWEST;
                case KeepReason other -> other;
            };
            entries.add(new Entry(entry.id(), reason, false));
        }
        return entries;
    }

    /** The complete backup of a volume with the latest date, or its newest if none is complete. It refuses a removal by ID. */
    private List<Entry> newest(List<VolumeBackup> history, RetentionPolicy policy, Predicate<VolumeBackup> isPartial) {
        VolumeBackup newest = history.reversed().stream()
                .filter(isPartial.negate())
                .findFirst()
                .orElse(history.getLast());
        if (!policy.isEmpty() && isMisdatedAndPast(newest)) {
            return List.of();
        }
        return List.of(entry(newest, isPartial.test(newest) ? Volume.NEWEST : Volume.NEWEST_COMPLETE, true));
    }

    /** The complete backup of a volume that was written last among those that are not live. It refuses a removal by ID. */
    private static List<Entry> lastConsistent(List<VolumeBackup> history, Predicate<VolumeBackup> isPartial) {
        return history.stream()
                .filter(volume -> volume.summary().consistency() != Consistency.LIVE && !isPartial.test(volume))
                .max(VolumeBackup.WRITING_ORDER)
                .map(last -> List.of(entry(last, Volume.LAST_CONSISTENT, true)))
                .orElse(List.of());
    }

    /** The rules keep what is misdated for ever. Once its date has passed, only its backup, a hold or a restore that needs it keeps it. */
    private boolean isMisdatedAndPast(VolumeBackup volume) {
        return time.isMisdated(volume.id(), volume.time()) && !volume.time().isAfter(time.clock());
    }

    /** The copies of the holds that have not expired, and the backups that store those holds. A hold without an end refuses a removal by ID. */
    private List<Entry> held(VolumeHolds holds, Predicate<VolumeBackup> isPartial, ClockDoubt clock) {
        Instant now =
                clock.certainly(newestFullRun().map(VolumeRuns.Entry::time).orElse(Instant.EPOCH));
        var entries = new ArrayList<Entry>();
        for (Hold hold : holds.all()) {
            if (hold.hasExpired(now)) {
                continue;
            }
            boolean refuses = hold.until().isEmpty();
            Optional<VolumeBackup> named = holds.copy(hold);
            List<VolumeBackup> candidates =
                    Stream.concat(named.stream(), holds.before(hold)).toList();
            named.ifPresent(copy -> entries.add(entry(copy, new KeepReason.Held(hold), refuses)));
            candidates.stream()
                    .findFirst()
                    .flatMap(copy -> holds.lastWritten(copy.name()))
                    .ifPresent(last -> entries.add(entry(last, Volume.STORES_HOLD, refuses)));
            // Usually, both are the held copy itself.
            Stream.of(isDamaged, isDamaged.or(isPartial))
                    .flatMap(isFlawed ->
                            candidates.stream().filter(isFlawed.negate()).limit(1))
                    .distinct()
                    .filter(copy -> !named.equals(Optional.of(copy)))
                    .forEach(copy -> entries.add(entry(copy, Volume.BEFORE_HELD, refuses)));
        }
        return entries;
    }

    /** In a copy, what a policy keeps of one volume if later backups count by their arrival. The backups of the cluster have that guard themselves. */
    List<Entry> byArrival(RetentionPolicy policy, KeepList others, Map<Id, Instant> savedAt) {
        Map<String, Instant> arrivals = volumes.stream()
                .filter(volume -> !volume.original().equals(volume.id()) && savedAt.containsKey(volume.id()))
                .collect(Collectors.toMap(
                        volume -> volume.id().toString(), volume -> Objects.requireNonNull(savedAt.get(volume.id()))));
        Set<VolumeName> kept = volumes.stream()
                .filter(volume -> others.keeps(volume.id().toString()))
                .map(VolumeBackup::name)
                .collect(Collectors.toSet());
        return histories(volume -> kept.contains(volume.name())).stream()
                .map(history ->
                        history.stream().map(volume -> candidate(volume, true)).toList())
                .map(candidates -> new Retention(candidates, List.of(), Retention.DEFAULT_EVIDENCE_KEPT, time))
                .flatMap(retention -> retention.byArrival(policy, others, arrivals).stream())
                .toList();
    }

    /** The clock of a manual run is not compared with any other, so only the date of a stored run proves that time has passed. */
    Instant provenTime(ClockDoubt clock) {
        return clock.certainly(Collections.min(List.of(
                time.clock(), runs.isEmpty() ? time.clock() : runs.getLast().time())));
    }

    private List<Entry> undoCopies(ClockDoubt clock) {
        Instant since = provenTime(clock).minus(MIN_KEPT);
        return each(volumes, volume -> volume.isUndoCopy() && volume.time().isAfter(since), Volume.UNDO);
    }

    /** The data of a volume that a restore uses where a backup has none of its own. */
    private static List<Entry> earlierData(List<VolumeBackup> history, List<Backup> staying) {
        // From which time on a backup without data of its own uses each one.
        var byStart = new TreeMap<Instant, VolumeBackup>();
        var withOwnData = new HashSet<Id>();
        history.forEach(volume -> {
            byStart.put(volume.origin().backupTime().orElse(volume.summary().finished()), volume);
            volume.origin().backup().ifPresent(withOwnData::add);
        });
        return staying.stream()
                .filter(backup -> !withOwnData.contains(backup.original()))
                .flatMap(backup -> Stream.ofNullable(byStart.floorEntry(backup.time())))
                .map(earlier -> entry(earlier.getValue(), Volume.EARLIER_DATA, false))
                .distinct()
                .toList();
    }

    /** The built-in dumps without which some kept backups would be worthless. Each refuses a removal by ID if one of those does. */
    List<Entry> dumps(KeepList others) {
        Map<Origin, List<VolumeBackup>> byRun = volumes.stream()
                .filter(volume -> others.keeps(volume.id().toString()))
                .collect(Collectors.groupingBy(VolumeBackup::origin));
        var entries = new ArrayList<Entry>();
        for (VolumeBackup dump : volumes) {
            if (dump.summary().isBuiltInDump()) {
                byRun.getOrDefault(dump.origin(), List.of()).stream()
                        .filter(dump::makesUpFor)
                        .forEach(files -> entries.add(entry(
                                dump, Volume.DUMP, others.refusesById(files.id().toString()))));
            }
        }
        return entries;
    }

    /** A killed run leaves images that no record confirms. Where those are kept, a restore takes the confirmed ones before them. */
    List<Entry> confirmedImages(KeepList others) {
        var entries = new ArrayList<Entry>();
        Optional<VolumeBackup> confirmed = Optional.empty();
        for (VolumeBackup images : volumes.stream()
                .filter(volume -> volume.name().equals(VolumeName.IMAGES))
                .toList()) {
            String id = images.id().toString();
            if (runs.stream().anyMatch(run -> run.confirms(images))) {
                confirmed = Optional.of(images);
            } else if (others.keeps(id)) {
                confirmed.ifPresent(earlier -> entries.add(entry(earlier, Volume.RESTORED, others.refusesById(id))));
            }
        }
        return entries;
    }

    /** Some backups of each volume, oldest first, without undo copies. */
    private Collection<List<VolumeBackup>> histories(Predicate<VolumeBackup> filter) {
        return volumes.stream()
                .filter(volume -> !volume.isUndoCopy() && filter.test(volume))
                .collect(Collectors.groupingBy(VolumeBackup::name))
                .values();
    }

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
                .filter(VolumeExpiry::wasShortLived)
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

    /** The runs that are not needed when only some volume backups remain. */
    List<VolumeRuns.Entry> unusedRuns(List<VolumeBackup> kept) {
        Set<Optional<Id>> described =
                kept.stream().map(volume -> volume.origin().backup()).collect(Collectors.toSet());
        // The status is made of these.
        Instant current = newestFullRun().map(VolumeRuns.Entry::time).orElse(Instant.MIN);
        Optional<VolumeRuns.Entry> last = VolumeRuns.lastWritten(runs);
        return runs.stream()
                .filter(run -> run.time().isBefore(current)
                        && !last.equals(Optional.of(run))
                        && (MissedInterval.in(run).isEmpty()
                                || run.time()
                                        .isBefore(
                                                Retention.DEFAULT_EVIDENCE_KEPT.before(current.atZone(ZoneOffset.UTC))))
                        && !hasBackup(run.origin())
                        && !described.contains(run.origin().backup()))
                .toList();
    }

    private boolean hasBackup(Origin origin) {
        return origin.backup().filter(backups::contains).isPresent();
    }
}
