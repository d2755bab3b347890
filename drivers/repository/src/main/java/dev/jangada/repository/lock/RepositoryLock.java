package dev.jangada.repository.lock;

import dev.jangada.concurrent.Backoff;
import dev.jangada.concurrent.Interruption;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.IndexDocument;
import dev.jangada.repository.format.LockDocument;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.messages.RepositoryMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A lock held by this process, which is refreshed until it is closed.
 *
 * <p>If the store does not allow deleting locks, the lock remains after closing; see {@link #deletionProblem}.
 */
public final class RepositoryLock implements AutoCloseable {

    private final Locks locks;
    private final LockDocument document;
    private final Thread refresher;
    private Id id;
    private Instant refreshed;
    private boolean closed;
    private final Set<Runnable> beforeRelease = new LinkedHashSet<>();
    private Optional<Problem> deletionProblem = Optional.empty();

    private RepositoryLock(Locks locks, LockDocument document, Id id) {
        this.locks = locks;
        this.document = document;
        this.id = id;
        this.refreshed = document.time();
        this.refresher = Thread.ofVirtual().name("lock").unstarted(this::refreshRegularly);
    }

    /**
     * Writes a lock if there is no conflicting one, waits briefly and checks again: of two clients that lock at the
     * same time, at least one withdraws.
     */
    static RepositoryLock acquire(Locks locks, boolean exclusive) {
        locks.refuseIfConflicting(Optional.empty(), exclusive);
        LockDocument document = locks.document(exclusive);
        Id id = locks.write(document);
        var lock = new RepositoryLock(locks, document, id);
        try {
            Backoff.sleep(locks.timing().settle());
            locks.refuseIfConflicting(Optional.of(id), exclusive);
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
        lock.refresher.start();
        return lock;
    }

    /**
     * Checks that the lock is still valid, before an operation that relies on it.
     *
     * @throws Problem if it is not: this machine was suspended or the store unreachable for too long, or someone
     *     removed the lock
     */
    public synchronized void ensureHeld() {
        try {
            requireThere();
            if (document.exclusive() && age().compareTo(locks.timing().trusted()) > 0) {
                // Other clients may have started in the meantime.
                throw lost(null);
            }
            if (!isTrusted()) {
                // The lock still exists, so no client has taken an exclusive lock.
                refresh();
                Backoff.sleep(locks.timing().settle());
                locks.refuseIfConflicting(Optional.of(id), document.exclusive());
            }
        } catch (MissingFileException e) {
            throw lost(e);
        }
    }

    /**
     * Returns the files for work under this lock. Others remove a stale lease without asking, and may then prune. A holder that was only
     * suspended or cut off must not publish an index file or a snapshot after that, because they would refer to deleted packs. So it
     * checks its lease before and after each of them. If the lease was lost in between, it deletes the file again, unless it is an index
     * file whose packs still exist: other backups may already rely on that.
     */
    public EncryptedFiles fence(EncryptedFiles files) {
        return document.lease()
                ? new EncryptedFiles(
                        files.backend(), files.key(), (_, handle, payload) -> saveIfHeld(files, handle, payload))
                : files;
    }

    private void saveIfHeld(EncryptedFiles files, Handle handle, Payload payload) {
        ensureHeld();
        try {
            files.backend().save(handle, payload);
        } finally {
            // A save that has failed may have arrived too.
            withdrawIfLost(files, handle);
        }
    }

    private void withdrawIfLost(EncryptedFiles files, Handle handle) {
        try {
            ensureHeld();
        } catch (Problem problem) {
            if (problem.message() == RepositoryMessage.LOCK_LOST) {
                withdraw(files, handle);
            }
            throw problem;
        }
    }

    private void withdraw(EncryptedFiles files, Handle handle) {
        boolean isIndex = handle.kind() == FileKind.INDEX;
        if (isIndex && isHarmless(files, Id.parse(handle.name()))) {
            return;
        }
        Problem denied = null;
        try {
            files.backend().remove(handle);
        } catch (Problem problem) {
            denied = problem;
        }
        if (isIndex || denied != null) {
            // The file is still there, or another backup may have used it in the meantime.
            throw new Problem(
                    denied,
                    ExitCode.FAILED,
                    RepositoryMessage.LOCK_LOST_WHILE_SAVING,
                    files.backend().location(),
                    handle);
        }
    }

    /**
     * Whether an index file is known to list no pruned pack. In doubt it is not: a missing index file can be rebuilt, but data that a later
     * backup omits because of a wrong one is lost.
     */
    private synchronized boolean isHarmless(EncryptedFiles files, Id index) {
        var packs = new HashSet<Id>();
        try {
            // A running prune may have overlooked the file, and not yet deleted its packs.
            locks.refuseIfConflicting(Optional.of(id), false);
            IndexDocument.read(files.read(FileKind.INDEX, index), (pack, _) -> packs.add(pack));
            files.list(FileKind.PACK).forEach(packs::remove);
            return packs.isEmpty();
        } catch (MissingFileException removedByThePrune) {
            return true;
        } catch (Problem | MalformedException unknown) {
            return false;
        }
    }

    private Problem lost(@Nullable Exception why) {
        return new Problem(
                why,
                ExitCode.FAILED,
                RepositoryMessage.LOCK_LOST,
                locks.files().backend().location());
    }

    /** Whether it exists and was refreshed in time. Makes one request. */
    public synchronized boolean isValid() {
        try {
            requireThere();
            return !closed && isTrusted();
        } catch (MissingFileException removed) {
            return false;
        }
    }

    /** Checks that the lock file exists. */
    private void requireThere() {
        locks.files().backend().size(Locks.handle(id));
    }

    /** Whether it was refreshed recently. False if the clock was set back, because the time since then is unknown. */
    private boolean isTrusted() {
        return !age().isNegative() && age().compareTo(locks.timing().trusted()) <= 0;
    }

    private Duration age() {
        return Duration.between(refreshed, locks.clock().instant());
    }

    /** Adds work that is done once, just before the lock is released. */
    public synchronized void beforeRelease(Runnable work) {
        beforeRelease.add(work);
    }

    /** Returns its file, which has another name after each refresh. */
    public synchronized Handle file() {
        return Locks.handle(id);
    }

    /** Returns the time by the holder's clock. */
    public Instant now() {
        return locks.clock().instant();
    }

    /** Returns why the lock could not be deleted; empty if it was. Other clients see it until it is removed. */
    public synchronized Optional<Problem> deletionProblem() {
        return deletionProblem;
    }

    /** Releases the lock, also in an interrupted thread: a remaining lock would block others for half an hour. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        notifyAll();
        Interruption.postponedFor(() -> {
            try {
                beforeRelease.forEach(Runnable::run);
            } finally {
                remove(id);
            }
        });
    }

    private synchronized void refresh() {
        if (closed) {
            return;
        }
        Instant now = locks.clock().instant();
        Id old = id;
        id = locks.write(document.at(now));
        refreshed = now;
        remove(old);
    }

    private void remove(Id old) {
        try {
            locks.files().backend().remove(Locks.handle(old));
            locks.registry().removed(old);
        } catch (Problem e) {
            locks.registry().released(old);
            deletionProblem = Optional.of(new Problem(
                    e,
                    ExitCode.INCOMPLETE,
                    RepositoryMessage.LOCK_LEFT,
                    locks.files().backend().location(),
                    e));
        }
    }

    /**
     * Waits on the monitor instead of being interrupted: an interrupted refresh could leave an unknown lock behind.
     */
    private synchronized void refreshRegularly() {
        while (!closed) {
            long next = System.nanoTime() + locks.timing().refresh().toNanos();
            for (long left = next - System.nanoTime(); left > 0 && !closed; left = next - System.nanoTime()) {
                try {
                    wait(Math.max(1, left / 1_000_000));
                } catch (InterruptedException e) {
                    return;
                }
            }
            refreshIfPossible();
        }
    }

    /**
     * A failed refresh is retried at the next interval. If the lock becomes too old, {@link #ensureHeld} reports it.
     */
    private void refreshIfPossible() {
        try {
            refreshIfTrusted();
        } catch (MissingFileException | Problem untilNextTime) {
            return;
        }
    }

    /** Does not write a new lock if the old one was removed, for example while this machine was suspended. */
    synchronized void refreshIfTrusted() {
        if (!closed && isTrusted()) {
            requireThere();
            refresh();
        }
    }
}
