package dev.jangada.etcd.storage.bolt;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** Writes pages sequentially through a buffer of fixed size. */
final class PageWriter implements AutoCloseable {

    private static final int BUFFER = 4 << 20;

    private final FileChannel channel;
    private final BackgroundSync sync;
    private final int pageSize;
    // Shared, because the thread that creates a file need not be the one that writes it.
    @SuppressWarnings("MustBeClosedChecker") // This object closes it.
    private final Arena arena = Arena.ofShared();

    private final MemorySegment buffer = arena.allocate(BUFFER, 64);
    private final ByteBuffer view = buffer.asByteBuffer();
    private int filled;
    private long next;

    /** Creates a writer that starts at a page of the file. */
    PageWriter(FileChannel channel, BackgroundSync sync, int pageSize, long firstPage) throws IOException {
        this.channel = channel;
        this.sync = sync;
        this.pageSize = pageSize;
        this.next = firstPage;
        channel.position(firstPage * pageSize);
    }

    /**
     * Starts a page by writing its header; returns its number. {@code bytes} is its total length, including the header.
     */
    long begin(int flags, int count, long bytes) throws IOException {
        long id = next;
        long pages = Math.max(1, (bytes + pageSize - 1) / pageSize);
        header(id, flags, count, pages - 1);
        next += pages;
        return id;
    }

    private void header(long id, int flags, int count, long overflow) throws IOException {
        reserve(BoltFormat.HEADER);
        buffer.set(BoltFormat.U64, filled, id);
        buffer.set(BoltFormat.U16, filled + 8, (short) flags);
        buffer.set(BoltFormat.U16, filled + 10, (short) count);
        buffer.set(BoltFormat.U32, filled + 12, (int) overflow);
        filled += BoltFormat.HEADER;
    }

    /** Appends an element of four integers. */
    void element(int first, int second, int third, int fourth) throws IOException {
        reserve(BoltFormat.ELEMENT);
        buffer.set(BoltFormat.U32, filled, first);
        buffer.set(BoltFormat.U32, filled + 4, second);
        buffer.set(BoltFormat.U32, filled + 8, third);
        buffer.set(BoltFormat.U32, filled + 12, fourth);
        filled += BoltFormat.ELEMENT;
    }

    /** Appends bytes. */
    void write(MemorySegment bytes) throws IOException {
        long at = 0;
        while (at < bytes.byteSize()) {
            reserve(1);
            long piece = Math.min(bytes.byteSize() - at, BUFFER - filled);
            MemorySegment.copy(bytes, at, buffer, filled, piece);
            filled += (int) piece;
            at += piece;
        }
    }

    /** Appends zeros up to the end of the page, of which {@code bytes} have been written. */
    void pad(long bytes) throws IOException {
        zeros((pageSize - bytes % pageSize) % pageSize);
    }

    void zeros(long count) throws IOException {
        long rest = count;
        while (rest > 0) {
            reserve(1);
            long piece = Math.min(rest, BUFFER - filled);
            buffer.asSlice(filled, piece).fill((byte) 0);
            filled += (int) piece;
            rest -= piece;
        }
    }

    private void reserve(int bytes) throws IOException {
        if (BUFFER - filled < bytes) {
            flush();
        }
    }

    void flush() throws IOException {
        view.position(0).limit(filled);
        while (view.hasRemaining()) {
            channel.write(view);
        }
        sync.written(filled);
        filled = 0;
    }

    /**
     * Writes the two meta pages and truncates the file after the last page. Everything else must have been flushed.
     */
    void metas(long root) throws IOException {
        for (int page = 0; page < 2; page++) {
            MemorySegment meta = arena.allocate(pageSize);
            meta.set(BoltFormat.U64, 0, page);
            meta.set(BoltFormat.U16, 8, (short) BoltFormat.META);
            long start = BoltFormat.HEADER;
            meta.set(BoltFormat.U32, start, BoltFormat.MAGIC);
            meta.set(BoltFormat.U32, start + 4, BoltFormat.VERSION);
            meta.set(BoltFormat.U32, start + 8, pageSize);
            meta.set(BoltFormat.U64, start + 16, root);
            meta.set(BoltFormat.U64, start + 32, BoltFormat.NO_FREELIST);
            meta.set(BoltFormat.U64, start + 40, next);
            // Transactions with an even number write meta page 0, the others page 1.
            meta.set(BoltFormat.U64, start + 48, 2 - page);
            meta.set(
                    BoltFormat.U64,
                    start + BoltFormat.META_SUMMED,
                    Meta.checksum(meta.asSlice(start, BoltFormat.META_SUMMED)));
            channel.position((long) page * pageSize);
            ByteBuffer bytes = meta.asByteBuffer();
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        }
        channel.truncate(next * pageSize);
    }

    /** Allocates a page in memory, to be written later. */
    static MemorySegment image(int bytes) {
        return MemorySegment.ofArray(new byte[bytes]);
    }

    /** Copies a segment to the heap. */
    static byte[] copy(MemorySegment bytes) {
        return bytes.toArray(ValueLayout.JAVA_BYTE);
    }

    @Override
    public void close() {
        arena.close();
    }
}
