package dev.jangada.volumes.database;

import dev.jangada.files.FileFormat;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/**
 * The file of a dump.
 *
 * @param name that of its volume backup
 * @param stored reads it as it is stored
 */
record DumpFile(String name, Supplier<InputStream> stored) {
    /** An archive of mongodump begins with a list of all collections. */
    private static final int HEAD_BYTES = 4 << 20;

    /** Reads it without the gzip compression that it may have. */
    InputStream open() throws IOException {
        return FileFormat.gunzipped(stored.get());
    }

    /** Its beginning, with one character for each byte. */
    String head() throws IOException {
        try (InputStream in = open()) {
            return new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
        }
    }

    Problem unreadable(IOException cause) {
        return new Problem(
                cause, ExitCode.CORRUPT, DatabaseMessage.LOAD_UNREADABLE, name, String.valueOf(cause.getMessage()));
    }
}
