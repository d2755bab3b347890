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
        return new RepositoryOptions(
                directory,
                retryPolicy,
                clock,
                identity,
                locks,
                lockRegistry,
                lockWait,
                newKeyCost,
                writing,
                objectLock,
                records);
    }

    /** Returns a copy with other scrypt parameters for new key files. */
    public RepositoryOptions withNewKeyCost(ScryptCost cost) {
        return new RepositoryOptions(
                cache, retryPolicy, clock, identity, locks, lockRegistry, lockWait, cost, writing, objectLock, records);
    }

    /** Returns a copy with other lock times. */
    public RepositoryOptions withLocks(LockTiming timing) {
        return new RepositoryOptions(
                cache,
                retryPolicy,
                clock,
                identity,
                timing,
                lockRegistry,
                lockWait,
                newKeyCost,
                writing,
                objectLock,
                records);
    }

    /** Returns a copy that recognises the locks of killed runs. */
    public RepositoryOptions withLockRegistry(Path directory) {
        return new RepositoryOptions(
                cache,
                retryPolicy,
                clock,
                identity,
                locks,
                Optional.of(directory),
                lockWait,
                newKeyCost,
                writing,
                objectLock,
                records);
    }

    /** Returns a copy that waits for locks of other clients. */
    public RepositoryOptions withLockWait(LockWait wait) {
        return new RepositoryOptions(
                cache,
                retryPolicy,
                clock,
                identity,
                locks,
                lockRegistry,
                wait,
                newKeyCost,
                writing,
                objectLock,
                records);
    }

    /** Returns a copy with another host, user and process. */
    public RepositoryOptions withIdentity(ProcessIdentity other) {
        return new RepositoryOptions(
                cache,
                retryPolicy,
                clock,
                other,
                locks,
                lockRegistry,
                lockWait,
                newKeyCost,
                writing,
                objectLock,
                records);
    }

    /** Returns a copy with another clock. */
    public RepositoryOptions withClock(Clock other) {
        return new RepositoryOptions(
                cache,
                retryPolicy,
                other,
                identity,
                locks,
                lockRegistry,
                lockWait,
                newKeyCost,
                writing,
                objectLock,
                records);
    }

    /** Returns a copy with other write settings. */
    public RepositoryOptions withWriting(WriteSettings settings) {
        return new RepositoryOptions(
                cache,
                retryPolicy,
                clock,
                identity,
                locks,
                lockRegistry,
                lockWait,
                newKeyCost,
                settings,
                objectLock,
                records);
    }

    /** Returns a copy with other retry settings. */
    public RepositoryOptions withRetryPolicy(RetryPolicy other) {
        return new RepositoryOptions(
                cache, other, clock, identity, locks, lockRegistry, lockWait, newKeyCost, writing, objectLock, records);
    }

    /** Returns a copy that locks the files in a bucket. */
    public RepositoryOptions withObjectLock(UploadLock lock) {
        return new RepositoryOptions(
                cache,
                retryPolicy,
                clock,
                identity,
                locks,
                lockRegistry,
                lockWait,
                newKeyCost,
                writing,
                Optional.of(lock),
                records);
    }

    /** Returns a copy that remembers which snapshots each repository has had. */
    public RepositoryOptions withRecords(Path directory) {
        return new RepositoryOptions(
                cache,
                retryPolicy,
                clock,
                identity,
                locks,
                lockRegistry,
                lockWait,
                newKeyCost,
                writing,
                objectLock,
                Optional.of(directory));
    }
}
