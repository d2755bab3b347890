package dev.jangada.operations.model;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** The true time of a simulation, and the clock of the machine that runs Jangada, which may be wrong. */
final class FakeTime extends Clock {
    /** Far from today, so that code which reads the real clock is noticed. */
    static final Instant START = Instant.parse("2041-01-01T04:30:00Z");

    private Instant now = START;
    private Duration error = Duration.ZERO;

    /** The true time. Each reading takes a millisecond, so that no two events have the same time. */
    synchronized Instant now() {
        now = now.plusMillis(1);
        return now;
    }

    synchronized void pass(Duration time) {
        now = now.plus(time);
    }

    /** Sets how far the machine's clock is ahead; negative if it is behind. */
    synchronized void setError(Duration ahead) {
        error = ahead;
    }

    synchronized boolean isWrong() {
        return !error.isZero();
    }

    @Override
    public synchronized Instant instant() {
        return now().plus(error);
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return Clock.fixed(instant(), zone);
    }
}
