package dev.jangada.backup;

import dev.jangada.backup.KeepRules.ChangeBases;
import dev.jangada.backup.changes.ChangeExpiry;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.retention.KeepList;
import dev.jangada.backup.retention.Refusal;
import dev.jangada.backup.retention.RetentionPlan;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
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
    private final Function<String, ChangeLog> logs;
    private final List<SourceUse> unstored;

    /** Works on an open repository; the caller closes it. */
    public BackupForgetter(Repository repository) {
        this(repository, cluster -> ChangeLog.open(repository, cluster), List.of());
    }

    /**
     * Plans with what only the caller knows.
     *
     * @param logs supplies the change log of a cluster, for a caller that has opened it already
     * @param unstored the uses that this machine could not store in the repository
     */
    public BackupForgetter(Repository repository, Function<String, ChangeLog> logs, List<SourceUse> unstored) {
        this.repository = repository;
        this.logs = logs;
        this.unstored = List.copyOf(unstored);
    }

    /**
     * Plans which backups a retention policy removes.
     *
     * @param cluster whose backups; if empty, the policy is applied to each cluster separately
     */
    public RetentionPlan plan(RetentionPolicy policy, Optional<String> cluster, Instant now) {
        return plan(policy, cluster, now, Set.of(), Set.of());
    }

    /**
     * The same after a run, for a caller that knows the volume backups.
     *
     * @param made the IDs of the backups that were just made, which are kept
     * @param withoutData the backups of applications whose volume data has expired; all others of them are kept
     */
    public RetentionPlan plan(
            RetentionPolicy policy, Optional<String> cluster, Instant now, Set<Id> made, Set<Id> withoutData) {
        Map<Id, Snapshot> snapshots = repository.snapshots().all((id, damaged) -> {});
        var rules = new KeepRules(repository, snapshots, repository.snapshots().savedAt(), cluster, now, unstored);
        List<ChangeBases> bases = ChangeLog.clusters(repository, snapshots).stream()
                .filter(name -> cluster.isEmpty() || name.equals(cluster.get()))
                .map(name -> ChangeBases.of(
                        logs.apply(name),
                        Optional.of(ChangeExpiry.plan(repository, name, rules.keepChangesSince(policy, name)))))
                .toList();
        return rules.retention()
                .removeOthers(
                        rules.all(policy, rules.clusters(), bases, made, withoutData),
                        bases.stream().flatMap(log -> log.expiry().stream()).toList());
    }

    /**
     * Plans the removal of the given backups.
     *
     * @param named backups of any clusters
     * @param evenTheLast whether every reason to keep them is ignored; only after the user has confirmed it
     * @throws Problem with {@link dev.jangada.problem.ExitCode#REFUSED} if one of them must stay
     */
    public RetentionPlan plan(Collection<Backup> named, boolean evenTheLast, Instant now) {
        Map<Id, Snapshot> snapshots = repository.snapshots().all((id, damaged) -> {});
        var rules =
                new KeepRules(repository, snapshots, repository.snapshots().savedAt(), Optional.empty(), now, unstored);
        Set<String> ids = named.stream().map(backup -> backup.id().toString()).collect(Collectors.toSet());
        KeepList list = KeepList.EMPTY;
        // With force, no hold or change log is read, so that a damaged one cannot prevent the removal.
        if (!evenTheLast) {
            List<String> clusters =
                    named.stream().map(Backup::cluster).distinct().toList();
            List<ChangeBases> bases = ChangeLog.clusters(repository, snapshots).stream()
                    .filter(clusters::contains)
                    .map(name -> ChangeBases.of(logs.apply(name), Optional.empty()))
                    .toList();
            list = rules.all(RetentionPolicy.NONE, clusters, bases, Set.of(), Set.of());
        }
        return rules.retention().removeNamed(list, ids);
    }

    private static void requireNotPinned(Map<Id, Snapshot> snapshots, Set<Id> removed, Instant now) {
        var evidence = new EvidenceIndex(EvidenceStore.list(snapshots, Optional.empty()), TrustedTime.at(now));
        List<SourceUse> uses =
                evidence.uses().stream().filter(use -> use.isActive(now)).toList();
        for (Backup backup : Backups.among(snapshots, Optional.empty())) {
            if (removed.contains(backup.id())) {
                var entries = new ArrayList<>(KeepRules.pinned(evidence, List.of(backup), now, now));
                entries.addAll(KeepRules.inUse(uses, List.of(backup)));
                for (KeepList.Entry pin : entries) {
                    if (pin.refusesById()) {
                        throw Refusal.of(pin, backup.cluster());
                    }
                }
            }
        }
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
     * @param evenPinned whether pinned backups may be removed; otherwise, a pin or a use that was added after the plan stops everything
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
