package dev.jangada.repository.format;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;

/** Parses RFC 3339 times. Java's parser would take a tenth of a comparison or a fleet overview, so it only gets the unusual ones. */
public final class Timestamps {

    private static final String PLAIN_UTC = "0000-00-00T00:00:00.000000000";
    private static final int SECONDS_END = PLAIN_UTC.indexOf('.');

    private Timestamps() {}

    /**
     * Parses a time.
     *
     * @throws java.time.DateTimeException if it is not valid
     */
    public static Instant parse(String text) {
        return isPlainUtc(text) ? plainUtc(text) : OffsetDateTime.parse(text).toInstant();
    }

    /** Whether a time is like {@code 2026-01-02T03:04:05Z} or {@code 2026-01-02T03:04:05.678Z}. */
    private static boolean isPlainUtc(String text) {
        int end = text.length() - 1;
        if (end < SECONDS_END || end == SECONDS_END + 1 || end > PLAIN_UTC.length() || text.charAt(end) != 'Z') {
            return false;
        }
        for (int i = 0; i < end; i++) {
            char expected = PLAIN_UTC.charAt(i);
            char found = text.charAt(i);
            if (expected == '0' ? found < '0' || found > '9' : found != expected) {
                return false;
            }
        }
        return true;
    }

    private static Instant plainUtc(String text) {
        int nanos = 0;
        for (int i = SECONDS_END + 1; i < PLAIN_UTC.length(); i++) {
            nanos = 10 * nanos + (i < text.length() - 1 ? text.charAt(i) - '0' : 0);
        }
        return LocalDateTime.of(
                        number(text, 0, 4),
                        number(text, 5, 7),
                        number(text, 8, 10),
                        number(text, 11, 13),
                        number(text, 14, 16),
                        number(text, 17, 19),
                        nanos)
                .toInstant(ZoneOffset.UTC);
    }

    private static int number(String text, int from, int to) {
        return Integer.parseInt(text, from, to, 10);
    }
}
