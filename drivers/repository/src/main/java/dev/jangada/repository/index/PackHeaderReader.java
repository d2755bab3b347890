package dev.jangada.repository.index;

import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.TruncatedFileException;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.damage.DamageMessage;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.PackHeader;
import dev.jangada.repository.format.PackedBlob;
import java.util.Arrays;
import java.util.List;

/** Reads the header at the end of a pack, which lists its blobs. */
public final class PackHeaderReader {

    /** Enough for most headers, so that one request suffices. */
    private static final int GUESS = 16 << 10;

    /** Loads a part of a file, as {@link Backend#load(Handle, long, int)}. */
    @FunctionalInterface
    public interface Parts {
        byte[] load(Handle handle, long offset, int length);
    }

    private final Parts parts;
    private final EncryptionKey key;

    public PackHeaderReader(Parts parts, EncryptionKey key) {
        this.parts = parts;
        this.key = key;
    }

    /**
     * Reads the header of a pack.
     *
     * @param size the length of the whole pack, in bytes
     * @throws MalformedException if the pack has no valid header
     */
    public List<PackedBlob> read(Id pack, long size) throws MalformedException {
        Handle handle = Handle.of(FileKind.PACK, pack.toString());
        try {
            return readOnce(handle, size);
        } catch (MalformedException onTheWay) {
            // The data may have been corrupted in transit: the pack is only reported if it is corrupt twice.
            return readOnce(handle, size);
        }
    }

    private List<PackedBlob> readOnce(Handle handle, long size) throws MalformedException {
        if (size <= PackHeader.LENGTH) {
            throw new MalformedException(DamageMessage.TOO_SHORT);
        }
        try {
            byte[] tail = tail(handle, size, GUESS);
            int length = PackHeader.encryptedLength(tail, size);
            if (length + PackHeader.LENGTH > tail.length) {
                tail = tail(handle, size, length + PackHeader.LENGTH);
            }
            int end = tail.length - PackHeader.LENGTH;
            return PackHeader.decrypt(Arrays.copyOfRange(tail, end - length, end), size, key);
        } catch (MissingFileException | TruncatedFileException e) {
            throw new MalformedException(e, DamageReason.of(e));
        } catch (Problem problem) {
            throw DamageReason.asMalformed(problem);
        }
    }

    private byte[] tail(Handle handle, long size, int wanted) {
        int length = (int) Math.min(size, wanted);
        return parts.load(handle, size - length, length);
    }
}
