package dev.jangada.filetree.entry;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.LongStream;

/** Where a file is cut into pieces. */
public final class Cuts {

    /** The start of each piece, and the size of the file. */
    private final long[] bounds;

    private Cuts(long[] bounds) {
        this.bounds = bounds;
    }

    /** Returns the cuts of pieces of these lengths. */
    public static Cuts of(int... lengths) {
        long[] bounds = new long[lengths.length + 1];
        for (int piece = 0; piece < lengths.length; piece++) {
            bounds[piece + 1] = bounds[piece] + lengths[piece];
        }
        return new Cuts(bounds);
    }

    /** Keeps the pieces that end within a size, and cuts the rest of it at the multiples of a length. */
    public Cuts resized(long size, int length) {
        long[] kept = Arrays.stream(bounds).filter(bound -> bound <= size).toArray();
        long end = kept[kept.length - 1];
        LongStream more = LongStream.rangeClosed(end / length + 1, Math.ceilDiv(size, length))
                .map(multiple -> Math.min(size, multiple * length))
                .filter(bound -> bound > end);
        return new Cuts(LongStream.concat(Arrays.stream(kept), more).toArray());
    }

    public int count() {
        return bounds.length - 1;
    }

    /** Where a piece begins; for {@link #count}, the size. */
    public long start(int piece) {
        return bounds[piece];
    }

    public int length(int piece) {
        return (int) (bounds[piece + 1] - bounds[piece]);
    }

    public long size() {
        return bounds[count()];
    }

    /** Returns the numbers of all pieces. */
    public BitSet all() {
        var all = new BitSet();
        all.set(0, count());
        return all;
    }

    /** Returns the total length of some pieces. */
    public long bytes(BitSet pieces) {
        return pieces.stream().mapToLong(this::length).sum();
    }

    /** Some pieces that follow each other, from one number up to another. */
    public record Run(int from, int to) {}

    /** Groups some pieces into runs, each of which ends when it has reached a number of bytes. */
    public List<Run> runs(BitSet pieces, long enoughBytes) {
        var runs = new ArrayList<Run>();
        for (int from = pieces.nextSetBit(0); from >= 0; ) {
            int to = from + 1;
            while (pieces.get(to) && start(to) - start(from) < enoughBytes) {
                to++;
            }
            runs.add(new Run(from, to));
            from = pieces.nextSetBit(to);
        }
        return runs;
    }

    /** Returns the offset and the length of a run, with a space between them. */
    public String range(Run run) {
        return start(run.from) + " " + (start(run.to) - start(run.from));
    }
}
