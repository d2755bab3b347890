package dev.jangada.repository.read;

import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A stream over the content of a file. */
final class FileContentStream extends InputStream {

    private final Iterator<Id> left;
    private final BlobSequence sequence;
    private final Function<Id, byte[]> loader;
    private byte[] current = {};
    private int at;

    FileContentStream(BlobReader blobs, List<Id> content) {
        this.left = content.iterator();
        this.sequence = new BlobSequence(blobs, content.iterator());
        // Most files have one blob, which needs no other thread.
        this.loader = content.size() == 1 ? id -> blobs.load(Blob.data(id)) : sequence::next;
    }

    @Override
    public int read() {
        return fill() ? current[at++] & 0xff : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        if (length == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, current.length - at);
        System.arraycopy(current, at, target, offset, count);
        at += count;
        return count;
    }

    /** Returns a single blob without copying it, because most files have only one. */
    @Override
    public byte[] readAllBytes() throws IOException {
        if (at == current.length) {
            byte[] next = next();
            if (next == null) {
                return new byte[0];
            }
            if (!left.hasNext()) {
                return next;
            }
            current = next;
            at = 0;
        }
        return super.readAllBytes();
    }

    /** Makes the next byte available; false at the end. */
    private boolean fill() {
        while (at == current.length) {
            byte[] next = next();
            if (next == null) {
                return false;
            }
            current = next;
            at = 0;
        }
        return true;
    }

    /** Returns the next blob, null at the end. */
    byte @Nullable [] next() {
        return left.hasNext() ? loader.apply(left.next()) : null;
    }

    @Override
    public void close() {
        sequence.close();
    }
}
