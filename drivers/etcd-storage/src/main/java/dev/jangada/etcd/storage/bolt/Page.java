package dev.jangada.etcd.storage.bolt;

import static dev.jangada.etcd.storage.bolt.BoltFormat.ELEMENT;
import static dev.jangada.etcd.storage.bolt.BoltFormat.HEADER;
import static dev.jangada.etcd.storage.bolt.BoltFormat.U16;

import dev.jangada.protobuf.SegmentView;
import org.jspecify.annotations.Nullable;

/**
 * A branch or leaf page in the mapped file, with its overflow pages. Its header has been verified; its elements must be
 * {@linkplain #check verified} before they are read. All positions are bytes in the file.
 */
public final class Page {

    private final BoltFile file;
    private final SegmentView bytes;
    private final long id;
    private final long start;
    private final long length;
    private final int count;
    private final boolean leaf;

    private Page(BoltFile file, long id, long start, long length, int count, boolean leaf) {
        this.file = file;
        this.bytes = file.view();
        this.id = id;
        this.start = start;
        this.length = length;
        this.count = count;
        this.leaf = leaf;
    }

    /** Verifies a page's header; returns null if it is intact, and the page may be read with {@link #at}. */
    static @Nullable Fault fault(BoltFile file, long id) {
        Meta meta = file.meta();
        // Page numbers are unsigned; a negative one is too large.
        if (id < 2 || id >= meta.end()) {
            return Fault.of(file.name(), -1, 0, BoltMessage.PAGE_OUTSIDE, Long.toUnsignedString(id), meta.end());
        }
        SegmentView bytes = file.view();
        long start = id * meta.pageSize();
        if (bytes.getLong(start) != id) {
            return fault(file, id, start, BoltMessage.PAGE_WRONG_ID, Long.toUnsignedString(bytes.getLong(start)));
        }
        // Reads flags, count and overflow at once, for speed: this is done for every page of a file.
        long word = bytes.getLong(start + 8);
        int flags = (int) (word & 0xFFFF);
        if (flags != BoltFormat.LEAF && flags != BoltFormat.BRANCH) {
            return fault(file, id, start + 8, BoltMessage.PAGE_WRONG_TYPE, Integer.toHexString(flags));
        }
        long more = word >>> 32;
        if (more >= meta.end() - id) {
            return fault(file, id, start + 12, BoltMessage.PAGE_TOO_LONG, more);
        }
        int count = (int) (word >>> 16 & 0xFFFF);
        if (HEADER + (long) count * ELEMENT > (1 + more) * meta.pageSize()) {
            return fault(file, id, start + 10, BoltMessage.PAGE_COUNT, count);
        }
        return count == 0 && flags == BoltFormat.BRANCH ? fault(file, id, start + 10, BoltMessage.BRANCH_EMPTY) : null;
    }

    private static Fault fault(BoltFile file, long id, long offset, BoltMessage why, @Nullable Object... arguments) {
        return Fault.of(file.name(), id, offset, why, arguments);
    }

    /** Returns a page for which {@link #fault} has returned null. */
    static Page at(BoltFile file, long id) {
        SegmentView bytes = file.view();
        int pageSize = file.meta().pageSize();
        long start = id * pageSize;
        long word = bytes.getLong(start + 8);
        return new Page(
                file,
                id,
                start,
                (1 + (word >>> 32)) * pageSize,
                (int) (word >>> 16 & 0xFFFF),
                (word & 0xFFFF) == BoltFormat.LEAF);
    }

    /** Verifies the page header of an inline bucket. */
    static @Nullable Fault inlineFault(BoltFile file, long outer, long start, long length) {
        SegmentView bytes = file.view();
        if (length < HEADER) {
            return fault(file, outer, start, BoltMessage.BUCKET_SHORT, 0, length);
        }
        if (bytes.getLong(start) != 0) {
            return fault(file, outer, start, BoltMessage.PAGE_WRONG_ID, Long.toUnsignedString(bytes.getLong(start)));
        }
        if (file.bytes().get(U16, start + 8) != BoltFormat.LEAF) {
            int flags = Short.toUnsignedInt(file.bytes().get(U16, start + 8));
            return fault(file, outer, start + 8, BoltMessage.PAGE_WRONG_TYPE, Integer.toHexString(flags));
        }
        int count = Short.toUnsignedInt(file.bytes().get(U16, start + 10));
        if (HEADER + (long) count * ELEMENT > length) {
            return fault(file, outer, start + 10, BoltMessage.PAGE_COUNT, count);
        }
        long more = Integer.toUnsignedLong(bytes.getInt(start + 12));
        return more == 0 ? null : fault(file, outer, start + 12, BoltMessage.PAGE_TOO_LONG, more);
    }

    /** Returns the page of an inline bucket for which {@link #inlineFault} has returned null. */
    static Page inline(BoltFile file, long outer, long start, long length) {
        int count = Short.toUnsignedInt(file.bytes().get(U16, start + 10));
        return new Page(file, outer, start, length, count, true);
    }

    /** Returns the page number; for an inline bucket, that of the page that contains it. */
    public long id() {
        return id;
    }

    /** Returns the number of elements. */
    public int count() {
        return count;
    }

    boolean leaf() {
        return leaf;
    }

    /** Returns the length in bytes, including overflow pages. */
    public long length() {
        return length;
    }

    public long start() {
        return start;
    }

    long overflow() {
        return length / file.meta().pageSize() - 1;
    }

    /**
     * Returns where element {@code i} starts, from which its key and value can be found with {@link BoltFile#keyStart}.
     */
    public long element(int i) {
        return start + HEADER + (long) i * ELEMENT;
    }

    /** Returns where the key of element {@code i} starts. */
    public long keyStart(int i) {
        long element = element(i);
        return element + Integer.toUnsignedLong(bytes.getInt(leaf ? element + 4 : element));
    }

    /** Returns the length of the key of element {@code i} in bytes. */
    public int keyLength(int i) {
        return bytes.getInt(element(i) + (leaf ? 8 : 4));
    }

    /** Returns the length of the value of element {@code i} of a leaf in bytes; the value follows its key. */
    public int valueLength(int i) {
        return bytes.getInt(element(i) + 12);
    }

    boolean isBucket(int i) {
        return bytes.getInt(element(i)) == BoltFormat.IS_BUCKET;
    }

    long child(int i) {
        return bytes.getLong(element(i) + 8);
    }

    /** Returns where the data of element {@code i} ends. */
    long end(int i) {
        return keyStart(i) + keyLength(i) + (leaf ? valueLength(i) : 0);
    }

    /**
     * Verifies element {@code i}: its data must be inside the page, must not overlap that of the previous element, and
     * its key must be greater. Since data cannot overlap, the work on a page is limited by its size.
     */
    @Nullable
    Fault elementFault(int i) {
        long element = element(i);
        long position = Integer.toUnsignedLong(bytes.getInt(leaf ? element + 4 : element));
        long keyLength = Integer.toUnsignedLong(bytes.getInt(element + (leaf ? 8 : 4)));
        long valueLength = leaf ? Integer.toUnsignedLong(bytes.getInt(element + 12)) : 0;
        if (keyLength < 1 || keyLength > BoltFormat.LONGEST_KEY) {
            return fault(file, id, element, BoltMessage.KEY_LENGTH, i, keyLength);
        }
        long keyStart = element + position;
        if (keyStart < element(count)
                || keyStart + keyLength + valueLength > start + length
                || valueLength > Integer.MAX_VALUE) {
            return fault(file, id, element, BoltMessage.ELEMENT_OUTSIDE, i);
        }
        if (i > 0) {
            if (keyStart < end(i - 1)) {
                return fault(file, id, element, BoltMessage.ELEMENT_OVERLAPS, i);
            }
            if (Lexicographic.compare(bytes, keyStart(i - 1), keyLength(i - 1), keyStart, (int) keyLength) >= 0) {
                return fault(file, id, keyStart, BoltMessage.KEY_ORDER, i);
            }
        }
        return null;
    }

    /**
     * Verifies all elements, so that they may be read.
     *
     * @throws dev.jangada.problem.Problem at the first corrupt element
     */
    public void check() {
        // Each page is only verified once, because the file does not change. An inline bucket has no page of its own.
        boolean whole = start == id * file.meta().pageSize();
        if (whole && file.checkedPages().isMarked(id)) {
            return;
        }
        for (int i = 0; i < count; i++) {
            Fault fault = elementFault(i);
            if (fault != null) {
                throw fault.problem();
            }
        }
        if (whole) {
            var _ = file.checkedPages().mark(id);
        }
    }
}
