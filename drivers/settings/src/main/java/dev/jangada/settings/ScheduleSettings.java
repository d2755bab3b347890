package dev.jangada.settings;

import dev.jangada.settings.table.Cadence;
import dev.jangada.settings.table.Setting;
import dev.jangada.settings.table.TimeSpans;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * The scheduled runs. Each run creates a backup, then verifies, forgets and prunes if that is due.
 *
 * @param calendar when a run starts: a systemd calendar event
 * @param randomDelay the longest random delay of the start
 * @param maxAge the age at which the last good backup is too old; empty if that follows from the calendar
 * @param verify how often the new backup is verified
 * @param forget how often the rules of {@link RetentionSettings} are applied
 * @param prune how often the space of forgotten backups is freed
 * @param retryLock how long a run waits for a locked repository
 * @param retryUnreachable how long a run tries again if a server does not answer; empty if that depends on what started
 *     the run
 * @param timeout the longest duration of a run
 * @param expectsRecorder whether a recorder should be running; empty if the repository decides
 * @param copyOnly whether runs only update the copies, because another machine creates the backups
 */
public record ScheduleSettings(
        String calendar,
        Duration randomDelay,
        Optional<Duration> maxAge,
        Cadence verify,
        Cadence forget,
        Cadence prune,
        Duration retryLock,
        Optional<Duration> retryUnreachable,
        Duration timeout,
        Optional<Boolean> expectsRecorder,
        boolean copyOnly) {

    /** The permitted age with a daily calendar, which is also the least one. */
    private static final Duration DAILY_MAX_AGE =
            TimeSpans.parse(Setting.SCHEDULE_MAX_AGE.defaultValue().orElseThrow());

    /** How long after its start a run may take to store its backup. */
    private static final Duration GRACE = DAILY_MAX_AGE.minusDays(1);

    /** A backup that is dated this long before a start belongs to it, because clocks differ. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(10);

    /**
     * How old a backup from some time may become: until the next run should have replaced it. So a weekend without runs is fine, and a
     * missed Tuesday is noticed on Tuesday. A calendar without a next start counts as daily, because an early alarm is better than none.
     */
    public Duration maxAgeOf(Instant backup) {
        return maxAge.orElseGet(() -> permitted(event().filter(event -> !event.isDaily())
                .flatMap(event -> event.next(backup.plus(MAX_CLOCK_SKEW)))
                .map(next -> Duration.between(backup, next))));
    }

    /** The highest {@link #maxAgeOf} of the scheduled backups that follow a time. */
    public Duration longestMaxAge(Instant now) {
        return maxAge.orElseGet(() ->
                permitted(event().filter(event -> !event.isDaily()).flatMap(event -> event.longestInterval(now))));
    }

    private Duration permitted(Optional<Duration> untilNextRun) {
        // A short random delay fits into the grace.
        Duration delay = randomDelay.compareTo(GRACE.dividedBy(2)) > 0 ? randomDelay : Duration.ZERO;
        return untilNextRun
                .map(interval -> interval.plus(GRACE))
                .filter(age -> age.compareTo(DAILY_MAX_AGE) > 0)
                .orElse(DAILY_MAX_AGE)
                .plus(delay);
    }

    /** The longest time between two runs of the calendar, apart from a change to daylight saving time. */
    public Duration longestInterval() {
        return CalendarEvent.parse(calendar.replaceFirst(" (UTC|[A-Z]\\w+/\\S+)$", ""), ZoneOffset.UTC)
                .flatMap(event -> event.longestInterval(Instant.EPOCH))
                .orElse(Duration.ofDays(1));
    }

    /** When the next run of a calendar starts, after one that began at a time. A calendar that cannot be read counts as daily. */
    public static Instant nextStart(String calendar, Instant last) {
        return CalendarEvent.parse(calendar, ZoneId.systemDefault())
                .flatMap(event -> event.next(last))
                .orElse(last.plus(Duration.ofDays(1)));
    }

    /** Whether a run starts in a period. A calendar that cannot be read counts as daily. */
    public boolean startsBetween(Instant begin, Instant end) {
        return event().flatMap(event -> event.next(begin.minusSeconds(1)))
                .map(end::isAfter)
                .orElse(true);
    }

    /** As for systemd, a calendar without a time zone has that of this machine. */
    Optional<CalendarEvent> event() {
        return CalendarEvent.parse(calendar, ZoneId.systemDefault());
    }
}
