package dev.jangada.filetree.restore;

import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Cuts;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.Pieces;
import dev.jangada.filetree.entry.StoredEntries;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.read.BlobSequence;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.stream.Stream;

/** The pieces of a stored file that its target lacks, which are written in place. */
record Patch(Entry file, Cuts cuts, BitSet pieces) {

    /** The host reports each range of zeros, so that a slow disk does not look stalled. */
    private static final long MAX_ZERO_BYTES = 64 << 20;

    long bytes() {
        return cuts.bytes(pieces);
    }

    /** The blobs that {@link #write} reads. */
    Stream<Id> blobs() {
        return pieces.stream().mapToObj(this::id).filter(id -> Pieces.zeroLength(id) == 0);
    }

    private Id id(int piece) {
        return file.node().content().get(piece);
    }

    /** Writes the lines {@code data} and {@code zeros} of {@code patch} in {@code tree.sh}. */
    void write(BlobSequence blobs, OutputStream out, ByteProgress progress) throws IOException {
        var zeros = new BitSet();
        var data = new BitSet();
        pieces.stream().forEach(piece -> (Pieces.zeroLength(id(piece)) > 0 ? zeros : data).set(piece));
        for (Cuts.Run run : cuts.runs(data, Long.MAX_VALUE)) {
            line("data " + cuts.range(run), out);
            for (int piece = run.from(); piece < run.to(); piece++) {
                byte[] bytes = blobs.next(id(piece));
                // The host would take what is left for the next line.
                if (bytes.length != cuts.length(piece)) {
                    throw StoredEntries.invalid(file.path());
                }
                out.write(bytes);
                progress.advance(bytes.length);
            }
        }
        for (Cuts.Run run : cuts.runs(zeros, MAX_ZERO_BYTES)) {
            line("zeros " + cuts.range(run), out);
        }
        progress.advance(cuts.bytes(zeros));
    }

    static void line(String text, OutputStream out) throws IOException {
        out.write((text + "\n").getBytes(StandardCharsets.US_ASCII));
    }
}
