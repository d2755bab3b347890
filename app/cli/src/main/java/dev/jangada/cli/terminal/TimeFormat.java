package dev.jangada.cli.terminal;

import dev.jangada.problem.PrintedTime;
import java.time.Duration;
import java.time.Instant;

/** The formats of times and ages. */
public final class TimeFormat {

    private static final int MIN_UNITS = 2;

    private TimeFormat() {}

    /** A time in seconds, in the time zone of this machine: {@code 2026-11-28 01:47:09 UTC}. */
    public static String text(Instant moment) {
        return PrintedTime.of(moment);
    }

    /**
     * The age in one unit: minutes below two hours, hours below two days, then days. A time in the future is named as such, because a clock
     * must be wrong.
     */
    public static String ago(Terminal terminal, Duration age) {
        if (age.toMinutes() < 0) {
            return terminal.text(TerminalMessage.IN_THE_FUTURE);
        }
        if (age.toHours() < MIN_UNITS) {
            return terminal.text(TerminalMessage.MINUTES_AGO, age.toMinutes());
        }
        return age.toDays() < MIN_UNITS
                ? terminal.text(TerminalMessage.HOURS_AGO, age.toHours())
                : terminal.text(TerminalMessage.DAYS_AGO, age.toDays());
    }
}
