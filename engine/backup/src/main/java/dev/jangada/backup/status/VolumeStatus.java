package dev.jangada.backup.status;

import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * The state of the volume backups of a cluster.
 *
 * @param maxAge the maximum age of {@code newest}; empty if the settings schedule no volume backups
 * @param newest the newest run that tried all volumes
 * @param failure why the newest run did not reach all volumes, or why its record cannot be read
 * @param gaps the volumes whose newest attempt failed, with the reason, by {@code NAMESPACE/NAME}
 * @param unprotected the databases whose newest copy is live and has no dump, each with the reason why it was not paused, unless pausing is off
 * @param apart why the newest copies of an application are not from one instant, by namespace
 * @param fallback why the newest run that stored data streamed it through the API server
 * @param attempted when the newest run of any kind began
 * @param verification the newest check of the volume data, good or bad
 * @param stored the PVCs that {@code newest} or a later run has backed up, and that are protected and have not failed since
 * @param use why there are volume backups
 * @param images empty unless the newest run of all volumes has stored container images
 * @param intervals the volumes that have an interval of their own, by name
 * @param filling present if the disk of the repository will soon be full
 */
public record VolumeStatus(
        Optional<Duration> maxAge,
        Optional<Run> newest,
        Optional<LocalizedMessage> failure,
        SortedMap<String, LocalizedMessage> gaps,
        SortedMap<String, Optional<LocalizedMessage>> unprotected,
        SortedMap<String, LocalizedMessage> apart,
        Optional<LocalizedMessage> fallback,
        Optional<Instant> attempted,
        Optional<EvidenceEntry> verification,
        Set<String> stored,
        Use use,
        Optional<Images> images,
        List<Interval> intervals,
        Optional<Filling> filling) {

    /** The bytes that volume data can still take, and those that it adds on a day. */
    public record Filling(long freeBytes, long dailyBytes) {}

    /** The subject for {@code backup create --accept} that ends the failures of manual volume backups. */
    public static final String FAILURES = "volumes";

    /** Why there are volume backups, which decides whether their failures matter. */
    public enum Use {
        SCHEDULED,
        /** The user has asked for the newest one, although the settings do not. */
        MANUAL,
        /** As {@link #MANUAL}, and the user has accepted its failures. */
        ACCEPTED,
        /** The settings no longer ask for them. */
        OFF
    }

    /**
     * A run of volume backups.
     *
     * @param volumes how many PVCs it has stored
     * @param dumps how many database dumps it has stored
     * @param bytes the size of both
     * @param notCovered how many PVCs it has skipped
     */
    public record Run(Instant started, long volumes, long dumps, long bytes, long notCovered) {}

    /**
     * The newest backup of the container images.
     *
     * @param gaps names those that it lacks
     */
    public record Images(Instant time, long stored, long wanted, Optional<LocalizedMessage> gaps) {}

    /**
     * A volume that has an interval of its own.
     *
     * @param newest when its newest backup began, which is the oldest data at risk; empty if it has none
     * @param maxAge the age at which the interval has been missed
     */
    public record Interval(String volume, Duration every, Optional<Instant> newest, Duration maxAge) {

        /** A volume without any backup is among the gaps. */
        public boolean isMissed(Instant now) {
            return newest.filter(time -> time.plus(maxAge).isBefore(now)).isPresent();
        }
    }

    /** Reads the state of a cluster's volume backups, whose format this module does not know. */
    @FunctionalInterface
    public interface Reader {
        /** Finds no volume backups. */
        Reader NONE = (_, _, _, _) -> Optional.empty();

        /**
         * Returns the state; empty if there are no volume backups and none are expected.
         *
         * @param snapshots all snapshots of the repository, oldest first
         */
        Optional<VolumeStatus> of(
                Repository repository,
                Map<Id, Snapshot> snapshots,
                TrustedTime time,
                Optional<EvidenceEntry> verification);
    }

    /** Whether the failures of volume backups matter. */
    public boolean isActive() {
        return use == Use.SCHEDULED || use == Use.MANUAL;
    }

    /** Whether a volume backup has failed that no scheduled run will repeat. */
    public boolean hasManualFailures() {
        return use == Use.MANUAL && (failure.isPresent() || !gaps.isEmpty());
    }

    /** Whether a PVC has a backup, or the user has accepted that it has none. */
    boolean accountsFor(String claim) {
        return stored.contains(claim)
                || unprotected.containsKey(claim)
                || (use == Use.ACCEPTED && gaps.containsKey(claim));
    }

    /** Whether the newest check found damage. */
    public boolean isDamaged() {
        return verification.filter(entry -> !entry.good()).isPresent();
    }
}
