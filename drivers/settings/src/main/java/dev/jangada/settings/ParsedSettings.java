package dev.jangada.settings;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.ResticDuration;
import dev.jangada.settings.messages.Mistake;
import dev.jangada.settings.messages.Mistakes;
import dev.jangada.settings.messages.SettingsMessage;
import dev.jangada.settings.table.Setting;
import dev.jangada.settings.table.TimeSpans;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A settings file that has been read, with its mistakes. */
public final class ParsedSettings {

    private final Path file;
    private final SettingValues values;
    private final List<Mistake> mistakes;

    ParsedSettings(Path file, SettingValues values, List<Mistake> mistakes) {
        this.file = file;
        this.values = values;
        this.mistakes = List.copyOf(mistakes);
    }

    public Path file() {
        return file;
    }

    /** Names the cluster, unless the file does. */
    public ParsedSettings withDefaultName(String name) {
        if (values.line(Setting.CLUSTER_NAME).isEmpty()) {
            values.put(Setting.CLUSTER_NAME, name, 1);
        }
        return this;
    }

    /** All mistakes, in the order of their lines. */
    public List<Mistake> mistakes() {
        return mistakes;
    }

    /** The settings without the values that have mistakes. */
    public Settings validPart() {
        return values.settings();
    }

    /**
     * The settings.
     *
     * @throws Problem that lists all mistakes, one on each line
     */
    public Settings settings() {
        Optional<Problem> all = mistakes.stream()
                .map(Mistake::problem)
                .reduce((one, next) -> new Problem(ExitCode.USAGE, SettingsMessage.BOTH, one, next));
        if (all.isPresent()) {
            throw all.get();
        }
        return validPart();
    }

    /** The values that the file has, as texts: paths are resolved, and durations have one notation. */
    public Map<Setting, String> given() {
        return values.all().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().text(), (one, _) -> one, () -> new TreeMap<>()));
    }

    /** Values that are valid and most likely do not do what the user wants. */
    public List<Mistake> warnings(Clock here) {
        var warnings = new Mistakes(file);
        SettingValue calendar = values.all().get(Setting.SCHEDULE_CALENDAR);
        if (calendar != null
                && CalendarCheck.isSkipped(String.valueOf(calendar.value()), here.getZone(), here.instant())) {
            warnings.add(
                    calendar.line(),
                    Setting.SCHEDULE_CALENDAR.key(),
                    SettingsMessage.CALENDAR_SKIPPED,
                    calendar.value());
        }
        checkMaxAge(here.instant(), warnings);
        Stream.of(List.of(values), values.items(Setting.COPIES), values.items(Setting.APPLICATIONS))
                .flatMap(List::stream)
                .forEach(section -> section.all().forEach((setting, given) -> {
                    if (given.value() instanceof ResticDuration age && age.looksLikeMinutes()) {
                        warnings.add(given.line(), setting.key(), SettingsMessage.MONTHS_NOT_MINUTES, age.months());
                    }
                }));
        return warnings.inOrder();
    }

    private void checkMaxAge(Instant now, Mistakes warnings) {
        ScheduleSettings schedule = validPart().schedule();
        // The backups that a machine only copies follow the calendar of another.
        if (schedule.copyOnly()) {
            return;
        }
        Optional<Duration> interval = schedule.event().flatMap(event -> event.longestInterval(now));
        if (schedule.maxAge().isPresent()) {
            interval.filter(longest -> longest.compareTo(schedule.maxAge().get()) >= 0)
                    .ifPresent(longest -> warnings.add(
                            values.line(Setting.SCHEDULE_MAX_AGE).orElseThrow(),
                            Setting.SCHEDULE_MAX_AGE.key(),
                            SettingsMessage.MAX_AGE_TOO_SHORT,
                            schedule.calendar(),
                            TimeSpans.text(longest)));
        } else if (interval.isEmpty()) {
            warnings.add(
                    values.line(Setting.SCHEDULE_CALENDAR).orElseThrow(),
                    Setting.SCHEDULE_CALENDAR.key(),
                    SettingsMessage.CALENDAR_WITHOUT_INTERVAL,
                    schedule.calendar(),
                    TimeSpans.text(schedule.longestMaxAge(now)));
        }
    }

    /** Problems that other modules have found in values, as mistakes with their lines. */
    public List<Mistake> locate(Map<Setting, Problem> problems) {
        var located = new Mistakes(file);
        problems.forEach((setting, problem) -> values.line(setting)
                .ifPresent(line -> located.add(line, setting.key(), SettingsMessage.REFUSED_VALUE, problem)));
        return located.inOrder();
    }

    /** Mistakes in the files and programs that the settings name, found by looking at this machine. */
    public List<Mistake> checkFiles(Optional<String> searchPath) {
        return new FileChecks(file, searchPath).check(values);
    }
}
