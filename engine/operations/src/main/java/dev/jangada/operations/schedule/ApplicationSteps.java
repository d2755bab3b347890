package dev.jangada.operations.schedule;

import dev.jangada.backup.create.CreateProgress;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.backup.schedule.StepRunner.Due;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.BackupVolumes;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.backup.running.VolumeLock;
import dev.jangada.operations.backup.running.VolumeStateMessage;
import dev.jangada.operations.status.ExpectedProtection;
import dev.jangada.operations.status.MissedIntervals;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.backup.VolumeBackupRun;
import dev.jangada.volumes.backup.VolumeRemarks;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The backups of the volumes that have a shorter interval than the calendar. Each namespace that has one due gets a backup of its objects,
 * without etcd and host files. Verification, retention and copies are left to the runs of the calendar.
 */
final class ApplicationSteps implements PartSteps {

    private final Cluster cluster;
    private final String name;
    private final DueVolumes volumes;
    private final SharedRepository repository;
    private final Optional<RunStatus> before;
    private final List<Problem> warnings = Collections.synchronizedList(new ArrayList<>());
    private final List<Problem> failures = new ArrayList<>();
    private final Map<String, Long> numbers = new HashMap<>(Map.of("volumes", 0L));

    ApplicationSteps(Cluster cluster) {
        this.cluster = cluster;
        this.name = cluster.backups().requireClusterName();
        this.volumes = new DueVolumes(cluster, name);
        this.repository = new SharedRepository(cluster);
        this.before = PartRunner.lastStatus(statusFile());
    }

    /** False if the last run and the PVCs show that nothing is due, so that the repository need not be opened. */
    boolean mayBeDue() {
        try {
            return before.filter(last -> last.exitCode() == ExitCode.DONE)
                    .flatMap(last -> last.result(Step.CREATE))
                    .filter(last -> volumes.areAsAt(last.begun(), last.numbers().get("fingerprint")))
                    .isEmpty();
        } catch (Problem reportedByTheStep) {
            return true;
        }
    }

    @Override
    public RunStatusFile statusFile() {
        return RunStatusFile.ofApplications(cluster.stateFolder(), name);
    }

    @Override
    public Duration timeLimit() {
        return cluster.settings().volumes().timeout();
    }

    @Override
    public SharedRepository repository() {
        return repository;
    }

    @Override
    public List<Work> works(StepRetries retries) {
        // The next run is the retry.
        retries.noMore();
        return List.of(new Work(Step.CREATE, Due.ALWAYS, this::unlessBusy));
    }

    private Done unlessBusy() {
        Optional<Problem> paused = new PauseSchedule(cluster).whyPaused(Optional.of(repository));
        try {
            return paused.map(Done::skipped)
                    .orElseGet(() -> VolumeLock.with(cluster, VolumeBackupRun.frequentLane(name), this::create));
        } catch (Problem problem) {
            if (problem.is(VolumeStateMessage.VOLUMES_BUSY)) {
                return Done.skipped(problem);
            }
            throw problem;
        }
    }

    private Done create() {
        numbers.put("fingerprint", volumes.fingerprint());
        Repository open = repository.get();
        var missed = new MissedIntervals(cluster, name, open);
        for (String namespace : volumes.dueNamespaces(open)) {
            try {
                missed.note(backUp(cluster.withNamespaces(List.of(namespace)), open));
            } catch (Problem problem) {
                if (Thread.currentThread().isInterrupted()) {
                    throw problem;
                }
                failures.add(problem);
            }
        }
        // Otherwise a deleted PVC would count as overdue until the next run of the calendar.
        for (String namespace : volumes.formerNamespaces(missed.intervals())) {
            new VolumeStore(open)
                    .runs()
                    .endApplication(name, namespace, cluster.tool())
                    .ifPresent(warnings::add);
        }
        if (!failures.isEmpty() && numbers.getOrDefault("volumes", 0L) == 0) {
            throw failures.getFirst();
        }
        return new Done(numbers, failures.stream().findFirst(), warnings);
    }

    private VolumeRun backUp(Cluster scoped, Repository open) {
        Backup backup;
        try (CreateBackup objects =
                CreateBackup.plan(scoped, CreateBackup.Request.OF_APPLICATION, Optional.of(() -> open))) {
            backup = objects.run(new CreateProgress() {}).backup();
        }
        var backups = new BackupVolumes(scoped);
        VolumeRun run = backups.run(
                open, backup, warning -> warnings.add(new Problem(null, ExitCode.DONE, warning)), _ -> false);
        numbers.merge("volumes", (long) run.volumes().size(), Long::sum);
        numbers.merge("storedBytes", run.addedBytes(), Long::sum);
        VolumeRemarks.of(run).forEach(remark -> warnings.add(new Problem(null, ExitCode.DONE, remark)));
        run.failure()
                .map(reason -> new Problem(null, ExitCode.FAILED, reason.localized()))
                .or(() -> VolumeSteps.firstGap(run))
                .or(() -> backups.unprotected(backup, run))
                .ifPresent(failures::add);
        return run;
    }

    @Override
    public void reportKilled(RunReport report, Instant begun) {
        cluster.notices().warn(new Problem(null, ExitCode.DONE, LocalizedMessage.of(PartMessage.VOLUMES_UNFINISHED)));
    }

    /** A check of the whole cluster takes longer than these backups, so it follows only a failure, its end, and one run of each hour. */
    @Override
    public void reportEnded(RunReport report, RunStatus status) {
        boolean isAsBefore =
                before.filter(last -> last.exitCode() == status.exitCode()).isPresent();
        report.applicationsEnded(statusFile(), status, !isAsBefore);
        boolean isSameHour = before.filter(last ->
                        last.begun().getEpochSecond() / 3600 == status.begun().getEpochSecond() / 3600)
                .isPresent();
        if (isAsBefore && isSameHour && status.exitCode() == ExitCode.DONE) {
            report.writeVolumeMetrics(
                    () -> new ExpectedProtection(cluster, name, cluster.clock()).volumes(repository.get()));
        } else {
            report.check(ScheduledRun.Part.APPLICATIONS, repository::get);
        }
    }
}
