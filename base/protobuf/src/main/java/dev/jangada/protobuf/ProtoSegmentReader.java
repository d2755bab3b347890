package dev.jangada.protobuf;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;

/**
 * Reads the fields of a protobuf message in a memory segment, such as a mapped file of any size, without copying it. Use {@link #reset}
 * to read another message. If the bytes are not valid, {@link #next} returns {@link #MALFORMED} instead of throwing an exception.
 */
public final class ProtoSegmentReader {

    /** Returned by {@link #next} after the last field. */
    public static final int END = 0;

    /** Returned by {@link #next} if the bytes are not valid protobuf. */
    public static final int MALFORMED = -1;

    private final SegmentView bytes;
    private long at;
    private long end;
    private long number;
    private long start;
    private int type;

    /** Reads a whole segment. */
    public ProtoSegmentReader(MemorySegment bytes) {
        this(new SegmentView(bytes));
    }

    /** Reads the whole segment of a view. */
    public ProtoSegmentReader(SegmentView bytes) {
        this.bytes = bytes;
        this.end = bytes.segment().byteSize();
    }

    /** Moves to the message at this position of the segment. */
    public void reset(long from, long length) {
        at = from;
        end = from + length;
    }

    /** Moves to the next field. Returns its number, {@link #END} or {@link #MALFORMED}. */
    public int next() {
        if (at >= end) {
            return END;
        }
        if (!varint()) {
            return MALFORMED;
        }
        long tag = number;
        type = (int) (tag & 7);
        if (tag >>> 3 == 0 || tag >>> 3 > 0x1FFF_FFFF) {
            return MALFORMED;
        }
        boolean sound = switch (type) {
            case 0 -> varint();
            case 1 -> fixed(8);
            case 2 -> delimited();
            case 5 -> fixed(4);
            default -> false;
        };
        return sound ? (int) (tag >>> 3) : MALFORMED;
    }

    private boolean varint() {
        long value = 0;
        for (int shift = 0; shift < 64 && at < end; shift += 7) {
            byte next = bytes.getByte(at++);
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                number = value;
                return true;
            }
        }
        return false;
    }

    private boolean fixed(int width) {
        if (end - at < width) {
            return false;
        }
        number = width == 8 ? bytes.getLong(at) : bytes.getInt(at);
        at += width;
        return true;
    }

    private boolean delimited() {
        if (!varint() || number < 0 || number > end - at) {
            return false;
        }
        start = at;
        at += number;
        return true;
    }

    /** The value of a varint or fixed field. */
    public long number() {
        return number;
    }

    /** Whether the field has bytes: a string, a message. */
    public boolean isBytes() {
        return type == 2;
    }

    public boolean isVarint() {
        return type == 0;
    }

    /** The position of a string or message in the segment; {@link #number} is its length. */
    public long start() {
        return start;
    }

    /** The bytes of a string or message, without copying them; empty for other types. */
    public MemorySegment bytes() {
        return isBytes() ? bytes.segment().asSlice(start, number) : MemorySegment.ofArray(new byte[0]);
    }

    /** A copy of the bytes of a field. */
    public byte[] copy() {
        return bytes().toArray(ValueLayout.JAVA_BYTE);
    }

    /** The bytes of a field as UTF-8. */
    public String text() {
        return new String(copy(), StandardCharsets.UTF_8);
    }
}
