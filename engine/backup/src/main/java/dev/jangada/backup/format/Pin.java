package dev.jangada.backup.format;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Keeps a backup whatever the retention rules say.
 *
 * @param until when it ends; empty if it lasts until the backup is unpinned
 * @param isExplicit whether it also prevents removal by ID. All pins do, except one from the creation that lasts for {@link #OF_TAGGED}
 */
public record Pin(Optional<Instant> until, boolean isExplicit) {
    /** How long a backup is pinned if it is created with a tag. */
    public static final Duration OF_TAGGED = Duration.ofDays(30);

    /** The pin that a backup got at its creation. */
    public static Optional<Pin> initial(Backup backup) {
        return NumberTag.KEEP_FOR.in(backup.snapshot().tags()).stream()
                .filter(seconds ->
                        seconds > 0 && seconds < Duration.ofDays(1_000_000).toSeconds())
                .mapToObj(seconds ->
                        new Pin(Optional.of(backup.time().plusSeconds(seconds)), seconds != OF_TAGGED.toSeconds()))
                .findFirst();
    }

    /** Whether it has not ended at a time. */
    public boolean isActive(Instant now) {
        return until.map(now::isBefore).orElse(true);
    }
}
