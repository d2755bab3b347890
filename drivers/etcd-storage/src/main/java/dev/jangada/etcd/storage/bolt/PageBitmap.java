package dev.jangada.etcd.storage.bolt;

import java.util.concurrent.atomic.AtomicLongArray;

/** Marks pages of a file, with one bit a page. Thread-safe. */
final class PageBitmap {

    private final AtomicLongArray bits;

    /** Creates a bitmap for pages 0 to {@code end}, exclusive. */
    PageBitmap(long end) {
        this.bits = new AtomicLongArray(Math.toIntExact((end + 63) / 64));
    }

    /** Marks consecutive pages; returns the first that was marked before, or -1. */
    long mark(long first, long count) {
        for (long id = first; id < first + count; id++) {
            if (!mark(id)) {
                return id;
            }
        }
        return -1;
    }

    /** Marks a page; false if it was marked before. */
    boolean mark(long id) {
        long bit = 1L << (id & 63);
        return (bits.getAndAccumulate((int) (id >>> 6), bit, (old, more) -> old | more) & bit) == 0;
    }

    boolean isMarked(long id) {
        return (bits.get((int) (id >>> 6)) & (1L << (id & 63))) != 0;
    }

    long count() {
        long count = 0;
        for (int i = 0; i < bits.length(); i++) {
            count += Long.bitCount(bits.get(i));
        }
        return count;
    }

    PageBitmap copy() {
        var copy = new PageBitmap(64L * bits.length());
        for (int i = 0; i < bits.length(); i++) {
            copy.bits.set(i, bits.get(i));
        }
        return copy;
    }
}
