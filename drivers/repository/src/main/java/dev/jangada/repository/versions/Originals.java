package dev.jangada.repository.versions;

import dev.jangada.repository.backend.FileHistory;
import dev.jangada.repository.backend.FileVersion;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.TruncatedFileException;
import dev.jangada.repository.backend.Versions;
import dev.jangada.repository.crypto.DecryptionException;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.format.Id;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the version of a file that a repository has written, among those that others may have written over it. Files are recognized by their
 * hashes or by authentication, and never by a date.
 */
record Originals(Versions versions) {

    /** Anybody who can write to the bucket can store a huge version, which must not be loaded. */
    private static final int MAX_SMALL_BYTES = 1 << 20;

    private static final int MAX_LARGE_BYTES = 160 << 20;

    /** A version with its content. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Loaded(FileVersion version, byte[] bytes) {}

    /** Loads the oldest version whose hash is its name. */
    Optional<Loaded> byHash(FileHistory file) {
        return first(file, bytes -> Id.of(bytes).toString().equals(file.handle().name()));
    }

    /** Loads the oldest version that was encrypted with a key. */
    Optional<Loaded> byKey(FileHistory file, EncryptionKey key) {
        return first(file, bytes -> isAuthentic(bytes, key));
    }

    static boolean isAuthentic(byte[] bytes, EncryptionKey key) {
        try {
            var _ = key.decrypt(bytes);
            return true;
        } catch (DecryptionException e) {
            return false;
        }
    }

    /** Finds the original. A file that has had only one content is not read: its readers verify it. */
    Optional<FileVersion> of(FileHistory file, EncryptionKey key) {
        List<FileVersion> contents = file.contents();
        if (contents.size() < 2) {
            return contents.stream().findFirst();
        }
        return (Handle.isName(file.handle().name()) ? byHash(file) : byKey(file, key)).map(Loaded::version);
    }

    private Optional<Loaded> first(FileHistory file, Predicate<byte[]> isOriginal) {
        int limit = switch (file.handle().kind()) {
            case PACK, INDEX, RECENT, RECORD, VOLUME_RECORD -> MAX_LARGE_BYTES;
            case CONFIG, KEY, SNAPSHOT, LOCK, STATUS -> MAX_SMALL_BYTES;
        };
        return file.contents().stream()
                .filter(version -> version.size() <= limit)
                // The second attempt is for data that was damaged in transit.
                .map(version -> load(version, isOriginal).or(() -> load(version, isOriginal)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<Loaded> load(FileVersion version, Predicate<byte[]> isOriginal) {
        try {
            return Optional.of(versions.load(version)).filter(isOriginal).map(bytes -> new Loaded(version, bytes));
        } catch (MissingFileException | TruncatedFileException expiredMeanwhile) {
            return Optional.empty();
        }
    }
}
