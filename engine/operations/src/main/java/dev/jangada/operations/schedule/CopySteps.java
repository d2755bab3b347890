package dev.jangada.operations.schedule;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.CopyState;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.backup.schedule.CopyStateFile;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.backup.schedule.StepRunner.Due;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ConfiguredRetention;
import dev.jangada.operations.access.CopyAdvice;
import dev.jangada.operations.repository.CopyBackups;
import dev.jangada.operations.repository.CopyRecord;
import dev.jangada.operations.repository.CopyTarget;
import dev.jangada.operations.repository.PruneRepository;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.operations.retention.holds.Holds;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.settings.CopySettings;
import dev.jangada.settings.ScheduleSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of a scheduled run that updates one copy, reads a share of it, and applies its retention rules. No copy depends on another. */
final class CopySteps implements PartSteps {

    private static final int MAX_REPEATED_UPDATES = 2;

    private final Cluster cluster;
    private final Cluster ofCopy;
    private final String name;
    private final CopySettings copy;
    private final Locale locale;
    private final Supplier<Repository> source;
    private final SharedRepository repository;
    private final boolean isPaused;

    private int repeatedUpdates;

    /**
     * @param source provides the open first repository, which the caller closes
     * @param isPaused whether only the locks are renewed
     */
    CopySteps(Cluster cluster, CopySettings copy, Locale locale, Supplier<Repository> source, boolean isPaused) {
        this.cluster = cluster;
        this.ofCopy = cluster.withRepository(copy);
        this.name = cluster.backups().requireClusterName();
        this.copy = copy;
        this.locale = locale;
        this.source = source;
        this.isPaused = isPaused;
        this.repository = new SharedRepository(ofCopy);
    }

    @Override
    public RunStatusFile statusFile() {
        return RunStatusFile.ofCopy(cluster.stateFolder(), name, copy.name());
    }

    @Override
    public Duration timeLimit() {
        return cluster.settings().schedule().timeout();
    }

    @Override
    public boolean mayWaitLong() {
        return false;
    }

    @Override
    public SharedRepository repository() {
        return repository;
    }

    @Override
    public List<Work> works(StepRetries retries) {
        if (isPaused) {
            return ProtectStep.after(List.of(), repository);
        }
        ScheduleSettings schedule = cluster.settings().schedule();
        // The opener retries, because each failed attempt of the whole step stores an audit record.
        CopyTarget target = target(() -> retries.until(repository::get));
        return ProtectStep.after(
                List.of(
                        new Work(Step.COPY, Due.ALWAYS, healing(target, () -> copy(target))),
                        new CopyVerification(repository, name, copy.verify(), found -> heal(target, Optional.of(found)))
                                .work(),
                        new Work(
                                Step.FORGET,
                                new UnlessAppendOnly(schedule.forget()::isDue, repository),
                                healing(target, this::forget)),
                        new Work(
                                Step.PRUNE,
                                new UnlessAppendOnly(schedule.prune()::isDue, repository),
                                healing(target, this::prune))),
                repository);
    }

    private CopyTarget target(Supplier<Repository> opener) {
        return new CopyTarget(
                Optional.of(copy.name()), CopyTarget.of(cluster, copy).location(), opener, /* staysOpen= */ true);
    }

    @Override
    public Problem explain(Step step, Problem problem) {
        boolean mayBeOfSource = step == Step.COPY && !problem.isRepositoryFull();
        return mayBeOfSource ? problem : CopyAdvice.naming(copy, problem);
    }

    /** If this attempt is killed too, the next run reports it after its backup. */
    @Override
    public void reportKilled(RunReport report, Instant begun) {
        record(new Problem(ExitCode.FAILED, PartMessage.COPY_UNFINISHED));
    }

    @Override
    public void reportEnded(RunReport report, RunStatus status) {
        status.firstFailure()
                .filter(step -> !isRecorded(step))
                .ifPresent(step -> record(new Problem(
                        step.exitCode(),
                        PartMessage.COPY_STEP_FAILED,
                        step.step().word(),
                        sentence(step))));
        report.copied(copy.name(), statusFile(), status);
    }

    private static String sentence(StepResult step) {
        return step.failure().map(Remark::english).orElse("");
    }

    /** The copy records its own failures, unless the source cannot be read or the time is up. */
    private boolean isRecorded(StepResult failure) {
        return failure.step() == Step.COPY
                && CopyStateFile.in(cluster.stateFolder(), name, copy.name())
                        .read()
                        .filter(state -> !state.attempted().isBefore(failure.begun()))
                        .flatMap(CopyState::reason)
                        .equals(Optional.of(sentence(failure)));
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
                        target(repository::get),
                        cluster.clock().instant(),
                        locale)
                .failed(why);
    }

    private Done copy(CopyTarget target) {
        CopyBackups.Result result = new CopyBackups(cluster, source.get(), target, locale)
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

    /** Any step can come across damage, whether or not it fails. */
    private Supplier<Done> healing(CopyTarget target, Supplier<Done> step) {
        return () -> {
            Done done;
            try {
                done = step.get();
            } catch (Problem problem) {
                if (problem.exitCode() == ExitCode.CORRUPT) {
                    heal(target, Optional.empty());
                }
                throw problem;
            }
            heal(target, Optional.empty());
            return done;
        };
    }

    /**
     * Updates the copy again if its newest backup shares damage that was found only now. The update stores that data again.
     *
     * @param found empty to read the damage log
     * @return whether it has
     */
    private boolean heal(CopyTarget target, Optional<OpenDamage> found) {
        if (repeatedUpdates == MAX_REPEATED_UPDATES) {
            return false;
        }
        try {
            OpenDamage damage = found.orElseGet(() -> OpenDamage.read(repository.get()));
            if (damage.problem().isEmpty()) {
                return false;
            }
            boolean isAffected = Backup.latest(new Backups(repository.get()).list(Optional.of(name)))
                    .filter(newest -> damage.has(LossKind.BACKUP, newest.id()) || damage.affectsVolumesOf(newest))
                    .isPresent();
            if (isAffected) {
                repeatedUpdates++;
                copy(target).warnings().forEach(cluster.notices()::warn);
            }
            return isAffected;
        } catch (Problem problem) {
            cluster.notices().warn(problem);
            return false;
        }
    }

    private Done forget() {
        RetentionPolicy policy = ConfiguredRetention.nightly(copy.retention());
        ForgetBackups.Result backups = forget(policy, ForgetBackups.Scope.WITHOUT_VOLUMES, heldInSource());
        var warnings = new ArrayList<>(backups.warnings());
        if (!policy.isEmpty() || cluster.settings().volumes().hasOwnRetention()) {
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
        List<Backup> backups = holds.isEmpty() ? List.of() : new Backups(repository.get()).list(Optional.of(name));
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
        return ForgetBackups.plan(ofCopy, repository.get(), ForgetBackups.Request.scheduled(policy, scope, staying))
                .run();
    }

    private Done prune() {
        PruneRepository.Result result =
                new PruneRepository(ofCopy, repository.get()).run(PruneOptions.DEFAULT, PruneRepository.Listener.ALL);
        return new Done(
                Map.of("freedBytes", result.freedBytes()),
                Stream.concat(result.outer().stream(), result.volumes().stream())
                        .flatMap(part -> BackupSteps.pruned(part).incomplete().stream())
                        .findFirst(),
                result.warnings());
    }
}
