package dev.jangada.repository.documents;

import dev.jangada.concurrent.Backoff;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.backend.RetryPolicy;
import dev.jangada.repository.backend.RetryingBackend;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.format.EncryptedDocument;
import dev.jangada.repository.format.MalformedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The files in the directory {@code recent}: encrypted like index files, but named by their writer. One request stores a file, and no
 * lock is needed, because a prune ignores them. Names are not authenticated, so a file must repeat what its name says.
 *
 * @param backend where they are stored
 * @param key the master key
 */
public record RecentFiles(Backend backend, EncryptionKey key) {

    /** Returns the files in a local directory that have the same key. */
    public RecentFiles in(Path directory) {
        // The wrapper turns temporary failures of the disk into problems.
        RetryPolicy once = RetryPolicy.silent(
                Backoff.doubling(Duration.ZERO, Duration.ZERO).withRetries(1));
        return new RecentFiles(new RetryingBackend(new LocalBackend(directory), once), key);
    }

    /** Lists the names of all files in alphabetical order, with their sizes in bytes. */
    public NavigableMap<String, Long> list() {
        var files = new TreeMap<String, Long>();
        backend.list(FileKind.RECENT, files::put);
        return files;
    }

    /** Compresses and encrypts the content of a file. */
    public byte[] encrypt(byte[] content) {
        return EncryptedDocument.encrypt(content, key);
    }

    /** Saves a file that {@link #encrypt} has returned. */
    public void save(String name, byte[] encrypted) {
        backend.save(Handle.of(FileKind.RECENT, name), Payload.of(encrypted));
    }

    /** Loads a file without decrypting it; empty if it does not exist. */
    public Optional<byte[]> load(String name) {
        try {
            return Optional.of(backend.load(Handle.of(FileKind.RECENT, name)));
        } catch (MissingFileException removed) {
            return Optional.empty();
        }
    }

    /**
     * Loads and decrypts a file; empty if it does not exist.
     *
     * @throws MalformedException if the file is corrupt, or the storage cannot read it
     */
    public Optional<byte[]> read(String name) throws MalformedException {
        try {
            return readOnce(name);
        } catch (MalformedException perhapsInTransit) {
            return readOnce(name);
        }
    }

    private Optional<byte[]> readOnce(String name) throws MalformedException {
        Optional<byte[]> encrypted;
        try {
            encrypted = load(name);
        } catch (Problem problem) {
            throw DamageReason.asMalformed(problem);
        }
        return encrypted.isEmpty() ? encrypted : Optional.of(EncryptedDocument.decrypt(encrypted.get(), key));
    }

    /** Deletes a file if it exists. */
    public void remove(String name) {
        backend.remove(Handle.of(FileKind.RECENT, name));
    }

    /** Returns why the storage cannot hold these files; empty if it can. */
    public Optional<Problem> checkSupport() {
        return backend.checkRecentFiles();
    }

    /** Returns why this user may not delete files; empty if it is allowed. */
    public Optional<Problem> checkDeletePermission() {
        return backend.checkDeletePermission(EnumSet.of(FileKind.RECENT));
    }
}
