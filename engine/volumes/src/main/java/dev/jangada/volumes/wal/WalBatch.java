package dev.jangada.volumes.wal;

import java.time.Instant;
import java.util.Arrays;

/**
 * The records that one pass over a directory has found.
 *
 * @param bytes the log from the beginning of the span. They lack the zeros after a record that ends a segment
 * @param isLast whether the directory had no further record
 */
@SuppressWarnings("ArrayRecordComponent") // It is never compared.
public record WalBatch(WalSpan span, byte[] bytes, boolean isLast) {

    /** A batch ends with the first record beyond this size. */
    public static final int USUAL_BYTES = 4 << 20;

    /** Rows are logged page by page, so only a logical message can be larger. */
    private static final int MAX_RECORD_BYTES = 32 << 20;

    /**
     * Reads what follows a span.
     *
     * @param expectedBytes how much to read first. Only the records show where a log ends
     */
    public static WalBatch after(WalSpan last, WalDirectory directory, int expectedBytes) {
        int segmentBytes = directory.segmentBytes();
        long first = WalCursor.pageOf(last.to());
        var span = new WalSpan(last.to(), last.end(), last.commitEnd(), last.newestCommit(), last.until());
        byte[] bytes = {};
        for (int pages = expectedBytes / WalCursor.PAGE_BYTES + 2; ; pages *= 2) {
            long at = first + bytes.length;
            pages = (int) Math.min(
                    Math.min(pages, USUAL_BYTES / WalCursor.PAGE_BYTES + 2),
                    (segmentBytes - at % segmentBytes) / WalCursor.PAGE_BYTES);
            byte[] more = directory.read(at, pages);
            bytes = Arrays.copyOf(bytes, bytes.length + more.length);
            System.arraycopy(more, 0, bytes, (int) (at - first), more.length);
            var cursor = new WalCursor(bytes, first, span.end(), segmentBytes);
            if (!cursor.isCurrent(first)) {
                return of(span, bytes, first, true);
            }
            for (var next = cursor.next(); next.isPresent(); next = cursor.next()) {
                span = extended(span, next.get());
                if (next.get().endsSegment()) {
                    return of(span, bytes, first, false);
                }
            }
            boolean isLast = !cursor.needsMore() || more.length < pages * WalCursor.PAGE_BYTES;
            if (isLast || bytes.length >= (span.isEmpty() ? MAX_RECORD_BYTES : USUAL_BYTES)) {
                return of(span, bytes, first, isLast);
            }
        }
    }

    private static WalSpan extended(WalSpan span, WalCursor.WalRecord record) {
        return new WalSpan(
                span.from(),
                record.end(),
                record.commit().isPresent() ? record.end().position() : span.commitEnd(),
                record.commit().filter(span.newestCommit()::isBefore).orElse(span.newestCommit()),
                span.until());
    }

    private static WalBatch of(WalSpan span, byte[] read, long first, boolean isLast) {
        int end = (int) Math.min(read.length, span.to() - first);
        return new WalBatch(span, Arrays.copyOfRange(read, Math.min(end, (int) (span.from() - first)), end), isLast);
    }

    /** Where the log in a directory ends that has a record at an LSN. It has no record if the directory lacks that one. */
    public static WalEnd endOf(WalDirectory directory, long record) {
        WalSpan span = WalSpan.first(WalEnd.at(record), Instant.EPOCH);
        WalBatch batch;
        do {
            batch = after(span, directory, USUAL_BYTES);
            span = batch.span();
        } while (!batch.isLast() && !span.isEmpty());
        return batch.isLast() ? span.end() : WalEnd.at(record);
    }
}
