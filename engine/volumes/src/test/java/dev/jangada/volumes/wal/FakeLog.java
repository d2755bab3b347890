package dev.jangada.volumes.wal;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.CRC32C;

/** Stands in for the log of a server. {@code WalReplayTest} reads real ones. */
final class FakeLog implements WalDirectory {

    static final int SEGMENT_BYTES = 1 << 20;
    static final long START = SEGMENT_BYTES;

    private static final Instant POSTGRES_EPOCH = Instant.parse("2000-01-01T00:00:00Z");

    private final byte[] raw = new byte[16 * SEGMENT_BYTES];
    private final ByteBuffer bytes = WalCursor.numbers(raw);
    private long position = START;
    private long previous;

    long position() {
        return position;
    }

    byte[] bytes() {
        return raw;
    }

    /** Adds a record with random data, and the commit of it. */
    void commit(Instant time, int dataBytes, Random random) {
        byte[] data = new byte[dataBytes];
        random.nextBytes(data);
        add(10, 0, data, Integer.MAX_VALUE);
        byte[] commit = new byte[10];
        WalCursor.numbers(commit)
                .put((byte) 255)
                .put((byte) 8)
                .putLong(ChronoUnit.MICROS.between(POSTGRES_EPOCH, time));
        add(1, 0x80, commit, Integer.MAX_VALUE);
    }

    void switchSegment() {
        add(0, 0x40, new byte[0], Integer.MAX_VALUE);
        position = Math.ceilDiv(position, SEGMENT_BYTES) * SEGMENT_BYTES;
    }

    /** Writes the first page of a long record, and goes on as a server does after a crash. */
    void crashInRecord() {
        add(10, 0, new byte[3 * PAGE_BYTES], 1);
        beginPage(0x8);
    }

    private void beginPage(int flags) {
        bytes.putShort((int) position, (short) 0xD110)
                .putShort((int) position + 2, (short) flags)
                .putLong((int) position + 8, position);
        position += WalCursor.headerBytes(position, SEGMENT_BYTES);
    }

    private void add(int manager, int info, byte[] data, int maxPages) {
        byte[] whole = new byte[24 + data.length];
        ByteBuffer record = WalCursor.numbers(whole)
                .putInt(0, 24 + data.length)
                .putLong(8, previous)
                .put(16, (byte) info)
                .put(17, (byte) manager)
                .put(24, data);
        var checksum = new CRC32C();
        checksum.update(data);
        checksum.update(whole, 0, 20);
        record.putInt(20, (int) checksum.getValue());
        if (position % PAGE_BYTES == 0) {
            beginPage(0);
        }
        long start = position;
        for (int done = 0, pages = 0; done < record.limit(); pages++) {
            if (pages == maxPages) {
                return;
            }
            if (position % PAGE_BYTES == 0) {
                beginPage(0x1);
            }
            int count = (int) Math.min(record.limit() - done, PAGE_BYTES - position % PAGE_BYTES);
            bytes.put((int) position, whole, done, count);
            position += count;
            done += count;
        }
        position = Math.ceilDiv(position, 8) * 8;
        previous = start;
    }

    @Override
    public int segmentBytes() {
        return SEGMENT_BYTES;
    }

    @Override
    public byte[] read(long first, int pages) {
        return Arrays.copyOfRange(raw, (int) first, (int) first + pages * PAGE_BYTES);
    }
}
