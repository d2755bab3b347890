package dev.jangada.protobuf;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Reads little-endian numbers from a memory segment of any size. The segment's own methods go through method handles, which are
 * slower than a buffer until the JIT has optimized them, and most commands end before that. Thread-safe.
 */
public final class SegmentView {

    private static final int WINDOW_BITS = 30;
    private static final int WINDOW_BYTES = 1 << WINDOW_BITS;

    private final MemorySegment segment;

    /** They overlap, so that each number is whole in the window where it starts. */
    private final ByteBuffer[] windows;

    public SegmentView(MemorySegment segment) {
        this.segment = segment;
        this.windows = new ByteBuffer[(int) (segment.byteSize() >> WINDOW_BITS) + 1];
        for (int i = 0; i < windows.length; i++) {
            long start = (long) i << WINDOW_BITS;
            windows[i] = segment.asSlice(start, Math.min(segment.byteSize() - start, WINDOW_BYTES + Long.BYTES))
                    .asByteBuffer()
                    .order(ByteOrder.LITTLE_ENDIAN);
        }
    }

    public MemorySegment segment() {
        return segment;
    }

    public byte getByte(long at) {
        return window(at).get(offset(at));
    }

    public int getInt(long at) {
        return window(at).getInt(offset(at));
    }

    public long getLong(long at) {
        return window(at).getLong(offset(at));
    }

    public long getBigEndianLong(long at) {
        return Long.reverseBytes(getLong(at));
    }

    /** Copies bytes to the start of an array. */
    public void copy(long at, byte[] target, int length) {
        for (int done = 0; done < length; ) {
            int count = Math.min(length - done, WINDOW_BYTES - offset(at + done));
            window(at + done).get(offset(at + done), target, done, count);
            done += count;
        }
    }

    private ByteBuffer window(long at) {
        return windows[(int) (at >> WINDOW_BITS)];
    }

    private static int offset(long at) {
        return (int) at & (WINDOW_BYTES - 1);
    }
}
