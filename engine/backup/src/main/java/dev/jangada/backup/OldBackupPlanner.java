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
import dev.jangada.backup.holds.BackupHolds;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.backup.retention.HeldBackups;
import dev.jangada.backup.retention.KeepList;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.backup.retention.OldRetention;
import dev.jangada.backup.retention.PlannerComparison;
import dev.jangada.backup.retention.RetentionPlan;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The planner before {@link KeepRules}, which only {@link PlannerComparison} uses. It gets the same answers of the storage as the new one. */
record OldBackupPlanner(Repository repository, Map<Id, Snapshot> snapshots, Map<Id, Instant> savedAt) {
    /** Compares a removal by policy, and the removal of each backup by its ID in the same state. */
    void compare(
            RetentionPolicy policy,
            Optional<String> cluster,
            Instant now,
            Set<Id> made,
            List<KeepRules.ChangeBases> logs,
            KeepRules rules,
            RetentionPlan current) {
        if (!PlannerComparison.IS_ON) {
            return;
        }
        RetentionPlan old = plan(
                policy,
                cluster,
                now,
                made,
                logs.stream().flatMap(log -> log.expiry().stream()).toList(),
                rules);
        PlannerComparison.requireEqual(
                "backups by policy" + (old.removed().isEmpty() ? ", none removed" : ", some removed"),
                List.of(old.snapshotsToRemove(), old.changes()),
                List.of(current.snapshotsToRemove(), current.changes()));
        var all = new KeepRules(repository, snapshots, savedAt, Optional.empty(), now);
        KeepList list = all.all(
                RetentionPolicy.NONE,
                all.clusters(),
                logs.stream()
                        .map(log -> new KeepRules.ChangeBases(log.first(), Optional.empty()))
                        .toList(),
                Set.of());
        Set<String> bases = logs.stream()
                .flatMap(log -> log.first().stream())
                .map(Id::toString)
                .collect(Collectors.toSet());
        for (Backup backup : Backups.among(snapshots, cluster)) {
            PlannerComparison.requireEqualById(
                    "each backup by ID",
                    () -> plan(List.of(backup), false, now, bases),
                    () -> all.retention().removeNamed(list, Set.of(backup.id().toString())));
        }
    }

    void compare(
            Collection<Backup> named,
            boolean evenTheLast,
            Instant now,
            Function<String, ChangeLog> logs,
            KeepRules rules,
            KeepList list) {
        if (!PlannerComparison.IS_ON) {
            return;
        }
        Set<String> bases = evenTheLast
                ? Set.of()
                : ChangeLog.clusters(repository, snapshots).stream()
                        .filter(name -> named.stream()
                                .anyMatch(backup -> backup.cluster().equals(name)))
                        .flatMap(name -> logs.apply(name).windows().stream())
                        .map(window -> window.base().backup().id().toString())
                        .collect(Collectors.toSet());
        PlannerComparison.requireEqualById(
                "named backups",
                () -> plan(named, evenTheLast, now, bases),
                () -> rules.retention()
                        .removeNamed(
                                list,
                                named.stream()
                                        .map(backup -> backup.id().toString())
                                        .collect(Collectors.toSet())));
    }

    private BackupHolds holds(String cluster, Instant clock) {
        List<Backup> backups = Backups.among(snapshots, Optional.of(cluster));
        TrustedTime time = TrustedTime.of(clock, backups, savedAt);
        return new BackupHolds(
                backups,
                time,
                new EvidenceIndex(EvidenceStore.list(snapshots, Optional.empty()), time)::isDamaged,
                new Backups(repository)::manifest);
    }

    private RetentionPlan plan(
            RetentionPolicy policy,
            Optional<String> cluster,
            Instant now,
            Set<Id> made,
            List<ChangeExpiry> changes,
            KeepRules rules) {
        // If the clock is behind, rules only keep more.
        OldRetention retention = retention(cluster, now, false);
        Function<String, HeldBackups> holdsOf = name -> new HeldBackups(holds(name, now), policy);
        for (ChangeExpiry log : changes) {
            PlannerComparison.requireEqual(
                    "age of changes",
                    holdsOf.apply(log.cluster()).keepChangesSince(retention.keepChangesSince(policy, log.cluster())),
                    rules.keepChangesSince(policy, log.cluster()));
        }
        var held = new HashMap<String, List<KeepReason>>();
        if (!policy.isEmpty()) {
            EvidenceIndex evidence = evidence(now);
            Backups.among(snapshots, cluster).stream()
                    .collect(Collectors.groupingBy(Backup::cluster))
                    .forEach((name, named) -> {
                        HeldBackups holds = holdsOf.apply(name);
                        held.putAll(OldRetention.among(holds.holds(), policy, named));
                        Instant certainly = holds.holds().clock().certainly(now);
                        named.forEach(backup -> evidence.pin(backup, certainly)
                                .ifPresent(pin -> held.merge(
                                        backup.id().toString(),
                                        List.of(new KeepReason.Pinned(pin)),
                                        (others, own) -> Stream.concat(own.stream(), others.stream())
                                                .toList())));
                        List<WorkloadRecord> workloads = drills(name, now).keepingLastStart(certainly);
                        named.forEach(backup -> workloads.stream()
                                .filter(workload -> workload.lastStartedFrom(backup))
                                .findFirst()
                                .ifPresent(workload -> held.putIfAbsent(
                                        backup.id().toString(),
                                        List.of(new KeepReason.LastStart(List.of(workload.name()))))));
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
    private RetentionPlan plan(Collection<Backup> named, boolean evenTheLast, Instant now, Set<String> bases) {
        if (!evenTheLast) {
            requireNotPinned(named.stream().map(Backup::id).collect(Collectors.toSet()), now);
            named.stream().map(Backup::cluster).distinct().forEach(name -> {
                OldRetention.requireNotHeld(holds(name, repository.clock().instant()), named);
                requireNoLastStart(drills(name, now), named);
            });
        }
        return retention(Optional.empty(), now, true)
                .remove(
                        named.stream().map(backup -> backup.id().toString()).collect(Collectors.toSet()),
                        evenTheLast,
                        bases);
    }

    private EvidenceIndex evidence(Instant now) {
        return new EvidenceIndex(EvidenceStore.list(snapshots, Optional.empty()), TrustedTime.at(now));
    }

    private DrillHistory drills(String cluster, Instant now) {
        return DrillHistory.of(
                new EvidenceIndex(EvidenceStore.list(snapshots, Optional.of(cluster)), TrustedTime.at(now)));
    }

    private void requireNoLastStart(DrillHistory drills, Collection<Backup> removed) {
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

    private void requireNotPinned(Set<Id> removed, Instant now) {
        EvidenceIndex evidence = evidence(now);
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

    private OldRetention retention(Optional<String> cluster, Instant clock, boolean corrected) {
        List<Backup> backups = Backups.among(snapshots, cluster);
        TrustedTime time = TrustedTime.of(clock, backups, savedAt);
        var evidence = new EvidenceIndex(EvidenceStore.list(snapshots, cluster), time);
        Map<Id, String> uids = unconfirmedUids(time.correctlyDated(backups));
        return new OldRetention(
                backups.stream()
                        .map(backup -> evidence.candidate(backup, time).withUid(uids.getOrDefault(backup.id(), "")))
                        .toList(),
                evidence.references(backups),
                OldRetention.DEFAULT_EVIDENCE_KEPT,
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
}
