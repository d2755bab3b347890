package dev.jangada.repository;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.SharedKeyStorage.State;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.CheckReport;
import dev.jangada.repository.copy.CopiedSnapshot;
import dev.jangada.repository.copy.CopyResult;
import dev.jangada.repository.documents.BulkDeletion;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.lock.LockInfo;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.read.Snapshots;
import dev.jangada.repository.record.RecordOfSnapshots;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/**
 * Gives the nested repository a key of its own: it copies the snapshots to the other directory, reads them back, switches with one file, and only then
 * deletes the old data. After an interruption at any point, one of the two directories is complete and counts, and the same calls continue the work.
 */
public final class KeyMigration {

    /** Snapshots go first, so that none is left without its data. */
    private static final List<FileKind> DELETED =
            List.of(FileKind.SNAPSHOT, FileKind.INDEX, FileKind.PACK, FileKind.KEY);

    /**
     * What there is to do.
     *
     * @param hasOwnKey whether the own key counts already
     * @param snapshots how many have the old key
     * @param oldBytes the size of the packs with the old key
     * @param bytesToCopy an estimate that includes data which a prune would delete
     * @param freeBytes the space for them; empty if the storage does not tell
     */
    public record Plan(
            String from,
            String to,
            boolean hasOwnKey,
            int snapshots,
            long oldBytes,
            long bytesToCopy,
            OptionalLong freeBytes) {}

    /** Follows a migration, from several threads at a time. */
    public interface Listener {
        /** Ignores the progress. */
        Listener NONE = new Listener() {};

        /** Some more bytes were copied. */
        default void copied(long bytes) {}

        /** So many bytes of the new packs have been read back. */
        default void verified(long bytes, long allBytes) {}
    }

    private final Repository outer;
    private final Nesting nesting;
    private final NestedRepository nested;
    private final Repository source;
    private final Repository target;
    private final Set<Id> verifiedPacks = new HashSet<>();
    /** The snapshots of the source whose copies have been read back. */
    private final Set<Id> movedSnapshots = new HashSet<>();
    /** Their IDs in the target. */
    private final Set<Id> copies = new HashSet<>();

    KeyMigration(Repository outer, Nesting nesting, NestedRepository nested) {
        this.outer = outer;
        this.nesting = nesting;
        this.nested = nested;
        this.source = outer.below(nesting.shared());
        this.target = outer.below(nesting.own());
    }

    /**
     * Changes nothing.
     *
     * @throws Problem if the old data cannot be deleted, or the space is too small
     */
    public Plan plan() {
        outer.requireSame();
        State state = nesting.shared().state();
        boolean hasOld = state == State.IN_USE || state == State.MOVED;
        boolean hasOwnKey =
                nesting.active().filter(OwnKeyStorage.class::isInstance).isPresent();
        int snapshots = hasOld ? nesting.shared().data(FileKind.SNAPSHOT).size() : 0;
        long oldBytes = hasOld ? packBytes(nesting.shared()) : 0;
        if (snapshots > 0 || oldBytes > 0) {
            requireMayDelete();
        }
        long toCopy = snapshots == 0 ? 0 : Math.max(0, oldBytes - packBytes(nesting.own()));
        OptionalLong free = nesting.own().outer().spaceForNested();
        if (free.isPresent() && free.getAsLong() < toCopy) {
            throw new Problem(
                    ExitCode.REFUSED,
                    RepositoryMessage.MIGRATION_NO_SPACE,
                    outer.location(),
                    Math.ceilDiv(toCopy, 1 << 20),
                    free.getAsLong() >> 20);
        }
        return new Plan(source.location(), target.location(), hasOwnKey, snapshots, oldBytes, toCopy, free);
    }

    private static long packBytes(NestedStorage storage) {
        var bytes = new LongAdder();
        storage.backend().list(FileKind.PACK, (_, size) -> bytes.add(size));
        return bytes.sum();
    }

    private void requireMayDelete() {
        nesting.shared()
                .backend()
                .checkDeletePermission(EnumSet.of(FileKind.LOCK, DELETED.toArray(FileKind[]::new)))
                .or(() -> nesting.own().backend().checkDeletePermission(EnumSet.of(FileKind.LOCK)))
                .ifPresent(refusal -> {
                    throw new Problem(refusal, ExitCode.REFUSED, RepositoryMessage.MIGRATION_MAY_NOT_DELETE, refusal);
                });
    }

    /**
     * Makes the own key count, with all snapshots. Backups and restores can run beside it, except at its end.
     *
     * @throws Problem if a snapshot is damaged, or another client holds a conflicting lock
     */
    public void move(Listener listener) {
        try (var _ = outer.listingTwice()) {
            moveAll(listener);
        }
    }

    private void moveAll(Listener listener) {
        State state = nesting.shared().state();
        if (state == State.IN_USE) {
            RecordOfSnapshots record = outer.nested().orElseThrow().record();
            var _ = record.requireComplete();
            // A vanished backup may need volume data that looks unused, and would not be moved.
            var _ = outer.record().requireComplete();
            nesting.own().prepare();
            try (RepositoryLock lock = source.locks().lockShared()) {
                copyAndVerify(listener);
                lock.ensureHeld();
            }
            try (RepositoryLock lock = source.locks().lockExclusive()) {
                if (!movedSnapshots.equals(record.requireComplete())
                        || !target.snapshots().ids().containsAll(copies)) {
                    copyAndVerify(listener);
                }
                lock.ensureHeld();
                if (isTargetUnused()) {
                    dropWhatTheSourceLacks();
                }
                // The record follows the directory that is in use, where the snapshots have other IDs.
                record.remove(
                        record.requireComplete(),
                        () -> nesting.switchToOwnKey(outer.keys().current()));
                nested.use(nesting.own()).record().tidy(copies, true);
            }
        }
        nested.create(true);
        if (state == State.MOVED) {
            requireNoOldClient();
            copyAndVerify(listener);
        }
    }

    /** The config file is written just before the switch. */
    private boolean isTargetUnused() {
        return nesting.own().listedConfig() == NestedStorage.Config.MISSING
                && nesting.shared().state() == State.IN_USE;
    }

    /** An earlier attempt may have copied what was forgotten since, and left its locks. */
    private void dropWhatTheSourceLacks() {
        var gone = new HashSet<>(target.snapshots().ids());
        gone.removeAll(copies);
        gone.forEach(id -> target.files().backend().remove(Handle.of(FileKind.SNAPSHOT, id.toString())));
        target.locks().unlock(true);
    }

    /** The notice keeps all clients from taking a new lock, so no lock is needed after the switch. */
    private void requireNoOldClient() {
        for (LockInfo lock : source.locks().list()) {
            if (!lock.stale()) {
                throw new Problem(
                        ExitCode.REFUSED,
                        RepositoryMessage.MIGRATION_OLD_CLIENT,
                        source.location(),
                        lock.document().host());
            }
            source.locks().unlock(lock.id());
        }
    }

    private void copyAndVerify(Listener listener) {
        List<Id> snapshots = nesting.shared().data(FileKind.SNAPSHOT);
        movedSnapshots.clear();
        copies.clear();
        if (snapshots.isEmpty()) {
            return;
        }
        repairUnusedTarget();
        // A check makes the next copy avoid the packs that it has found damaged.
        for (int attempt = 0; attempt < 2; attempt++) {
            Set<Id> copied = copy(snapshots, listener);
            if (verify(listener) && copied.containsAll(snapshots)) {
                movedSnapshots.addAll(snapshots);
                return;
            }
            repairUnusedTarget();
        }
        throw new Problem(ExitCode.CORRUPT, RepositoryMessage.MIGRATION_UNVERIFIED, target.location());
    }

    /** No command reaches the target before the switch, so its damaged files are replaced here. It also keeps the packs that a killed attempt has not indexed. */
    private void repairUnusedTarget() {
        if (!nesting.own().list(FileKind.PACK).isEmpty() && isTargetUnused()) {
            target.locks().unlock(true);
            target.repairIndex(false);
            var uncached = new EncryptedFiles(
                    nesting.own().backend(), nesting.own().unlocked().key());
            var _ = new Snapshots(uncached, target.record())
                    .all((id, _) -> target.files().backend().remove(Handle.of(FileKind.SNAPSHOT, id.toString())));
        }
    }

    /** Returns the snapshots of the source that the target has. */
    private Set<Id> copy(List<Id> snapshots, Listener listener) {
        var damaged = new LinkedHashMap<Id, Problem>();
        CopyResult result = new RepositoryPair(source, target)
                .copyLocked(snapshots, copied -> copies.add(copied.copy()), damaged::put, listener::copied);
        if (!damaged.isEmpty()) {
            Problem first = damaged.firstEntry().getValue();
            throw new Problem(
                    first,
                    ExitCode.CORRUPT,
                    RepositoryMessage.MIGRATION_DAMAGED,
                    source.location(),
                    damaged.size(),
                    first);
        }
        return result.snapshots().stream().map(CopiedSnapshot::source).collect(Collectors.toSet());
    }

    private boolean verify(Listener listener) {

        List<Id> listed = nesting.own().list(FileKind.PACK);
        CheckReport report =
                target.check(pack -> !verifiedPacks.contains(pack), CheckProgress.ofBytes(listener::verified));
        verifiedPacks.addAll(listed);
        verifiedPacks.removeAll(report.damagedPacks());
        return report.isHealed();
    }

    /**
     * Deletes the data with the old key, after {@link #move}. {@link NestedRepository#problems} reports what the store retains.
     */
    public void deleteOld() {
        try (var _ = outer.listingTwice()) {
            deleteMoved();
        }
    }

    private void deleteMoved() {
        if (nesting.shared().state() != State.MOVED
                || !movedSnapshots.containsAll(nesting.shared().data(FileKind.SNAPSHOT))) {
            return;
        }
        for (FileKind kind : DELETED) {
            int retained = BulkDeletion.delete(
                    source.files().backend(), kind, nesting.shared().data(kind));
            if (retained > 0 && kind == FileKind.SNAPSHOT) {
                return;
            }
        }
    }
}
