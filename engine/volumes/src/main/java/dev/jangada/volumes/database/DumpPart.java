package dev.jangada.volumes.database;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.UnaryOperator;

/**
 * What one command loads.
 *
 * @param content takes it from the dump
 * @param bytes its length, because {@code exec} cannot end the input of a command before Kubernetes 1.30
 * @param options the last argument of the action {@code load}
 */
record DumpPart(UnaryOperator<InputStream> content, long bytes, String options) {

    static DumpPart measure(DumpFile dump, UnaryOperator<InputStream> content, String options) throws IOException {
        try (InputStream in = dump.open()) {
            return new DumpPart(content, content.apply(in).transferTo(OutputStream.nullOutputStream()), options);
        }
    }
}
