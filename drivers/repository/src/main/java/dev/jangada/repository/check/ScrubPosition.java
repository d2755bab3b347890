package dev.jangada.repository.check;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far scheduled runs have come in reading all packs again. They go round the packs in the order of their IDs. Each run reads the share
 * that the time since the one before calls for, so a round takes equally long with any schedule, and missed runs are made up for. A wrong
 * clock changes the size of a share, but never skips a pack.
 *
 * @param next where the next share begins, from 0 to 1
 * @param at when the last run began
 * @param interval the time before the last run, which is used if the clock was set back
 * @param owed the share that earlier runs should have read and did not
 * @param limit the largest share for the next run
 */
public record ScrubPosition(double next, Instant at, Duration interval, double owed, double limit) {
    /** With a weekly schedule, a pack waits up to a week longer. That is still within the 30 days that the manual states. */
    public static final Duration FULL_READ_PERIOD = Duration.ofDays(21);

    private static final double MAX_SHARE = 0.5;

    /** Runs make progress even if the clock stands still. */
    private static final double MIN_SHARE = 1.0 / 1024;

    private static final Duration USUAL_INTERVAL = Duration.ofDays(1);
    private static final long MAX_INTERVAL_DAYS = 7;
    private static final Pattern JSON = Pattern.compile(
            "\\{\"formatVersion\":1,\"next\":(.+),\"at\":\"(.+)\",\"intervalSeconds\":(\\d+),\"owed\":(.+),\"limit\":(.+)}");

    /** The position if none is stored. It follows the date, so that the share moves on even if it can never be stored. */
    public static ScrubPosition first(Instant now) {
        double next =
                (double) Math.floorMod(LocalDate.ofInstant(now, ZoneOffset.UTC).toEpochDay(), FULL_READ_PERIOD.toDays())
                        / FULL_READ_PERIOD.toDays();
        return new ScrubPosition(next, now.minus(USUAL_INTERVAL), USUAL_INTERVAL, 0, MAX_SHARE);
    }

    /** Returns the packs for a run. */
    public PackSelection packs(Instant now) {
        double share = share(now);
        return pack -> {
            double place = (pack.a() >>> 11) * 0x1.0p-53;
            return place >= next ? place < next + share : place + 1 < next + share;
        };
    }

    /** Returns what a run reads. Snapshot, index and record files take their turns by their IDs too. */
    public CheckScope scope(Instant now) {
        return new CheckScope(packs(now), completesRound(now), Optional.of(packs(now)));
    }

    /** Whether a run completes a round. */
    public boolean completesRound(Instant now) {
        return next + share(now) >= 1;
    }

    /** Whether the runs are so far behind that packs wait for longer than the manual states. */
    public boolean isBehind() {
        return owed >= MAX_SHARE;
    }

    /** Returns the position to store before a run: if its time limit ends it, the next one may read only half as much. */
    public ScrubPosition begun(Instant now) {
        return new ScrubPosition(next, now, elapsed(now), due(now), Math.max(MIN_SHARE, limit / 2));
    }

    /** Returns the position to store after a run. */
    public ScrubPosition finished(Instant now) {
        double share = share(now);
        return new ScrubPosition(
                (next + share) % 1, now, elapsed(now), Math.max(0, due(now) - share), Math.min(MAX_SHARE, limit * 2));
    }

    private double share(Instant now) {
        return Math.max(MIN_SHARE, Math.min(due(now), limit));
    }

    private double due(Instant now) {
        return Math.min(1, owed + (double) elapsed(now).toSeconds() / FULL_READ_PERIOD.toSeconds());
    }

    private Duration elapsed(Instant now) {
        if (now.isBefore(at)) {
            return Duration.ofDays(Math.clamp(interval.plusHours(12).toDays(), 1, MAX_INTERVAL_DAYS));
        }
        return Duration.between(at, now);
    }

    /** Returns the content of its status document. */
    public String json() {
        return "{\"formatVersion\":1,\"next\":%s,\"at\":\"%s\",\"intervalSeconds\":%s,\"owed\":%s,\"limit\":%s}"
                .formatted(next, at, interval.toSeconds(), owed, limit);
    }

    /** Reads an authentic status document; empty if it has another format. */
    public static Optional<ScrubPosition> parse(String json) {
        Matcher parts = JSON.matcher(json);
        try {
            return parts.matches()
                    ? Optional.of(new ScrubPosition(
                            Double.parseDouble(parts.group(1)),
                            Instant.parse(parts.group(2)),
                            Duration.ofSeconds(Long.parseLong(parts.group(3))),
                            Double.parseDouble(parts.group(4)),
                            Double.parseDouble(parts.group(5))))
                    : Optional.empty();
        } catch (NumberFormatException | DateTimeException newerFormat) {
            return Optional.empty();
        }
    }
}
