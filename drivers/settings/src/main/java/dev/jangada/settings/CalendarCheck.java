package dev.jangada.settings;

import dev.jangada.files.ChildProcess;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks calendar events for what their form does not show: events that systemd refuses, and times that do not exist
 * when clocks are set forward.
 */
public final class CalendarCheck {

    private static final Pattern TIME = Pattern.compile("(?:^| )([0-9,.]+):([0-9]{1,2})(?:[:,./ ]|$)");
    private static final Pattern WORD =
            Pattern.compile("(?:daily|weekly|monthly|quarterly|semiannually|yearly|annually)(?: .*)?");
    private static final Pattern ZONE = Pattern.compile(" (UTC|[A-Z][A-Za-z_]+/[A-Za-z0-9_/+-]+)$");

    /** In this hour summer time begins in Europe and North America. */
    private static final int USUAL_HOUR = 2;

    private static final int CHANGES = 4;

    private CalendarCheck() {}

    /**
     * The reason why systemd on this machine refuses an event.
     *
     * @return empty if systemd accepts the event, or is not installed
     */
    public static Optional<String> refusal(String event) {
        try {
            ChildProcess.Result result = ChildProcess.run(List.of("systemd-analyze", "calendar", event));
            // Old versions do not have the command, and fail too.
            return result.exit() != 0 && result.output().contains("calendar spec")
                    ? Optional.of(result.output())
                    : Optional.empty();
        } catch (IOException notHere) {
            return Optional.empty();
        }
    }

    /**
     * Whether the time of an event does not exist on the day on which clocks are set forward. systemd then skips it.
     *
     * @param here the time zone of an event that names none. A time that most zones with summer time skip counts in
     *     every zone, because a settings file may be used on another machine
     * @param now the time from which changes of the clock count
     */
    static boolean isSkipped(String event, ZoneId here, Instant now) {
        Matcher zone = ZONE.matcher(event);
        boolean isNamed = zone.find();
        List<LocalTime> times = times(event);
        if (times.isEmpty()) {
            return false;
        }
        if (!isNamed && times.stream().allMatch(time -> time.getHour() == USUAL_HOUR)) {
            return true;
        }
        try {
            var rules = (isNamed ? ZoneId.of(zone.group(1)) : here).getRules();
            ZoneOffsetTransition change = rules.nextTransition(now);
            for (int i = 0; i < CHANGES && change != null; i++, change = rules.nextTransition(change.getInstant())) {
                LocalTime from = change.getDateTimeBefore().toLocalTime();
                LocalTime to = change.getDateTimeAfter().toLocalTime();
                if (change.isGap() && times.stream().allMatch(time -> !time.isBefore(from) && time.isBefore(to))) {
                    return true;
                }
            }
            return false;
        } catch (DateTimeException unknownHere) {
            return false;
        }
    }

    /** The times of day of an event, if it lists them one by one. */
    private static List<LocalTime> times(String event) {
        if (WORD.matcher(event).matches()) {
            return List.of(LocalTime.MIDNIGHT);
        }
        Matcher time = TIME.matcher(event);
        if (!time.find() || time.group(1).contains(".")) {
            return List.of();
        }
        var times = new ArrayList<LocalTime>();
        try {
            Arrays.stream(time.group(1).split(",", -1))
                    .map(hour -> LocalTime.of(Integer.parseInt(hour), Integer.parseInt(time.group(2))))
                    .forEach(times::add);
            return times;
        } catch (DateTimeException | NumberFormatException noTime) {
            return List.of();
        }
    }
}
