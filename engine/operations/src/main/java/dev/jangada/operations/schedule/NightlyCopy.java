package dev.jangada.operations.schedule;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.backup.schedule.CopyStateFile;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.ScheduledRun;
import dev.jangada.backup.schedule.ScheduledRun.Done;
import dev.jangada.backup.schedule.ScheduledRun.Due;
import dev.jangada.backup.schedule.ScheduledRun.Work;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.backup.schedule.UnitFiles;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ConfiguredRetention;
import dev.jangada.operations.forget.ForgetBackups;
import dev.jangada.operations.holds.Holds;
import dev.jangada.operations.maintenance.CopyBackups;
import dev.jangada.operations.maintenance.CopyRecord;
import dev.jangada.operations.maintenance.CopyTarget;
import dev.jangada.operations.maintenance.PruneRepository;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.settings.CopySettings;
import dev.jangada.settings.ScheduleSettings;
import dev.jangada.settings.table.Cadence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a scheduled run that updates one copy, and then applies the retention rules of that copy. Each copy has its own lock, time
 * limit and status file, so that none depends on another.
 */
final class NightlyCopy implements AutoCloseable {
    /** The other copies wait meanwhile. */
    private static final Duration MAX_RETRY_TIMEOUT = Duration.ofMinutes(10);

    private final Cluster cluster;
    private final Cluster ofCopy;
    private final String name;
    private final CopySettings copy;
    private final NightlyRun.Request request;
    private final Supplier<Repository> source;
    private final StepRetries retries;
    private final CopyTarget target;
    private @Nullable Repository opened;
    private @Nullable Boolean isAppendOnly;

    /** @param source provides the open first repository, which the caller closes */
    NightlyCopy(
            Cluster cluster,
            CopySettings copy,
            NightlyRun.Request request,
            Supplier<Repository> source,
            Consumer<LocalizedMessage> listener) {
        this.cluster = cluster;
        this.ofCopy = cluster.withRepository(copy);
        this.name = cluster.backups().requireClusterName();
        this.copy = copy;
        this.request = request;
        this.source = source;
        Duration patience = cluster.settings().schedule().retryUnreachable().orElseGet(request::defaultRetryTimeout);
        this.retries =
                new StepRetries(listener, patience.compareTo(MAX_RETRY_TIMEOUT) < 0 ? patience : MAX_RETRY_TIMEOUT);
        this.target = new CopyTarget(
                Optional.of(copy.name()), CopyTarget.of(cluster, copy).location(), this::repository, true);
    }

    /** Runs the steps that are due, and reports the result; empty if those of an earlier run are still in progress. */
    Optional<RunStatus> run(RunReport report) {
        return NightlyRun.lockIfFree(cluster, UnitFiles.name(name) + "@copy-" + copy.name())
                .map(lock -> {
                    try (lock) {
                        if (lock.wasAbandoned()) {
                            // If this attempt is killed too, the next run reports it after its backup.
                            record(new Problem(ExitCode.FAILED, NightlyMessage.COPY_UNFINISHED));
                        }
                        RunStatusFile file = RunStatusFile.ofCopy(cluster.stateFolder(), name, copy.name());
                        RunStatus status = new ScheduledRun(
                                        name,
                                        cluster.tool(),
                                        NightlyVolumes.previous(file),
                                        request.locale(),
                                        request.clock(),
                                        cluster.settings().schedule().timeout())
                                .run(ProtectStep.after(works(), ofCopy, this::repositoryAtOnce), Optional::empty);
                        status.firstFailure()
                                .filter(step -> !isRecorded(step))
                                .ifPresent(step -> record(new Problem(
                                        step.exitCode(),
                                        NightlyMessage.COPY_STEP_FAILED,
                                        step.step().word(),
                                        step.failure()
                                                .map(StepResult.StoredMessage::sentence)
                                                .orElse(""))));
                        report.copied(copy.name(), file, status);
                        return status;
                    }
                });
    }

    /** The copy records its own failures, unless the source cannot be read or the time is up. */
    private boolean isRecorded(StepResult failure) {
        return failure.step() == Step.COPY
                && CopyStateFile.in(cluster.stateFolder(), name, copy.name())
                        .read()
                        .filter(state -> !state.isGood() && !state.attempted().isBefore(failure.begun()))
                        .isPresent();
    }

    private void record(Problem why) {
        List<Backup> backups = List.of();
        try {
            backups = new Backups(source.get()).list(Optional.of(name));
        } catch (Problem knownOnlyHere) {
            cluster.notices().detail(knownOnlyHere);
        }
        new CopyRecord(
                        cluster,
                        backups.isEmpty() ? Optional.empty() : Optional.of(source.get()),
                        backups,
                        target,
                        request.clock().instant(),
                        request.locale())
                .failed(why);
    }

    private List<Work> works() {
        ScheduleSettings schedule = cluster.settings().schedule();
        return List.of(
                new Work(Step.COPY, Due.ALWAYS, this::copyPruningIfFull),
                new Work(Step.FORGET, ifDeletable(schedule.forget()), this::forget),
                new Work(Step.PRUNE, ifDeletable(schedule.prune()), this::prune));
    }

    /** An append-only copy is cleaned up by a user who may delete there. */
    private Due ifDeletable(Cadence cadence) {
        return new Due() {
            @Override
            public boolean isDue(Optional<Instant> last, Instant now) {
                return cadence.isDue(last, now) && !isAppendOnly();
            }

            @Override
            public Problem whyNot() {
                return Boolean.TRUE.equals(isAppendOnly)
                        ? new Problem(ExitCode.DONE, NightlyMessage.APPEND_ONLY)
                        : Due.super.whyNot();
            }
        };
    }

    private boolean isAppendOnly() {
        if (isAppendOnly == null) {
            try {
                isAppendOnly = repository().isAppendOnly();
            } catch (Problem | CancellationException reportedByTheStep) {
                return false;
            }
        }
        return isAppendOnly;
    }

    private Repository repository() {
        if (opened == null) {
            opened = retries.until(() -> ofCopy.repository().open());
        }
        return opened;
    }

    /** Without waiting again for a server that the copy has waited for. */
    private Repository repositoryAtOnce() {
        if (opened == null) {
            opened = ofCopy.repository().open();
        }
        return opened;
    }

    /** Backups are never removed to make room. */
    private Done copyPruningIfFull() {
        try {
            return copy();
        } catch (Problem full) {
            if (!BackendErrors.isDiskFull(full) || !freeUnusedPacks()) {
                throw full;
            }
            return copy();
        }
    }

    /** Returns whether that was allowed, and has made room. */
    private boolean freeUnusedPacks() {
        Repository open = opened;
        if (open == null
                || isAppendOnly()
                || cluster.settings().schedule().prune().every().isEmpty()) {
            return false;
        }
        return new PruneRepository(ofCopy, open)
                        .run(PruneOptions.UNUSED_PACKS_ONLY, plan -> !plan.isEmpty())
                        .freedBytes()
                != 0;
    }

    private Done copy() {

        Repository first = retries.until(source);
        CopyBackups.Result result = new CopyBackups(cluster, first, target, request.locale())
                .run(CopyBackups.Request.ALL, CopyBackups.Listener.NONE);

        if (!result.lost().isEmpty()) {
            // While the first repository is damaged, nothing is removed from what can heal it.
            throw result.lost().getFirst();
        }
        return new Done(
                Map.of(
                        "copied",
                        result.backups().stream()
                                .filter(backup -> !backup.existed())
                                .count(),
                        "storedBytes",
                        result.numbers().getOrDefault("storedBytes", 0L)),
                result.skipped().stream().findFirst(),
                result.warnings());
    }

    private Done forget() {
        RetentionPolicy policy = ConfiguredRetention.nightly(copy.retention());
        ForgetBackups.Result backups = forget(policy, ForgetBackups.Scope.WITHOUT_VOLUMES, heldInSource());
        var warnings = new ArrayList<>(backups.warnings());
        if (!policy.isEmpty()) {
            warnings.addAll(
                    forget(policy, ForgetBackups.Scope.ONLY_VOLUMES, Set.of()).warnings());
        }
        return new Done(
                Map.of("kept", (long) backups.backups().kept().size(), "removed", (long)
                        backups.backups().removed().size()),
                Optional.empty(),
                warnings);
    }

    /**
     * The backups of the copy that have what the first repository holds. The copy has holds of its own, but takes them from the backup with
     * the highest number, and the numbers begin again when the first repository is replaced.
     */
    private Set<Id> heldInSource() {
        List<Hold> holds = Holds.list(source.get(), name).stream()
                .filter(Hold::needsAttention)
                .toList();
        List<Backup> backups = holds.isEmpty() ? List.of() : new Backups(repository()).list(Optional.of(name));
        return holds.stream()
                .flatMap(hold -> hold.subject().equals(Hold.CLOCK)
                        ? backups.stream()
                        : hold.copy().stream()
                                .flatMap(held -> backups.reversed().stream()
                                        .filter(backup -> !backup.time().isAfter(held.time()))
                                        .limit(1)))
                .map(Backup::id)
                .collect(Collectors.toSet());
    }

    private ForgetBackups.Result forget(RetentionPolicy policy, ForgetBackups.Scope scope, Set<Id> staying) {
        return ForgetBackups.plan(ofCopy, repository(), ForgetBackups.Request.scheduled(policy, scope, staying))
                .run();
    }

    private Done prune() {
        PruneRepository.Result result =
                new PruneRepository(ofCopy, repository()).run(PruneOptions.DEFAULT, PruneRepository.Listener.ALL);
        return new Done(
                Map.of("freedBytes", result.freedBytes()),
                Stream.concat(result.outer().stream(), result.volumes().stream())
                        .flatMap(part -> NightlySteps.pruned(part).incomplete().stream())
                        .findFirst(),
                result.warnings());
    }

    @Override
    public void close() {
        if (opened != null) {
            opened.close();
        }
    }
}
