package dev.jangada.backup.format;

import dev.jangada.repository.format.Id;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The current time, corrected by the clock of the repository's store if this machine's clock is behind. A backup with a
 * later date was made with a wrong clock, and never counts as the newest.
 *
 * @param clock the time of this machine's clock
 * @param now the corrected time; later than {@code clock} if that is behind
 * @param savedAt when the store received each snapshot, by its own clock
 */
public record TrustedTime(Instant clock, Instant now, Map<Id, Instant> savedAt) {

    /** Smaller differences between clocks are ignored. */
    private static final Duration MARGIN = Duration.ofMinutes(10);

    /**
     * A backup dated this much later than the store received it stays misdated for ever. With a smaller difference,
     * such as a wrong time zone, it can become the newest.
     */
    private static final Duration DAY = Duration.ofDays(1);

    /** Earlier times of a store are ignored: its clock was not set, or a copy changed the times. */
    private static final Instant FIRST = Instant.parse("2026-01-01T00:00:00Z");

    public TrustedTime {
        savedAt = Map.copyOf(savedAt);
    }

    /** A time without correction. */
    public static TrustedTime at(Instant now) {
        return new TrustedTime(now, now, Map.of());
    }

    /**
     * Decides whether backups dated in the future are wrong, or this machine's clock is behind. The clock is behind if
     * the store received such a backup at its date or later. A local disk has no clock of its own: if a later backup
     * has an earlier date, the clock was set back, and the disk proves nothing.
     *
     * @param clock what this machine's clock says
     * @param backups all existing backups
     * @param stored when the store received each snapshot, by its own clock
     */
    public static TrustedTime of(Instant clock, Collection<Backup> backups, Map<Id, Instant> stored) {
        Map<Id, Instant> savedAt = new HashMap<>(believable(clock, backups, stored));
        // A local disk has no clock of its own, but the API server has.
        backups.forEach(backup -> NumberTag.CLOCK_ERROR
                .in(backup.snapshot().tags())
                .ifPresent(seconds -> savedAt.put(backup.id(), backup.time().minusSeconds(seconds))));
        var plain = new TrustedTime(clock, clock, savedAt);
        List<Backup> ahead =
                backups.stream().filter(backup -> plain.isAhead(backup.time())).toList();
        Set<Id> ids = new HashSet<>();
        ahead.forEach(backup -> ids.addAll(List.of(backup.id(), backup.original())));
        boolean wasSetBack = backups.stream()
                .filter(backup -> !plain.isAhead(backup.time())
                        && backup.snapshot().parent().filter(ids::contains).isPresent())
                .anyMatch(after -> !plain.isAhead(savedAt.getOrDefault(after.id(), clock)));
        return ahead.stream()
                .filter(backup -> !wasSetBack)
                .map(backup -> savedAt.getOrDefault(backup.id(), clock))
                .filter(plain::isAhead)
                .max(Comparator.naturalOrder())
                .map(store -> new TrustedTime(clock, store, savedAt))
                .orElse(plain);
    }

    /** The store's times, unless they are earlier than the dates of most backups; then the store's clock is wrong. */
    private static Map<Id, Instant> believable(Instant clock, Collection<Backup> backups, Map<Id, Instant> stored) {
        Map<Id, Instant> possible = new HashMap<>(stored);
        possible.values().removeIf(time -> time.isBefore(FIRST));
        var plain = new TrustedTime(clock, clock, possible);
        List<Backup> past =
                backups.stream().filter(backup -> !plain.isAhead(backup.time())).toList();
        return plain.misdated(past).size() * 2 > past.size() ? Map.of() : possible;
    }

    public boolean isClockBehind() {
        return now.isAfter(clock);
    }

    /** Whether a time is in the future. */
    public boolean isAhead(Instant time) {
        return time.isAfter(now.plus(MARGIN));
    }

    /** Whether a snapshot was made with a clock that was ahead. */
    public boolean isMisdated(Id snapshot, Instant date) {
        Instant saved = savedAt.get(snapshot);
        return isAhead(date) || saved != null && date.isAfter(saved.plus(DAY));
    }

    /** The backups made with a clock that was ahead, earliest date first. */
    public List<Backup> misdated(Collection<Backup> backups) {
        return backups.stream()
                .filter(backup -> isMisdated(backup.id(), backup.time()))
                .sorted(Comparator.comparing(Backup::time))
                .toList();
    }

    /** The backups with a correct date, in their order. */
    public List<Backup> correctlyDated(Collection<Backup> backups) {
        return backups.stream()
                .filter(backup -> !isMisdated(backup.id(), backup.time()))
                .toList();
    }
}
