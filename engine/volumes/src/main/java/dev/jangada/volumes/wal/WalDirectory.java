package dev.jangada.volumes.wal;

/** The segment files in {@code pg_wal}, of a running server or of a backup. */
public interface WalDirectory {

    int PAGE_BYTES = 8192;

    int segmentBytes();

    /**
     * Reads pages of one segment, from the file of the highest timeline that has it.
     *
     * @param position the LSN of the first page
     * @return less, or nothing, if the file is shorter or missing
     */
    byte[] read(long position, int pages);

    /** The name of the file with an LSN, without the eight digits of its timeline. */
    static String segmentName(long position, int segmentBytes) {
        return "%08X%08X".formatted(position >>> Integer.SIZE, (position & 0xFFFF_FFFFL) / segmentBytes);
    }
}
