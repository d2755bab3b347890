package dev.jangada.problem;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Set;
import java.util.TimeZone;

/** How messages print a time: {@code 2026-11-28 01:47:09 UTC}. Users can paste it after {@code backup:@}. */
public final class PrintedTime {
    private static final int MAX_SECONDS_WITH_TENTHS = 10;

    private static final Set<String> UTC_IDS = Set.of("UTC", "Etc/UTC");

    private PrintedTime() {}

    /** A time in the zone of this machine. */
    public static String of(Instant time) {
        // Loading the rules of any named zone searches every jar for providers.
        TimeZone zone = TimeZone.getDefault();
        return of(time, UTC_IDS.contains(zone.getID()) ? ZoneId.of("UTC") : zone.toZoneId());
    }

    /** A time in a zone. */
    public static String of(Instant time, ZoneId zone) {
        // Most servers use UTC, and loading the names of all zones takes 15 ms.
        String name = UTC_IDS.contains(zone.getId()) ? "'UTC'" : "z";
        try {
            return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss " + name, Locale.ROOT)
                    .format(time.atZone(zone));
        } catch (DateTimeException outOfRange) {
            // A message about a damaged document can quote any time.
            return time.toString();
        }
    }

    /** Whether a time that a user has specified is what an exact time is printed as, without its fraction of a second. */
    public static boolean means(Instant specified, Instant exact) {
        return specified.equals(exact.truncatedTo(ChronoUnit.SECONDS));
    }

    /** A duration: {@code 4.6 s}, {@code 46 s}, {@code 3 min 5 s}, {@code 2 h 5 min}, {@code 7 d}. */
    public static String duration(Locale locale, Duration duration) {
        if (duration.toSeconds() < MAX_SECONDS_WITH_TENTHS) {
            return String.format(locale, "%.1f s", Math.floor(duration.toMillis() / 100.0) / 10);
        }
        if (duration.toMinutes() == 0) {
            return duration.toSeconds() + " s";
        }
        // Only an interval from the settings is exactly so long, and it was written in days.
        if (duration.toDays() > 1 && duration.equals(Duration.ofDays(duration.toDays()))) {
            return duration.toDays() + " d";
        }
        return duration.toHours() == 0
                ? duration.toMinutes() + " min" + rest(duration.toSecondsPart(), "s")
                : duration.toHours() + " h" + rest(duration.toMinutesPart(), "min");
    }

    private static String rest(int count, String unit) {
        return count == 0 ? "" : " " + count + " " + unit;
    }
}
