package dev.jangada.settings;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The starts of a systemd calendar event, to the minute. Source: man systemd.time. */
final class CalendarEvent {

    private static final Map<String, String> WORDS = Map.of(
            "minutely", "*:*",
            "hourly", "*:0",
            "daily", "0:0",
            "weekly", "Mon",
            "monthly", "*-1",
            "quarterly", "1,4,7,10-1",
            "semiannually", "1,7-1",
            "yearly", "1-1",
            "annually", "1-1");

    private static final List<String> WEEKDAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");

    /** How far starts are looked for. It includes two leap days. */
    private static final int SEARCH_YEARS = 9;

    private static final int LAST_YEAR = 9999;

    private ZoneId zone;
    private BitSet weekdays = numbers("*", 1, 7);
    private BitSet years = numbers("*", 1, LAST_YEAR);
    private BitSet months = numbers("*", 1, 12);
    private BitSet days = numbers("*", 1, 31);

    /** Whether the days count from the end of the month, so that 31 is its last day. */
    private boolean countsFromEnd;

    private List<LocalTime> times = List.of(LocalTime.MIDNIGHT);

    private CalendarEvent(ZoneId zone) {
        this.zone = zone;
    }

    /**
     * Reads an event that has the form of the setting.
     *
     * @param here the time zone of an event that names none
     * @return empty if it has a number out of range or an unknown time zone
     */
    static Optional<CalendarEvent> parse(String text, ZoneId here) {
        var event = new CalendarEvent(here);
        try {
            Stream.of(text.split(" ", -1))
                    .map(word -> WORDS.getOrDefault(word, word))
                    .forEach(event::read);
            return Optional.of(event);
        } catch (IllegalArgumentException | DateTimeException unreadable) {
            return Optional.empty();
        }
    }

    private void read(String word) {
        if (word.contains(":")) {
            String[] fields = word.split(":", -1);
            BitSet minutes = numbers(fields[1], 0, 59);
            times = numbers(fields[0], 0, 23).stream()
                    .boxed()
                    .flatMap(hour -> minutes.stream().mapToObj(minute -> LocalTime.of(hour, minute)))
                    .toList();
        } else if (word.matches("[\\d*].*[-~].*")) {
            var fields = new ArrayList<>(List.of(word.split("[-~]", -1)));
            countsFromEnd = word.contains("~");
            days = numbers(countsFromEnd ? mirrored(fields.removeLast()) : fields.removeLast(), 1, 31);
            months = numbers(fields.removeLast(), 1, 12);
            fields.forEach(year -> years = numbers(year, 1, LAST_YEAR));
        } else if (word.equals("UTC") || word.contains("/")) {
            zone = ZoneId.of(word);
        } else {
            String numbered = word.toLowerCase(Locale.ROOT).replace("-", "..").replaceFirst(",$", "");
            for (DayOfWeek day : DayOfWeek.values()) {
                numbered = numbered.replaceAll(
                        WEEKDAYS.get(day.getValue() - 1) + "[a-z]*", Integer.toString(day.getValue()));
            }
            weekdays = numbers(numbered, 1, 7);
        }
    }

    /** Turns days that count back from the end of a month into those of a month with 31 days. Steps lead towards its end. */
    private static String mirrored(String field) {
        return Pattern.compile("(?<![/\\d])(\\d+)(?:\\.\\.(\\d+))?")
                .matcher(field)
                .replaceAll(range -> {
                    String first = Integer.toString(32 - Integer.parseInt(range.group(1)));
                    return range.group(2) == null ? first : (32 - Integer.parseInt(range.group(2))) + ".." + first;
                });
    }

    /** Reads a list of values and ranges, each with an optional step. */
    private static BitSet numbers(String field, int min, int max) {
        var set = new BitSet();
        for (String item : field.split(",", -1)) {
            String[] stepped = item.split("/", -1);
            String[] range = stepped[0].replace("*", min + ".." + max).split("\\.\\.", -1);
            int step = stepped.length > 1 ? Integer.parseInt(stepped[1]) : 1;
            int first = Integer.parseInt(range[0]);
            int last = range.length == 1 && stepped.length > 1 ? max : Integer.parseInt(range[range.length - 1]);
            if (first < min || last > max || first > last || step == 0) {
                throw new IllegalArgumentException("out of range: " + item);
            }
            for (int value = first; value <= last; value += step) {
                set.set(value);
            }
        }
        return set;
    }

    boolean isDaily() {
        return weekdays.cardinality() == 7
                && days.cardinality() == 31
                && months.cardinality() == 12
                && years.cardinality() == LAST_YEAR;
    }

    private boolean startsOn(LocalDate date) {
        return weekdays.get(date.getDayOfWeek().getValue())
                && years.get(date.getYear())
                && months.get(date.getMonthValue())
                && days.get(date.getDayOfMonth() + (countsFromEnd ? 31 - date.lengthOfMonth() : 0));
    }

    private Stream<LocalDate> daysFrom(Instant time) {
        LocalDate first = LocalDate.ofInstant(time, zone);
        return first.datesUntil(first.plusYears(SEARCH_YEARS)).filter(this::startsOn);
    }

    /** The first start after a time; empty if none follows. */
    Optional<Instant> next(Instant time) {
        return daysFrom(time)
                .flatMap(day -> times.stream()
                        .map(start -> day.atTime(start).atZone(zone).toInstant()))
                .filter(time::isBefore)
                .findFirst();
    }

    /** The longest time between two starts that follow a time, apart from changes of the clock; empty without two starts. */
    Optional<Duration> longestInterval(Instant time) {
        var intervals = new ArrayList<Duration>();
        List<LocalDate> dates = daysFrom(time).toList();
        for (int i = 1; i < dates.size(); i++) {
            intervals.add(Duration.between(
                    dates.get(i - 1).atTime(times.getLast()), dates.get(i).atTime(times.getFirst())));
        }
        for (int i = 1; i < times.size() && !dates.isEmpty(); i++) {
            intervals.add(Duration.between(times.get(i - 1), times.get(i)));
        }
        return intervals.stream().max(Duration::compareTo);
    }
}
