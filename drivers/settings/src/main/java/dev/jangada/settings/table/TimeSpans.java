package dev.jangada.settings.table;

import dev.jangada.problem.Durations;
import java.time.Duration;

/** Durations in settings; see {@link Durations}. */
public final class TimeSpans {

    private TimeSpans() {}

    /**
     * Parses a duration.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static Duration parse(String text) {
        return Durations.parse(text).orElseThrow(() -> new IllegalArgumentException(text));
    }

    /** The text of a duration, as in a settings file. */
    public static String text(Duration span) {
        String text = part(span.toDaysPart(), "d")
                + part(span.toHoursPart(), "h")
                + part(span.toMinutesPart(), "m")
                + part(span.toSecondsPart(), "s");
        return text.isEmpty() ? "0m" : text;
    }

    private static String part(long count, String unit) {
        return count == 0 ? "" : count + unit;
    }
}
