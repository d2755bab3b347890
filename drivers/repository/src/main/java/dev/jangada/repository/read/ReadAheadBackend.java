package dev.jangada.repository.read;

import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.ForwardingBackend;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.PackedBlob;
import dev.jangada.repository.index.MasterIndex;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A wrapper for reading most of a snapshot: it also fetches the data that follows the requested part of a pack, because
 * files are usually read in the order in which they were written. Keeps at most eight parts of 4 MiB each, or of one
 * blob if that is longer.
 */
public final class ReadAheadBackend extends ForwardingBackend {

    private static final int PIECE = 4 << 20;
    private static final int PIECES = 8;
    private static final int STRIPES = 16;

    private final MasterIndex index;
    private final Deque<Piece> pieces = new ArrayDeque<>();
    private final Object[] stripes = new Object[STRIPES];

    /**
     * Wraps a backend.
     *
     * @param index determines where packs end
     */
    public ReadAheadBackend(Backend inner, MasterIndex index) {
        super(inner);
        this.index = index;
        Arrays.setAll(stripes, i -> new Object());
    }

    @Override
    public byte[] load(Handle handle, long offset, int length) {
        if (handle.kind() != FileKind.PACK) {
            return inner.load(handle, offset, length);
        }
        // One thread at a time for each pack, so that the next one finds what was fetched.
        synchronized (stripes[Math.floorMod(handle.name().hashCode(), STRIPES)]) {
            Optional<byte[]> found = find(handle.name(), offset, length);
            if (found.isPresent()) {
                return found.get();
            }
            int more = (int) Math.max(length, Math.min(PIECE, end(handle) - offset));
            byte[] fetched = inner.load(handle, offset, more);
            keep(new Piece(handle.name(), offset, fetched));
            return Arrays.copyOf(fetched, length);
        }
    }

    private long end(Handle handle) {
        List<PackedBlob> blobs = index.blobs(Id.parse(handle.name()));
        return blobs.isEmpty() ? 0 : blobs.getLast().offset() + blobs.getLast().length();
    }

    private Optional<byte[]> find(String pack, long offset, int length) {
        synchronized (pieces) {
            for (Piece piece : pieces) {
                long at = offset - piece.offset;
                if (piece.pack.equals(pack) && at >= 0 && at + length <= piece.bytes.length) {
                    return Optional.of(Arrays.copyOfRange(piece.bytes, (int) at, (int) at + length));
                }
            }
        }
        return Optional.empty();
    }

    private void keep(Piece piece) {
        synchronized (pieces) {
            if (pieces.size() == PIECES) {
                pieces.removeLast();
            }
            pieces.addFirst(piece);
        }
    }

    @Override
    public boolean invalidateCache(Handle handle) {
        synchronized (pieces) {
            pieces.removeIf(piece -> piece.pack.equals(handle.name()));
        }
        return inner.invalidateCache(handle);
    }

    @Override
    public void remove(Handle handle) {
        inner.remove(handle);
        invalidateCache(handle);
    }

    /** A cached part of a pack. */
    private static final class Piece {
        private final String pack;
        private final long offset;
        private final byte[] bytes;

        Piece(String pack, long offset, byte[] bytes) {
            this.pack = pack;
            this.offset = offset;
            this.bytes = bytes;
        }
    }
}
