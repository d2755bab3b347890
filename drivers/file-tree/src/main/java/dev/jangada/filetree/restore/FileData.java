package dev.jangada.filetree.restore;

import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.Pieces;
import dev.jangada.filetree.entry.StoredEntries;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.read.BlobReader;
import dev.jangada.repository.read.SnapshotTree;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;

/** Reads the content of stored files, and finds their holes. The repository has no record of holes: they are zeros. */
final class FileData {

    /** The size and alignment of a hole. */
    static final int BLOCK_BYTES = 4 << 10;

    private final BlobReader blobs;
    private final SnapshotTree reader;

    /** Receives a range of a file. */
    @FunctionalInterface
    interface Sink {
        void accept(long position, byte[] bytes, int offset, int length) throws IOException;
    }

    FileData(StoredTree tree) {
        this.blobs = tree.repository().blobs();
        // The root of this reader is not used.
        this.reader = tree.repository().treeWithReadAhead(new Id(0, 0, 0, 0));
    }

    /**
     * Returns the start and end of each range that is not known to be zero from the IDs of its blobs. Reads no data.
     *
     * @throws Problem if a blob is missing, or they do not add up to the size of the file
     */
    long[] segments(Entry file) {
        var segments = new Segments(file.node().size());
        long position = 0;
        for (Id id : file.node().content()) {
            int length = length(id);
            if (Pieces.zeroLength(id) == 0) {
                segments.add(position, position + length);
            }
            position += length;
        }
        if (position != file.node().size()) {
            throw StoredEntries.invalid(file.path());
        }
        return segments.toArray();
    }

    /** Returns the ranges without any block of zeros, by reading the data. */
    long[] exactSegments(Entry file) {
        var segments = new Segments(file.node().size());
        try {
            readData(file, (position, _, _, length) -> segments.add(position, position + length));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return segments.toArray();
    }

    static long bytes(long[] segments) {
        long bytes = 0;
        for (int i = 0; i < segments.length; i += 2) {
            bytes += segments[i + 1] - segments[i];
        }
        return bytes;
    }

    /** Passes on everything but blocks of zeros. */
    @SuppressWarnings("ReferenceEquality") // The shared array of zeros needs no look.
    void readData(Entry file, Sink sink) throws IOException {
        read(file, (position, bytes, _, length) -> {
            int start = 0;
            for (int at = 0; at < length && bytes != Pieces.ZEROS; ) {
                int end = (int) Math.min(length, at + BLOCK_BYTES - (position + at) % BLOCK_BYTES);
                boolean isZero = Pieces.isZero(bytes, at, end);
                int dataEnd = isZero ? at : end;
                if ((isZero || end == length) && dataEnd > start) {
                    sink.accept(position + start, bytes, start, dataEnd - start);
                }
                start = isZero ? end : start;
                at = end;
            }
        });
    }

    /** Writes some ranges, without anything between them. */
    void copy(Entry file, long[] segments, OutputStream out, ByteProgress progress) throws IOException {
        int[] next = {0};
        read(file, (position, bytes, _, length) -> {
            long end = position + length;
            for (int i = next[0]; i < segments.length && segments[i] < end; i += 2) {
                long from = Math.max(segments[i], position);
                out.write(bytes, (int) (from - position), (int) (Math.min(segments[i + 1], end) - from));
                next[0] = segments[i + 1] <= end ? i + 2 : i;
            }
            progress.advance(length);
        });
    }

    /** Passes on each blob; those that are known to be zeros are not fetched. */
    private void read(Entry file, Sink sink) throws IOException {
        Node node = file.node();
        List<Id> data =
                node.content().stream().filter(id -> Pieces.zeroLength(id) == 0).toList();
        try (InputStream in = reader.read(node.withContent(0, data, List.of()))) {
            long position = 0;
            byte[] buffer = {};
            for (Id id : node.content()) {
                int length = length(id);
                boolean isZero = Pieces.zeroLength(id) > 0;
                buffer = isZero || length <= buffer.length ? buffer : new byte[length];
                if (!isZero && in.readNBytes(buffer, 0, length) < length) {
                    throw StoredEntries.invalid(file.path());
                }
                sink.accept(position, isZero ? Pieces.ZEROS : buffer, 0, length);
                position += length;
            }
        }
    }

    /** The length of a blob. */
    int length(Id id) {
        int known = Pieces.zeroLength(id) > 0 ? Pieces.zeroLength(id) : blobs.plainLength(Blob.data(id));
        // Loading looks for new index files, and reports a blob that is lost.
        return known > 0 ? known : blobs.load(Blob.data(id)).length;
    }

    /** Ranges that are added in order, widened to whole blocks, and joined where they touch. */
    private static final class Segments {

        private final long size;
        private long[] bounds = new long[2];
        private int count;

        Segments(long size) {
            this.size = size;
        }

        void add(long from, long to) {
            if (count == 0 || (from & -BLOCK_BYTES) > bounds[count - 1]) {
                bounds = count == bounds.length ? Arrays.copyOf(bounds, 2 * count) : bounds;
                bounds[count] = from & -BLOCK_BYTES;
                count += 2;
            }
            bounds[count - 1] = Math.min(size, (to + BLOCK_BYTES - 1) & -BLOCK_BYTES);
        }

        long[] toArray() {
            return Arrays.copyOf(bounds, count);
        }
    }
}
