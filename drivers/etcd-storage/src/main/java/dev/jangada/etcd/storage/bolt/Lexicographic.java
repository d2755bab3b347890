package dev.jangada.etcd.storage.bolt;

import dev.jangada.protobuf.SegmentView;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;

/** Compares keys in the order of etcd and bbolt: by unsigned bytes, the shorter key first. */
public final class Lexicographic {

    private static final ValueLayout.OfLong WORD = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.BIG_ENDIAN);

    private Lexicographic() {}

    /** Compares two whole segments. */
    public static int compare(MemorySegment one, MemorySegment other) {
        return compare(one, 0, one.byteSize(), other, 0, other.byteSize());
    }

    /** Compares bytes {@code oneStart …} of one segment with those of another; lengths in bytes. */
    public static int compare(
            MemorySegment one, long oneStart, long oneLength, MemorySegment other, long otherStart, long otherLength) {
        long common = Math.min(oneLength, otherLength);
        if (common >= Long.BYTES) {
            // Revisions usually differ in the first eight bytes, and this comparison is ten times faster than a bulk
            // search.
            int order = Long.compareUnsigned(one.get(WORD, oneStart), other.get(WORD, otherStart));
            if (order != 0) {
                return order;
            }
        }
        long at = MemorySegment.mismatch(one, oneStart, oneStart + common, other, otherStart, otherStart + common);
        if (at < 0) {
            return Long.compare(oneLength, otherLength);
        }
        return Integer.compare(
                one.get(ValueLayout.JAVA_BYTE, oneStart + at) & 0xff,
                other.get(ValueLayout.JAVA_BYTE, otherStart + at) & 0xff);
    }

    /** Compares two keys in one file. */
    public static int compare(SegmentView bytes, long oneStart, int oneLength, long otherStart, int otherLength) {
        int common = Math.min(oneLength, otherLength);
        int at = 0;
        for (; at <= common - Long.BYTES; at += Long.BYTES) {
            long one = bytes.getLong(oneStart + at);
            long other = bytes.getLong(otherStart + at);
            if (one != other) {
                return Long.compareUnsigned(Long.reverseBytes(one), Long.reverseBytes(other));
            }
        }
        for (; at < common; at++) {
            int order = Byte.compareUnsigned(bytes.getByte(oneStart + at), bytes.getByte(otherStart + at));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(oneLength, otherLength);
    }
}
