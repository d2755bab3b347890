package dev.jangada.repository.format;

/**
 * A blob with its position and length in a pack.
 *
 * @param blob the blob's identity
 * @param offset the position of its first encrypted byte in the pack
 * @param length the encrypted length, including IV and MAC
 * @param uncompressedLength the length after decompression; 0 if it is not compressed
 */
public record PackedBlob(Blob blob, long offset, int length, int uncompressedLength) {

    public boolean isCompressed() {
        return uncompressedLength != 0;
    }

    /** Returns the length of its entry in the pack's header, in bytes. */
    public int headerLength() {
        return isCompressed() ? PackHeader.COMPRESSED_ENTRY : PackHeader.PLAIN_ENTRY;
    }

    /** Whether the numbers in an index file can be those of a blob. */
    static boolean isPossible(long offset, long length, long plainLength) {
        return offset >= 0
                && offset <= Integer.MAX_VALUE
                && length > 0
                && length <= Integer.MAX_VALUE
                && plainLength >= 0
                && plainLength <= Integer.MAX_VALUE;
    }
}
