package dev.jangada.filetree.capture;

import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.entry.ByteProgress;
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
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;

/** Cuts the content of files into blobs and saves them. */
final class ContentWriter {

    private static final byte[] SQLITE_HEADER = (DatabaseKind.SQLITE_HEADER + "\0").getBytes(StandardCharsets.US_ASCII);

    /** The saved blobs that begin like an SQLite database. */
    private final Set<Id> sqliteHeaders = new HashSet<>();

    private final SnapshotWriter writer;
    private final ByteProgress progress;

    ContentWriter(SnapshotWriter writer, ByteProgress progress) {
        this.writer = writer;
        this.progress = progress;
    }

    /** Saves the current member of an archive. */
    List<Id> member(TarReader tar, long size) throws IOException {
        if (size > Chunker.MIN && size <= Pieces.LARGE_FILE_BYTES) {
            return stream(tar, _ -> {});
        }
        var ids = new ArrayList<Id>(1);
        for (long left = size; left > 0; left -= Pieces.BYTES) {
            int length = (int) Math.min(left, Pieces.BYTES);
            ids.add(length == Pieces.BYTES && tar.skipHole(length) ? zeros() : piece(tar, length));
            progress.advance(length);
        }
        return ids;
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
    boolean isPartlyStored(RemoteFile file) {
        var first = new ArrayList<Id>();
        file.hash(1, first::add);
        return first.stream().anyMatch(id -> writer.hasBlob(Blob.data(id)));
    }

    /**
     * Saves a large file or a device.
     *
     * @param comparesHashes whether the host hashes all pieces first, so that only unknown ones are transferred
     * @throws CutShort if the host has sent less than the size of the file
     */
    List<Id> pieces(RemoteFile file, boolean comparesHashes) throws CutShort {
        var ids = new ArrayList<Id>();
        var unknown = new BitSet();
        unknown.set(0, file.pieces());
        if (comparesHashes) {
            file.hash(file.pieces(), id -> {
                if (writer.hasBlob(Blob.data(id.equals(Pieces.ZEROS_ID) ? zeros() : id))) {
                    unknown.clear(ids.size());
                    progress.advance(file.length(ids.size()));
                }
                ids.add(id);
            });
            // If the file has shrunk, the last hash is of fewer bytes than expected.
            unknown.set(Math.max(0, ids.size() - 1), ids.size());
        }
        ids.addAll(Collections.nCopies(file.pieces() - ids.size(), Pieces.ZEROS_ID));
        try (RemoteCommand read = file.read(unknown)) {
            try {
                for (int piece = unknown.nextSetBit(0); piece >= 0; piece = unknown.nextSetBit(piece + 1)) {
                    ids.set(piece, piece(read.output(), file.length(piece)));
                    progress.advance(file.length(piece));
                }
            } catch (IOException e) {
                throw new CutShort(read.readFailure());
            }
            read.finish();
        }
        return ids;
    }

    private Id piece(InputStream in, int length) throws IOException {
        byte[] piece = new byte[length];
        if (in.readNBytes(piece, 0, length) < length) {
            throw new EOFException();
        }
        return length == Pieces.BYTES && Pieces.isZero(piece, 0, length) ? zeros() : save(piece);
    }

    private Id save(byte[] data) {
        Id id = writer.saveData(data);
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

    private Id zeros() {
        return writer.hasBlob(Blob.data(Pieces.ZEROS_ID)) ? Pieces.ZEROS_ID : writer.saveData(Pieces.ZEROS);
    }

    /** A file has shrunk, vanished or become unreadable. */
    static final class CutShort extends Exception {

        private static final long serialVersionUID = 1;

        final Problem problem;

        CutShort(Problem problem) {
            super(problem);
            this.problem = problem;
        }
    }
}
