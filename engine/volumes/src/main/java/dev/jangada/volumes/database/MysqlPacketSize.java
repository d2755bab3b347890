package dev.jangada.volumes.database;

import java.io.OutputStream;

/**
 * Measures the max_allowed_packet that is needed to load a dump of MySQL or MariaDB: the length of its longest statement. A dump escapes the
 * line breaks in values, so an INSERT ends with the first line that ends with a semicolon.
 */
final class MysqlPacketSize extends OutputStream {

    /** No server accepts more. */
    private static final long MAX_BYTES = 1 << 30;

    /** The server rounds its setting down to a multiple of this. */
    private static final int BLOCK_BYTES = 1024;

    private long longest;
    private long current;
    private boolean isAfterSemicolon;

    @Override
    public void write(int next) {
        current++;
        if (next == '\n' && isAfterSemicolon) {
            longest = Math.max(longest, current);
            current = 0;
        }
        isAfterSemicolon = next == ';' || (next == '\r' && isAfterSemicolon);
    }

    @Override
    public void write(byte[] buffer, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            write(buffer[i]);
        }
    }

    long bytes() {
        return Math.ceilDiv(Math.max(longest, current), BLOCK_BYTES) * BLOCK_BYTES;
    }

    boolean isLoadable() {
        return bytes() <= MAX_BYTES;
    }
}
