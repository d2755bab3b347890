package dev.jangada.repository;

import dev.jangada.repository.backend.RetryPolicy;
import dev.jangada.repository.backend.UploadLock;
import dev.jangada.repository.crypto.ScryptCost;
import dev.jangada.repository.lock.LockTiming;
import dev.jangada.repository.lock.LockWait;
import dev.jangada.repository.lock.ProcessIdentity;
import dev.jangada.repository.write.WriteSettings;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Options for opening or creating a repository.
 *
 * @param cache the cache directory, with a subdirectory for each repository; empty for no cache
 * @param retryPolicy how often and when failed requests are retried
 * @param clock the clock for time stamps
 * @param identity host, user and process, as written into locks and key files
 * @param locks how often locks are refreshed and when they are stale
 * @param lockRegistry a permanent directory that lets a later run recognise the locks of a killed one; empty if such
 *     locks are to be removed by hand
 * @param lockWait how long to wait for locks of other clients
 * @param newKeyCost the scrypt parameters of new key files
 * @param writing pack sizes, parallel uploads and memory for writing
 * @param objectLock how files in a bucket are locked; empty if they are not
 * @param records a permanent directory for copies of the records of snapshots, which show that a storage was set back; empty for none
 */
public record RepositoryOptions(
        Optional<Path> cache,
        RetryPolicy retryPolicy,
        Clock clock,
        ProcessIdentity identity,
        LockTiming locks,
        Optional<Path> lockRegistry,
        LockWait lockWait,
        ScryptCost newKeyCost,
        WriteSettings writing,
        Optional<UploadLock> objectLock,
        Optional<Path> records) {

    /** Returns the default options, without a cache and a lock registry. */
    public static RepositoryOptions defaults() {
        return new RepositoryOptions(
                Optional.empty(),
                RetryPolicy.DEFAULT,
                Clock.systemUTC(),
                ProcessIdentity.self(),
                LockTiming.DEFAULT,
                Optional.empty(),
                LockWait.NONE,
                ScryptCost.ofNewKeys(),
                WriteSettings.DEFAULT,
                Optional.empty(),
                Optional.empty());
    }

    public RepositoryOptions withCache(Path directory) {
        return withCache(Optional.of(directory));
    }

    RepositoryOptions withCache(Optional<Path> directory) {
        return changed(copy -> copy.cache = directory);
    }

    /** Returns a copy with other scrypt parameters for new key files. */
    public RepositoryOptions withNewKeyCost(ScryptCost cost) {
        return changed(copy -> copy.newKeyCost = cost);
    }

    /** Returns a copy with other lock times. */
    public RepositoryOptions withLocks(LockTiming timing) {
        return changed(copy -> copy.locks = timing);
    }

    /** Returns a copy that recognises the locks of killed runs. */
    public RepositoryOptions withLockRegistry(Path directory) {
        return changed(copy -> copy.lockRegistry = Optional.of(directory));
    }

    /** Returns a copy that waits for locks of other clients. */
    public RepositoryOptions withLockWait(LockWait wait) {
        return changed(copy -> copy.lockWait = wait);
    }

    /** Returns a copy with another host, user and process. */
    public RepositoryOptions withIdentity(ProcessIdentity other) {
        return changed(copy -> copy.identity = other);
    }

    /** Returns a copy with another clock. */
    public RepositoryOptions withClock(Clock other) {
        return changed(copy -> copy.clock = other);
    }

    /** Returns a copy with other write settings. */
    public RepositoryOptions withWriting(WriteSettings settings) {
        return changed(copy -> copy.writing = settings);
    }

    /** Returns a copy with other retry settings. */
    public RepositoryOptions withRetryPolicy(RetryPolicy other) {
        return changed(copy -> copy.retryPolicy = other);
    }

    /** Returns a copy that locks the files in a bucket. */
    public RepositoryOptions withObjectLock(UploadLock lock) {
        return changed(copy -> copy.objectLock = Optional.of(lock));
    }

    /** Returns a copy that remembers which snapshots each repository has had. */
    public RepositoryOptions withRecords(Path directory) {
        return changed(copy -> copy.records = Optional.of(directory));
    }

    private RepositoryOptions changed(Consumer<Copy> change) {
        var copy = new Copy();
        change.accept(copy);
        return new RepositoryOptions(
                copy.cache,
                copy.retryPolicy,
                copy.clock,
                copy.identity,
                copy.locks,
                copy.lockRegistry,
                copy.lockWait,
                copy.newKeyCost,
                copy.writing,
                copy.objectLock,
                copy.records);
    }

    /** The components that a copy can change. */
    private final class Copy {
        Optional<Path> cache = cache();
        RetryPolicy retryPolicy = retryPolicy();
        Clock clock = clock();
        ProcessIdentity identity = identity();
        LockTiming locks = locks();
        Optional<Path> lockRegistry = lockRegistry();
        LockWait lockWait = lockWait();
        ScryptCost newKeyCost = newKeyCost();
        WriteSettings writing = writing();
        Optional<UploadLock> objectLock = objectLock();
        Optional<Path> records = records();
    }
}
