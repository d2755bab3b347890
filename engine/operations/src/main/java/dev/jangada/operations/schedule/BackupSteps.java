package dev.jangada.operations.schedule;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.create.CreateProgress;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.retention.RetentionPlan;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.backup.schedule.Headroom;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.backup.schedule.StepRunner.Due;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.backup.schedule.Systemd;
import dev.jangada.backup.schedule.UnitOptions.Scope;
import dev.jangada.backup.verify.Verification;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ConfiguredRetention;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.backup.VerifyBackup;
import dev.jangada.operations.continuous.SwitchRecorder;
import dev.jangada.operations.fleet.FleetMessage;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.operations.repository.CheckRepository;
import dev.jangada.operations.repository.PruneRepository;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.operations.retention.holds.Holds;
import dev.jangada.operations.status.CollectStatus;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.prune.PruneResult;
import dev.jangada.settings.ScheduleSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The first part of a scheduled run: create, verify, forget, prune. */
final class BackupSteps implements PartSteps {

    /** The timeout for reading certificate expiry and etcd's free quota, for metrics. */
    private static final Duration STATUS_TIMEOUT = Duration.ofMinutes(1);

    /** Each verification can find further damaged packs. */
    private static final int MAX_BACKUPS = 3;

    private final Cluster cluster;
    private final String name;
    private final Optional<Scope> systemd;
    private final Consumer<LocalizedMessage> listener;
    private final ScheduleSettings schedule;
    private final Instant begun;
    private final SharedRepository repository;
    private final Optional<RunStatus> before;

    /** The start of the previous run, if the repository shows that it has not reported its end. */
    private Optional<Instant> unfinishedRun = Optional.empty();

    private boolean isKillReported;
    private Optional<Problem> paused = Optional.empty();
    private final Set<Id> made = new HashSet<>();
    private @Nullable Backup newBackup;

    /** @param systemd the instance that started the run; the system's is asked to mount a missing repository disk */
    BackupSteps(Cluster cluster, Optional<Scope> systemd, Consumer<LocalizedMessage> listener) {
        this.cluster = cluster;
        this.name = cluster.backups().requireClusterName();
        this.systemd = systemd;
        this.listener = listener;
        this.begun = cluster.clock().instant();
        this.schedule = cluster.settings().schedule();
        this.repository = new SharedRepository(cluster, this::opened, this::onOpened);
        this.before = PartRunner.lastStatus(RunStatusFile.in(cluster.stateFolder(), name));
    }

    @Override
    public RunStatusFile statusFile() {
        return RunStatusFile.in(cluster.stateFolder(), name);
    }

    @Override
    public Duration timeLimit() {
        return schedule.timeout();
    }

    @Override
    public SharedRepository repository() {
        return repository;
    }

    @Override
    public List<Work> works(StepRetries retries) {
        RetentionPolicy policy = ConfiguredRetention.nightly(cluster.retention());
        Due forget =
                policy.isEmpty() && !cluster.settings().volumes().applications().hasRetention()
                        ? forgetChanges()
                        : schedule.forget()::isDue;
        return ProtectStep.after(
                List.of(
                        new Work(Step.CREATE, Due.ALWAYS, () -> create(retries)),
                        new Work(Step.VERIFY, schedule.verify()::isDue, unlessPaused(() -> verifyOrReplace(retries))),
                        new Work(
                                Step.FORGET,
                                new UnlessAppendOnly(forget, repository),
                                unlessPaused(() -> forget(policy))),
                        new Work(
                                Step.PRUNE,
                                new UnlessAppendOnly(schedule.prune()::isDue, repository),
                                unlessPaused(this::prune))),
                repository);
    }

    /** Object locks are renewed even during a pause. */
    private Supplier<Done> unlessPaused(Supplier<Done> work) {
        return () -> isPaused() ? Done.skipped(new Problem(ExitCode.DONE, PartMessage.STEP_PAUSED)) : work.get();
    }

    /** Whether the run has made no backup because the user has paused the schedule. */
    boolean isPaused() {
        return paused.isPresent();
    }

    @Override
    public Optional<Headroom> headroom() {
        return Optional.of(new CollectStatus(cluster, STATUS_TIMEOUT, cluster.clock())
                .apiAndEtcd(name)
                .headroom());
    }

    @Override
    public void reportKilled(RunReport report, Instant start) {
        // The status file knows better if the run has ended, and only failed to say so elsewhere.
        if (!isKillReported && before.stream().allMatch(last -> last.ended().isBefore(start))) {
            isKillReported = true;
            var killed = LocalizedMessage.of(FleetMessage.RUN_UNFINISHED, start);
            listener.accept(killed);
            report.notifier().runKilled(killed);
        }
    }

    @Override
    public void reportEnded(RunReport report, RunStatus status) {
        // A Pod has no lock file from the run before.
        unfinishedRun.ifPresent(start -> reportKilled(report, start));
        report.ended(ScheduledRun.Part.BACKUP, statusFile(), status);
        report.check(ScheduledRun.Part.BACKUP, repository::get);
    }

    /** The ID of the backup that this run has stored, if its volumes are due. */
    Optional<String> volumesOf() {
        // Runs are never exactly one interval apart.
        Duration slack = before.map(
                        last -> Duration.between(last.begun(), begun).dividedBy(2))
                .filter(Duration::isPositive)
                .orElse(Duration.ZERO);
        return Optional.ofNullable(newBackup)
                .filter(_ -> VolumeSteps.isDue(
                        cluster, name, cluster.clock().instant().plus(slack)))
                .map(backup -> backup.id().toString());
    }

    /** Without rules for backups, the step runs only if there is a change log, which gets a snapshot every hour. */
    private Due forgetChanges() {
        return new Due() {
            @Override
            public boolean isDue(Optional<Instant> last, Instant now) {
                return schedule.forget().isDue(last, now) && isSetUp();
            }

            @Override
            public boolean isSetUp() {
                try {
                    return ChangeLog.clusters(repository.get()).contains(name);
                } catch (Problem reportedByTheStep) {
                    return true;
                }
            }
        };
    }

    private void onOpened(Repository open) {
        unfinishedRun = new StatusPublisher(cluster, name, open, cluster.clock()).runStarted(begun);
        try {
            new SwitchRecorder(cluster, name, open).applySettings();
        } catch (Problem problem) {
            cluster.notices().warn(problem);
        }
    }

    /** Opens the repository, and mounts its disk if it is missing: a file server may have been down when the run started. */
    private Repository opened() {
        try {
            return cluster.repository().open();
        } catch (Problem problem) {
            if (!systemd.equals(Optional.of(Scope.SYSTEM))) {
                throw problem;
            }
            boolean isMounted = cluster.repository()
                    .missingDisk()
                    .flatMap(disk ->
                            Systemd.here(Scope.SYSTEM, cluster.user().folders()).filter(manager -> manager.mount(disk)))
                    .isPresent();
            if (!isMounted) {
                throw problem;
            }
            return cluster.repository().open();
        }
    }

    private Done create(StepRetries retries) {
        paused = new PauseSchedule(cluster).whyPaused(Optional.of(repository));
        if (paused.isPresent()) {
            return Done.skipped(paused.get());
        }
        try (CreateBackup backup =
                CreateBackup.plan(cluster, CreateBackup.Request.SCHEDULED, Optional.of(repository::get))) {
            if (!retries.isOver()) {
                backup.requireEtcd();
            }
            CreatedBackup created = backup.run(new CreateProgress() {
                @Override
                public void waits(Problem why) {
                    cluster.notices().warn(why);
                }
            });
            newBackup = created.backup();
            made.add(newBackup.id());
            BackupManifest manifest = created.manifest();

            Optional<Problem> incomplete = manifest.complete()
                    ? held(cluster, repository.get(), name, hold -> !hold.isVolume())
                    : Optional.of(new Problem(
                            ExitCode.INCOMPLETE,
                            PartMessage.INCOMPLETE_BACKUP,
                            created.backup().id().brief(),
                            manifest.gaps().size(),
                            cluster.hints()
                                    .command(
                                            "jangada",
                                            "backup",
                                            "show",
                                            created.backup().id().brief())));
            var warnings = new ArrayList<Problem>(manifest.warnings());
            created.lockLeftBehind().ifPresent(warnings::add);
            return new Done(
                    Map.of(
                            "objects", manifest.objects(),
                            "bytes", created.written().bytes(),
                            "storedBytes", created.written().storedBytes(),
                            "gaps", (long) manifest.gaps().size(),
                            "asOf", manifest.asOf().getEpochSecond(),
                            "warnings", (long) warnings.size()),
                    incomplete,
                    warnings);
        }
    }

    /** A new backup shares the damage of old packs until a verification has found it. The next one stores that data again, and must not wait a day. */
    private Done verifyOrReplace(StepRetries retries) {
        for (int backups = 1; ; backups++) {
            try {
                return verify();
            } catch (Problem problem) {
                if (problem.exitCode() != ExitCode.CORRUPT || newBackup == null || backups == MAX_BACKUPS) {
                    throw problem;
                }
                listener.accept(LocalizedMessage.of(
                        PartMessage.BACKUP_REPEATED, newBackup.id().brief()));
                create(retries).warnings().forEach(cluster.notices()::warn);
            }
        }
    }

    private Done verify() {
        var warnings = new ArrayList<Problem>();
        Backup backup = newBackup == null
                ? new Backups(repository.get()).find(Backups.LATEST, Optional.of(name), warnings::add)
                : newBackup;
        VerifyBackup.Result result;
        try (VerifyBackup verify = VerifyBackup.plan(cluster, repository.get(), backup)) {
            result = verify.run(VerifyBackup.Request.SCHEDULED, VerifyBackup.Listener.NONE);
        } catch (Problem problem) {
            // A damaged snapshot file ends a verification before it has a result to record.
            if (problem.exitCode() == ExitCode.CORRUPT) {
                new CheckRepository(cluster, repository.get())
                        .reassess(Set.of(DamageLog.Scope.OUTER))
                        .forEach(cluster.notices()::warn);
            }
            throw problem;
        }
        warnings.addAll(result.warnings());
        CheckRepository.Scrub scrub =
                new CheckRepository(cluster.withName(Optional.of(name)), repository.get()).scrub();
        warnings.addAll(scrub.warnings());
        Verification verification = result.verification();
        if (!verification.valid()) {
            throw new Problem(
                    ExitCode.CORRUPT,
                    PartMessage.BACKUP_NOT_SOUND,
                    backup.id().brief(),
                    verification.findings().getFirst());
        }
        // Damage to older data does not fail the step, because forget and prune are what removes it.
        return new Done(
                Map.of(
                        "objects",
                        verification.objects(),
                        "bytes",
                        verification.bytes(),
                        "sampledBytes",
                        scrub.bytesRead()),
                scrub.alarm(),
                warnings);
    }

    /** Forgets backups; with a second plan if another process has removed some meanwhile. */
    private Done forget(RetentionPolicy policy) {

        try {
            return forgetNow(policy);
        } catch (Problem problem) {
            if (!problem.is(RepositoryMessage.CHANGED_MEANWHILE)) {
                throw problem;
            }
            return forgetNow(policy);
        }
    }

    private Done forgetNow(RetentionPolicy policy) {
        ForgetBackups.Result result = ForgetBackups.plan(
                        cluster.withName(Optional.of(name)),
                        repository.get(),
                        ForgetBackups.Request.scheduled(policy, ForgetBackups.Scope.WITHOUT_VOLUMES, made))
                .run();
        RetentionPlan plan = result.backups();
        var numbers = new HashMap<>(Map.of(
                "kept",
                (long) plan.kept().size(),
                "removed",
                (long) plan.removed().size(),
                "removedEvidence",
                (long) plan.removedEvidence().size()));
        result.changesSince().ifPresent(since -> numbers.put("changesSince", since.getEpochSecond()));
        return new Done(numbers, Optional.empty(), result.warnings());
    }

    private Done prune() {
        PruneResult result = new PruneRepository(cluster, repository.get())
                .outer(PruneOptions.DEFAULT, PruneRepository.Listener.ALL)
                .orElseThrow();
        return pruned(result);
    }

    /** Why a step is partial although it has stored all that it could read: the first of some holds that needs attention. */
    static Optional<Problem> held(Cluster cluster, Repository repository, String name, Predicate<Hold> isOfStep) {
        return Holds.list(repository, name).stream()
                .filter(Hold::needsAttention)
                .filter(isOfStep)
                .findFirst()
                .map(hold -> new Problem(
                        null,
                        ExitCode.INCOMPLETE,
                        Holds.describe(hold, cluster.withAbsoluteHints().hints())));
    }

    /**
     * The result of a prune. Packs that object lock retains are gone for the repository, and leave the bucket later. But if the old index
     * stays, nothing is gone: the next prune repeats the work, and adds to what is stored.
     */
    static Done pruned(PruneResult result) {
        var numbers = new HashMap<>(Map.of(
                "removedPacks", (long) result.removedPacks(),
                "repackedPacks", (long) result.repackedPacks(),
                "freedBytes", result.freedBytes(),
                "retained", (long) result.retained()));
        result.oldVersions()
                .ifPresent(space -> space.remainingBytes().ifPresent(bytes -> numbers.put("oldVersionBytes", bytes)));
        boolean nothing = result.removedPacks() == 0 && result.retained() > 0;
        return new Done(
                numbers,
                nothing
                        ? Optional.of(new Problem(ExitCode.INCOMPLETE, PartMessage.NOTHING_PRUNED, result.retained()))
                        : Optional.empty(),
                result.warnings());
    }
}
