package dev.jangada.volumes.wal;

/**
 * The place in a log after a whole record.
 *
 * @param position the LSN at which the next record, or the header of its page, begins
 * @param record the LSN of the record before; 0 if that is unknown
 * @param checksum the CRC of that record. Together with its LSN, it tells two histories apart
 */
public record WalEnd(long position, long record, int checksum) {

    private static final int CHECKSUM_OFFSET = 20;

    /** A place of which only the LSN is known. */
    public static WalEnd at(long position) {
        return new WalEnd(position, 0, 0);
    }

    /** The LSN of the four bytes of the checksum. The header of a record can span two pages. */
    long checksumPosition(int segmentBytes) {
        long nextPage = WalCursor.pageOf(record) + WalCursor.PAGE_BYTES;
        long plain = record + CHECKSUM_OFFSET;
        return plain < nextPage ? plain : plain + WalCursor.headerBytes(nextPage, segmentBytes);
    }

    /** Whether some bytes have the checksum at an offset. */
    boolean isAt(byte[] bytes, int offset) {
        return offset + Integer.BYTES <= bytes.length
                && WalCursor.numbers(bytes).getInt(offset) == checksum;
    }

    /** Whether a directory has the same record. */
    public boolean isIn(WalDirectory directory) {
        long at = checksumPosition(directory.segmentBytes());
        return isAt(directory.read(WalCursor.pageOf(at), 1), (int) (at % WalCursor.PAGE_BYTES));
    }
}
