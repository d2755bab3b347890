package dev.jangada.files;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.zip.GZIPInputStream;

/** The format of a file, detected by its first bytes and not by its name. */
public enum FileFormat {
    /** A bbolt database: a snapshot of etcd, or a member's own file. */
    BOLT("edda0ced", 16),
    GZIP("1f8b", 0),
    ZSTANDARD("28b52ffd", 0),
    ZIP("504b0304", 0),
    TAR("7573746172", 257),
    XZ("fd377a585a00", 0),
    BZIP2("425a68", 0),
    SEVEN_ZIP("377abcaf271c", 0),
    SQLITE("53514c69746520666f726d6174203300", 0),
    /** UTF-8 without control characters. */
    TEXT("", 0),
    UNKNOWN("", 0);

    private static final int HEAD_BYTES = 512;
    private static final int BUFFER_BYTES = 1 << 16;

    private final String magicInHex;
    private final int offset;

    FileFormat(String magicInHex, int offset) {
        this.magicInHex = magicInHex;
        this.offset = offset;
    }

    /** Detects the format of a stream without consuming it. */
    public static FileFormat of(BufferedInputStream in) throws IOException {
        in.mark(HEAD_BYTES);
        byte[] head = in.readNBytes(HEAD_BYTES);
        in.reset();
        String hex = HexFormat.of().formatHex(head);
        for (FileFormat format : values()) {
            if (!format.magicInHex.isEmpty() && hex.startsWith(format.magicInHex, 2 * format.offset)) {
                return format;
            }
        }
        // The last character may be cut.
        return new String(head, StandardCharsets.UTF_8).matches("[\\s[^\\p{Cntrl}\\uFFFD]]+\\uFFFD?") ? TEXT : UNKNOWN;
    }

    /** Whether this is one of the archive or compression formats that Jangada has a reader for. */
    public boolean isPacked() {
        return this == GZIP || this == ZSTANDARD || this == ZIP || this == TAR;
    }

    /** Returns the content of a stream, decompressed if it is compressed with gzip. */
    public static BufferedInputStream gunzipped(InputStream stream) throws IOException {
        var in = new BufferedInputStream(stream, BUFFER_BYTES);
        return of(in) == GZIP ? new BufferedInputStream(new GZIPInputStream(in, BUFFER_BYTES), BUFFER_BYTES) : in;
    }
}
