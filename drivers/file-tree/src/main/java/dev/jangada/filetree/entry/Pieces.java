package dev.jangada.filetree.entry;

import dev.jangada.repository.chunk.Chunker;
import dev.jangada.repository.format.Id;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The lengths of the pieces of large files, databases and devices, and the blobs that stand for holes. */
public final class Pieces {

    /** The length of a piece that has never changed. Another value would store all large files again. */
    public static final int BYTES = 4 << 20;

    /** The length of the pieces of a database, and of those that have changed, unless there would be too many. */
    public static final int SMALL_BYTES = 64 << 10;

    /** A file of up to this size is always one blob, so that one process can hash thousands of them. */
    public static final int SMALL_FILE_BYTES = Chunker.MIN;

    /** Larger files are cut into pieces, smaller ones by their content. */
    public static final long LARGE_FILE_BYTES = 64 << 20;

    /** A piece of zeros. Never changed. */
    @SuppressWarnings("MutablePublicArray") // Too large to copy.
    public static final byte[] ZEROS = new byte[BYTES];

    /** The IDs of {@link #SMALL_BYTES} zeros, of twice as many, and so on. Cutting by content makes chunks of 512 KiB of them. */
    private static final List<Id> ZERO_IDS = Stream.of(
                    "de2f256064a0af797747c2b97505dc0b9f3df0de4f489eac731c23ae9ca9cc31",
                    "fa43239bcee7b97ca62f007cc68487560a39e19f74f3dde7486db3f98df8e471",
                    "8a39d2abd3999ab73c34db2476849cddf303ce389b35826850f9a700589b4a90",
                    "07854d2fef297a06ba81685e660c332de36d5d18d546927d30daad6d7fda1541",
                    "30e14955ebf1352266dc2ff8067e68104607e750abb9d3b36582b8af909fcb58",
                    "5647f05ec18958947d32874eeb788fa396a05d0bab7c1b71f112ceb7e9b31eee",
                    "bb9f8df61474d25e71fa00722318cd387396ca1736605e1248821cc0de3d3af8")
            .map(Id::parse)
            .toList();

    private Pieces() {}

    /** Returns the length of a blob that is known to have only zeros; 0 for any other. */
    public static int zeroLength(Id blob) {
        int index = ZERO_IDS.indexOf(blob);
        return index < 0 ? 0 : SMALL_BYTES << index;
    }

    /** Returns the ID of this many zeros, if it is known. */
    public static Optional<Id> zeros(int length) {
        return Integer.bitCount(length) == 1 && length >= SMALL_BYTES && length <= BYTES
                ? Optional.of(ZERO_IDS.get(Integer.numberOfTrailingZeros(length / SMALL_BYTES)))
                : Optional.empty();
    }

    /** Whether a range of at most {@link #BYTES} has only zeros. */
    public static boolean isZero(byte[] bytes, int from, int to) {
        return Arrays.equals(bytes, from, to, ZEROS, 0, to - from);
    }
}
