package dev.jangada.etcd.storage;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.apache.commons.compress.archivers.ArchiveException;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/** Reports the damage that Commons Compress ignores: a header that is cut, or that would fill the heap. */
final class CheckedTarStream extends TarArchiveInputStream {

    private static final int MAX_HEADER_BYTES = 1 << 20;

    CheckedTarStream(InputStream in) {
        super(in, StandardCharsets.UTF_8.name());
    }

    /** Moves to the next regular file; null at the end. */
    @Nullable
    TarArchiveEntry nextFile() throws IOException {
        try {
            TarArchiveEntry entry;
            do {
                entry = getNextEntry();
            } while (entry != null && (entry.isDirectory() || entry.isLink() || entry.isSymbolicLink()));
            return entry;
        } catch (IOException e) {
            throw isTruncated(e)
                    ? new EOFException(e.getMessage())
                    : new ArchiveException(e.getMessage(), (Throwable) e);
        }
    }

    /** Commons Compress and zstd-jni have no type of exception for this. */
    static boolean isTruncated(IOException e) {
        return e instanceof EOFException || String.valueOf(e.getMessage()).contains("Truncated");
    }

    @Override
    protected byte @Nullable [] readRecord() throws IOException {
        long before = getBytesRead();
        byte[] header = super.readRecord();
        if (header == null && getBytesRead() > before) {
            throw new EOFException("the archive ends within a header");
        }
        return header;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        TarArchiveEntry entry = getCurrentEntry();
        boolean isHeader = entry.isPaxHeader()
                || entry.isGlobalPaxHeader()
                || entry.isGNULongNameEntry()
                || entry.isGNULongLinkEntry();
        if (isHeader && entry.getSize() > MAX_HEADER_BYTES) {
            throw new ArchiveException("a header is too long");
        }
        return super.read(buffer, offset, length);
    }
}
