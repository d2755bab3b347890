package dev.jangada.volumes.wal;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Finds the whole records in consecutive bytes of a log. It ends at the first one that is incomplete, torn, or left over in a recycled
 * segment. Source: xlogrecord.h and xlog_internal.h of PostgreSQL 12 to 18.
 */
final class WalCursor {

    static final int PAGE_BYTES = WalDirectory.PAGE_BYTES;

    private static final int SHORT_HEADER_BYTES = 24;
    private static final int LONG_HEADER_BYTES = 40;
    private static final int CONTINUES_RECORD = 0x1;

    /** A crash has left a record unfinished, and the server has gone on at this page. */
    private static final int ABANDONS_RECORD = 0x8;

    private static final int RECORD_HEADER_BYTES = 24;
    private static final int CHECKED_HEADER_BYTES = 20;

    /** Enough for the header and the fields that are read. */
    private static final int HEAD_BYTES = 64;

    // The resource manager and the operation of a record, as two bytes.
    private static final int SWITCH_RECORD = 0x0040;
    private static final int PARAMETER_CHANGE_RECORD = 0x0060;
    private static final int PROMOTION_RECORD = 0x0090;
    private static final int COMMIT_RECORD = 0x0100;
    private static final int COMMIT_PREPARED_RECORD = 0x0130;

    private static final int WAL_LEVEL_OFFSET = 20;
    private static final Instant POSTGRES_EPOCH = Instant.parse("2000-01-01T00:00:00Z");

    /**
     * One record.
     *
     * @param commit the time of a commit, or of the promotion of a standby
     * @param endsSegment whether the rest of its segment is unused
     */
    record WalRecord(WalEnd end, Optional<Instant> commit, boolean endsSegment) {}

    private final byte[] raw;
    private final ByteBuffer bytes;
    private final long first;
    private final int segmentBytes;
    private WalEnd end;
    private boolean needsMore;

    /** @param first the LSN of the first byte, which is not after the start */
    WalCursor(byte[] bytes, long first, WalEnd start, int segmentBytes) {
        this.raw = bytes;
        this.bytes = numbers(bytes);
        this.first = first;
        this.end = start;
        this.segmentBytes = segmentBytes;
    }

    static ByteBuffer numbers(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    static long pageOf(long position) {
        return position - position % PAGE_BYTES;
    }

    static int headerBytes(long page, int segmentBytes) {
        return page % segmentBytes == 0 ? LONG_HEADER_BYTES : SHORT_HEADER_BYTES;
    }

    /** After the last record: whether the next one may only lack its last bytes. */
    boolean needsMore() {
        return needsMore;
    }

    /** Whether a page has been written for its place. Those of a recycled segment still have their former address. */
    boolean isCurrent(long page) {
        return has(page, LONG_HEADER_BYTES) && bytes.getLong(index(page) + Long.BYTES) == page;
    }

    private boolean has(long position, int count) {
        needsMore = position + count > first + bytes.limit();
        return !needsMore;
    }

    private int index(long position) {
        return (int) (position - first);
    }

    private boolean hasFlag(long page, int flag) {
        return (bytes.getShort(index(page) + Short.BYTES) & flag) != 0;
    }

    Optional<WalRecord> next() {
        Optional<WalRecord> found = recordAt(end.position());
        found.ifPresent(record -> end = record.end());
        return found;
    }

    private Optional<WalRecord> recordAt(long position) {
        boolean beginsPage = position % PAGE_BYTES == 0;
        if (beginsPage && (!isCurrent(position) || hasFlag(position, CONTINUES_RECORD))) {
            return Optional.empty();
        }
        long start = beginsPage ? position + headerBytes(position, segmentBytes) : position;
        int length = has(start, Integer.BYTES) ? bytes.getInt(index(start)) : 0;
        if (length < RECORD_HEADER_BYTES) {
            return Optional.empty();
        }
        byte[] headBytes = new byte[HEAD_BYTES];
        ByteBuffer head = numbers(headBytes);
        var checksum = new CRC32C();
        long at = start;
        for (int done = 0; done < length; ) {
            if (at % PAGE_BYTES == 0) {
                if (!isCurrent(at)) {
                    return Optional.empty();
                }
                if (!hasFlag(at, CONTINUES_RECORD)) {
                    return hasFlag(at, ABANDONS_RECORD) ? recordAt(at) : Optional.empty();
                }
                at += headerBytes(at, segmentBytes);
            }
            int count = (int) Math.min(length - done, PAGE_BYTES - at % PAGE_BYTES);
            if (!has(at, count)) {
                return Optional.empty();
            }
            head.put(raw, index(at), Math.min(count, head.remaining()));
            int ofHeader = Math.clamp(RECORD_HEADER_BYTES - done, 0, count);
            checksum.update(raw, index(at) + ofHeader, count - ofHeader);
            at += count;
            done += count;
        }
        checksum.update(headBytes, 0, CHECKED_HEADER_BYTES);
        boolean follows = end.record() == 0 || head.getLong(Long.BYTES) == end.record();
        return follows && (int) checksum.getValue() == head.getInt(CHECKED_HEADER_BYTES)
                ? decode(head, start, at)
                : Optional.empty();
    }

    private Optional<WalRecord> decode(ByteBuffer head, long start, long last) {
        int manager = head.get(17) & 0xFF;
        // The highest bit is a flag in the records of transactions.
        int type = manager << Byte.SIZE | (head.get(16) & (manager == 1 ? 0x70 : 0xF0));
        if (type == PARAMETER_CHANGE_RECORD && head.getInt(dataOffset(head) + WAL_LEVEL_OFFSET) == 0) {
            // With wal_level=minimal, what follows lacks data.
            return Optional.empty();
        }
        long unit = type == SWITCH_RECORD ? segmentBytes : Long.BYTES;
        return Optional.of(new WalRecord(
                new WalEnd(Math.ceilDiv(last, unit) * unit, start, head.getInt(CHECKED_HEADER_BYTES)),
                type == COMMIT_RECORD || type == COMMIT_PREPARED_RECORD || type == PROMOTION_RECORD
                        ? Optional.of(POSTGRES_EPOCH.plus(head.getLong(dataOffset(head)), ChronoUnit.MICROS))
                        : Optional.empty(),
                type == SWITCH_RECORD));
    }

    /** These records refer to no block. An origin and a parent transaction can precede the short or long length of their data. */
    private static int dataOffset(ByteBuffer head) {
        int at = RECORD_HEADER_BYTES;
        at += head.get(at) == (byte) 253 ? 1 + Short.BYTES : 0;
        at += head.get(at) == (byte) 252 ? 1 + Integer.BYTES : 0;
        return at + 1 + (head.get(at) == (byte) 254 ? Integer.BYTES : Byte.BYTES);
    }
}
