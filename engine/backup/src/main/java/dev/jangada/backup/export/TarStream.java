package dev.jangada.backup.export;

import dev.jangada.repository.format.NodeAttributes;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/**
 * Writes a tar archive: ustar, with pax headers for long paths, large files and numbers, and fractions of seconds. Source: POSIX.1-2017,
 * {@code pax}.
 *
 * <p>Commons Compress cuts times to 100 nanoseconds, so the files of hosts would not get their own times back.
 */
final class TarStream {

    private static final int BLOCK_BYTES = 512;
    private static final int MAX_NAME_BYTES = 100;
    private static final long MAX_NUMBER = 077777777777L;
    private static final long MAX_ID = 07777777;
    private static final int ACCOUNT_BYTES = 32;

    private static final int MODE_OFFSET = 100;
    private static final int UID_OFFSET = 108;
    private static final int GID_OFFSET = 116;
    private static final int SIZE_OFFSET = 124;
    private static final int MTIME_OFFSET = 136;
    private static final int CHECKSUM_OFFSET = 148;
    private static final int TYPE_OFFSET = 156;
    private static final int LINK_OFFSET = 157;
    private static final int MAGIC_OFFSET = 257;
    private static final int USER_OFFSET = 265;
    private static final int GROUP_OFFSET = 297;

    private final OutputStream out;

    TarStream(OutputStream out) {
        this.out = out;
    }

    void directory(String path, NodeAttributes attributes) throws IOException {
        header(path + "/", attributes, 0, '5', "");
    }

    /** Adds a symbolic link. */
    void link(String path, NodeAttributes attributes, String target) throws IOException {
        header(path, attributes, 0, '2', target);
    }

    /**
     * Begins a file; write its bytes next, then call {@link #endFile}.
     *
     * @param size the size of the file in bytes
     */
    void file(String path, NodeAttributes attributes, long size) throws IOException {
        header(path, attributes, size, '0', "");
    }

    /** Ends a file of this size. */
    void endFile(long size) throws IOException {
        out.write(new byte[(int) (-size & BLOCK_BYTES - 1)]);
    }

    /** Ends the archive. */
    void finish() throws IOException {
        out.write(new byte[2 * BLOCK_BYTES]);
    }

    private void header(String path, NodeAttributes attributes, long size, char type, String target)
            throws IOException {
        Instant time = attributes.modified();
        long uid = Integer.toUnsignedLong(attributes.uid());
        long gid = Integer.toUnsignedLong(attributes.gid());
        var extended = new StringBuilder();
        if (bytes(path).length > MAX_NAME_BYTES) {
            extended.append(record("path", path));
        }
        if (bytes(target).length > MAX_NAME_BYTES) {
            extended.append(record("linkpath", target));
        }
        if (size > MAX_NUMBER) {
            extended.append(record("size", Long.toString(size)));
        }
        if (uid > MAX_ID) {
            extended.append(record("uid", Long.toString(uid)));
        }
        if (gid > MAX_ID) {
            extended.append(record("gid", Long.toString(gid)));
        }
        if (time.getNano() != 0) {
            extended.append(record(
                    "mtime",
                    BigDecimal.valueOf(time.getNano(), 9)
                            .add(BigDecimal.valueOf(time.getEpochSecond()))
                            .toPlainString()));
        }
        if (!extended.isEmpty()) {
            byte[] records = bytes(extended.toString());
            block(bytes("pax"), NodeAttributes.of(attributes.permissions(), time), records.length, 'x', "");
            out.write(records);
            endFile(records.length);
        }
        block(bytes(path), attributes, Math.min(size, MAX_NUMBER), type, target);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** {@code LENGTH KEYWORD=VALUE\n}, where the length counts itself. */
    private static String record(String keyword, String value) {
        int rest = (" " + keyword + "=" + value + "\n").getBytes(StandardCharsets.UTF_8).length;
        int length = rest + Integer.toString(rest).length();
        length = rest + Integer.toString(length).length();
        return length + " " + keyword + "=" + value + "\n";
    }

    private void block(byte[] name, NodeAttributes attributes, long size, char type, String target) throws IOException {
        byte[] block = new byte[BLOCK_BYTES];
        System.arraycopy(name, 0, block, 0, Math.min(name.length, MAX_NAME_BYTES));
        octal(block, MODE_OFFSET, 7, attributes.permissions());
        octal(block, UID_OFFSET, 7, Math.min(MAX_ID, Integer.toUnsignedLong(attributes.uid())));
        octal(block, GID_OFFSET, 7, Math.min(MAX_ID, Integer.toUnsignedLong(attributes.gid())));
        octal(block, SIZE_OFFSET, 11, size);
        octal(block, MTIME_OFFSET, 11, Math.clamp(attributes.modified().getEpochSecond(), 0, MAX_NUMBER));
        block[TYPE_OFFSET] = (byte) type;
        byte[] link = bytes(target);
        System.arraycopy(link, 0, block, LINK_OFFSET, Math.min(link.length, MAX_NAME_BYTES));
        put(block, MAGIC_OFFSET, "ustar\00000");
        account(block, USER_OFFSET, attributes.user());
        account(block, GROUP_OFFSET, attributes.group());
        for (int i = CHECKSUM_OFFSET; i < CHECKSUM_OFFSET + 8; i++) {
            block[i] = ' ';
        }
        int sum = 0;
        for (byte b : block) {
            sum += b & 0xff;
        }
        octal(block, CHECKSUM_OFFSET, 6, sum);
        block[CHECKSUM_OFFSET + 6] = 0;
        out.write(block);
    }

    /** The name of a user or group; a longer one is left out, and its number counts. */
    private static void account(byte[] block, int at, String name) {
        if (bytes(name).length < ACCOUNT_BYTES) {
            System.arraycopy(bytes(name), 0, block, at, bytes(name).length);
        }
    }

    private static void octal(byte[] block, int at, int digits, long value) {
        String text = Long.toOctalString(value);
        put(block, at, "0".repeat(digits - text.length()) + text);
    }

    private static void put(byte[] block, int at, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(bytes, 0, block, at, bytes.length);
    }
}
