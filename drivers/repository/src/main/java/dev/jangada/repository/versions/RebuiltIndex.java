package dev.jangada.repository.versions;

import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileHistory;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.FileVersion;
import dev.jangada.repository.backend.Versions;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.format.EncryptedDocument;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.IndexDocument;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.PackedBlob;
import dev.jangada.repository.index.PackHeaderReader;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Makes index files from the headers of all packs that a bucket has a version of. The old index files are useless: they can list packs that
 * have expired, and lack those of another time.
 */
final class RebuiltIndex {

    private static final int BLOBS_IN_A_FILE = 20_000;

    private final Versions versions;
    private final EncryptionKey key;
    private final Map<String, FileVersion> packs = new HashMap<>();
    private final Map<String, byte[]> files = new HashMap<>();
    private final Map<Id, List<PackedBlob>> pending = new HashMap<>();
    private int pendingBlobs;

    /** Reads the headers; packs of other master keys are left out. {@code onPack} is called for each, from any thread. */
    RebuiltIndex(Backend backend, EncryptionKey key, Runnable onPack) {
        this.versions = backend.versions().orElseThrow();
        this.key = key;
        versions.forEach(FileKind.PACK, backend.connections(), file -> {
            read(file);
            onPack.run();
        });
        flush();
    }

    /** The original version of each pack, by its name. */
    Map<String, FileVersion> packs() {
        return packs;
    }

    /** The encrypted index files, by their names. */
    Map<String, byte[]> files() {
        return files;
    }

    private void read(FileHistory file) {
        Id pack = Id.parse(file.handle().name());
        var readable = new LinkedHashMap<FileVersion, List<PackedBlob>>();
        for (FileVersion version : file.contents()) {
            try {
                readable.put(
                        version,
                        new PackHeaderReader((_, offset, length) -> versions.load(version, offset, length), key)
                                .read(pack, version.size()));
            } catch (MalformedException notOurs) {
                // It was overwritten, or belongs to another master key.
            }
        }
        if (readable.isEmpty()) {
            return;
        }
        // Somebody may have overwritten only the data before the header.
        FileVersion original = new Originals(versions)
                .of(new FileHistory(List.copyOf(readable.keySet())), key)
                .orElse(readable.firstEntry().getKey());
        add(pack, original, Objects.requireNonNull(readable.get(original)));
    }

    private synchronized void add(Id pack, FileVersion version, List<PackedBlob> blobs) {
        packs.put(version.handle().name(), version);
        pending.put(pack, blobs);
        pendingBlobs += blobs.size();
        if (pendingBlobs >= BLOBS_IN_A_FILE) {
            flush();
        }
    }

    private synchronized void flush() {
        if (!pending.isEmpty()) {
            byte[] file = EncryptedDocument.encrypt(IndexDocument.write(pending), key);
            files.put(Id.of(file).toString(), file);
            pending.clear();
            pendingBlobs = 0;
        }
    }
}
