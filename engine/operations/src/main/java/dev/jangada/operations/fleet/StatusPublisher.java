package dev.jangada.operations.fleet;

import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.schedule.Headroom;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.backup.status.ApiStatus;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.Notices;
import dev.jangada.operations.access.UserPrompt;
import dev.jangada.operations.status.CollectStatus;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Writes the status documents of a cluster into its repository. A failure is a warning and never fails the work that is reported.
 *
 * @param name the name of the cluster's backups
 */
public record StatusPublisher(Cluster cluster, String name, Repository repository, Clock clock) {
    private static final Duration LISTING_TIMEOUT = Duration.ofMinutes(1);

    /** Findings that the overview derives from times, so that they stay true as time passes. */
    private static final Set<String> DERIVED_FINDINGS = Set.of(
            "no-backup",
            "backup-too-old",
            "run-not-well",
            "runs-unknown",
            "run-warned",
            "drill-failed",
            "recorder-behind");

    /**
     * Reports that a scheduled run has started, so that the overview notices if it is killed.
     *
     * @return the start of the previous run, if it has not reported its end
     */
    public Optional<Instant> runStarted(Instant begun) {
        // The end of the run warns if the document cannot be saved.
        var silent = new StatusPublisher(cluster.withDialog(Notices.SILENT, UserPrompt.NONE), name, repository, clock);
        var earlier = new ArrayList<Instant>();
        silent.update(old -> {
            earlier.addAll(old.unfinished());
            List<Instant> unfinished = earlier.isEmpty() ? List.of(begun) : List.of(earlier.getFirst(), begun);
            return revised(old, unfinished, old.backups().or(this::backups), old.hasRecorder());
        });
        return earlier.reversed().stream().findFirst();
    }

    /**
     * Reports the result of a scheduled run, and the backups that exist now.
     *
     * @param seen the status of the cluster after the run
     */
    public void checked(ClusterStatus seen) {
        refresh();
    }

    public void runEnded(RunStatus status, ClusterStatus seen) {
        Optional<ApiStatus> api = seen.api();
        var run = new StatusDocument.Run(
                status.begun(),
                status.ended(),
                status.firstFailure().map(StatusPublisher::failure),
                api.filter(it -> it.isAsked() && it.down().isPresent()).isPresent());
        Optional<Instant> expiry = status.headroom().stream()
                .flatMap(headroom -> headroom.certificates().stream())
                .map(Headroom.Certificate::ends)
                .min(Comparator.naturalOrder());
        Optional<StatusDocument.Backups> backups = backups();
        // A cluster that is down shows no certificates, and their expiry may be the reason.
        update(old -> new StatusDocument(
                name,
                clock.instant(),
                cluster.tool(),
                Optional.of(run),
                List.of(),
                backups,
                api.flatMap(ApiStatus::version).or(old::kubernetes),
                api.flatMap(StatusDocument::identityOf).or(old::identity),
                run.isClusterDown()
                        ? Stream.concat(expiry.stream(), old.certificateExpiry().stream())
                                .min(Comparator.naturalOrder())
                        : expiry.or(old::certificateExpiry),
                old.hasRecorder()));
    }

    /** Reports the backups and drills that exist now. Call it after a drill or a volume run has stored its result. */
    public void refresh() {
        Optional<StatusDocument.Backups> backups = backups();
        update(old -> revised(old, old.unfinished(), backups.or(old::backups), old.hasRecorder()));
    }

    /**
     * Reports the backups that exist now, after an operation has changed them. Does nothing unless the repository has a status
     * document of this cluster. Call it when the operation has released its locks.
     *
     * @param name the name of the cluster's backups
     */
    public static void refresh(Cluster cluster, Repository repository, String name) {
        var publisher = new StatusPublisher(cluster, name, repository, cluster.clock());
        try {
            if (publisher
                    .stored()
                    .filter(document -> document.cluster().equals(name))
                    .isPresent()) {
                publisher.refresh();
            }
        } catch (Problem problem) {
            cluster.notices().warn(FleetMessage.STATUS_NOT_SAVED, problem);
        }
    }

    /**
     * Reports how far the recorder has come. In a shared repository, only the cluster that ran last reports, so that the recorders do not
     * keep replacing each other's documents.
     *
     * @throws Problem if that fails; the caller repeats it and decides when to warn
     */
    public void recorded(Instant storedUpTo) {
        Optional<StatusDocument> stored = stored();
        if (stored.filter(other -> !other.cluster().equals(name)).isPresent()) {
            return;
        }
        var document = new RecorderDocument(name, clock.instant(), cluster.tool(), storedUpTo);
        repository.saveStatus(RecorderDocument.FILE, document.json());
        if (stored.filter(StatusDocument::hasRecorder).isEmpty()) {
            StatusDocument old = current();
            repository.saveStatus(
                    StatusDocument.FILE,
                    revised(old, old.unfinished(), old.backups().or(this::backups), true)
                            .json());
        }
    }

    private StatusDocument revised(
            StatusDocument old,
            List<Instant> unfinished,
            Optional<StatusDocument.Backups> backups,
            boolean hasRecorder) {
        return new StatusDocument(
                name,
                clock.instant(),
                cluster.tool(),
                old.run(),
                unfinished,
                backups,
                old.kubernetes(),
                old.identity(),
                old.certificateExpiry(),
                hasRecorder);
    }

    private void update(UnaryOperator<StatusDocument> change) {
        try {
            repository.saveStatus(StatusDocument.FILE, change.apply(current()).json());
        } catch (Problem problem) {
            cluster.notices().warn(FleetMessage.STATUS_NOT_SAVED, problem);
        }
    }

    /** The stored document, if it is authentic and readable. */
    private Optional<StatusDocument> stored() {
        return repository.loadStatus(StatusDocument.FILE).flatMap(StatusPublisher::ifReadable);
    }

    /** The stored document, or an empty one in place of one that is missing, forged or about another cluster. */
    private StatusDocument current() {
        return stored().filter(document -> document.cluster().equals(name))
                .orElseGet(() -> new StatusDocument(
                        name,
                        clock.instant(),
                        cluster.tool(),
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        false));
    }

    private static Optional<StatusDocument> ifReadable(String json) {
        try {
            return Optional.of(StatusDocument.parse(json));
        } catch (Problem ofANewerVersion) {
            return Optional.empty();
        }
    }

    private static StatusDocument.Failure failure(StepResult result) {
        return new StatusDocument.Failure(
                result.step().word(),
                result.failure().map(StepResult.StoredMessage::code).orElse("unknown"),
                result.outcome() == StepResult.Outcome.INCOMPLETE);
    }

    private Optional<StatusDocument.Backups> backups() {
        ClusterStatus status = new CollectStatus(
                        cluster.withDialog(Notices.SILENT, UserPrompt.NONE), LISTING_TIMEOUT, clock)
                .backups(name, reader -> reader.accept(repository));
        List<String> findings = status.findings().stream()
                .filter(finding -> finding.area() == StatusFinding.Area.BACKUPS)
                .filter(finding -> finding.severity() != StatusFinding.Severity.NOTE)
                .map(finding -> finding.sentence().code())
                .filter(code -> !DERIVED_FINDINGS.contains(code))
                .distinct()
                .toList();
        return status.backups()
                .filter(backups -> backups.unreadable().isEmpty())
                .map(backups -> new StatusDocument.Backups(
                        backups.usable().map(Backup::time),
                        backups.verified().map(Backup::time),
                        backups.drills().lastPassed().map(EvidenceEntry::begun),
                        backups.drills().failed().map(outcome -> outcome.drill().begun()),
                        findings));
    }
}
