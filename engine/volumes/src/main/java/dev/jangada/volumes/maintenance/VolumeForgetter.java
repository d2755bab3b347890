package dev.jangada.volumes.maintenance;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes volume backups in two steps: a plan, then its execution. Their data stays until the volume repository is pruned. */
public final class VolumeForgetter {

    private final Repository repository;
    private final VolumeStore store;

    /**
     * Works on an open repository; the caller closes it.
     *
     * @param repository the repository with the backups of etcd and the objects
     */
    public VolumeForgetter(Repository repository) {
        this.repository = repository;
        this.store = new VolumeStore(repository);
    }

    /**
     * Plans which volume backups a retention policy removes.
     *
     * @param cluster whose; if empty, the policy is applied to each cluster separately
     * @param leaving the IDs of backups that are about to be removed
     */
    public VolumeRemoval plan(RetentionPolicy policy, Optional<String> cluster, Set<Id> leaving, Instant now) {
        List<Backup> staying = new Backups(repository)
                .list(cluster).stream()
                        .filter(backup -> !leaving.contains(backup.id()))
                        .toList();
        return plan(
                cluster,
                leaving,
                now,
                expiry -> expiry.kept(
                        policy,
                        staying.stream()
                                .filter(backup -> expiry.backups().contains(backup.original()))
                                .toList()));
    }

    /**
     * Plans the removal of the volume data of some backups, and of single volume backups.
     *
     * @param evenTheLast whether the last backup of a volume is removed too
     */
    public VolumeRemoval plan(
            Collection<Backup> backups, Collection<VolumeBackup> volumes, boolean evenTheLast, Instant now) {
        return plan(Optional.empty(), backups.stream().map(Backup::id).collect(Collectors.toSet()), now, expiry -> {
            var kept = new HashSet<Id>(evenTheLast ? Set.of() : expiry.last());
            expiry.volumes().stream()
                    .filter(volume ->
                            !volumes.contains(volume) && backups.stream().noneMatch(volume.origin()::belongsTo))
                    .forEach(volume -> kept.add(volume.id()));
            return kept;
        });
    }

    /** The volume backup whose ID begins with a text; empty unless exactly one does, and no backup. */
    public Optional<VolumeBackup> find(String prefix, Optional<String> cluster) {
        Predicate<Id> matches = id -> id.toString().startsWith(prefix);
        if (prefix.isEmpty()
                || new Backups(repository)
                        .list(Optional.empty()).stream().map(Backup::id).anyMatch(matches)) {
            return Optional.empty();
        }
        List<VolumeBackup> found = store.catalog(cluster).all().stream()
                .filter(volume -> matches.test(volume.id()))
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    private VolumeRemoval plan(
            Optional<String> cluster, Set<Id> leaving, Instant now, Function<VolumeExpiry, Set<Id>> keep) {
        List<VolumeBackup> volumes = store.catalog(cluster).all();
        List<VolumeRuns.Entry> runs = store.runs().list(cluster);
        var kept = new ArrayList<VolumeBackup>();
        var removed = new ArrayList<VolumeBackup>();
        var removedRuns = new ArrayList<VolumeRuns.Entry>();
        List<String> clusters = Stream.concat(
                        volumes.stream().map(VolumeBackup::origin),
                        runs.stream().map(VolumeRuns.Entry::origin))
                .map(Origin::cluster)
                .distinct()
                .sorted()
                .toList();
        for (String name : clusters) {
            List<Backup> backups = new Backups(repository).list(Optional.of(name));
            var expiry = new VolumeExpiry(
                    volumes.stream()
                            .filter(volume -> volume.origin().cluster().equals(name))
                            .toList(),
                    runs.stream()
                            .filter(run -> run.origin().cluster().equals(name))
                            .toList(),
                    this::read,
                    backups.stream()
                            .filter(backup -> !leaving.contains(backup.id()))
                            .map(Backup::original)
                            .collect(Collectors.toSet()),
                    TrustedTime.of(now, backups, savedAt()));
            Set<Id> ids = keep.apply(expiry);
            expiry.volumes().forEach(volume -> (ids.contains(volume.id()) ? kept : removed).add(volume));
            removedRuns.addAll(expiry.unusedRuns(kept));
        }
        return new VolumeRemoval(kept, removed, removedRuns);
    }

    private Map<Id, Instant> savedAt() {
        var times = new HashMap<>(repository.snapshots().savedAt());
        repository.nested().ifPresent(nested -> times.putAll(nested.snapshots().savedAt()));
        return times;
    }

    private Optional<VolumeRun> read(VolumeRuns.Entry run) {
        try {
            return Optional.of(store.runs().read(run));
        } catch (Problem problem) {
            if (problem.exitCode() != ExitCode.CORRUPT) {
                throw problem;
            }
            return Optional.empty();
        }
    }

    /**
     * Removes what a plan says, if every volume backup that it keeps still exists. Takes exclusive locks.
     *
     * @return the locks that could not be deleted afterwards
     * @throws Problem if a repository is locked, or does not allow files to be deleted
     */
    public List<Problem> execute(VolumeRemoval plan) {
        var locks = new ArrayList<Problem>();
        if (!plan.removed().isEmpty()) {
            // First, so that an interruption leaves no record that names a missing volume backup.
            rewriteRuns(plan, locks);
            repository
                    .nested()
                    .orElseThrow()
                    .forget(ids(plan.removed()), ids(plan.kept()))
                    .ifPresent(locks::add);
        }
        if (!plan.removedRuns().isEmpty()) {
            repository
                    .forget(plan.removedRuns().stream()
                            .map(VolumeRuns.Entry::id)
                            .toList())
                    .ifPresent(locks::add);
        }
        return locks;
    }

    /** Takes volume backups out of the records of existing backups, because they would count as {@link MissingVolumes}. */
    private void rewriteRuns(VolumeRemoval plan, List<Problem> locks) {
        List<Backup> backups = new Backups(repository).list(Optional.empty());
        var replaced = new ArrayList<Id>();
        for (VolumeRuns.Entry entry : store.runs().list(Optional.empty())) {
            List<VolumeBackup> removed = plan.removed().stream()
                    .filter(volume -> !volume.isUndoCopy()
                            && volume.origin().backup().equals(entry.origin().backup()))
                    .toList();
            if (removed.isEmpty()
                    || plan.removedRuns().contains(entry)
                    || backups.stream().noneMatch(entry.origin()::belongsTo)) {
                continue;
            }
            read(entry).ifPresent(run -> {
                List<VolumeRun.Stored> left = run.stored().stream()
                        .filter(stored -> removed.stream()
                                .noneMatch(volume -> VolumeHistory.key(stored.summary())
                                        .equals(VolumeHistory.key(volume.summary()))))
                        .toList();
                if (left.size() < run.stored().size()) {
                    store.runs()
                            .add(new VolumeRun(
                                    run.origin(),
                                    run.started(),
                                    run.finished(),
                                    run.isLimited(),
                                    left,
                                    run.gaps(),
                                    run.notCovered(),
                                    run.failure()))
                            .ifPresent(locks::add);
                    replaced.add(entry.id());
                }
            });
        }
        if (!replaced.isEmpty()) {
            repository.forget(replaced).ifPresent(locks::add);
        }
    }

    private static List<Id> ids(List<VolumeBackup> volumes) {
        return volumes.stream().map(VolumeBackup::id).toList();
    }
}
