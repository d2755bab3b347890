package dev.jangada.server.frame;

import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.tag;

import dev.jangada.operations.source.CommandHints;
import dev.jangada.operations.source.CommandOptions;
import dev.jangada.problem.ByteSize;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.server.html.Html;
import java.text.NumberFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.TextStyle;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Formats messages, times and numbers for the user's language and time zone.
 *
 * @param locale the language
 * @param zone the time zone of all times in the page
 * @param now the time at which the page is made
 * @param commands completes the commands in messages
 */
public record LocaleFormat(Locale locale, ZoneId zone, Instant now, UnaryOperator<String> commands) {

    /** Portuguese, as in Brazil. */
    public static final Locale PORTUGUESE = Locale.of("pt", "BR");

    private static final int MIN_UNITS = 2;
    private static final int MAX_FRACTIONAL_SECONDS = 10;
    private static final int SECONDS_PER_MINUTE = 60;

    /** A format that leaves commands as they are. */
    public LocaleFormat(Locale locale, ZoneId zone, Instant now) {
        this(locale, zone, now, UnaryOperator.identity());
    }

    /** This format for the pages of a cluster, whose commands must select it. */
    public LocaleFormat forCluster(CommandHints hints) {
        return new LocaleFormat(locale, zone, now, new CommandOptions(hints));
    }

    /** The language for what a browser or a link names: Brazilian Portuguese for any Portuguese, else English. */
    public static Locale language(String wanted) {
        for (Locale.LanguageRange range : ranges(wanted)) {
            String name = range.getRange();
            if (name.startsWith("pt")) {
                return PORTUGUESE;
            }
            if (name.startsWith("en")) {
                return Locale.ENGLISH;
            }
        }
        return Locale.ENGLISH;
    }

    private static List<Locale.LanguageRange> ranges(String wanted) {
        try {
            return wanted.isEmpty() ? List.of() : Locale.LanguageRange.parse(wanted);
        } catch (IllegalArgumentException malformed) {
            return List.of();
        }
    }

    /** The other supported language. */
    public Locale otherLanguage() {
        return locale.equals(PORTUGUESE) ? Locale.ENGLISH : PORTUGUESE;
    }

    public String text(Message message, @Nullable Object... arguments) {
        return text(LocalizedMessage.of(message, arguments));
    }

    public String text(LocalizedMessage message) {
        return commands.apply(message.in(locale));
    }

    /** A message at the beginning of a line, with a capital letter. */
    public String beginning(Message message) {
        return capitalized(text(message));
    }

    String capitalized(String text) {
        int second = text.offsetByCodePoints(0, 1);
        return text.substring(0, second).toUpperCase(locale) + text.substring(second);
    }

    /** The sentence of a problem. */
    public String text(Problem problem) {
        return commands.apply(problem.in(locale));
    }

    /** A whole number. */
    public String number(long number) {
        return NumberFormat.getIntegerInstance(locale).format(number);
    }

    /** A number of bytes. */
    public String size(long bytes) {
        return ByteSize.in(locale, bytes);
    }

    /** How long something took. */
    public String took(Duration took) {
        if (took.toSeconds() < MAX_FRACTIONAL_SECONDS) {
            NumberFormat seconds = NumberFormat.getNumberInstance(locale);
            seconds.setMaximumFractionDigits(1);
            return seconds.format(took.toMillis() / 1000.0) + " s";
        }
        return took.toSeconds() < MIN_UNITS * SECONDS_PER_MINUTE
                ? took.toSeconds() + " s"
                : took.toMinutes() + " min" + (took.toSecondsPart() == 0 ? "" : " " + took.toSecondsPart() + " s");
    }

    /** An age in one unit, such as {@code 12 hours}: minutes below two hours, hours below two days, then days. */
    public String age(Instant moment) {
        Duration age = Duration.between(moment, now);
        if (age.toHours() < MIN_UNITS) {
            return text(FrameMessage.MINUTES, Math.max(0, age.toMinutes()));
        }
        return age.toDays() < MIN_UNITS
                ? text(FrameMessage.HOURS, age.toHours())
                : text(FrameMessage.DAYS, age.toDays());
    }

    /** The day of a moment in the page's time zone. */
    public LocalDate day(Instant moment) {
        return LocalDate.ofInstant(moment, zone);
    }

    /** A moment as {@code today, 14:32} or {@code Fri 18 Dec, 02:30}. */
    public String moment(Instant moment) {
        return moment(moment, "HH:mm");
    }

    /** A moment with its second: {@code today, 14:32:05}. */
    public String exactMoment(Instant moment) {
        return moment(moment, "HH:mm:ss");
    }

    private String moment(Instant moment, String pattern) {
        String hour = DateTimeFormatter.ofPattern(pattern, locale).format(moment.atZone(zone));
        long days = ChronoUnit.DAYS.between(day(moment), day(now));
        if (days == 0) {
            return text(FrameMessage.TODAY, hour);
        }
        return days == 1 ? text(FrameMessage.YESTERDAY, hour) : shortDay(day(moment)) + ", " + hour;
    }

    /** A moment that browsers and screen readers understand too. */
    public Html time(Instant moment) {
        return tag(
                "time", attr("datetime", moment.truncatedTo(ChronoUnit.SECONDS).toString()), moment(moment));
    }

    /** A moment in a narrow column: on a phone, the time can move to a second line. */
    public Html dayAndTime(Instant moment) {
        return tag(
                "time",
                attr("datetime", moment.truncatedTo(ChronoUnit.SECONDS).toString()),
                shortDay(day(moment)),
                ", ",
                tag("span.whole", DateTimeFormatter.ofPattern("HH:mm", locale).format(moment.atZone(zone))));
    }

    /** A moment with its whole date: {@code Friday 18 December, 02:30}. */
    public String longMoment(Instant moment) {
        return longDay(day(moment)) + ", "
                + DateTimeFormatter.ofPattern("HH:mm", locale).format(moment.atZone(zone));
    }

    /** A moment with its whole date and its second: {@code Friday 18 December, 14:32:05}. */
    public String longExactMoment(Instant moment) {
        return longMoment(moment) + DateTimeFormatter.ofPattern(":ss", locale).format(moment.atZone(zone));
    }

    /** A day as {@code Fri 18 Dec}, with the year if it is another one. */
    public String shortDay(LocalDate day) {
        // Portuguese abbreviations end in a full stop.
        return format(day, "EEE d MMM", " yyyy").replace(".", "");
    }

    /** A day as {@code Friday 18 December}, with the year if it is another one. */
    public String longDay(LocalDate day) {
        return locale.equals(PORTUGUESE)
                ? format(day, "EEEE, d 'de' MMMM", " 'de' yyyy")
                : format(day, "EEEE d MMMM", " yyyy");
    }

    private String format(LocalDate day, String pattern, String year) {
        return DateTimeFormatter.ofPattern(day.getYear() == day(now).getYear() ? pattern : pattern + year, locale)
                .format(day);
    }

    /** The short name of a month. */
    public String month(LocalDate day) {
        return day.getMonth().getDisplayName(TextStyle.SHORT, locale).replace(".", "");
    }

    /** Says whose times the page shows, for example those of Recife. */
    String zoneNote() {
        String id = zone.getId();
        String offset = ZonedDateTime.ofInstant(now, zone)
                .getOffset()
                .getId()
                .replace("Z", "")
                .replace('-', '\u2212');
        return id.indexOf('/') < 0 || id.startsWith("Etc/")
                ? text(FrameMessage.TIMES_UTC, offset)
                : text(
                        FrameMessage.TIMES_OF,
                        id.substring(id.lastIndexOf('/') + 1).replace('_', ' '),
                        offset);
    }
}
