package dev.jangada.backup.retention;

import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.temporal.IsoFields;
import java.util.Locale;

/** A calendar period of which the newest backup is kept, in the backup's time zone. */
public enum RetentionPeriod {
    /** Every single backup, for {@code --keep-last} and {@code --keep-within}. */
    LAST,
    /** From one full hour to the next; an hour that the clock shows twice is one. */
    HOURLY,
    /** From midnight to midnight. */
    DAILY,
    /** ISO weeks: from Monday to Sunday. */
    WEEKLY,
    /** Months. */
    MONTHLY,
    /** Years. */
    YEARLY;

    /** The stable code in JSON output, as in the option {@code --keep-daily}. */
    String code() {
        return switch (this) {
            case LAST -> "last";
            case HOURLY -> "hourly";
            case DAILY -> "daily";
            case WEEKLY -> "weekly";
            case MONTHLY -> "monthly";
            case YEARLY -> "yearly";
        };
    }

    /** The longest that such a period can be; zero for {@link #LAST}. */
    Duration length() {
        return switch (this) {
            case LAST -> Duration.ZERO;
            case HOURLY -> Duration.ofHours(1);
            case DAILY -> Duration.ofDays(1);
            case WEEKLY -> Duration.ofDays(7);
            case MONTHLY -> Duration.ofDays(31);
            case YEARLY -> Duration.ofDays(366);
        };
    }

    /**
     * The number of the period that contains a time.
     *
     * @param position the backup's index in the list, used by {@link #LAST}
     */
    int of(ZonedDateTime time, int position) {
        int date = time.getYear() * 10000 + time.getMonthValue() * 100 + time.getDayOfMonth();
        return switch (this) {
            case LAST -> position;
            case HOURLY -> date % 10_000_000 * 100 + time.getHour();
            case DAILY -> date;
            case WEEKLY -> time.get(IsoFields.WEEK_BASED_YEAR) * 100 + time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
            case MONTHLY -> date / 100;
            case YEARLY -> time.getYear();
        };
    }

    /** The name of the period in a language. */
    String in(Locale locale) {
        return RetentionMessage.valueOf(name()).in(locale);
    }
}
