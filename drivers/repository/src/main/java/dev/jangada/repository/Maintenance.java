package dev.jangada.repository;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.CheckReport;
import dev.jangada.repository.check.CheckScope;
import dev.jangada.repository.check.Checker;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.lock.Locks;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.prune.PrunePlan;
import dev.jangada.repository.prune.PruneResult;
import dev.jangada.repository.prune.Pruner;
import dev.jangada.repository.read.Snapshots;
import dev.jangada.repository.record.RecordOfSnapshots;
import dev.jangada.repository.record.StoredRecord;
import dev.jangada.repository.repair.IndexRepair;
import dev.jangada.repository.repair.IndexRepairer;
import dev.jangada.repository.write.WriteSettings;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Checks, repairs and prunes a repository, each operation under its own lock.
 *
 * @param direct its files without the cache, because an intact cached copy would hide a corrupt file
 * @param cached its files, through the cache
 * @param record the snapshots that must exist
 * @param index its index, dropped after changes
 * @param writing how packs are written
 */
record Maintenance(
        EncryptedFiles direct,
        EncryptedFiles cached,
        Locks locks,
        RecordOfSnapshots record,
        LazyIndex index,
        WriteSettings writing) {

    /** @param records the records whose files are in this repository */
    CheckReport check(CheckScope scope, List<StoredRecord> records, CheckProgress progress) {
        Optional<RepositoryLock> lock = locks.lockSharedIfPermitted();
        try {
            Set<Id> suspects = index.suspects();
            // A snapshot that another program has removed and pruned since the last listing would look damaged.
            direct.backend().expireListings();
            CheckReport report =
                    new Checker(direct, cached, progress).check(scope.and(suspects::contains), record, records);
            index.checked(report.damagedPacks());
            lock.ifPresent(RepositoryLock::ensureHeld);
            lock.ifPresent(RepositoryLock::close);
            return report.withLockProblem(lock.flatMap(RepositoryLock::deletionProblem));
        } finally {
            lock.ifPresent(RepositoryLock::close);
        }
    }

    /** See {@link Repository#repairRecord}. */
    List<String> repairRecord(StoredRecord stored) {
        Set<String> damaged = stored.damage(all -> all).keySet();
        if (damaged.isEmpty()) {
            return List.of();
        }
        try (var _ = locks.lockShared();
                var _ = direct.backend().listingTwice()) {
            return stored.rewrite() ? List.copyOf(damaged) : List.of();
        }
    }

    IndexRepair repairIndex(boolean askEveryPack) {
        RepositoryLock lock = locks.lockExclusive(FileKind.INDEX);
        IndexRepair repair;
        try (lock;
                var _ = direct.backend().listingTwice()) {
            repair = new IndexRepairer(lock.fence(direct), lock).run(askEveryPack);
        } finally {
            index.clear();
        }
        return repair.withLockProblem(lock.deletionProblem());
    }

    /**
     * Removes snapshots. If the disk is too full for a lock file, one snapshot is removed without a lock first. That is
     * safe because its data stays until the next prune.
     */
    Optional<Problem> forget(Collection<Id> snapshots, Collection<Id> staying, Runnable check) {
        var left = new ArrayDeque<>(snapshots);
        while (true) {
            try {
                RepositoryLock lock = locks.lockExclusive(FileKind.SNAPSHOT);
                try (lock) {
                    lock.ensureHeld();
                    Set<Id> existing = requireAll(staying);
                    check.run();
                    if (!left.isEmpty()) {
                        record.tidy(existing, false);
                    }
                    record.remove(left, () -> left.forEach(this::forget));
                    record.storePending();
                }
                return lock.deletionProblem();
            } catch (Problem e) {
                if (!BackendErrors.isDiskFull(e) || left.isEmpty()) {
                    throw e;
                }
                direct.backend().expireListings();
                requireAll(staying);
                check.run();
                Id first = left.remove();
                record.remove(List.of(first), () -> forget(first));
            }
        }
    }

    /** Returns the IDs of all snapshots. */
    private Set<Id> requireAll(Collection<Id> staying) {
        Set<Id> there = cached.sizes(FileKind.SNAPSHOT, staying).keySet();
        staying.stream().filter(id -> !there.contains(id)).findFirst().ifPresent(gone -> {
            throw new Problem(
                    ExitCode.REFUSED,
                    RepositoryMessage.CHANGED_MEANWHILE,
                    cached.backend().location(),
                    gone.brief());
        });
        return there;
    }

    private void forget(Id snapshot) {
        cached.backend().remove(Handle.of(FileKind.SNAPSHOT, snapshot.toString()));
    }

    /** See {@link Repository#putBack}. */
    Set<Id> putBack(Set<Id> ids, PackSelection damaged) {
        try (RepositoryLock lock = locks.lockShared()) {
            Map<Id, Snapshot> wanted = record.snapshots(ids);
            Set<Id> complete = new Checker(direct, CheckProgress.NONE)
                    .completeTrees(wanted.values().stream().map(Snapshot::tree).toList(), damaged);
            wanted.values().removeIf(snapshot -> !complete.contains(snapshot.tree()));
            record.copy(wanted.keySet(), record.recording(lock.fence(cached), lock));
            // Otherwise every reader would still look for the old files. A damaged one stays recorded until it is
            // deleted.
            var gone = new HashSet<>(wanted.keySet());
            gone.removeAll(direct.existing(FileKind.SNAPSHOT, gone).keySet());
            record.remove(gone, () -> {});
            return wanted.keySet();
        }
    }

    Optional<PruneResult> prune(
            PruneOptions pruning, Set<Id> damaged, Predicate<PrunePlan> consent, Consumer<Set<Id>> protect) {
        RepositoryLock lock = locks.lockExclusive(FileKind.INDEX, FileKind.PACK);
        Optional<PruneResult> result;
        try (lock;
                var _ = direct.backend().listingTwice()) {
            Set<Id> snapshots = record.requireComplete();
            var pruner = new Pruner(lock.fence(cached), lock, damaged);
            try {
                PrunePlan plan = pruner.plan(snapshots, new Snapshots(cached, record).fromRecord(snapshots), pruning);
                result = consent.test(plan) ? Optional.of(pruner.run(plan, writing, protect)) : Optional.empty();
                result.ifPresent(_ -> record.tidy(snapshots, true));
            } catch (Problem e) {
                index.suspect(pruner.damagedPacks());
                throw e;
            }
        } finally {
            index.clear();
        }
        return result.map(done -> done.withLockProblem(lock.deletionProblem()));
    }
}
