package dev.jangada.operations.fleet;

import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.schedule.Headroom;
import dev.jangada.backup.schedule.SchedulePause;
import dev.jangada.backup.status.ApiStatus;
import dev.jangada.backup.status.BackupStatus;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.FindingType;
import dev.jangada.operations.fleet.document.ReportedVerdict;
import dev.jangada.operations.fleet.document.StatusDocument;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The next version of a {@link StatusDocument}. What its writer does not know stays as it was. */
final class DocumentDraft {
    Optional<StatusDocument.Run> run = Optional.empty();
    List<Instant> unfinished = List.of();
    Optional<StatusDocument.Backups> backups = Optional.empty();
    boolean hasRecorder;
    Optional<Instant> incident = Optional.empty();
    Optional<SchedulePause> pause = Optional.empty();
    private Optional<String> kubernetes = Optional.empty();
    private Optional<String> identity = Optional.empty();
    private Optional<Instant> certificateExpiry = Optional.empty();
    private Optional<ReportedVerdict> verdict = Optional.empty();

    /** The first version. */
    DocumentDraft() {}

    DocumentDraft(StatusDocument old) {
        run = old.run();
        unfinished = old.unfinished();
        backups = old.backups();
        hasRecorder = old.hasRecorder();
        incident = old.incident();
        pause = old.pause();
        kubernetes = old.kubernetes();
        identity = old.identity();
        certificateExpiry = old.certificateExpiry();
        verdict = old.verdict();
    }

    /** Takes everything from a status of the whole cluster. */
    void replace(ClusterStatus seen) {
        kubernetes = seen.api().flatMap(ApiStatus::version).or(() -> kubernetes);
        identity = seen.api().flatMap(StatusDocument::identityOf).or(() -> identity);
        // A cluster that is down shows no certificates, and their expiry may be the reason.
        boolean isUp = seen.api().filter(api -> api.down().isEmpty()).isPresent();
        certificateExpiry = Stream.concat(
                        seen.certificates().stream().map(Headroom.Certificate::ends),
                        certificateExpiry.filter(_ -> !isUp).stream())
                .min(Comparator.naturalOrder())
                .or(() -> certificateExpiry);
        take(seen, ReportedVerdict.of(seen));
    }

    /** Takes what a check of only the repository has found, if that could be read. */
    void refresh(ClusterStatus seen) {
        if (seen.checked().contains(FindingType.NO_BACKUP)) {
            take(seen, verdict.map(old -> old.refreshed(seen)).orElseGet(() -> ReportedVerdict.of(seen)));
        }
    }

    private void take(ClusterStatus seen, ReportedVerdict reported) {
        verdict = Optional.of(reported);
        Optional<BackupStatus> read =
                seen.backups().filter(stored -> stored.unreadable().isEmpty());
        if (seen.checked().contains(FindingType.RECORDER_BEHIND)) {
            hasRecorder = read.orElseThrow().layers().isRecorderExpected();
        }
        backups = read.map(stored -> new StatusDocument.Backups(
                stored.verifications().usable().map(Backup::time),
                stored.verifications().verified().map(Backup::time),
                stored.drills().lastPassed().map(EvidenceEntry::begun),
                stored.drills().failed().map(outcome -> outcome.drill().begun()),
                List.of()));
    }

    StatusDocument document(String cluster, Instant written, String tool) {
        return new StatusDocument(
                cluster,
                written,
                tool,
                run,
                unfinished,
                backups,
                kubernetes,
                identity,
                certificateExpiry,
                hasRecorder,
                verdict,
                incident,
                pause);
    }
}
