package dev.jangada.repository.lock;

import dev.jangada.concurrent.Backoff;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.documents.BulkDeletion;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.documents.MoveNotice;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.LockDocument;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.messages.RepositoryMessage;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Takes, lists and removes the locks of a repository. Reading and backups take shared locks; operations that delete
 * data take an exclusive one.
 *
 * <p>A conflicting lock is only removed automatically if this installation wrote it and its process has certainly ended
 * (see {@link LocalLockRegistry}), or if it is a stale lease (see {@link RepositoryLock#fence}). All others are respected, however old they look: their holder may run in a
 * container, be suspended or have a wrong clock, and restic does not check whether its lock still exists. A person must
 * remove them, with {@link #unlock}.
 */
public final class Locks {

    /** Clock differences above this are reported to the user. */
    private static final Duration SKEW = Duration.ofMinutes(1);

    /** The refusals that end without intervention. */
    private static final Set<Message> IN_USE = Set.of(
            RepositoryMessage.LOCKED, RepositoryMessage.LOCKED_EXCLUSIVELY, RepositoryMessage.LOCKED_FROM_THE_FUTURE);

    private final EncryptedFiles files;
    private final LocalLockRegistry registry;
    private final ProcessIdentity self;
    private final Clock clock;
    private final LockTiming timing;
    private final LockWait wait;

    /**
     * Creates access to the locks of a repository.
     *
     * @param registry recognises this installation's own locks
     */
    public Locks(
            EncryptedFiles files,
            LocalLockRegistry registry,
            ProcessIdentity self,
            Clock clock,
            LockTiming timing,
            LockWait wait) {
        this.files = files;
        this.registry = registry;
        this.self = self;
        this.clock = clock;
        this.timing = timing;
        this.wait = wait;
    }

    EncryptedFiles files() {
        return files;
    }

    LocalLockRegistry registry() {
        return registry;
    }

    Clock clock() {
        return clock;
    }

    LockTiming timing() {
        return timing;
    }

    LockDocument document(boolean exclusive) {
        return self.lock(exclusive, clock.instant());
    }

    /** Whether a problem means that another client is using the repository, so that a later attempt can succeed. */
    public static boolean isInUse(Problem problem) {
        return IN_USE.contains(problem.message());
    }

    /** Lists all readable locks. */
    public List<LockInfo> list() {
        List<Id> there = listed();
        return there.isEmpty() ? List.of() : found(there);
    }

    private List<LockInfo> found(List<Id> locks) {
        Map<String, Instant> written = files.backend().modificationTimes(FileKind.LOCK);
        Instant now = files.backend().now();
        var found = new ArrayList<LockInfo>();
        for (Id id : locks) {
            Instant time = written.get(id.toString());
            Optional<LockDocument> document = ifReadable(id);
            // Empty if it was removed in the meantime.
            if (time != null && document.isPresent()) {
                Duration age = time.isBefore(now) ? Duration.between(time, now) : Duration.ZERO;
                boolean stale = registry.isAbandoned(id) || age.compareTo(timing.stale()) > 0;
                found.add(new LockInfo(id, document.get(), age, stale));
            }
        }
        return found;
    }

    /**
     * Lists the unreadable lock files. They block all clients, because they may be exclusive; only
     * {@link #unlock(boolean)} with {@code all} removes them.
     */
    public List<Id> unreadable() {
        return listed().stream().filter(id -> !isReadable(id)).toList();
    }

    private boolean isReadable(Id id) {
        try {
            read(id);
            return true;
        } catch (MalformedException e) {
            return false;
        }
    }

    private Optional<LockDocument> ifReadable(Id id) {
        try {
            return read(id);
        } catch (MalformedException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * Removes locks.
     *
     * @param all whether to remove locks that are not stale or not readable too
     * @return the number of removed locks
     */
    public int unlock(boolean all) {
        List<Id> removed = all
                ? listed()
                : list().stream().filter(LockInfo::stale).map(LockInfo::id).toList();
        removed.forEach(this::unlock);
        return removed.size();
    }

    /** Removes a lock of any holder. Only safe if the holder has certainly ended. */
    public void unlock(Id lock) {
        files.backend().remove(handle(lock));
        registry.removed(lock);
    }

    public RepositoryLock lockShared() {
        return acquire(false);
    }

    /**
     * Takes a shared lock, if this user may write one and the disk is not full.
     *
     * @return the lock; empty if not possible, and then other clients can prune
     * @throws Problem if another client holds an exclusive lock
     */
    public Optional<RepositoryLock> lockSharedIfPermitted() {
        try {
            return Optional.of(lockShared());
        } catch (Problem e) {
            if (BackendErrors.isPermissionDenied(e) || BackendErrors.isDiskFull(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Takes an exclusive lock in order to delete data.
     *
     * @param removed the kinds of files to delete, in addition to the lock itself
     * @throws Problem if this user may not delete those or the lock; checked first, so that no lock is left that blocks
     *     everyone
     */
    public RepositoryLock lockExclusive(FileKind... removed) {
        var kinds = EnumSet.of(FileKind.LOCK, removed);
        files.backend().checkDeletePermission(kinds).ifPresent(refusal -> {
            throw refusal;
        });
        RepositoryLock lock = acquire(true);
        // What is removed must not depend on a listing from before the lock.
        files.backend().expireListings();
        return lock;
    }

    private RepositoryLock acquire(boolean exclusive) {
        Backoff.Pauses pauses = timing.backoff().withLimit(wait.limit()).start();
        for (boolean first = true; ; first = false) {
            try {
                return RepositoryLock.acquire(this, exclusive);
            } catch (Problem busy) {
                // A slow first attempt must not use up the time to wait.
                if (!isInUse(busy) || (first ? wait.limit().isZero() : pauses.isOver())) {
                    throw busy;
                }
                if (first) {
                    wait.waiting().accept(busy);
                }
                pauses.sleep();
            }
        }
    }

    /** Writes and registers a lock. */
    Id write(LockDocument document) {
        var noted = new ArrayList<Id>(1);
        try {
            return files.save(FileKind.LOCK, document.bytes(), id -> {
                registry.add(id);
                noted.add(id);
            });
        } catch (RuntimeException e) {
            // The lock may exist nevertheless, if only the response was lost.
            noted.forEach(registry::released);
            throw e;
        }
    }

    /** Throws if another lock conflicts with the wanted one. */
    void refuseIfConflicting(Optional<Id> mine, boolean exclusive) {
        List<Id> there = listed();
        registry.removeStale(there);
        for (Id id : there) {
            if (mine.isPresent() && mine.get().equals(id)) {
                continue;
            }
            try {
                Optional<LockDocument> other = read(id).filter(lock -> exclusive || lock.exclusive());
                if (other.isPresent()) {
                    removeAbandonedOrRefuse(id);
                }
            } catch (MalformedException e) {
                if (id.equals(new MoveNotice(files.key()).id())) {
                    throw MoveNotice.movedMeanwhile(files.backend().location());
                }
                // It may be an exclusive lock, so it is not ignored.
                throw new Problem(
                        e,
                        ExitCode.REFUSED,
                        RepositoryMessage.LOCK_UNREADABLE,
                        files.backend().location(),
                        id.brief());
            }
        }
    }

    private void removeAbandonedOrRefuse(Id id) {
        if (!registry.isAbandoned(id)) {
            // Nothing is found if it was removed in the meantime.
            found(List.of(id)).forEach(lock -> {
                if (!removeIfExpired(lock)) {
                    throw refusal(lock);
                }
            });
        } else if (BulkDeletion.delete(files.backend(), FileKind.LOCK, List.of(id)) == 0) {
            registry.removed(id);
        }
    }

    /** Only a deleted lease stops its holder, so one that cannot be deleted is respected. */
    private boolean removeIfExpired(LockInfo lock) {
        return lock.document().lease()
                && lock.stale()
                && BulkDeletion.delete(files.backend(), FileKind.LOCK, List.of(lock.id())) == 0;
    }

    /** Ignores empty files, which some stores leave after an interrupted upload. */
    private List<Id> listed() {
        var ids = new ArrayList<Id>();
        files.backend().list(FileKind.LOCK, (name, size) -> {
            if (size > 0) {
                ids.add(Id.parse(name));
            }
        });
        return ids;
    }

    private Optional<LockDocument> read(Id id) throws MalformedException {
        try {
            return Optional.of(LockDocument.parse(files.read(FileKind.LOCK, id)));
        } catch (MissingFileException removedMeanwhile) {
            return Optional.empty();
        }
    }

    private Problem refusal(LockInfo found) {
        LockDocument lock = found.document();
        String holder = lock.user() + "@" + lock.host() + " (PID " + lock.pid() + ")";
        Duration ahead = Duration.between(clock.instant(), lock.time());
        if (found.stale()) {
            return refusal(
                    RepositoryMessage.LOCKED_BY_STALE, holder, found.age().toMinutes());
        }
        if (ahead.compareTo(SKEW) > 0) {
            return refusal(RepositoryMessage.LOCKED_FROM_THE_FUTURE, holder, ahead.toMinutes());
        }
        return refusal(
                lock.exclusive() ? RepositoryMessage.LOCKED_EXCLUSIVELY : RepositoryMessage.LOCKED,
                holder,
                found.age().toMinutes());
    }

    private Problem refusal(RepositoryMessage why, String holder, long minutes) {
        return new Problem(ExitCode.REFUSED, why, files.backend().location(), holder, minutes);
    }

    static Handle handle(Id id) {
        return Handle.of(FileKind.LOCK, id.toString());
    }
}
