package dev.jangada.repository.backend;

import dev.jangada.problem.Problem;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Storage for the files of a repository: a directory, a bucket or a server. Every implementation and every wrapper passes the
 * same tests ({@code BackendContract}).
 *
 * <ul>
 * <li>It is thread-safe.
 * <li>Failures that a user can act on are thrown as {@link Problem}, temporary ones as {@link TransientException},
 *     missing files as {@link MissingFileException} and files that are too short as {@link TruncatedFileException}.
 *     Nothing else is thrown, except for bugs and interruption ({@link java.util.concurrent.CancellationException}).
 * <li>An interrupted or failed call leaves no incomplete file under its final name.
 * </ul>
 */
public interface Backend extends AutoCloseable {

    /** Returns the location as a user would write it, without secrets. */
    String location();

    /** Returns how many calls can usefully run in parallel, at least 1. */
    int connections();

    /**
     * Saves a file completely and durably, or not at all. An existing file of that name is replaced; since the name is
     * the hash of the content, this changes nothing.
     *
     * @throws IllegalArgumentException for the config file, which can only be {@link #create created}
     */
    void save(Handle handle, Payload payload);

    /** Saves a file unless it exists already; an existing file is not changed. */
    CreateResult create(Handle handle, Payload payload);

    /** Loads a complete file. */
    byte[] load(Handle handle);

    /**
     * Loads part of a file.
     *
     * @param offset of the first byte
     * @param length number of bytes, at least 1; exactly this many are returned
     */
    byte[] load(Handle handle, long offset, int length);

    /** Returns the size of a file, in bytes. */
    long size(Handle handle);

    /**
     * Returns the current time by the clock that also sets {@link #modificationTimes}: the server's, or this machine's
     * for a local disk.
     */
    Instant now();

    /**
     * Lists all files of a kind, in no particular order. Files with other names than a repository's are skipped. A file
     * that is saved or removed in the meantime may or may not be listed.
     */
    void list(FileKind kind, Listing listing);

    /**
     * Returns when each file of a kind was saved, by its name. A store that keeps no times returns when this process first saw the file, so
     * that nothing counts as older than it is.
     */
    Map<String, Instant> modificationTimes(FileKind kind);

    /** Deletes a file if it exists. A versioned bucket keeps older versions. */
    void remove(Handle handle);

    /**
     * Checks whether this user may delete files of some kinds, without deleting any. Called before writing anything
     * that is useless unless other files can be deleted. If this succeeds and a single file still cannot be deleted,
     * that file is under retention.
     *
     * <p>For a bucket, this deletes an object that does not exist; a versioned bucket keeps a delete marker for it.
     *
     * @return empty if allowed; otherwise the problem, which names the missing permission
     */
    Optional<Problem> checkDeletePermission(Set<FileKind> kinds);

    /**
     * Prepares the storage for a new repository, before its first file is saved.
     *
     * @throws Problem if it cannot hold one
     */
    default void prepare() {}

    /** Returns how many bytes of packs a {@link #nested} repository can still store; empty if the storage does not tell. */
    default OptionalLong spaceForNested() {
        return OptionalLong.empty();
    }

    /** Returns why the storage cannot hold {@link FileKind#RECENT recent files}; empty if it can. It lists none then. */
    default Optional<Problem> checkRecentFiles() {
        return Optional.empty();
    }

    /**
     * Reports that a loaded file was corrupt, so that a cached copy of it is dropped.
     *
     * @return true if there was a cached copy, so that loading the file again can help
     */
    default boolean invalidateCache(Handle handle) {
        return false;
    }

    /**
     * Deletes temporary files that interrupted saves have left behind.
     *
     * @param before files that are newer than this are kept
     */
    default void deleteLeftovers(Instant before) {}

    /**
     * Returns the storage for another repository in a subdirectory, which need not exist yet. It shares the connections
     * of this backend, and needs no closing.
     */
    Backend nested(String directory);

    /** Returns this storage with uploads that are locked, also in nested ones. It replaces this one. Only buckets can do that. */
    default Backend lockingUploads(UploadLock lock) {
        return this;
    }

    /**
     * Makes every listing twice until the result is closed, also in nested storages, and uses both answers. Work that deletes what it has not
     * seen does this, so that one wrong listing is harmless. A {@link RetryingBackend} does it, so what wraps one must pass this on.
     */
    default Scope listingTwice() {
        return () -> {};
    }

    /**
     * Makes the next listing of the snapshots come from the storage. A {@link RetryingBackend} reuses long ones for a short time, so what wraps
     * one must pass this on.
     */
    default void expireListings() {}

    /** Returns the versions of the files; empty if this is not a bucket. Makes no request. */
    default Optional<Versions> versions() {
        return Optional.empty();
    }

    @Override
    void close();

    /** Ends a mode of a backend. */
    @FunctionalInterface
    interface Scope extends AutoCloseable {
        @Override
        void close();
    }

    /** Receives the files of a listing. */
    @FunctionalInterface
    interface Listing {
        /**
         * Called for each file.
         *
         * @param name the file name, as in {@link Handle#name()}
         * @param size its size in bytes
         */
        void file(String name, long size);

        /** Called in addition, and possibly more than once, for a pack that cannot be read, because a lifecycle rule has moved it to an archive class. */
        default void archived(String name, String storageClass) {}

        /** Returns a listing with a receiver for each method. */
        static Listing of(Listing files, BiConsumer<String, String> archived) {
            return new Listing() {
                @Override
                public void file(String name, long size) {
                    files.file(name, size);
                }

                @Override
                public void archived(String name, String storageClass) {
                    archived.accept(name, storageClass);
                }
            };
        }
    }
}
