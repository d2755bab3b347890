package dev.jangada.backup;

import dev.jangada.backup.changes.ChangeExpiry;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.ClusterHistory;
import dev.jangada.backup.format.Pin;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.backup.retention.HeldBackups;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.backup.retention.Retention;
import dev.jangada.backup.retention.RetentionPlan;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes backups from a repository in two steps: a plan, then its execution. Their data stays until the repository is
 * pruned.
 *
 * <p>The repository may change between plan and execution. A backup that was made in between is not in the plan and is
 * kept.
 */
public final class BackupForgetter {

    private final Repository repository;

    /** Works on an open repository; the caller closes it. */
    public BackupForgetter(Repository repository) {
        this.repository = repository;
    }

    /**
     * Plans which backups a retention policy removes.
     *
     * @param cluster whose backups; if empty, the policy is applied to each cluster separately
     */
    public RetentionPlan plan(RetentionPolicy policy, Optional<String> cluster, Instant now) {
        return plan(policy, cluster, now, Set.of());
    }

    /**
     * Plans which backups a retention policy removes after a run; the backups that the run has made are kept.
     *
     * @param made the ids of the backups that were just made
     */
    public RetentionPlan plan(RetentionPolicy policy, Optional<String> cluster, Instant now, Set<Id> made) {
        Map<Id, Snapshot> snapshots = repository.snapshots().all((id, damaged) -> {});
        // If the clock is behind, rules only keep more.
        Retention retention = retention(snapshots, cluster, now, false);
        var backups = new Backups(repository, Clock.fixed(now, ZoneOffset.UTC));
        Function<String, HeldBackups> holdsOf = name -> new HeldBackups(backups.holds(snapshots, name), policy);
        List<ChangeExpiry> changes = ChangeLog.clusters(repository, snapshots).stream()
                .filter(name -> cluster.isEmpty() || name.equals(cluster.get()))
                .map(name -> ChangeExpiry.plan(
                        repository,
                        name,
                        holdsOf.apply(name).keepChangesSince(retention.keepChangesSince(policy, name))))
                .toList();
        var held = new HashMap<String, List<KeepReason>>();
        if (!policy.isEmpty()) {
            EvidenceIndex evidence = evidence(snapshots, now);
            Backups.among(snapshots, cluster).stream()
                    .collect(Collectors.groupingBy(Backup::cluster))
                    .forEach((name, named) -> {
                        HeldBackups holds = holdsOf.apply(name);
                        held.putAll(holds.among(named));
                        Instant certainly = holds.holds().clock().certainly(now);
                        named.forEach(backup -> evidence.pin(backup, certainly)
                                .ifPresent(pin -> held.merge(
                                        backup.id().toString(),
                                        List.of(new KeepReason.Pinned(pin)),
                                        (others, own) -> Stream.concat(own.stream(), others.stream())
                                                .toList())));
                        List<WorkloadRecord> workloads =
                                drills(snapshots, name, now).keepingLastStart(certainly);
                        named.forEach(backup -> workloads.stream()
                                .filter(workload -> workload.lastStartedFrom(backup))
                                .findFirst()
                                .ifPresent(workload -> held.putIfAbsent(
                                        backup.id().toString(), List.of(new KeepReason.LastStart(workload.name())))));
                    });
        }
        return retention.plan(
                policy,
                made.stream().map(Id::toString).collect(Collectors.toSet()),
                changes,
                held,
                arrivals(Backups.among(snapshots, cluster)));
    }

    private Map<String, Instant> arrivals(List<Backup> backups) {
        List<Id> copies = backups.stream()
                .filter(backup -> !backup.original().equals(backup.id()))
                .map(Backup::id)
                .toList();
        Map<Id, Instant> savedAt =
                copies.isEmpty() ? Map.of() : repository.snapshots().savedAt();
        return copies.stream().filter(savedAt::containsKey).collect(Collectors.toMap(Id::toString, savedAt::get));
    }

    /**
     * Plans the removal of the given backups.
     *
     * @param named backups of any clusters
     * @param evenTheLast whether the last good backup of a cluster, or the base of recorded changes, may be removed too; only after the user has
     *     confirmed it
     * @throws Problem with {@link dev.jangada.problem.ExitCode#REFUSED} if one of them must stay
     */
    public RetentionPlan plan(Collection<Backup> named, boolean evenTheLast, Instant now) {
        Map<Id, Snapshot> snapshots = repository.snapshots().all((id, damaged) -> {});
        if (!evenTheLast) {
            requireNotPinned(snapshots, named.stream().map(Backup::id).collect(Collectors.toSet()), now);
            named.stream().map(Backup::cluster).distinct().forEach(name -> {
                HeldBackups.requireNotHeld(new Backups(repository).holds(snapshots, name), named);
                requireNoLastStart(drills(snapshots, name, now), named);
            });
        }
        Set<String> bases = evenTheLast
                ? Set.of()
                : ChangeLog.clusters(repository, snapshots).stream()
                        .filter(name -> named.stream()
                                .anyMatch(backup -> backup.cluster().equals(name)))
                        .flatMap(name -> ChangeLog.open(repository, name).windows().stream())
                        .map(window -> window.base().backup().id().toString())
                        .collect(Collectors.toSet());
        return retention(snapshots, Optional.empty(), now, true)
                .remove(
                        named.stream().map(backup -> backup.id().toString()).collect(Collectors.toSet()),
                        evenTheLast,
                        bases);
    }

    private static EvidenceIndex evidence(Map<Id, Snapshot> snapshots, Instant now) {
        return new EvidenceIndex(EvidenceStore.list(snapshots, Optional.empty()), TrustedTime.at(now));
    }

    private static DrillHistory drills(Map<Id, Snapshot> snapshots, String cluster, Instant now) {
        return DrillHistory.of(
                new EvidenceIndex(EvidenceStore.list(snapshots, Optional.of(cluster)), TrustedTime.at(now)));
    }

    private static void requireNoLastStart(DrillHistory drills, Collection<Backup> removed) {
        for (WorkloadRecord workload : drills.workloads()) {
            for (Backup backup : removed) {
                if (workload.hasFailed() && workload.lastStartedFrom(backup)) {
                    throw new Problem(
                            ExitCode.REFUSED,
                            BackupMessage.LAST_START_STAYS,
                            backup.id().brief(),
                            workload.name());
                }
            }
        }
    }

    private static void requireNotPinned(Map<Id, Snapshot> snapshots, Set<Id> removed, Instant now) {
        EvidenceIndex evidence = evidence(snapshots, now);
        for (Backup backup : Backups.among(snapshots, Optional.empty())) {
            if (removed.contains(backup.id())
                    && evidence.pin(backup, now).filter(Pin::isExplicit).isPresent()) {
                throw new Problem(
                        ExitCode.REFUSED,
                        BackupMessage.PINNED_STAYS,
                        backup.id().brief());
            }
        }
    }

    private Retention retention(
            Map<Id, Snapshot> snapshots, Optional<String> cluster, Instant clock, boolean corrected) {
        List<Backup> backups = Backups.among(snapshots, cluster);
        TrustedTime time = TrustedTime.of(clock, backups, repository.snapshots().savedAt());
        var evidence = new EvidenceIndex(EvidenceStore.list(snapshots, cluster), time);
        Map<Id, String> uids = unconfirmedUids(time.correctlyDated(backups));
        return new Retention(
                backups.stream()
                        .map(backup -> evidence.candidate(backup, time).withUid(uids.getOrDefault(backup.id(), "")))
                        .toList(),
                evidence.references(backups),
                Retention.DEFAULT_EVIDENCE_KEPT,
                corrected ? time.now() : clock);
    }

    /** The backups that were not taken from the confirmed cluster of their name, with their UIDs, while the newest is one of them. */
    private Map<Id, String> unconfirmedUids(List<Backup> backups) {
        var uids = new HashMap<Id, String>();
        for (List<Backup> named :
                backups.stream().collect(Collectors.groupingBy(Backup::cluster)).values()) {
            var history = new ClusterHistory(named, new Backups(repository)::manifest);
            if (history.change().isPresent()) {
                List<Backup> since = history.sinceConfirmed();
                since.stream()
                        .filter(backup -> !history.uid(backup).equals(history.uid(since.getLast())))
                        .forEach(backup -> uids.put(backup.id(), history.uid(backup)));
            }
        }
        return uids;
    }

    /**
     * Removes the backups of a plan, if every backup that the plan keeps still exists. Takes an exclusive lock. Then
     * removes the expired changes, which needs free space.
     *
     * @return a warning, if the lock could not be deleted in the end or recorded changes were lost
     * @throws Problem if the repository is locked, or does not allow files to be deleted
     */
    public Optional<Problem> execute(RetentionPlan plan) {
        return execute(plan, false, repository.clock().instant());
    }

    /**
     * Executes a plan, as {@link #execute(RetentionPlan)}.
     *
     * @param evenPinned whether pinned backups may be removed; otherwise, a pin that was added after the plan stops everything
     * @param now the time of the plan
     */
    public Optional<Problem> execute(RetentionPlan plan, boolean evenPinned, Instant now) {
        Runnable check = () -> {
            if (!evenPinned && !plan.removed().isEmpty()) {
                requireNotPinned(repository.snapshots().all((_, _) -> {}), plan.removedIds(), now);
            }
        };
        List<Id> ids = plan.snapshotsToRemove().stream().map(Id::parse).toList();
        List<Id> staying = Stream.concat(
                        plan.kept().stream().map(kept -> Id.parse(kept.backup().id())),
                        plan.changes().stream().flatMap(log -> log.staying().stream()))
                .toList();
        var locks = new ArrayList<Problem>();
        if (!ids.isEmpty()) {
            repository.forget(ids, staying, check).ifPresent(locks::add);
        }
        plan.changes().forEach(log -> log.applyCuts(repository).ifPresent(locks::add));
        return locks.stream().findFirst();
    }
}
