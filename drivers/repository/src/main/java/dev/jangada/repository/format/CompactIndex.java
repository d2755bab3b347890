package dev.jangada.repository.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads an index file in the form that Jangada and restic write. Almost every command reads the whole index before it can start. */
final class CompactIndex {

    private static final byte[] START = JsonCursor.literal("{'packs':[");
    private static final byte[] ID = JsonCursor.literal("{'id':'");
    private static final byte[] BLOBS = JsonCursor.literal("','blobs':[");
    private static final byte[] DATA = JsonCursor.literal("','type':'data'");
    private static final byte[] TREE = JsonCursor.literal("','type':'tree'");
    private static final byte[] OFFSET = JsonCursor.literal(",'offset':");
    private static final byte[] LENGTH = JsonCursor.literal(",'length':");
    private static final byte[] PLAIN_LENGTH = JsonCursor.literal(",'uncompressed_length':");
    private static final byte[] END = JsonCursor.literal("]}");

    /** A pack with its blobs. */
    record Pack(Id id, List<PackedBlob> blobs) {}

    private CompactIndex() {}

    /**
     * Returns the packs; empty if the file has any other form or an impossible number.
     *
     * @throws IllegalArgumentException if an ID is not hexadecimal
     */
    static Optional<List<Pack>> read(byte[] json) {
        var cursor = new JsonCursor(json);
        var packs = new ArrayList<Pack>();
        for (boolean hasMore = cursor.skip(START); hasMore; hasMore = cursor.skip(',')) {
            Pack pack = pack(json, cursor);
            if (pack == null) {
                return Optional.empty();
            }
            packs.add(pack);
        }
        return !packs.isEmpty() && cursor.skip(END) ? Optional.of(packs) : Optional.empty();
    }

    private static @Nullable Pack pack(byte[] json, JsonCursor cursor) {
        int id = cursor.idAfter(ID);
        if (id < 0 || !cursor.skip(BLOBS)) {
            return null;
        }
        var blobs = new ArrayList<PackedBlob>();
        do {
            PackedBlob blob = blob(json, cursor);
            if (blob == null) {
                return null;
            }
            blobs.add(blob);
        } while (cursor.skip(','));
        return cursor.skip(END) ? new Pack(Id.parse(json, id), blobs) : null;
    }

    private static @Nullable PackedBlob blob(byte[] json, JsonCursor cursor) {
        int id = cursor.idAfter(ID);
        BlobType type = cursor.skip(DATA) ? BlobType.DATA : cursor.skip(TREE) ? BlobType.TREE : null;
        long offset = cursor.numberAfter(OFFSET);
        long length = cursor.numberAfter(LENGTH);
        long plainLength = Math.max(0, cursor.numberAfter(PLAIN_LENGTH));
        return id >= 0 && type != null && cursor.skip('}') && PackedBlob.isPossible(offset, length, plainLength)
                ? new PackedBlob(new Blob(type, Id.parse(json, id)), offset, (int) length, (int) plainLength)
                : null;
    }
}
