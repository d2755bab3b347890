package dev.jangada.etcd.storage.mvcc;

import dev.jangada.etcd.storage.bolt.BoltFile;
import dev.jangada.etcd.storage.bolt.Fault;
import dev.jangada.etcd.storage.bolt.Lexicographic;
import dev.jangada.protobuf.ProtoSegmentReader;
import dev.jangada.protobuf.SegmentView;
import org.jspecify.annotations.Nullable;

/**
 * A reusable view of one record in the bucket {@code key}, in the mapped file. It is moved from record to record, so
 * that iterating over millions creates no objects. Elements are identified by their position and must have been
 * verified.
 */
final class RecordView {

    /** Length of an encoded revision: main, an underscore, sub. */
    static final int REVISION = 17;

    private final BoltFile file;
    private final SegmentView bytes;
    private final ProtoSegmentReader fields;

    long element;
    long main;
    long sub;
    boolean tombstone;
    long keyStart;
    int keyLength;
    long valueStart;
    int valueLength;
    long created;
    long modified;
    long version;
    long lease;

    RecordView(BoltFile file) {
        this.file = file;
        this.bytes = file.view();
        this.fields = new ProtoSegmentReader(bytes);
    }

    /** Reads the main revision of an element. */
    static long main(BoltFile file, long element) {
        return file.view().getBigEndianLong(file.keyStart(element));
    }

    static long sub(BoltFile file, long element) {
        return file.view().getBigEndianLong(file.keyStart(element) + 9);
    }

    /** Reads the revision; returns null if it is valid. */
    @Nullable
    MvccMessage revision(long at) {
        element = at;
        long start = file.keyStart(at);
        int length = file.keyLength(at);
        if (length != REVISION && length != REVISION + 1) {
            return MvccMessage.REVISION_LENGTH;
        }
        main = bytes.getBigEndianLong(start);
        sub = bytes.getBigEndianLong(start + 9);
        tombstone = length == REVISION + 1;
        return bytes.getByte(start + 8) != '_'
                        || tombstone && bytes.getByte(start + REVISION) != 't'
                        || main < 0
                        || sub < 0
                ? MvccMessage.REVISION_FORM
                : null;
    }

    /** Reads only the key, after the revision has been read; returns null if it is valid. */
    @Nullable
    MvccMessage key() {
        keyStart = 0;
        keyLength = 0;
        long value = file.keyStart(element) + file.keyLength(element);
        fields.reset(value, file.valueLength(element));
        int field = fields.next();
        while (field > ProtoSegmentReader.END && field != 1) {
            field = fields.next();
        }
        if (field == 1 && fields.isBytes()) {
            keyStart = fields.start();
            keyLength = (int) fields.number();
            return null;
        }
        return field == ProtoSegmentReader.END ? null : MvccMessage.NOT_A_RECORD;
    }

    /** Reads all fields, after the revision has been read; returns null if they are valid. */
    @Nullable
    MvccMessage all() {
        keyStart = 0;
        keyLength = 0;
        valueStart = 0;
        valueLength = 0;
        created = 0;
        modified = 0;
        version = 0;
        lease = 0;
        fields.reset(file.keyStart(element) + file.keyLength(element), file.valueLength(element));
        for (int field = fields.next(); field != ProtoSegmentReader.END; field = fields.next()) {
            switch (field) {
                case ProtoSegmentReader.MALFORMED -> {
                    return MvccMessage.NOT_A_RECORD;
                }
                case 1, 5 -> {
                    if (!fields.isBytes()) {
                        return MvccMessage.NOT_A_RECORD;
                    }
                    bytes(field);
                }
                case 2, 3, 4, 6 -> {
                    if (!fields.isVarint()) {
                        return MvccMessage.NOT_A_RECORD;
                    }
                    number(field);
                }
                default -> {
                    // A field of a newer etcd, which is not needed here.
                }
            }
        }
        return null;
    }

    private void bytes(int field) {
        if (field == 1) {
            keyStart = fields.start();
            keyLength = (int) fields.number();
        } else {
            valueStart = fields.start();
            valueLength = (int) fields.number();
        }
    }

    private void number(int field) {
        switch (field) {
            case 2 -> created = fields.number();
            case 3 -> modified = fields.number();
            case 4 -> version = fields.number();
            default -> lease = fields.number();
        }
    }

    /**
     * Whether this is the marker of a restore that bumped revisions: a record without content, which etcd's clients do
     * not see.
     */
    boolean bump() {
        return !tombstone && file.valueLength(element) == 0;
    }

    /** Reads revision and key of a record; throws if they are invalid. */
    void require(long at) {
        MvccMessage fault = revision(at);
        if (fault == null) {
            fault = key();
        }
        if (fault != null) {
            throw fault(fault, file.keyLength(at)).problem();
        }
    }

    /** Reads only the revision of a record; throws if it is invalid. */
    void requireRevision(long at) {
        MvccMessage fault = revision(at);
        if (fault != null) {
            throw fault(fault, file.keyLength(at)).problem();
        }
    }

    /** Reads a complete record; throws if it is invalid. */
    KeyRecord record(long at) {
        MvccMessage fault = revision(at);
        if (fault == null) {
            fault = all();
        }
        if (fault != null) {
            throw fault(fault, file.keyLength(at)).problem();
        }
        return new KeyRecord(file, this);
    }

    /** Creates a fault at the current element. */
    Fault fault(MvccMessage why, @Nullable Object... arguments) {
        return Fault.of(file.name(), element / file.meta().pageSize(), element, why, arguments);
    }

    int compareKey(RecordView other) {
        return Lexicographic.compare(bytes, keyStart, keyLength, other.keyStart, other.keyLength);
    }

    /** Whether the key is equal to some bytes of the mapped file. */
    boolean hasKey(long start, int length) {
        return keyLength == length && Lexicographic.compare(bytes, keyStart, length, start, length) == 0;
    }
}
