package dev.jangada.backup.retention;

import dev.jangada.backup.format.TrustedTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps forged backups from pushing real ones out of a copy. An intruder who can write to the first repository can add any number of
 * backups with any dates. The copy would receive them, and its retention rules would then remove the real backups. But the intruder cannot
 * choose the time at which the storage of the copy receives a backup, its <em>arrival</em>.
 *
 * <p>So before the rules remove a backup, they are applied again to a corrected list. Of the backups that arrived later, that list has only
 * one for each hour, and it replaces a date that is far from the arrival by the arrival. The backup is removed only if both results agree.
 * If no date is forged, they nearly always do.
 *
 * @param backups all backups of the repository
 * @param arrivals when the storage received the backups that were copied to it, by their IDs
 */
record ArrivalGuard(Collection<RetentionCandidate> backups, Map<String, Instant> arrivals) {
    /** A nightly copy may run nearly a day after the backup. */
    private static final Duration MAX_DELAY = Duration.ofHours(26);

    /**
     * The backups that must stay although the rules would remove them.
     *
     * @param leaving the backups that the rules would remove
     * @param rules applies the retention rules to a list, and returns the IDs that they keep
     */
    List<RetentionCandidate> kept(
            List<RetentionCandidate> leaving, Function<List<RetentionCandidate>, Set<String>> rules) {
        var keptByHour = new HashMap<Instant, Set<String>>();
        return leaving.stream()
                .filter(backup -> arrivals.containsKey(backup.id()))
                .filter(backup -> keptByHour
                        .computeIfAbsent(hour(backup), hour -> rules.apply(correctedFor(hour)))
                        .contains(backup.id()))
                .toList();
    }

    /** The corrected list by which the backups that arrived in an hour are judged. */
    private List<RetentionCandidate> correctedFor(Instant hour) {
        Map<Boolean, List<RetentionCandidate>> isLater = backups.stream()
                .collect(Collectors.partitioningBy(backup ->
                        arrivals.containsKey(backup.id()) && hour(backup).isAfter(hour)));
        // A backup with a future date counts from its arrival. Otherwise it would displace real ones on that date.
        Stream<RetentionCandidate> earlier = isLater.getOrDefault(false, List.of()).stream()
                .map(backup -> isAhead(backup) ? atArrival(backup) : backup);
        Stream<RetentionCandidate> later = isLater.getOrDefault(true, List.of()).stream()
                .filter(backup -> !backup.misdated())
                .collect(Collectors.toMap(
                        backup ->
                                List.of(hour(backup), backup.cluster(), backup.uid(), backup.part(), backup.complete()),
                        backup -> backup,
                        BinaryOperator.maxBy(Comparator.comparing(RetentionCandidate::time))))
                .values()
                .stream()
                .map(backup -> isAhead(backup) || isLate(backup) ? atArrival(backup) : backup);
        return Stream.concat(earlier, later).toList();
    }

    private boolean isAhead(RetentionCandidate backup) {
        return TrustedTime.at(arrival(backup)).isAhead(backup.time().toInstant());
    }

    private boolean isLate(RetentionCandidate backup) {
        return backup.time().toInstant().plus(MAX_DELAY).isBefore(arrival(backup));
    }

    private RetentionCandidate atArrival(RetentionCandidate backup) {
        return backup.withTime(arrival(backup).atZone(ZoneOffset.UTC));
    }

    private Instant hour(RetentionCandidate backup) {
        return arrival(backup).truncatedTo(ChronoUnit.HOURS);
    }

    private Instant arrival(RetentionCandidate backup) {
        return arrivals.getOrDefault(backup.id(), backup.time().toInstant());
    }
}
