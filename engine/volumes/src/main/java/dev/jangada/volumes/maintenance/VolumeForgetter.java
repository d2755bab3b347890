package dev.jangada.volumes.maintenance;

import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.holds.ClockDoubt;
import dev.jangada.backup.retention.KeepList;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.maintenance.VolumeHistory.VolumeKey;
import dev.jangada.volumes.schedule.RuleMessage;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.OwnRetention;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Plans which volume backups and run records of one cluster are removed. Their data stays until the volume repository is pruned.
 *
 * @param staying the backups of the cluster that are kept
 * @param needed what those backups and the recorded moments restore
 * @param lasting the same without the backups of applications; it stays unless a user names it, or the volume has rules of its own
 * @param uses the unfinished operations that read from the backups of the cluster
 * @param recordedUntil the last recorded moment, if there is one
 */
public record VolumeForgetter(
        VolumeHistory history,
        List<Backup> staying,
        VolumeNeeds needed,
        VolumeNeeds lasting,
        OwnRules own,
        List<SourceUse> uses,
        Optional<Instant> recordedUntil,
        TrustedTime time) {

    /** After this long, a run that has stored no record was killed. */
    private static final Duration MAX_RUN_TIME = Duration.ofDays(2);
    /** Plans the removal of what a retention policy does not keep. */
    public VolumeRemoval plan(RetentionPolicy policy) {
        KeepList list = keepList(policy, staying, provenTime());
        return removing(volume -> !list.keeps(volume.id().toString()), list);
    }

    /** The backups of applications of which no rule keeps any volume data. They go before that data. */
    public Set<Id> withoutData(RetentionPolicy policy) {
        KeepList list = keepList(policy, regular(staying), provenTime());
        Set<Optional<Id>> withData = history.volumes().stream()
                .filter(volume -> list.keeps(volume.id().toString()))
                .map(volume -> volume.origin().backup())
                .collect(Collectors.toSet());
        Instant longAgo = provenTime().minus(MAX_RUN_TIME);
        return staying.stream()
                .filter(backup -> backup.isOfApplication() && !withData.contains(Optional.of(backup.original())))
                .filter(backup -> backup.time().isBefore(longAgo)
                        || VolumeRuns.of(history.runs(), backup).isPresent())
                .map(Backup::id)
                .collect(Collectors.toSet());
    }

    /** For each volume whose changed rules have not removed anything yet, says what they will remove. */
    public List<Problem> announce(RetentionPolicy policy) {
        Instant now = provenTime();
        var pending = new TreeMap<>(ownRetention());
        pending.values().removeIf(rules -> rules.former().isEmpty() || !now.isBefore(rules.graceEnd()));
        if (pending.isEmpty()) {
            return List.of();
        }
        KeepList today = keepList(policy, regular(staying), now);
        KeepList later = keepList(policy, regular(staying), Instant.MAX);
        var notes = new ArrayList<Problem>();
        pending.forEach((name, rules) -> {
            List<Instant> leaving = history.volumes().stream()
                    .filter(volume -> volume.name().equals(name)
                            && today.keeps(volume.id().toString())
                            && !later.keeps(volume.id().toString()))
                    .map(VolumeBackup::time)
                    .toList();
            if (!leaving.isEmpty()) {
                notes.add(new Problem(
                        ExitCode.DONE,
                        RuleMessage.RETENTION_CHANGES,
                        name.toString(),
                        rules.graceEnd(),
                        leaving.size(),
                        leaving.getFirst(),
                        leaving.getLast()));
            }
        });
        return notes;
    }

    /** The backup of an application does not keep the data of other volumes, nor its own unless it is pinned. */
    private List<Backup> regular(List<Backup> some) {
        return some.stream()
                .filter(backup -> !backup.isOfApplication() || own.binding().contains(backup))
                .toList();
    }

    private Instant provenTime() {
        return expiry().provenTime(ClockDoubt.of(staying));
    }

    /** What the backup of each volume that was written last stores. */
    private Map<VolumeName, OwnRetention> ownRetention() {
        var found = new HashMap<VolumeName, OwnRetention>();
        history.volumes().stream()
                .filter(volume -> !volume.isUndoCopy())
                .sorted(VolumeBackup.WRITING_ORDER)
                .forEach(volume -> found.put(volume.name(), OwnRetention.of(volume)));
        return found;
    }

    /**
     * Plans the removal of the volume data of some backups, and of single volume backups.
     *
     * @param evenTheLast whether the reasons that refuse a removal by ID are ignored
     */
    public VolumeRemoval plan(Collection<Backup> leaving, Collection<VolumeBackup> named, boolean evenTheLast) {
        KeepList list = evenTheLast
                ? new KeepList(restored(needed, _ -> true))
                : keepList(RetentionPolicy.NONE, staying, Instant.MIN).with(restored(needed, _ -> true));
        Set<String> namedIds =
                named.stream().map(volume -> volume.id().toString()).collect(Collectors.toSet());
        var sparing = new KeepList(list.entries().stream()
                .filter(entry -> entry.refusesById()
                        || (entry.reason() == KeepReason.Volume.RESTORED && !namedIds.contains(entry.id())))
                .toList());
        return removing(
                volume -> !sparing.keeps(volume.id().toString())
                        && (named.contains(volume) || leaving.stream().anyMatch(volume.origin()::belongsTo)),
                sparing);
    }

    /**
     * Applies the rules of the cluster and those of single volumes.
     *
     * @param backups those whose own volume data stays
     * @param now decides whether changed rules count yet
     */
    private KeepList keepList(RetentionPolicy policy, List<Backup> backups, Instant now) {
        var byPolicy = new HashMap<Optional<RetentionPolicy>, Set<VolumeName>>();
        ownRetention()
                .forEach((name, rules) -> rules.policies(now, own.isPermitted())
                        .forEach(each -> byPolicy.computeIfAbsent(each, _ -> new HashSet<>())
                                .add(name)));
        Set<VolumeName> ofCluster = Objects.requireNonNullElse(byPolicy.remove(Optional.empty()), Set.of());
        Set<VolumeName> onlyOwn = byPolicy.values().stream()
                .flatMap(Set::stream)
                .filter(name -> !ofCluster.contains(name))
                .collect(Collectors.toSet());
        Set<Optional<Id>> ofApplications = history.runs().stream()
                .filter(run -> run.application().isPresent())
                .map(run -> run.origin().backup())
                .collect(Collectors.toSet());
        KeepList list = expiry(name -> !onlyOwn.contains(name), backups)
                .keepList(policy, regular(backups), ClockDoubt.of(staying))
                // Recorded moments would otherwise keep every backup of a short interval.
                .with(restored(
                        lasting,
                        volume -> !onlyOwn.contains(volume.name())
                                && !ofApplications.contains(volume.origin().backup())));
        List<Backup> binding = backups.stream()
                .filter(backup -> backup.isOfApplication() || own.binding().contains(backup))
                .toList();
        for (var each : byPolicy.entrySet()) {
            RetentionPolicy rules = each.getKey().orElseThrow();
            VolumeExpiry expiry = expiry(each.getValue()::contains, binding);
            KeepList kept = expiry.keepList(rules, regular(binding), ClockDoubt.of(staying));
            list = list.with(kept.entries()).with(expiry.byArrival(rules, kept, own.savedAt()));
        }
        list = list.with(history.lastingNeeds(new AsOf.Newest(), new AsOf.Newest()).volumes().stream()
                .map(volume -> VolumeExpiry.entry(volume, KeepReason.Volume.FOR_NEXT_BACKUP, false))
                .toList());
        list = byPolicy.isEmpty() ? list : list.with(expiry().dumps(list));
        list = list.with(inUse());
        return list.with(expiry().confirmedImages(list));
    }

    /** What unfinished operations read, and what a restore has saved for its undo. With their built-in dumps, they refuse a removal by ID. */
    private List<KeepList.Entry> inUse() {
        var entries = new ArrayList<KeepList.Entry>();
        for (SourceUse use : uses) {
            history.volumes().stream()
                    .filter(volume -> use.volumes().contains(SourceUse.key(volume.tree()))
                            || volume.origin()
                                    .backup()
                                    .map(Id::toString)
                                    .equals(Optional.of(use.backup().original()))
                            || volume.origin()
                                    .undoOf()
                                    .equals(Optional.of(use.operation().id())))
                    .forEach(volume -> entries.add(VolumeExpiry.entry(volume, use.reason(), true)));
        }
        if (!entries.isEmpty()) {
            entries.addAll(expiry().dumps(new KeepList(entries)));
        }
        return entries;
    }

    private static List<KeepList.Entry> restored(VolumeNeeds needs, Predicate<VolumeBackup> counts) {
        return needs.volumes().stream()
                .filter(counts)
                .map(volume -> VolumeExpiry.entry(volume, KeepReason.Volume.RESTORED, false))
                .toList();
    }

    private VolumeExpiry expiry() {
        return expiry(_ -> true, staying);
    }

    private VolumeExpiry expiry(Predicate<VolumeName> names, List<Backup> backups) {
        return new VolumeExpiry(
                history.volumes().stream()
                        .filter(volume -> names.test(volume.name()))
                        .toList(),
                history.runs(),
                history::read,
                backups.stream().map(Backup::original).collect(Collectors.toSet()),
                time,
                history::isDamaged);
    }

    private Set<Id> stayingIds() {
        return staying.stream().map(Backup::original).collect(Collectors.toSet());
    }

    private VolumeRemoval removing(Predicate<VolumeBackup> isRemoved, KeepList reasons) {
        Map<Boolean, List<VolumeBackup>> volumes =
                history.volumes().stream().collect(Collectors.partitioningBy(isRemoved));
        List<VolumeBackup> kept = volumes.getOrDefault(false, List.of());
        List<VolumeBackup> removed = volumes.getOrDefault(true, List.of());
        var neededRuns = new HashSet<>(needed.runs());
        List<VolumeRuns.Entry> removedRuns = expiry().unusedRuns(kept).stream()
                .filter(run -> !neededRuns.contains(run) || run.application().isPresent())
                .toList();
        return new VolumeRemoval(
                kept, removed, removedRuns, shortened(kept, removed, Set.copyOf(removedRuns)), reasons);
    }

    /**
     * Most removals change no record, so that they work on a full disk: a record may name removed data if a restore takes newer data anyway.
     * That does not hold for a volume that loses data in use, or its newest data. Nor does it hold after the last
     * recorded moment: a stopped recorder that catches up adds moments for those times.
     */
    private List<VolumeRemoval.ShortenedRun> shortened(
            List<VolumeBackup> kept, List<VolumeBackup> removed, Set<VolumeRuns.Entry> removedRuns) {
        Set<Id> backups = stayingIds();
        Predicate<Origin> hasBackup =
                origin -> origin.backup().filter(backups::contains).isPresent();
        var used = new HashSet<>(ids(needed.volumes()));
        var newest = new HashMap<VolumeName, Instant>();
        kept.stream()
                .filter(volume -> !volume.isUndoCopy())
                .forEach(volume -> newest.put(volume.name(), volume.time()));
        Set<VolumeName> affected = removed.stream()
                .filter(volume -> !volume.isUndoCopy())
                .filter(volume -> used.contains(volume.id())
                        || hasBackup.test(volume.origin())
                        || !newest.getOrDefault(volume.name(), Instant.MIN).isAfter(volume.time()))
                .map(VolumeBackup::name)
                .collect(Collectors.toSet());
        Set<VolumeKey> unrecorded = keys(removed.stream()
                .filter(volume -> recordedUntil
                        .filter(volume.summary().finished()::isAfter)
                        .isPresent())
                .toList());
        Set<Id> future = futureRuns(hasBackup);
        if (affected.isEmpty() && unrecorded.isEmpty() && future.isEmpty()) {
            return List.of();
        }
        Set<VolumeKey> keptKeys = keys(kept);
        Set<VolumeKey> removedKeys = keys(removed);
        Set<Optional<Id>> losing =
                removed.stream().map(volume -> volume.origin().backup()).collect(Collectors.toSet());
        var shortened = new ArrayList<VolumeRemoval.ShortenedRun>();
        for (VolumeRuns.Entry entry : history.runs()) {
            boolean isOwned = hasBackup.test(entry.origin());
            boolean isFuture = future.contains(entry.id());
            boolean mayChange =
                    isFuture || losing.contains(entry.origin().backup()) || (!isOwned && !affected.isEmpty());
            if (removedRuns.contains(entry) || !mayChange) {
                continue;
            }
            history.read(entry).ifPresent(run -> {
                // What a kept backup has lost in another way stays in its record.
                Set<VolumeName> without = run.stored().stream()
                        .map(VolumeRun.Stored::summary)
                        .filter(volume -> isFuture
                                || affected.contains(volume.name())
                                || unrecorded.contains(VolumeKey.of(volume)))
                        .filter(volume -> isOwned
                                ? removedKeys.contains(VolumeKey.of(volume))
                                : !keptKeys.contains(VolumeKey.of(volume)))
                        .map(VolumeSummary::name)
                        .collect(Collectors.toSet());
                if (!without.isEmpty()) {
                    shortened.add(new VolumeRemoval.ShortenedRun(entry.id(), run, without));
                }
            });
        }
        return shortened;
    }

    /**
     * The runs of removed backups that a wrong clock has dated in the future. Their records must name only data that exists, because
     * new backups and moments refer to it when that date comes. A loss that already affects a backup stays in its record.
     */
    private Set<Id> futureRuns(Predicate<Origin> hasBackup) {
        Set<Id> future = history.runs().stream()
                .filter(run -> time.isAhead(run.time()) && !hasBackup.test(run.origin()))
                .map(VolumeRuns.Entry::id)
                .collect(Collectors.toCollection(HashSet::new));
        if (future.isEmpty() || ClockDoubt.of(staying).isWrong()) {
            return Set.of();
        }
        staying.stream()
                .map(AsOf.OfBackup::new)
                .flatMap(backup -> history.losses(backup, backup).stream())
                .forEach(loss -> future.remove(loss.run()));
        return future;
    }

    private static Set<VolumeKey> keys(List<VolumeBackup> volumes) {
        return volumes.stream().map(volume -> VolumeKey.of(volume.summary())).collect(Collectors.toSet());
    }

    /**
     * Checks that the volume backups of a plan can be removed now, before the backups that they belong to are.
     *
     * @throws Problem if the volume repository is locked, or does not allow files to be deleted
     */
    public static void requireRemovable(Repository repository, VolumeRemoval plan) {
        if (plan.removed().isEmpty()) {
            return;
        }
        try {
            var _ = repository.nested().orElseThrow().forget(List.of(), ids(plan.kept()));
        } catch (Problem problem) {
            // Removing a snapshot makes room for the lock.
            if (!BackendErrors.isDiskFull(problem)) {
                throw problem;
            }
        }
    }

    /**
     * Removes what a plan says, if every volume backup that it keeps still exists: first the records, so that an interruption leaves none that
     * names missing data. Takes exclusive locks.
     *
     * @return the locks that could not be deleted afterwards
     * @throws Problem if a repository is locked, or does not allow files to be deleted
     */
    public static List<Problem> execute(Repository repository, VolumeRemoval plan) {
        var locks = new ArrayList<Problem>();
        if (!plan.removedRuns().isEmpty()) {
            repository
                    .forget(plan.removedRuns().stream()
                            .map(VolumeRuns.Entry::id)
                            .toList())
                    .ifPresent(locks::add);
        }
        // New records need space, so everything that does not wait for them goes first.
        Map<Boolean, List<VolumeBackup>> waiting = plan.removed().stream()
                .collect(Collectors.partitioningBy(volume -> plan.shortenedRuns().stream()
                        .anyMatch(record -> record.without().contains(volume.name()))));
        forget(repository, waiting.getOrDefault(false, List.of()), plan).ifPresent(locks::add);
        if (!plan.shortenedRuns().isEmpty()) {
            VolumeRuns runs = new VolumeStore(repository).runs();
            plan.shortenedRuns()
                    .forEach(record ->
                            runs.add(record.run().without(record.without())).ifPresent(locks::add));
            repository
                    .forget(plan.shortenedRuns().stream()
                            .map(VolumeRemoval.ShortenedRun::id)
                            .toList())
                    .ifPresent(locks::add);
        }
        forget(repository, waiting.getOrDefault(true, List.of()), plan).ifPresent(locks::add);
        return locks;
    }

    private static Optional<Problem> forget(Repository repository, List<VolumeBackup> volumes, VolumeRemoval plan) {
        return volumes.isEmpty()
                ? Optional.empty()
                : repository.nested().orElseThrow().forget(ids(volumes), ids(plan.kept()));
    }

    private static List<Id> ids(List<VolumeBackup> volumes) {
        return volumes.stream().map(VolumeBackup::id).toList();
    }
}
