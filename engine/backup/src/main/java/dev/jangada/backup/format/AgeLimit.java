package dev.jangada.backup.format;

import java.time.Duration;
import java.time.Instant;

/** How old the newest backup, or other result of a scheduled run, may become. That depends on its date if some days have no run. */
@FunctionalInterface
public interface AgeLimit {

    /** The same limit for every date. */
    static AgeLimit fixed(Duration age) {
        return _ -> age;
    }

    /** The maximum age of a result from some time. */
    Duration of(Instant time);

    /** Whether a result from some time is too old now. */
    default boolean isExceeded(Instant time, Instant now) {
        return Duration.between(time, now).compareTo(of(time)) > 0;
    }

    /** The limit for work that is not repeated until an interval has passed, and then waits for the next run. */
    default AgeLimit after(Duration interval) {
        return time -> interval.plus(of(time.plus(interval)));
    }

    /** The limit for work that takes some time. */
    default AgeLimit plus(Duration extra) {
        return time -> of(time).plus(extra);
    }
}
