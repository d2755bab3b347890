package dev.jangada.operations.retention;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.Pin;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.retention.inuse.SourcesInUse;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Pins and unpins backups. Each change is an audit record, so the backup keeps its ID, and append-only storage accepts it.
 *
 * @param repository open; the caller closes it
 */
public record PinBackup(Cluster cluster, Repository repository) {
    /**
     * Pins a backup, in place of any earlier pin.
     *
     * @param period empty to keep it until it is unpinned
     * @throws Problem if the record cannot be stored, or the backup is gone
     */
    public Pin pin(Backup backup, Optional<Duration> period) {
        Instant now = cluster.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        var pin = new Pin(period.map(now::plus), true);
        store(Evidence.Kind.PIN, backup, evidence(backup), pin.until());
        if (!new Backups(repository).list(Optional.of(backup.cluster())).contains(backup)) {
            throw new Problem(
                    ExitCode.FAILED, ForgetMessage.PINNED_TOO_LATE, backup.id().brief());
        }
        return pin;
    }

    /**
     * Leaves a backup to the retention rules, even if an unfinished operation needs it.
     *
     * @return whether it was pinned or in use
     * @throws Problem if the record cannot be stored
     */
    public boolean unpin(Backup backup) {
        EvidenceIndex evidence = evidence(backup);
        boolean isPinned = evidence.pin(backup, cluster.clock().instant()).isPresent();
        if (isPinned) {
            store(Evidence.Kind.UNPIN, backup, evidence, Optional.empty());
        }
        boolean wasInUse = new SourcesInUse(cluster).release(repository, backup);
        return isPinned || wasInUse;
    }

    private EvidenceIndex evidence(Backup backup) {
        return new EvidenceIndex(
                new EvidenceStore(repository).list(Optional.of(backup.cluster())),
                TrustedTime.at(cluster.clock().instant()));
    }

    private void store(Evidence.Kind kind, Backup backup, EvidenceIndex earlier, Optional<Instant> until) {
        Instant now = cluster.clock().instant();
        // The last record decides, even if the one before it was dated by a clock that was ahead.
        Instant at = earlier.pinRecord(backup)
                .map(last -> last.begun().plusMillis(1))
                .filter(now::isBefore)
                .orElse(now);
        new EvidenceStore(repository)
                .addPin(
                        Evidence.of(
                                kind,
                                backup,
                                at,
                                Duration.ZERO,
                                Evidence.Verdict.OK,
                                cluster.tool(),
                                Map.of(),
                                List.of()),
                        until)
                .lockLeftBehind()
                .ifPresent(cluster.notices()::warn);
    }
}
