package dev.jangada.operations.fleet;

import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.SchedulePause;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.Notices;
import dev.jangada.operations.access.UserPrompt;
import dev.jangada.operations.fleet.document.RecorderDocument;
import dev.jangada.operations.fleet.document.StatusDocument;
import dev.jangada.operations.status.CollectStatus;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes the status documents of a cluster into its repository. A failure is a warning and never fails the work that is reported.
 *
 * @param name the name of the cluster's backups
 */
public record StatusPublisher(Cluster cluster, String name, Repository repository, Clock clock) {
    private static final Duration LISTING_TIMEOUT = Duration.ofMinutes(1);

    /**
     * Reports that a scheduled run has started, so that the overview notices if it is killed.
     *
     * @return the start of the previous run, if it has not reported its end
     */
    public Optional<Instant> runStarted(Instant begun) {
        // The end of the run warns if the document cannot be saved.
        var silent = new StatusPublisher(cluster.withDialog(Notices.SILENT, UserPrompt.NONE), name, repository, clock);
        var earlier = new ArrayList<Instant>();
        silent.update(draft -> {
            earlier.addAll(draft.unfinished);
            draft.unfinished = earlier.isEmpty() ? List.of(begun) : List.of(earlier.getFirst(), begun);
            if (draft.backups.isEmpty()) {
                draft.refresh(backups());
            }
        });
        return earlier.reversed().stream().findFirst();
    }

    /**
     * Reports the result of a scheduled run.
     *
     * @param seen the status of the cluster after the run
     */
    public void runEnded(RunStatus status, ClusterStatus seen) {
        boolean isDown = seen.api()
                .filter(api -> api.isAsked() && api.down().isPresent())
                .isPresent();
        update(draft -> {
            draft.run = Optional.of(new StatusDocument.Run(
                    status.begun(), status.ended(), status.firstFailure().map(StatusPublisher::failure), isDown));
            draft.unfinished = List.of();
            draft.replace(seen);
        });
    }

    /** Reports a status of the whole cluster. */
    public void checked(ClusterStatus seen) {
        update(draft -> draft.replace(seen));
    }

    /**
     * Stores a pause of the schedule, or its end.
     *
     * @throws Problem if that fails
     */
    public void paused(SchedulePause pause) {
        DocumentDraft draft = draft();
        draft.pause = Optional.of(pause);
        save(draft);
        refresh();
    }

    /**
     * The last pause of the schedule, as this machine or the repository has it.
     *
     * @throws Problem if the repository cannot be read
     */
    public Optional<SchedulePause> pause() {
        return SchedulePause.later(
                SchedulePause.read(cluster.stateFolder(), name), own().flatMap(StatusDocument::pause));
    }

    /** Reports a mass deletion. */
    public void incident(Instant detected) {
        update(draft -> draft.incident = Optional.of(detected));
    }

    /** Removes the last run, after the user has removed the schedule. */
    public void scheduleRemoved() {
        if (own().isPresent()) {
            update(draft -> {
                draft.run = Optional.empty();
                draft.unfinished = List.of();
            });
            refresh();
        }
    }

    /** Reports the backups and drills that exist now. Call it after a drill or a volume run has stored its result. */
    public void refresh() {
        ClusterStatus seen = backups();
        update(draft -> draft.refresh(seen));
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
            if (publisher.mayPublish() && publisher.own().isPresent()) {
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
        repository.status().save(RecorderDocument.FILE, document.json());
        if (stored.filter(StatusDocument::hasRecorder).isEmpty()) {
            DocumentDraft draft = draft();
            draft.refresh(backups());
            draft.hasRecorder = true;
            save(draft);
        }
    }

    private void save(DocumentDraft draft) {
        repository
                .status()
                .save(
                        StatusDocument.FILE,
                        draft.document(name, clock.instant(), cluster.tool()).json());
    }

    /** The settings of a machine that only updates copies do not say what the cluster's protection is. */
    private boolean mayPublish() {
        return !cluster.settings().schedule().copyOnly();
    }

    private void update(Consumer<DocumentDraft> change) {
        if (!mayPublish()) {
            return;
        }
        try {
            DocumentDraft draft = draft();
            change.accept(draft);
            save(draft);
        } catch (Problem problem) {
            cluster.notices().warn(FleetMessage.STATUS_NOT_SAVED, problem);
        }
    }

    /** The stored document, if it is authentic and readable. */
    private Optional<StatusDocument> stored() {
        return repository.status().load(StatusDocument.FILE).flatMap(StatusPublisher::ifReadable);
    }

    /** The stored document, unless it is about another cluster. */
    private Optional<StatusDocument> own() {
        return stored().filter(document -> document.cluster().equals(name));
    }

    /** The next document. It starts empty if the stored one is missing, forged or about another cluster. */
    private DocumentDraft draft() {
        return own().map(DocumentDraft::new).orElseGet(DocumentDraft::new);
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
                result.failure().map(Remark::code).orElse("unknown"),
                result.outcome() == StepResult.Outcome.INCOMPLETE);
    }

    private ClusterStatus backups() {
        return new CollectStatus(cluster.withDialog(Notices.SILENT, UserPrompt.NONE), LISTING_TIMEOUT, clock)
                .backups(name, reader -> reader.accept(repository));
    }
}
