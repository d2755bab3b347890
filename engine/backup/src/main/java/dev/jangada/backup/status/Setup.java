package dev.jangada.backup.status;

import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.schedule.CopyStateFile;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.SchedulePause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the settings and the state of this machine say about the protection of a cluster.
 *
 * @param hasTargets whether notifications have a target or a monitor
 * @param oldestUnsent when the oldest notification was made that a target lacks
 * @param loginNeeded the user whose timer runs only during a login
 * @param recoverFrom the source from which a cluster with restored settings is still to be recovered
 * @param volumeRuns the status file of scheduled volume backups, if they are enabled
 * @param pendingHooks returns the Pods whose post hook a volume backup has left, for the UID of the cluster if that is known
 * @param copies the copies in the settings
 * @param pause the last pause of the schedule, once the repository has been read
 */
public record Setup(
        boolean hasTargets,
        Optional<Instant> oldestUnsent,
        Optional<String> loginNeeded,
        Optional<String> recoverFrom,
        Optional<RunStatusFile> volumeRuns,
        Function<Optional<String>, List<String>> pendingHooks,
        Copies copies,
        Supplier<Optional<SchedulePause>> pause) {
    /**
     * The copies that this machine is responsible for.
     *
     * @param files their names, and what this machine knows of them
     * @param maxWait how long a backup may wait for its copy
     * @param protectedUntil returns the result of the last renewal of the object locks in a copy, by its name
     */
    public record Copies(
            List<CopyStateFile> files, AgeLimit maxWait, Function<String, Optional<Instant>> protectedUntil) {}

    /** Nothing is set up. */
    public static final Setup NONE = new Setup(
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            _ -> List.of(),
            new Copies(List.of(), AgeLimit.fixed(Duration.ZERO), _ -> Optional.empty()),
            Optional::empty);
}
