package dev.jangada.operations.schedule;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.backup.schedule.StepRunner.Due;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.BackupVolumes;
import dev.jangada.operations.status.MissedIntervals;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Nature;
import dev.jangada.problem.Problem;
import dev.jangada.settings.VolumeSettings;
import dev.jangada.volumes.backup.VolumeListener;
import dev.jangada.volumes.backup.VolumeRemarks;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The volume backups of a scheduled run, and the upkeep of their repository. They can take longer than the interval between runs, so they
 * begin after the backup has reported and released its lock.
 */
final class VolumeSteps implements PartSteps {

    private final Cluster cluster;
    private final String name;
    private final String backupId;
    private final SharedRepository repository;

    /** @param backupId the ID of the backup that the volumes belong to */
    VolumeSteps(Cluster cluster, String backupId) {
        this.cluster = cluster;
        this.name = cluster.backups().requireClusterName();
        this.backupId = backupId;
        this.repository = new SharedRepository(cluster);
    }

    /**
     * Whether the settings ask for volume backups now. A partial run counts if it has stored any volume, or one broken volume would make all
     * others run each time.
     *
     * @param now the current time plus half the interval between runs
     */
    static boolean isDue(Cluster cluster, String name, Instant now) {
        VolumeSettings settings = cluster.settings().volumes();
        if (!settings.enabled()) {
            return false;
        }
        Optional<Instant> last = PartRunner.lastStatus(RunStatusFile.ofVolumes(cluster.stateFolder(), name))
                .flatMap(status -> status.result(Step.CREATE))
                .filter(result -> result.outcome() != StepResult.Outcome.FAILED)
                .filter(result -> result.numbers().getOrDefault("volumes", 0L) > 0
                        || result.numbers().getOrDefault("gaps", 0L) == 0)
                .map(StepResult::begun)
                .filter(time -> !time.isAfter(now));
        return settings.every().isDue(last, now);
    }

    @Override
    public RunStatusFile statusFile() {
        return RunStatusFile.ofVolumes(cluster.stateFolder(), name);
    }

    @Override
    public Duration timeLimit() {
        return cluster.settings()
                .volumes()
                .timeout()
                .plus(cluster.settings().schedule().timeout());
    }

    @Override
    public SharedRepository repository() {
        return repository;
    }

    @Override
    public List<Work> works(StepRetries retries) {
        var works = new ArrayList<>(List.of(new Work(Step.CREATE, Due.ALWAYS, () -> create(retries))));
        works.addAll(new VolumeUpkeep(cluster, name, repository, () -> backup(_ -> {}), () -> create(retries)).works());
        return ProtectStep.after(works, repository);
    }

    @Override
    public void reportKilled(RunReport report, Instant begun) {
        report.notifier().volumeRunKilled(LocalizedMessage.of(PartMessage.VOLUMES_UNFINISHED));
    }

    @Override
    public void reportEnded(RunReport report, RunStatus status) {
        report.ended(ScheduledRun.Part.VOLUMES, statusFile(), status);
        report.check(ScheduledRun.Part.VOLUMES, repository::get);
    }

    private Backup backup(Consumer<Problem> warn) {
        return new Backups(repository.get()).find(backupId, Optional.of(name), warn);
    }

    private Done create(StepRetries retries) {
        List<Problem> warnings = Collections.synchronizedList(new ArrayList<>());
        Backup backup = backup(warnings::add);
        var listener = new VolumeListener() {
            @Override
            public void progress(VolumeName volume, long doneBytes, long totalBytes) {
                // From here on, a retry would stop applications and dump databases again.
                retries.noMore();
            }

            @Override
            public void warn(LocalizedMessage warning) {
                warnings.add(new Problem(null, ExitCode.DONE, warning));
            }
        };
        var missed = new MissedIntervals(cluster, name, repository.get());
        VolumeRun run = new BackupVolumes(cluster).run(repository.get(), backup, listener, retries::repeats);
        retries.noMore();
        missed.note(run);
        run.failure().ifPresent(reason -> {
            throw new Problem(null, ExitCode.FAILED, reason.localized());
        });
        VolumeRemarks.of(run).forEach(remark -> warnings.add(new Problem(null, ExitCode.DONE, remark)));
        return new Done(
                Map.of(
                        "volumes",
                        (long) run.volumes().size(),
                        "bytes",
                        run.bytes(),
                        "storedBytes",
                        run.addedBytes(),
                        "gaps",
                        (long) run.gaps().size()),
                firstGap(run)
                        .or(() -> new BackupVolumes(cluster.withAbsoluteHints()).unprotected(backup, run))
                        .or(() -> BackupSteps.held(cluster, repository.get(), name, Hold::isVolume)),
                warnings);
    }

    /** The first gap for lack of space is the cause, so that the runner makes room. */
    static Optional<Problem> firstGap(VolumeRun run) {
        return run.gaps().stream()
                .min(Comparator.comparing(gap -> gap.reason().nature() != Nature.REPOSITORY_FULL))
                .map(first -> new Problem(
                        new Problem(ExitCode.FAILED, first.reason()),
                        ExitCode.INCOMPLETE,
                        PartMessage.INCOMPLETE_VOLUMES,
                        run.gaps().size(),
                        first.name().toString()));
    }
}
