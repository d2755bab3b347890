package dev.jangada.repository.write;

import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.BlobType;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.PackHeader;
import dev.jangada.repository.format.PackedBlob;
import java.io.ByteArrayOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects encrypted blobs for one pack. Small blobs are joined in larger arrays, because a pack can have hundreds of
 * thousands.
 */
final class PackBuilder {

    private static final int SLAB = 64 << 10;
    private static final int ENTRY = 41;
    private static final int MOST_BLOBS = (PackHeader.MAX - EncryptionKey.OVERHEAD) / ENTRY;

    private final BlobType type;
    private final List<byte[]> segments = new ArrayList<>();
    private final ByteArrayOutputStream slab = new ByteArrayOutputStream(SLAB);
    private final List<PackedBlob> blobs = new ArrayList<>();
    private long length;

    PackBuilder(BlobType type) {
        this.type = type;
    }

    BlobType type() {
        return type;
    }

    /**
     * Adds a blob.
     *
     * @param plainLength its length before compression; 0 if it is not compressed
     */
    void add(Blob blob, byte[] encrypted, int plainLength) {
        blobs.add(new PackedBlob(blob, length, encrypted.length, plainLength));
        boolean isLarge = encrypted.length > SLAB / 8;
        if (isLarge || slab.size() + encrypted.length > SLAB) {
            endSlab();
        }
        if (isLarge) {
            segments.add(encrypted);
        } else {
            slab.writeBytes(encrypted);
        }
        length += encrypted.length;
    }

    private void endSlab() {
        if (slab.size() > 0) {
            segments.add(slab.toByteArray());
            slab.reset();
        }
    }

    boolean isFull(int wanted) {
        return length >= wanted || blobs.size() >= MOST_BLOBS;
    }

    List<PackedBlob> blobs() {
        return blobs;
    }

    /** Returns the complete pack with its header; nothing can be added after that. */
    Payload finish(EncryptionKey key) {
        endSlab();
        segments.add(PackHeader.encrypt(blobs, key));
        return Payload.of(segments);
    }

    /** Computes the ID of a pack. */
    static Id id(Payload payload) {
        MessageDigest digest = Id.sha256();
        payload.segments().forEach(digest::update);
        return Id.fromBytes(digest.digest(), 0);
    }
}
