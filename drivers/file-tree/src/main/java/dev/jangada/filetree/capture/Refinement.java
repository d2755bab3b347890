package dev.jangada.filetree.capture;

import dev.jangada.filetree.entry.Pieces;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.write.SnapshotWriter;
import java.util.Arrays;
import java.util.List;

/** Decides which changed pieces of one file are stored as small ones. That pays for scattered changes, but not for a dump that is overwritten completely. */
final class Refinement {

    final CutRules.Layout layout;

    private final List<Id> earlier;
    private final SnapshotWriter writer;
    private boolean hasScatteredChanges;
    private int changedPieces;

    /** @param earlier the blobs of the stored version */
    Refinement(CutRules.Layout layout, List<Id> earlier, SnapshotWriter writer) {
        this.layout = layout;
        this.earlier = earlier;
        this.writer = writer;
    }

    /** Whether to refine a piece that the repository lacks. It must be asked in the order of the pieces. */
    boolean pays(int number, byte[] piece) {
        return piece.length > layout.smallBytes()
                && (layout.isPaged() || beginsAsStored(piece) || isOfScatteredChanges(number, piece));
    }

    /** A file that was renamed has no earlier version at its path, but may be stored in small pieces. */
    private boolean beginsAsStored(byte[] piece) {
        return !Pieces.isZero(piece, 0, layout.smallBytes())
                && writer.hasBlob(Blob.data(Id.of(piece, layout.smallBytes())));
    }

    /** Until it is sure, it loads the earlier content of the first, second, fourth, eighth... changed piece. */
    private boolean isOfScatteredChanges(int number, byte[] piece) {
        if (number >= layout.modifiedPieces()) {
            return false;
        }
        if (!hasScatteredChanges
                && Pieces.zeroLength(earlier.get(number)) == 0
                && Integer.bitCount(++changedPieces) == 1) {
            hasScatteredChanges = writer.earlierChunk(earlier.get(number))
                    .filter(old -> isSameAfterAChange(old, piece))
                    .isPresent();
        }
        return hasScatteredChanges;
    }

    /** An equal beginning proves nothing: a new dump has one too, up to its first row of another length. */
    private boolean isSameAfterAChange(byte[] old, byte[] piece) {
        int small = layout.smallBytes();
        int end = Math.min(old.length, piece.length);
        for (int from = Arrays.mismatch(old, piece) + 1; from + small <= end; from += small) {
            if (Arrays.equals(old, from, from + small, piece, from, from + small)) {
                return true;
            }
        }
        return false;
    }
}
