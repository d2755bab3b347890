package dev.jangada.problem;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneRules;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A duration in restic's notation: {@code 1y5m7d2h} is one year, five months, seven days and two hours. Years, months
 * and days are the calendar's, hours are sixty minutes.
 *
 * @param years zero or more, like the others
 */
public record ResticDuration(int years, int months, int days, int hours) {

    private static final int MAX_USUAL_MONTHS = 24;
    private static final Pattern PART = Pattern.compile("([0-9]{1,6})([ymwdh])");
    private static final Pattern WHOLE = Pattern.compile("(?:[0-9]{1,6}[ymwdh])+");

    /** Checks that it is not negative. */
    public ResticDuration {
        if (years < 0 || months < 0 || days < 0 || hours < 0 || years + months + days + hours == 0) {
            throw new IllegalArgumentException(years + "y" + months + "m" + days + "d" + hours + "h");
        }
    }

    /**
     * Parses a user's input. If a unit occurs twice, the last one counts, as in restic. Weeks, which restic lacks, become days.
     *
     * @throws IllegalArgumentException if it is not a duration, or zero
     */
    public static ResticDuration parse(String text) {
        int years = 0;
        int months = 0;
        int weeks = 0;
        int days = 0;
        int hours = 0;
        String trimmed = text.trim();
        if (!WHOLE.matcher(trimmed).matches()) {
            throw new IllegalArgumentException(text);
        }
        for (Matcher part = PART.matcher(trimmed); part.find(); ) {
            int number = Integer.parseInt(part.group(1));
            switch (part.group(2)) {
                case "y" -> years = number;
                case "m" -> months = number;
                case "w" -> weeks = number;
                case "d" -> days = number;
                default -> hours = number;
            }
        }
        return new ResticDuration(years, months, days + 7 * weeks, hours);
    }

    /** Whether {@code m} was probably meant as minutes, as in other settings. More than 24 months are usually written as years. */
    public boolean looksLikeMinutes() {
        return months > MAX_USUAL_MONTHS && years + days + hours == 0;
    }

    /**
     * The time this long before another, computed like Go's {@code AddDate}, which restic uses: years, months and days
     * are subtracted separately, and a date that does not exist moves into the next month (31 March minus one month is
     * 3 March).
     */
    public Instant before(ZonedDateTime time) {
        // Months first, then days from the first of the month, so that every step is a valid date.
        LocalDate date = LocalDate.of(time.getYear(), 1, 1)
                .minusYears(years)
                .plusMonths((long) time.getMonthValue() - 1 - months)
                .plusDays((long) time.getDayOfMonth() - 1 - days);
        long local = LocalDateTime.of(date, time.toLocalTime()).toEpochSecond(ZoneOffset.UTC);
        ZoneRules rules = time.getZone().getRules();
        int guessed = rules.getOffset(Instant.ofEpochSecond(local)).getTotalSeconds();
        int offset = rules.getOffset(Instant.ofEpochSecond(local - guessed)).getTotalSeconds();
        return Instant.ofEpochSecond(local - offset - 3600L * hours, time.getNano());
    }

    @Override
    public String toString() {
        return part(years, 'y') + part(months, 'm') + part(days, 'd') + part(hours, 'h');
    }

    private static String part(int number, char unit) {
        return number == 0 ? "" : number + String.valueOf(unit);
    }
}
