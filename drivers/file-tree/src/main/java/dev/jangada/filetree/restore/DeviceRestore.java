package dev.jangada.filetree.restore;

import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Cuts;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.Pieces;
import dev.jangada.filetree.remote.RemoteFile;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.read.BlobSequence;
import java.util.BitSet;
import java.util.stream.IntStream;

/** Writes the pieces of an image that a block device lacks. */
record DeviceRestore(Entry image, FileData data, RemoteFile device, ByteProgress progress) {

    private static final int MAX_SAMPLED_PIECES = 16;

    RestoredTree run() {
        Cuts cuts = data.cuts(image);
        BitSet differing = cuts.all();
        if (isRelated(cuts)) {
            progress.expect(cuts.size());
            device.hash(cuts, cuts.all(), (id, piece) -> {
                differing.set(piece, !id.equals(id(piece)));
                progress.advance(cuts.length(piece));
            });
            progress.complete();
        }
        var patch = new Patch(image, cuts, differing);
        progress.expect(patch.bytes());
        try (BlobSequence blobs = data.openBlobs(patch.blobs())) {
            device.patch(out -> {
                patch.write(blobs, out, progress);
                Patch.line("end", out);
            });
        }
        int written = differing.isEmpty() ? 0 : 1;
        return new RestoredTree(
                1, cuts.size(), written, patch.bytes(), 0, PathSample.NONE, PathSample.NONE, PathSample.NONE);
    }

    /** Whether the device has some of the data. Hashing all of a new one would only delay the restore. */
    private boolean isRelated(Cuts cuts) {
        int[] withData = IntStream.range(0, cuts.count())
                .filter(piece -> Pieces.zeroLength(id(piece)) == 0)
                .toArray();
        var sample = new BitSet();
        for (int i = 0; i < withData.length; i += Math.ceilDiv(withData.length, MAX_SAMPLED_PIECES)) {
            sample.set(withData[i]);
        }
        var same = new BitSet();
        device.hash(cuts, sample, (id, piece) -> same.set(piece, id.equals(id(piece))));
        return !same.isEmpty();
    }

    private Id id(int piece) {
        return image.node().content().get(piece);
    }
}
