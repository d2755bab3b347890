package dev.jangada.operations.schedule;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.backup.schedule.StepRunner.Due;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ConfiguredRetention;
import dev.jangada.operations.repository.CheckRepository;
import dev.jangada.operations.repository.PruneRepository;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.settings.ScheduleSettings;
import dev.jangada.volumes.store.VolumeStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The steps that follow scheduled volume backups: verify a sample, forget, prune.
 *
 * @param name the name that the cluster's backups have
 * @param repository the one with the backups of etcd and the objects
 * @param backup finds the backup whose volumes the run has stored
 * @param create backs up the volumes again
 */
record VolumeUpkeep(
        Cluster cluster, String name, SharedRepository repository, Supplier<Backup> backup, Supplier<Done> create) {

    List<Work> works() {
        ScheduleSettings schedule = cluster.settings().schedule();
        RetentionPolicy policy = ConfiguredRetention.of(cluster.retention());
        return List.of(
                new Work(Step.VERIFY, schedule.verify()::isDue, this::verify),
                new Work(
                        Step.FORGET,
                        new UnlessAppendOnly(
                                policy.isEmpty()
                                                && !cluster.settings().volumes().hasOwnRetention()
                                        ? Due.NEVER
                                        : schedule.forget()::isDue,
                                repository),
                        () -> forget(policy)),
                new Work(Step.PRUNE, new UnlessAppendOnly(schedule.prune()::isDue, repository), this::prune));
    }

    private Done verify() {
        var check = new CheckRepository(cluster.withName(Optional.of(name)), repository.get());
        CheckRepository.Scrub scrub = check.scrubVolumes();
        long bytes = scrub.bytesRead();
        var warnings = new ArrayList<>(scrub.warnings());
        if (repeatIfDamaged(scrub.open())) {
            scrub = check.scrubVolumes();
            warnings.addAll(scrub.warnings());
        }
        // The step does not fail, because forget and prune are what removes damaged data.
        return new Done(Map.of("sampledBytes", bytes), scrub.alarm(), warnings);
    }

    /** Backs up the volumes again if one of this run shares damage that was found only now, and returns whether it has. */
    private boolean repeatIfDamaged(OpenDamage found) {
        if (found.only(LossKind.VOLUME_BACKUP::equals).losses().isEmpty()) {
            return false;
        }
        Backup made = backup.get();
        boolean isDamaged = new VolumeStore(repository.get())
                .catalog(Optional.of(name)).all().stream()
                        .anyMatch(volume ->
                                volume.origin().belongsTo(made) && found.has(LossKind.VOLUME_BACKUP, volume.id()));
        if (isDamaged) {
            cluster.notices().warn(PartMessage.VOLUMES_REPEATED);
            Done again = create.get();
            again.warnings().forEach(cluster.notices()::warn);
            again.incomplete().ifPresent(cluster.notices()::warn);
        }
        return isDamaged;
    }

    private Done forget(RetentionPolicy policy) {

        ForgetBackups plan = ForgetBackups.plan(
                cluster.withName(Optional.of(name)),
                repository.get(),
                ForgetBackups.Request.scheduled(policy, ForgetBackups.Scope.ONLY_VOLUMES, Set.of()));
        ForgetBackups.Result result = plan.run();
        return new Done(
                Map.of("kept", (long) result.volumes().kept().size(), "removed", (long)
                        result.volumes().removed().size()),
                Optional.empty(),
                Stream.concat(plan.announced().stream(), result.warnings().stream())
                        .toList());
    }

    private Done prune() {
        try {
            return new PruneRepository(cluster, repository.get())
                    .volumes(PruneOptions.DEFAULT, PruneRepository.Listener.ALL)
                    .map(BackupSteps::pruned)
                    .orElseGet(() -> Done.complete(Map.of()));
        } catch (Problem problem) {
            // A prune reads other packs than the verification.
            if (problem.exitCode() == ExitCode.CORRUPT && repeatIfDamaged(OpenDamage.read(repository.get()))) {
                new CheckRepository(cluster, repository.get()).reassess().forEach(cluster.notices()::warn);
            }
            throw problem;
        }
    }
}
