package dev.jangada.backup.moment;

import dev.jangada.backup.etcd.WorkFile;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.kube.storage.StoredValue;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the last change of each key. Memory and disk space grow with the number of keys that differ from the backup, not with the
 * number of changes. Values that exceed a budget are kept in an unnamed temporary file.
 */
final class NewestValues implements AutoCloseable {

    static final long MAX_BYTES_IN_MEMORY = 32L << 20;

    private final Path workFolder;
    private final long maxBytesInMemory;
    private final Instant backupEnd;
    private final Map<String, Slot> slots = new HashMap<>();
    private long bytesInMemory;
    private boolean hasEncrypted;
    private @Nullable WorkFile file;
    private long fileEnd;
    private MemorySegment mapped = MemorySegment.NULL;

    /** The value of a key, in memory or in the file. */
    private final class Slot {

        private final boolean mayBeInBackup;
        private final byte[] key;
        private long revision;
        private long createRevision;
        private long version;
        private long lease;
        private boolean deleted;
        private byte @Nullable [] bytes;
        private long position;
        private int length;
        private int capacity;

        Slot(Change first) {
            mayBeInBackup = first.version() != 1 || !first.time().isAfter(backupEnd);
            key = first.keyBytes();
        }

        void describe(Change change) {
            revision = change.revision();
            createRevision = change.createRevision();
            version = change.version();
            lease = change.lease();
            deleted = change.deleted();
        }

        StoredValue stored() {
            return new StoredValue(key, this::value, revision, createRevision, version, lease, deleted);
        }

        byte[] value() {
            return bytes == null ? mapped.asSlice(position, length).toArray(ValueLayout.JAVA_BYTE) : bytes.clone();
        }
    }

    /**
     * Starts empty.
     *
     * @param backupEnd until when the backup may have read objects from the API server, which are newer than its etcd snapshot
     */
    NewestValues(Path workFolder, long maxBytesInMemory, Instant backupEnd) {
        this.workFolder = workFolder;
        this.maxBytesInMemory = maxBytesInMemory;
        this.backupEnd = backupEnd;
    }

    /** Adds the next change. */
    void add(Change change) {
        String key = change.keyText();
        Slot slot = slots.computeIfAbsent(key, _ -> new Slot(change));
        bytesInMemory -= slot.bytes == null ? 0 : slot.bytes.length;
        if (change.deleted() && !slot.mayBeInBackup) {
            slots.remove(key);
            return;
        }
        ByteBuffer value = change.value();
        slot.describe(change);
        slot.length = value.remaining();
        // An array that is overwritten is not copied by every garbage collection, as each new one would be.
        byte[] bytes = slot.bytes != null && slot.bytes.length == slot.length ? slot.bytes : new byte[slot.length];
        value.get(bytes);
        hasEncrypted |= EncryptionConfiguration.isEncrypted(bytes);
        if (bytesInMemory + bytes.length <= maxBytesInMemory) {
            slot.bytes = bytes;
            bytesInMemory += bytes.length;
        } else {
            slot.bytes = null;
            spill(slot, bytes);
        }
    }

    private void spill(Slot slot, byte[] value) {
        if (file == null) {
            file = WorkFile.in(workFolder);
        }
        if (value.length > slot.capacity) {
            slot.position = fileEnd;
            // With room to grow, so that most later values of the key take the same place.
            slot.capacity = value.length + value.length / 4;
            fileEnd += slot.capacity;
        }
        try {
            for (var rest = ByteBuffer.wrap(value); rest.hasRemaining(); ) {
                var _ = file.channel().write(rest, slot.position + rest.position());
            }
        } catch (IOException e) {
            throw file.failure(e);
        }
    }

    /** Whether any of the changes was encrypted by the API server. */
    boolean hasEncrypted() {
        return hasEncrypted;
    }

    /** Ends the collection. The values can be read by any thread, even after {@link #close}. */
    List<StoredValue> finish() {
        if (file != null) {
            try {
                // Mapped, because one interrupted reader would close the channel for all of them.
                mapped = file.channel()
                        .map(FileChannel.MapMode.READ_ONLY, 0, file.channel().size(), Arena.ofAuto());
            } catch (IOException e) {
                throw file.failure(e);
            }
        }
        return slots.values().stream().map(Slot::stored).toList();
    }

    @Override
    public void close() {
        if (file != null) {
            file.close();
        }
    }
}
