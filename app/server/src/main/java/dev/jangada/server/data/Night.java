package dev.jangada.server.data;

import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.Backup;
import dev.jangada.settings.RetentionSettings;
import dev.jangada.settings.ScheduleSettings;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A day in the timeline of backups.
 *
 * @param date the day
 * @param state whether there is a backup
 * @param backup the best backup of the day
 */
public record Night(LocalDate date, State state, Optional<ListedBackup> backup) {

    /** Whether a day has a backup. */
    public enum State {
        /** It has one. */
        BACKUP,
        /** It should have one. */
        MISSING,
        /** It had one, or may have had one, which the rules of retention have removed. */
        REMOVED,
        /** No backup is expected: it is before the first one, today or later, or backups are made more seldom. */
        NONE
    }

    private static final int WEEKS = 5;
    private static final int DAYS = 7;
    private static final int HOURS = 24;

    /** A schedule that allows older backups does not make one each night. */
    private static final Duration NIGHTLY = Duration.ofDays(2);

    /**
     * The last five weeks up to the end of this one, each from Monday to Sunday.
     *
     * @param zone whose days these are
     * @param today the day of now
     * @param schedule how old the newest backup may be
     * @param retention by which a day is told whose backup was removed from one that never had any
     */
    public static List<Night> of(
            BackupList all, ZoneId zone, LocalDate today, ScheduleSettings schedule, RetentionSettings retention) {
        LocalDate first = today.with(DayOfWeek.MONDAY).minusWeeks(WEEKS - 1L);
        // A backup of some objects leaves the others without one that night.
        Map<Boolean, List<ListedBackup>> byPart = all.backups().stream()
                .collect(Collectors.partitioningBy(one -> one.backup().holds() == Backup.Holds.PART));
        List<ListedBackup> full = byPart.getOrDefault(false, List.of());
        Set<Instant> ofParts = byPart.getOrDefault(true, List.of()).stream()
                .map(part -> part.backup().time())
                .collect(Collectors.toSet());
        Set<LocalDate> before = all.evidence().stream()
                .map(EvidenceEntry::about)
                .filter(about -> !ofParts.contains(about.time()))
                .map(about -> LocalDate.ofInstant(about.time(), zone))
                .collect(Collectors.toSet());
        Set<LocalDate> kept = full.stream()
                .filter(backup -> !backup.isMisdated())
                .map(backup -> LocalDate.ofInstant(backup.backup().time(), zone))
                .collect(Collectors.toSet());
        Optional<LocalDate> begin =
                Stream.concat(before.stream(), kept.stream()).min(Comparator.naturalOrder());
        var nights = new ArrayList<Night>();
        for (int i = 0; i < WEEKS * DAYS; i++) {
            LocalDate date = first.plusDays(i);
            Optional<ListedBackup> best = full.stream()
                    .filter(backup -> !backup.isMisdated()
                            && LocalDate.ofInstant(backup.backup().time(), zone).equals(date))
                    .min(Comparator.comparing(ListedBackup::state));
            State state;
            if (best.isPresent()) {
                state = State.BACKUP;
            } else if (before.contains(date)) {
                state = State.REMOVED;
            } else if (!date.isBefore(today)
                    || begin.filter(date::isAfter).isEmpty()
                    || schedule.maxAge()
                            .filter(age -> age.compareTo(NIGHTLY) > 0)
                            .isPresent()
                    || !schedule.startsBetween(
                            date.atStartOfDay(zone).toInstant(),
                            date.plusDays(1).atStartOfDay(zone).toInstant())) {
                state = State.NONE;
            } else {
                state = wouldBeKept(date, kept, full, zone, retention) ? State.MISSING : State.REMOVED;
            }
            nights.add(new Night(date, state, best));
        }
        return nights;
    }

    /** Whether the rules keep a backup of a day, so that there was none if it is not there. */
    private static boolean wouldBeKept(
            LocalDate date, Set<LocalDate> kept, List<ListedBackup> full, ZoneId zone, RetentionSettings retention) {
        long laterDays = kept.stream().filter(date::isBefore).count();
        long later = full.stream()
                .filter(backup ->
                        LocalDate.ofInstant(backup.backup().time(), zone).isAfter(date))
                .count();
        // As for restic, ages count from the newest backup.
        boolean isYoung = retention
                .keepWithinOrDefault()
                .flatMap(age -> kept.stream()
                        .max(Comparator.naturalOrder())
                        .map(newest -> newest.minus(Period.of(age.years(), age.months(), age.days()))
                                .minusDays(age.hours() / HOURS)))
                .filter(date::isAfter)
                .isPresent();
        return retention.isEmpty()
                || isYoung
                || laterDays < retention.keepDaily()
                || later < Math.max(retention.keepLast(), retention.keepHourly());
    }
}
