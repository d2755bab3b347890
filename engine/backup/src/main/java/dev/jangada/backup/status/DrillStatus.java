package dev.jangada.backup.status;

import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of the drills of a cluster.
 *
 * @param maxAge the maximum age of {@code lastPassed}; empty if the settings schedule no drills
 * @param first when the oldest recorded drill began
 * @param last the newest drill, whatever its verdict
 * @param lastPassed the newest drill that passed
 * @param failed the newest failure, unless that backup or a newer one has passed
 * @param olderFailed the newest failure of a backup that still exists, and is older than one that has passed
 * @param notRun the newest drill, if it could not run
 */
public record DrillStatus(
        Optional<Duration> maxAge,
        Optional<Instant> first,
        Optional<EvidenceEntry> last,
        Optional<EvidenceEntry> lastPassed,
        Optional<Outcome> failed,
        Optional<Outcome> olderFailed,
        Optional<Outcome> notRun,
        WorkloadStatus workloads) {

    static final DrillStatus NONE = new DrillStatus(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            WorkloadStatus.NONE);

    /**
     * A drill that did not pass.
     *
     * @param reason its first finding, or why it could not run
     */
    public record Outcome(EvidenceEntry drill, Remark reason) {

        private static Outcome read(EvidenceStore store, EvidenceEntry drill) {
            try {
                return new Outcome(drill, store.readDrill(drill).reason().orElseGet(() -> new Remark("", "", "")));
            } catch (Problem unreadable) {
                return new Outcome(drill, Remark.of(unreadable));
            }
        }
    }

    /** @param backups the backups that exist */
    static DrillStatus of(
            EvidenceStore store,
            DrillHistory history,
            List<Backup> backups,
            StatusRequest.BackupsReader reader,
            Instant now) {
        Optional<Instant> first = history.drills().stream().findFirst().map(EvidenceEntry::begun);
        Instant since =
                history.lastPassed().map(EvidenceEntry::begun).or(() -> first).orElse(now);
        return new DrillStatus(
                reader.drillMaxAge().map(limit -> limit.of(since)),
                first,
                history.last(),
                history.lastPassed(),
                history.failed().map(drill -> Outcome.read(store, drill)),
                history.olderFailures().stream()
                        .filter(drill -> backups.stream().anyMatch(drill.about()::isSameBackup))
                        .findFirst()
                        .map(drill -> Outcome.read(store, drill)),
                history.notRun().map(drill -> Outcome.read(store, drill)),
                WorkloadStatus.of(history, backups, reader.drillsWorkloads()));
    }

    /** Whether drills are scheduled, or one was ever tried. */
    public boolean isUsed() {
        return maxAge.isPresent() || last.isPresent();
    }
}
