package dev.jangada.kube.dump;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** The syntax of a text with objects, detected by its first bytes. */
enum TextFormat {
    JSON,
    YAML,
    /** Anything that is not text, such as an etcd snapshot. */
    BINARY;

    /** Number of bytes for detection, enough for leading blank lines. */
    private static final int LOOKED_AT = 1 << 12;

    /** Whether a file is JSON in UTF-8 without a byte order mark, so that objects can be read from it directly. */
    static boolean isPlainJson(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return of(in.readNBytes(LOOKED_AT)) == JSON;
        }
    }

    /** Detects the format of a stream without consuming it. */
    static TextFormat next(BufferedInputStream in) throws IOException {
        in.mark(LOOKED_AT);
        byte[] start = in.readNBytes(LOOKED_AT);
        in.reset();
        return of(start);
    }

    private static TextFormat of(byte[] start) {
        int first = afterBlanks(start, 0);
        for (byte b : start) {
            if (b == 0) {
                return BINARY;
            }
        }
        // An empty file is treated as JSON. A slash can only start a comment, which is reported as a JSON error.
        if (first == start.length || "[/".indexOf(start[first]) >= 0) {
            return JSON;
        }
        int second = afterBlanks(start, first + 1);
        // YAML also allows braces, but field names in them are usually not quoted.
        return start[first] == '{' && (second == start.length || "\"}/#".indexOf(start[second]) >= 0) ? JSON : YAML;
    }

    private static int afterBlanks(byte[] text, int from) {
        int at = from;
        while (at < text.length && " \t\r\n".indexOf(text[at]) >= 0) {
            at++;
        }
        return at;
    }
}
