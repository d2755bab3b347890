package dev.jangada.repository.backend;

import dev.jangada.concurrent.Workers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The versions of a repository's files in a bucket, and their object locks. Failures are thrown as by {@link Backend}.
 * {@code VersionsContract} tests every implementation. Thread-safe.
 */
public interface Versions {

    /** Where a listing continues, in the server's terms. */
    record Position(String key, String version) {}

    /**
     * A part of a listing.
     *
     * @param versions the versions of a file, the newest first, may continue on the next page
     * @param next empty on the last page
     */
    record Page(List<FileVersion> versions, Optional<Position> next) {}

    /**
     * The object lock of a version.
     *
     * @param isCompliance false for governance mode, which users with a special permission can bypass
     */
    record Lock(Instant until, boolean isCompliance) {}

    /** Lists up to {@code limit} versions and delete markers of a kind, in the order of the files' names. */
    Page list(FileKind kind, Optional<Position> from, int limit);

    /** Whether the server says that a file has a delete marker. Needs only the permission to read the file. */
    boolean isDeleted(Handle handle);

    /** Loads a part of a version, as {@link Backend#load(Handle, long, int)}. */
    byte[] load(FileVersion version, long offset, int length);

    /** Whether the bucket keeps the versions of deleted files. */
    boolean areKept();

    /** Whether the bucket has object lock. Also true if this user may not ask. */
    boolean canLock();

    /** Returns the lock that the server reports for a version, which may have expired. */
    Optional<Lock> lockOf(FileVersion version);

    /** Locks a version in compliance mode. Nobody can undo that, and the server refuses to shorten a lock. */
    void lock(FileVersion version, Instant until);

    /**
     * Replaces the governance lock of a version with one that ends later. To convert it to compliance mode, this asks to bypass it, which
     * needs {@code s3:BypassGovernanceRetention}.
     */
    void replaceGovernanceLock(FileVersion version, Lock next);

    /** Deletes a version or a delete marker for ever, if it exists. The server refuses while it is locked. */
    void delete(FileVersion version);

    /** Returns how long a lifecycle rule of the bucket keeps the old versions of all these files; empty without such a rule. */
    Optional<Duration> expiry();

    /** Loads a whole version. */
    default byte[] load(FileVersion version) {
        return version.size() == 0 ? new byte[0] : load(version, 0, Math.toIntExact(version.size()));
    }

    /** Lists the files of a kind, including deleted ones. The stream fetches a page when it is needed. */
    default Stream<FileHistory> files(FileKind kind) {
        return files(kind, 1000);
    }

    /** Passes each of these files that has a version with content to some work, on several threads. */
    default void forEach(FileKind kind, int parallel, Consumer<FileHistory> work) {
        try (var workers = new Workers(parallel)) {
            files(kind)
                    .filter(file -> !file.contents().isEmpty())
                    .forEach(file -> workers.run(() -> work.accept(file)));
            workers.await();
        }
    }

    /** Lists the files with pages of another size. */
    default Stream<FileHistory> files(FileKind kind, int pageSize) {
        return StreamSupport.stream(new FileHistories(from -> list(kind, from, pageSize)), false);
    }
}
