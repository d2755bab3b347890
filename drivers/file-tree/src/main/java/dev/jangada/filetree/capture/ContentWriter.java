package dev.jangada.filetree.capture;

import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Cuts;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.EntrySpool;
import dev.jangada.filetree.entry.Pieces;
import dev.jangada.filetree.remote.RemoteCommand;
import dev.jangada.filetree.remote.RemoteFile;
import dev.jangada.filetree.tar.TarReader;
import dev.jangada.problem.Problem;
import dev.jangada.repository.chunk.Chunker;
import dev.jangada.repository.chunk.Chunking;
import dev.jangada.repository.chunk.Chunks;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.write.SnapshotWriter;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Cuts the content of files into blobs and saves them. */
final class ContentWriter {

    private static final byte[] SQLITE_HEADER = (DatabaseKind.SQLITE_HEADER + "\0").getBytes(StandardCharsets.US_ASCII);

    /** The host hashes on while the unknown pieces of this much are read. Each read starts a command, and should find them still cached. */
    private static final int HASHED_BYTES_PER_READ = 256 << 20;

    /** The saved blobs that begin like an SQLite database. */
    private final Set<Id> sqliteHeaders = new HashSet<>();

    private final SnapshotWriter writer;
    private final ByteProgress progress;
    private CutRules rules = new CutRules();

    ContentWriter(SnapshotWriter writer, ByteProgress progress) {
        this.writer = writer;
        this.progress = progress;
    }

    /** Names the entries of the volume, before their content is saved. */
    void expect(EntrySpool entries) {
        rules = CutRules.of(entries);
    }

    /** Saves the current member of an archive, which has the given size. */
    List<Id> member(TarReader tar, Entry entry, long size) throws IOException {
        if (size <= Pieces.SMALL_FILE_BYTES) {
            List<Id> whole = size == 0 ? List.of() : List.of(save(read(tar, (int) size)));
            progress.advance(size);
            return whole;
        }
        var in = new PushbackInputStream(tar, SQLITE_HEADER.length);
        byte[] header = in.readNBytes(SQLITE_HEADER.length);
        in.unread(header);
        boolean isDatabase = rules.isDatabase(entry) || Arrays.equals(header, SQLITE_HEADER);
        if (!isDatabase && size <= Pieces.LARGE_FILE_BYTES) {
            return stream(in, _ -> {});
        }
        Refinement refinement = plan(size, entry.earlier(), isDatabase, entry.state() == Entry.State.MODIFIED);
        Cuts cuts = refinement.layout.cuts();
        PieceQueue queue = queue(refinement);
        for (int piece = 0; piece < cuts.count(); piece++) {
            int length = cuts.length(piece);
            Optional<Id> zeros = Pieces.zeros(length);
            if (zeros.isPresent() && cuts.start(piece) >= header.length && tar.skipHole(length)) {
                queue.addStored(stored(zeros.get()), length);
            } else {
                queue.add(read(in, length));
            }
        }
        return queue.finish();
    }

    /** Decides where a large file is cut. */
    Refinement plan(Entry file) {
        return plan(file.node().size(), file.earlier(), rules.isDatabase(file), file.state() == Entry.State.MODIFIED);
    }

    /** @param earlier the blobs of the stored version; from one that is lost, the cuts are not known */
    Refinement plan(long size, List<Id> earlier, boolean isDatabase, boolean isModified) {
        int[] lengths = earlier.stream()
                .mapToInt(this::length)
                .takeWhile(length -> length > 0 && length <= Chunker.MAX)
                .toArray();
        return new Refinement(rules.layout(size, lengths, isDatabase, isModified), earlier, writer);
    }

    /** Saves a stream in chunks that are cut by content, and reports their lengths. */
    List<Id> stream(InputStream in, IntConsumer lengths) throws IOException {
        var ids = new ArrayList<Id>();
        Chunks chunks = writer.chunks(in, Chunking.CONTENT);
        for (byte[] chunk = chunks.next(); chunk.length > 0; chunk = chunks.next()) {
            ids.add(save(chunk));
            lengths.accept(chunk.length);
            progress.advance(chunk.length);
        }
        return ids;
    }

    /** Whether the first piece is stored: then an interrupted backup, or a copy under another name, probably has more. */
    boolean isPartlyStored(RemoteFile file, Cuts cuts) {
        var first = new BitSet();
        first.set(0, Math.min(1, cuts.count()));
        var ids = new ArrayList<Id>();
        file.hash(cuts, first, (id, _) -> ids.add(id));
        return ids.stream().anyMatch(this::has);
    }

    /**
     * Saves a large file or a device.
     *
     * @param comparesHashes whether the host hashes all pieces first, so that only unknown ones are transferred
     * @throws CutShort if the host has sent less than the size of the file
     */
    List<Id> pieces(RemoteFile file, Refinement refinement, boolean comparesHashes) {
        Cuts cuts = refinement.layout.cuts();
        var known = new Id[cuts.count()];
        PieceQueue queue = queue(refinement);
        if (comparesHashes) {
            file.hash(cuts, cuts.all(), (id, piece) -> {
                // If the file has shrunk, a hash is of fewer bytes than expected.
                if (length(id) == cuts.length(piece) && has(stored(id))) {
                    known[piece] = id;
                }
                if (cuts.start(piece) - cuts.start(queue.size()) >= HASHED_BYTES_PER_READ) {
                    fetch(file, cuts, known, piece, queue);
                }
            });
        }
        fetch(file, cuts, known, cuts.count(), queue);
        return queue.finish();
    }

    /** Adds the next pieces up to one number, and reads those that are not known. */
    private void fetch(RemoteFile file, Cuts cuts, @Nullable Id[] known, int end, PieceQueue queue) {
        var unknown = new BitSet();
        IntStream.range(queue.size(), end).filter(piece -> known[piece] == null).forEach(unknown::set);
        try (RemoteCommand command = unknown.isEmpty() ? null : file.read(cuts, unknown)) {
            for (int piece = queue.size(); piece < end; piece++) {
                Id id = known[piece];
                if (id == null) {
                    queue.add(read(Objects.requireNonNull(command), cuts.length(piece)));
                } else {
                    queue.addStored(id, cuts.length(piece));
                }
            }
            if (command != null) {
                command.finish();
            }
        }
    }

    private static byte[] read(RemoteCommand command, int length) {
        try {
            return read(command.output(), length);
        } catch (IOException e) {
            throw new CutShort(command.readFailure());
        }
    }

    private static byte[] read(InputStream in, int length) throws IOException {
        byte[] piece = new byte[length];
        if (in.readNBytes(piece, 0, length) < length) {
            throw new EOFException();
        }
        return piece;
    }

    private PieceQueue queue(Refinement refinement) {
        return new PieceQueue((piece, id, number) -> save(piece, stored(id), number, refinement), progress);
    }

    /** Saves a piece as one blob or as small ones. */
    private List<Id> save(byte[] piece, Id id, int number, Refinement refinement) {
        if (has(id) || !refinement.pays(number, piece)) {
            writer.save(Blob.data(id), piece);
            return List.of(noted(id, piece));
        }
        var ids = new ArrayList<Id>();
        int small = refinement.layout.smallBytes();
        long start = refinement.layout.cuts().start(number);
        for (int from = 0; from < piece.length; ) {
            int to = (int) Math.min(piece.length, from + small - (start + from) % small);
            ids.add(save(Arrays.copyOfRange(piece, from, to)));
            from = to;
        }
        return ids;
    }

    private Id save(byte[] data) {
        return noted(writer.saveData(data), data);
    }

    private Id noted(Id id, byte[] data) {
        if (Arrays.mismatch(data, SQLITE_HEADER) == SQLITE_HEADER.length) {
            sqliteHeaders.add(id);
        }
        return id;
    }

    /** Whether a file is an SQLite database. Known only for those that this writer has read, which includes all that have changed lately. */
    boolean isSqlite(Node file) {
        return !file.content().isEmpty()
                && sqliteHeaders.contains(file.content().getFirst());
    }

    private boolean has(Id id) {
        return writer.hasBlob(Blob.data(id));
    }

    /** 0 if the blob is unknown. */
    private int length(Id id) {
        return Math.max(Pieces.zeroLength(id), writer.length(id));
    }

    /** Saves a blob if it is one of zeros, which needs no data from the host. */
    private Id stored(Id id) {
        return Pieces.zeroLength(id) == 0 || has(id) ? id : writer.saveData(new byte[Pieces.zeroLength(id)]);
    }

    /** A file has shrunk, vanished or become unreadable. */
    static final class CutShort extends RuntimeException {

        private static final long serialVersionUID = 1;

        final Problem problem;

        CutShort(Problem problem) {
            super(problem);
            this.problem = problem;
        }
    }
}
