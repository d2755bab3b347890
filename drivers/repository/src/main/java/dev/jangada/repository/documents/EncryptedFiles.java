package dev.jangada.repository.documents;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.damage.DamageMessage;
import dev.jangada.repository.format.EncryptedDocument;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.messages.RepositoryMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Reads and writes the encrypted documents of a repository: index files, snapshots and locks.
 *
 * @param backend where they are stored
 * @param key the master key
 * @param saver saves a document in the backend
 */
public record EncryptedFiles(Backend backend, EncryptionKey key, Saver saver) {
    /** Saves a document, possibly with checks around it. */
    @FunctionalInterface
    public interface Saver {
        void save(Backend backend, Handle handle, Payload payload);
    }

    /** Files that are saved without checks. */
    public EncryptedFiles(Backend backend, EncryptionKey key) {
        this(backend, key, Backend::save);
    }

    /** Encrypts and saves a document; its name is the hash of the encrypted bytes. */
    public Id save(FileKind kind, byte[] json) {
        return save(kind, json, id -> {});
    }

    /**
     * Encrypts and saves a document.
     *
     * @param before called with the name before the file is saved
     */
    public Id save(FileKind kind, byte[] json, Consumer<Id> before) {
        byte[] encrypted = EncryptedDocument.encrypt(json, key);
        Id id = Id.of(encrypted);
        before.accept(id);
        saver.save(backend, Handle.of(kind, id.toString()), Payload.of(encrypted));
        return id;
    }

    /**
     * Loads and decrypts a document.
     *
     * @throws MalformedException if the file is corrupt, or the storage cannot read it
     */
    public byte[] read(FileKind kind, Id id) throws MalformedException {
        return EncryptedDocument.decrypt(encrypted(kind, id), key);
    }

    /** The first half of {@link #read}: the bytes of the file, compared with its name. */
    public byte[] encrypted(FileKind kind, Id id) throws MalformedException {
        Handle handle = Handle.of(kind, id.toString());
        byte[] bytes = load(handle);
        if (!Id.of(bytes).equals(id)) {
            // The cached copy may be corrupt, or the data corrupted in transit: the file is only reported if it is
            // corrupt twice.
            backend.invalidateCache(handle);
            bytes = load(handle);
            if (!Id.of(bytes).equals(id)) {
                throw new MalformedException(DamageMessage.OTHER_CONTENT);
            }
        }
        return bytes;
    }

    private byte[] load(Handle handle) throws MalformedException {
        try {
            return backend.load(handle);
        } catch (Problem problem) {
            throw DamageReason.asMalformed(problem);
        }
    }

    /** Returns the problem for a corrupt file. */
    public Problem damaged(FileKind kind, Id id, MalformedException why) {
        if (why.getCause() instanceof Problem archived && DamageReason.isArchived(archived)) {
            return archived;
        }
        return new Problem(
                why,
                ExitCode.CORRUPT,
                kind == FileKind.INDEX ? RepositoryMessage.DAMAGED_INDEX : RepositoryMessage.DAMAGED_FILE,
                Handle.of(kind, id.toString()),
                backend.location(),
                why.damage());
    }

    /**
     * Lists the sizes of all files of a kind, in bytes.
     *
     * @param expected files that are asked for by name if the listing omits them
     */
    public Map<Id, Long> sizes(FileKind kind, Collection<Id> expected) {
        return sizes(kind, expected, (_, _) -> {});
    }

    /**
     * As the other method.
     *
     * @param archived receives each pack that is in an archive class, with the name of the class
     */
    public Map<Id, Long> sizes(FileKind kind, Collection<Id> expected, BiConsumer<Id, String> archived) {
        var sizes = new HashMap<Id, Long>();
        backend.list(
                kind,
                Backend.Listing.of(
                        (name, size) -> sizes.put(Id.parse(name), size),
                        (name, storageClass) -> archived.accept(Id.parse(name), storageClass)));
        sizes.putAll(existing(
                kind, expected.stream().filter(id -> !sizes.containsKey(id)).toList()));
        return sizes;
    }

    /** Asks for some files by name, and returns the sizes of those that exist. */
    public Map<Id, Long> existing(FileKind kind, Collection<Id> ids) {
        var sizes = new ConcurrentHashMap<Id, Long>();
        Workers.forEach(ids, backend.connections(), id -> {
            try {
                sizes.put(id, backend.size(Handle.of(kind, id.toString())));
            } catch (MissingFileException absent) {
                return;
            }
        });
        return sizes;
    }

    /** Lists the IDs of all files of a kind. */
    public List<Id> list(FileKind kind) {
        var ids = new ArrayList<Id>();
        backend.list(kind, (name, size) -> ids.add(Id.parse(name)));
        return ids;
    }
}
