package dev.jangada.volumes.wal;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Consecutive whole records of a {@link WalStream}. One without records only moves {@code until}.
 *
 * @param from the LSN of its first byte
 * @param commitEnd the LSN after the last commit of the stream so far; 0 if there was none
 * @param newestCommit the latest time of those commits
 * @param until the server had committed nothing else by this time
 */
public record WalSpan(long from, WalEnd end, long commitEnd, Instant newestCommit, Instant until) {

    private static final Pattern FORM = Pattern.compile("([0-9a-f]{1,15}-){6}[0-9a-f]{1,15}");

    /** The beginning of a stream. */
    public static WalSpan first(WalEnd start, Instant until) {
        return new WalSpan(start.position(), start, 0, Instant.EPOCH, until);
    }

    /** The LSN after its last record. */
    public long to() {
        return end.position();
    }

    public boolean isEmpty() {
        return from == to();
    }

    /** The same span, known to be complete until a time. */
    public WalSpan confirmed(Instant time) {
        return new WalSpan(from, end, commitEnd, newestCommit, time.isAfter(until) ? time : until);
    }

    /** This span and a later one together. */
    WalSpan plus(WalSpan next) {
        return new WalSpan(from, next.end, next.commitEnd, next.newestCommit, until).confirmed(next.until);
    }

    boolean contains(WalSpan other) {
        return from <= other.from && other.to() <= to();
    }

    /** Its form in names and tags. */
    String text() {
        return "%x-%x-%x-%x-%x-%x-%x"
                .formatted(
                        from,
                        to(),
                        end.record(),
                        end.checksum(),
                        commitEnd,
                        ChronoUnit.MICROS.between(Instant.EPOCH, newestCommit),
                        until.toEpochMilli());
    }

    static Optional<WalSpan> parse(String text) {
        if (!FORM.matcher(text).matches()) {
            return Optional.empty();
        }
        long[] numbers = Stream.of(text.split("-", -1))
                .mapToLong(HexFormat::fromHexDigitsToLong)
                .toArray();
        return Optional.of(new WalSpan(
                numbers[0],
                new WalEnd(numbers[1], numbers[2], (int) numbers[3]),
                numbers[4],
                Instant.EPOCH.plus(numbers[5], ChronoUnit.MICROS),
                Instant.ofEpochMilli(numbers[6])));
    }
}
