package dev.jangada.repository;

import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.TransientException;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.lock.Locks;
import dev.jangada.repository.lock.RepositoryLock;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Tells a repository under a second address from a clone of it, which has the same ID and keys. They are separate only if each has a file that
 * the other neither lists nor finds by its name. So neither one wrong answer nor a cache before one address is enough.
 */
final class StorageComparison {

    private static final List<String> NESTED = List.of(Handle.NESTED_DIRECTORY, Handle.OWN_KEY_DIRECTORY);

    /** A repository at one address, without a cache. */
    record Side(Backend files, Locks locks, UnlockedRepository unlocked) {
        private String id() {
            return unlocked.configuration().id();
        }

        private boolean isVolumeDataOf(Side outer) {
            return NESTED.stream()
                    .map(directory -> outer.unlocked.nested(directory, outer.unlocked.key()))
                    .anyMatch(nested -> nested.configuration().id().equals(id()));
        }
    }

    private StorageComparison() {}

    static StorageRelation of(Side one, Side other) {
        if (!one.id().equals(other.id())) {
            return one.isVolumeDataOf(other) || other.isVolumeDataOf(one)
                    ? StorageRelation.SAME
                    : StorageRelation.SEPARATE;
        }
        StorageRelation there = lookForFileOf(one, other.files());
        if (there == StorageRelation.SAME) {
            return there;
        }
        StorageRelation back = lookForFileOf(other, one.files());
        return back == StorageRelation.SEPARATE ? there : back;
    }

    /**
     * Compares with a storage whose passphrase is not known. Config files are encrypted with a random nonce, so only a clone has an equal one.
     *
     * @param withSameKey opens the other storage with the master key of the first
     */
    static StorageRelation of(Side one, Backend other, Supplier<Side> withSameKey) {
        Optional<byte[]> theirs = config(other);
        if (theirs.isEmpty()) {
            return StorageRelation.UNREACHABLE;
        }
        byte[] own = one.files().load(Handle.CONFIG);
        if (Arrays.equals(own, theirs.get())) {
            return of(one, withSameKey.get());
        }
        return NESTED.stream()
                        .flatMap(directory -> config(other.nested(directory)).stream())
                        .anyMatch(nested -> Arrays.equals(own, nested))
                ? StorageRelation.SAME
                : StorageRelation.SEPARATE;
    }

    /** Asks twice, because one wrong "not found" would end the comparison. */
    private static Optional<byte[]> config(Backend storage) {
        return loadConfig(storage).or(() -> loadConfig(storage));
    }

    private static Optional<byte[]> loadConfig(Backend storage) {
        try {
            return Optional.of(storage.load(Handle.CONFIG));
        } catch (Problem | MissingFileException | TransientException unreachable) {
            return Optional.empty();
        }
    }

    /** The fresh file is a lock, because append-only and locked storage can delete that again, and it is cleaned up after a kill. */
    private static StorageRelation lookForFileOf(Side owner, Backend other) {
        Optional<RepositoryLock> fresh = lock(owner);
        if (fresh.isEmpty()) {
            return hasOwnSnapshot(owner.files(), other) ? StorageRelation.SEPARATE : StorageRelation.UNDECIDED;
        }
        try (RepositoryLock lock = fresh.get()) {
            Handle file = lock.file();
            return finds(other, file) || names(other, FileKind.LOCK).contains(file.name())
                    ? StorageRelation.SAME
                    : StorageRelation.SEPARATE;
        }
    }

    private static Optional<RepositoryLock> lock(Side side) {
        try {
            return side.locks().lockSharedIfPermitted();
        } catch (Problem problem) {
            if (Locks.isInUse(problem)) {
                return Optional.empty();
            }
            throw problem;
        }
    }

    /** The owner is asked last, so that a snapshot which was just removed does not count. */
    private static boolean hasOwnSnapshot(Backend owner, Backend other) {
        Set<String> names = names(owner, FileKind.SNAPSHOT);
        names.removeAll(names(other, FileKind.SNAPSHOT));
        return names.stream()
                .map(name -> Handle.of(FileKind.SNAPSHOT, name))
                .anyMatch(file -> !finds(other, file) && finds(owner, file));
    }

    private static Set<String> names(Backend storage, FileKind kind) {
        Set<String> names = ConcurrentHashMap.newKeySet();
        storage.list(kind, (name, _) -> names.add(name));
        return names;
    }

    private static boolean finds(Backend storage, Handle file) {
        try {
            var _ = storage.size(file);
            return true;
        } catch (MissingFileException missing) {
            return false;
        } catch (Problem problem) {
            // S3 can respond with 403 instead of 404.
            if (BackendErrors.isPermissionDenied(problem)) {
                return false;
            }
            throw problem;
        }
    }
}
