package dev.jangada.backup.holds;

import dev.jangada.backup.format.Backup;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Whether the dates of a cluster's newest backups can be trusted.
 *
 * @param holds the open holds; only those of the clock count
 */
public record ClockDoubt(List<Hold> holds) {

    public ClockDoubt {
        holds = holds.stream().filter(hold -> hold.subject().equals(Hold.CLOCK)).toList();
    }

    /** What the last of a cluster's backups has stored. Makes no request. */
    public static ClockDoubt of(Collection<Backup> backups) {
        return new ClockDoubt(backups.stream()
                .max(BackupHolds.WRITING_ORDER)
                .map(last -> Hold.among(last.snapshot().tags()))
                .orElse(List.of()));
    }

    /** Whether a clock is known to be wrong. Nothing is removed then. */
    public boolean isWrong() {
        return holds.stream().anyMatch(Hold::needsAttention);
    }

    /** The date of the last backup before a recent jump in time. Ages are counted from it, in case all clocks are wrong. */
    public Optional<Instant> beforeJump() {
        return holds.stream()
                .flatMap(hold -> hold.copy().stream())
                .map(Hold.Copy::time)
                .findFirst();
    }

    /** The time by which something may expire: {@code now}, or an earlier one while the clock is in doubt. */
    public Instant certainly(Instant now) {
        return isWrong() ? Instant.EPOCH : beforeJump().filter(now::isAfter).orElse(now);
    }
}
