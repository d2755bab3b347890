package dev.jangada.filetree.restore;

import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Cuts;
import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.Pieces;
import dev.jangada.filetree.entry.StoredEntries;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.read.BlobReader;
import dev.jangada.repository.read.BlobSequence;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the content of stored files, and finds their holes. The repository has no record of holes: they are zeros. */
final class FileData {

    /** The size and alignment of a hole. */
    static final int BLOCK_BYTES = 4 << 10;

    private final BlobReader blobs;

    /** Receives a range of a file. */
    @FunctionalInterface
    interface Sink {
        void accept(long position, byte[] bytes, int offset, int length) throws IOException;
    }

    FileData(StoredTree tree) {
        this.blobs = tree.repository().blobs();
    }

    /** The files whose data a restore writes: those that are not skipped, each under its first name. */
    static Stream<Entry> written(Entries entries) {
        var links = new HardLinks();
        return Stream.iterate(
                        Optional.ofNullable(entries.next()),
                        Optional::isPresent,
                        _ -> Optional.ofNullable(entries.next()))
                .map(Optional::orElseThrow)
                .filter(entry ->
                        links.first(entry, true).isEmpty() && entry.isFile() && entry.state() != Entry.State.SKIPPED);
    }

    /** Fetches the data of files ahead. The other methods must read them from the result in this order, and none may be omitted. */
    BlobSequence open(Stream<Entry> files) {
        return openBlobs(
                files.flatMap(file -> file.node().content().stream()).filter(id -> Pieces.zeroLength(id) == 0));
    }

    /** Fetches blobs ahead. */
    BlobSequence openBlobs(Stream<Id> ids) {
        return new BlobSequence(blobs, ids.iterator());
    }

    /**
     * Returns where a file was cut. Reads no data.
     *
     * @throws Problem as {@link #segments}
     */
    Cuts cuts(Entry file) {
        Cuts cuts =
                Cuts.of(file.node().content().stream().mapToInt(this::length).toArray());
        if (cuts.size() != file.node().size()) {
            throw StoredEntries.invalid(file.path());
        }
        return cuts;
    }

    /** Returns the pieces of a file that an earlier version does not have at the same place. Reads no data. */
    BitSet differing(Entry file, Entry earlier) {
        Cuts cuts = cuts(file);
        BitSet differing = cuts.all();
        long position = 0;
        int piece = 0;
        for (Id id : earlier.node().content()) {
            while (piece < cuts.count() && cuts.start(piece) < position) {
                piece++;
            }
            if (piece < cuts.count()
                    && cuts.start(piece) == position
                    && file.node().content().get(piece).equals(id)) {
                differing.clear(piece);
            }
            int length = indexedLength(id);
            if (length == 0) {
                // The earlier backup is damaged, so the places of its other pieces are not known.
                break;
            }
            position += length;
        }
        return differing;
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
    long[] exactSegments(Entry file, BlobSequence from) {
        var segments = new Segments(file.node().size());
        try {
            readData(file, from, (position, _, _, length) -> segments.add(position, position + length));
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
    void readData(Entry file, BlobSequence from, Sink sink) throws IOException {
        read(file, from, (position, bytes, _, length) -> {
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
    void copy(Entry file, BlobSequence source, long[] segments, OutputStream out, ByteProgress progress)
            throws IOException {
        int[] next = {0};
        read(file, source, (position, bytes, _, length) -> {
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
    private void read(Entry file, BlobSequence from, Sink sink) throws IOException {
        long position = 0;
        for (Id id : file.node().content()) {
            int length = length(id);
            byte[] bytes = Pieces.zeroLength(id) > 0 ? Pieces.ZEROS : from.next(id);
            if (bytes.length < length) {
                throw StoredEntries.invalid(file.path());
            }
            sink.accept(position, bytes, 0, length);
            position += length;
        }
    }

    /** The length of a blob. */
    private int length(Id id) {
        int known = indexedLength(id);
        // Loading looks for new index files, and reports a blob that is lost.
        return known > 0 ? known : blobs.load(Blob.data(id)).length;
    }

    private int indexedLength(Id id) {
        return Pieces.zeroLength(id) > 0 ? Pieces.zeroLength(id) : blobs.plainLength(Blob.data(id));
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
