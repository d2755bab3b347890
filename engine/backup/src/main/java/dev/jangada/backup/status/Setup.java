package dev.jangada.backup.status;

import dev.jangada.backup.schedule.RunStatusFile;
import java.time.Instant;
import java.util.Optional;

/**
 * What the settings and the state of this machine say about the protection of a cluster.
 *
 * @param hasDrillPlace whether a host or this machine can run drills
 * @param hasTargets whether notifications have a target or a monitor
 * @param oldestUnsent when the oldest notification was made that a target lacks
 * @param volumeRuns the status file of scheduled volume backups, if they are enabled
 */
public record Setup(
        boolean hasDrillPlace, boolean hasTargets, Optional<Instant> oldestUnsent, Optional<RunStatusFile> volumeRuns) {
    /** Nothing is set up. */
    public static final Setup NONE = new Setup(false, false, Optional.empty(), Optional.empty());
}
