package dev.jangada.repository.index;

import dev.jangada.files.TemporaryFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Memory for the entries of an index: the heap at first, and then mapped temporary files, which the kernel can write out. */
final class IndexPages {

    private static final int PAGES_IN_A_FILE = 64;

    private final int pageBytes;
    private long heapBytes;
    private ByteBuffer mapped = ByteBuffer.allocate(0);

    /** @param heapBytes how much of the heap the pages may take */
    IndexPages(int pageBytes, long heapBytes) {
        this.pageBytes = pageBytes;
        this.heapBytes = heapBytes;
    }

    /** Returns a page of zeros. It is released when it is no longer referenced. */
    ByteBuffer next() {
        heapBytes -= pageBytes;
        if (heapBytes < 0 && !mapped.hasRemaining()) {
            map();
        }
        ByteBuffer page = mapped.hasRemaining() ? take() : ByteBuffer.allocate(pageBytes);
        return page.order(ByteOrder.nativeOrder());
    }

    private ByteBuffer take() {
        ByteBuffer page = mapped.slice(mapped.position(), pageBytes);
        mapped.position(mapped.position() + pageBytes);
        return page;
    }

    private void map() {
        long bytes = (long) pageBytes * PAGES_IN_A_FILE;
        try (TemporaryFile file = TemporaryFile.in(Path.of(System.getProperty("java.io.tmpdir")))) {
            // A full disk would otherwise show as a fault of the processor, when a page is first written.
            ByteBuffer zeros = ByteBuffer.allocate(pageBytes);
            for (long at = 0; at < bytes; ) {
                at += file.channel().write(zeros.clear(), at);
            }
            mapped = file.channel().map(FileChannel.MapMode.READ_WRITE, 0, bytes);
        } catch (IOException noRoom) {
            // A restore must not need a disk with room, and the heap may still have some.
            heapBytes = bytes;
        }
    }
}
