package dev.jangada.repository.format;

import dev.jangada.repository.damage.DamageMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The JSON of an index file: a list of packs with their blobs. */
public final class IndexDocument {

    private static final byte[] OBJECT = JsonCursor.literal("{");
    private static final byte[] END_OBJECT = JsonCursor.literal("}");
    private static final byte[] ARRAY = JsonCursor.literal("[");
    private static final byte[] END_ARRAY = JsonCursor.literal("]");
    private static final byte[] NULL = JsonCursor.literal("null");
    private static final byte[] PACKS = JsonCursor.literal("'packs'");
    private static final byte[] BLOBS = JsonCursor.literal("'blobs'");
    private static final byte[] ID = JsonCursor.literal("'id'");
    private static final byte[] TYPE = JsonCursor.literal("'type'");
    private static final byte[] DATA = JsonCursor.literal("'data'");
    private static final byte[] TREE = JsonCursor.literal("'tree'");
    private static final byte[] OFFSET = JsonCursor.literal("'offset'");
    private static final byte[] LENGTH = JsonCursor.literal("'length'");
    private static final byte[] PLAIN_LENGTH = JsonCursor.literal("'uncompressed_length'");

    private static final int BLOB_LENGTH = 160;

    private IndexDocument() {}

    /** Writes an index of packs; the blobs must be in the order of their offsets. */
    public static byte[] write(Map<Id, List<PackedBlob>> packs) {
        int blobs = packs.values().stream().mapToInt(List::size).sum();
        var json = new GoJson(packs.size() * 100 + blobs * BLOB_LENGTH);
        json.open('{').field("packs").open('[');
        packs.forEach((pack, contents) -> {
            json.open('{').field("id").unescaped(pack).field("blobs").open('[');
            for (PackedBlob packed : contents) {
                json.open('{');
                json.field("id").unescaped(packed.blob().id());
                json.field("type").unescaped(packed.blob().type().text());
                json.field("offset").value(packed.offset());
                json.field("length").value(packed.length());
                if (packed.isCompressed()) {
                    json.field("uncompressed_length").value(packed.uncompressedLength());
                }
                json.close('}');
            }
            json.close(']').close('}');
        });
        return json.close(']').close('}').bytes();
    }

    /** Parses an index file, pack by pack. */
    public static void read(byte[] json, Packs packs) throws MalformedException {
        var cursor = new JsonCursor(json);
        try {
            if (!cursor.token(OBJECT)) {
                throw new MalformedException(DamageMessage.OLD_INDEX);
            }
            while (!cursor.token(END_OBJECT)) {
                if (!cursor.token(PACKS)) {
                    cursor.skipField();
                } else if (enterArray(cursor)) {
                    while (enterObject(cursor)) {
                        pack(cursor, packs);
                    }
                }
            }
            cursor.skipSpace();
            cursor.require(cursor.isAtEnd());
        } catch (IllegalArgumentException e) {
            throw new MalformedException(e, DamageMessage.NOT_AN_INDEX);
        }
    }

    /** Returns false for {@code null}, which Go writes for an empty list. */
    private static boolean enterArray(JsonCursor cursor) {
        boolean isArray = cursor.token(ARRAY);
        cursor.require(isArray || cursor.token(NULL));
        return isArray;
    }

    /** Returns false at the end of the array. */
    private static boolean enterObject(JsonCursor cursor) {
        boolean isObject = cursor.token(OBJECT);
        cursor.require(isObject || cursor.token(END_ARRAY));
        return isObject;
    }

    private static void pack(JsonCursor cursor, Packs packs) throws MalformedException {
        Id id = null;
        var blobs = new ArrayList<PackedBlob>();
        while (!cursor.token(END_OBJECT)) {
            if (cursor.token(ID)) {
                id = cursor.id();
            } else if (!cursor.token(BLOBS)) {
                cursor.skipField();
            } else if (enterArray(cursor)) {
                while (enterObject(cursor)) {
                    blobs.add(blob(cursor));
                }
            }
        }
        if (id == null) {
            throw new MalformedException(DamageMessage.PACK_WITHOUT_ID);
        }
        packs.pack(id, blobs);
    }

    private static PackedBlob blob(JsonCursor cursor) throws MalformedException {
        Id id = null;
        BlobType type = null;
        long offset = 0;
        long length = 0;
        long plainLength = 0;
        // One pass reads all fields in their usual order.
        while (!cursor.token(END_OBJECT)) {
            int start = cursor.position();
            id = cursor.token(ID) ? cursor.id() : id;
            if (cursor.token(TYPE)) {
                type = cursor.token(DATA) ? BlobType.DATA : BlobType.TREE;
                cursor.require(type == BlobType.DATA || cursor.token(TREE));
            }
            offset = cursor.token(OFFSET) ? cursor.number() : offset;
            length = cursor.token(LENGTH) ? cursor.number() : length;
            plainLength = cursor.token(PLAIN_LENGTH) ? cursor.number() : plainLength;
            if (cursor.position() == start) {
                cursor.skipField();
            }
        }
        if (id == null || type == null || !PackedBlob.isPossible(offset, length, plainLength)) {
            throw new MalformedException(DamageMessage.IMPOSSIBLE_BLOB);
        }
        return new PackedBlob(new Blob(type, id), offset, (int) length, (int) plainLength);
    }

    /** Receives the packs of an index file. */
    @FunctionalInterface
    public interface Packs {
        /** Called for each pack. */
        void pack(Id id, List<PackedBlob> blobs);
    }
}
