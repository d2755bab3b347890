package dev.jangada.operations.schedule;

import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.backup.schedule.StepRunner.Due;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ConfiguredRetention;
import dev.jangada.operations.forget.ForgetBackups;
import dev.jangada.operations.maintenance.CheckRepository;
import dev.jangada.operations.maintenance.PruneRepository;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.settings.ScheduleSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The steps that follow scheduled volume backups: verify a sample, forget, prune.
 *
 * @param name the name that the cluster's backups have
 * @param repository the one with the backups of etcd and the objects
 */
record VolumeUpkeep(Cluster cluster, String name, SharedRepository repository) {

    List<Work> works() {
        ScheduleSettings schedule = cluster.settings().schedule();
        RetentionPolicy policy = ConfiguredRetention.of(cluster.retention());
        return List.of(
                new Work(Step.VERIFY, schedule.verify()::isDue, this::verify),
                new Work(
                        Step.FORGET,
                        new UnlessAppendOnly(policy.isEmpty() ? Due.NEVER : schedule.forget()::isDue, repository),
                        () -> forget(policy)),
                new Work(Step.PRUNE, new UnlessAppendOnly(schedule.prune()::isDue, repository), this::prune));
    }

    private Done verify() {
        CheckRepository.Scrub scrub =
                new CheckRepository(cluster.withName(Optional.of(name)), repository.get()).scrubVolumes();
        // The step does not fail, because forget and prune are what removes damaged data.
        return new Done(Map.of("sampledBytes", scrub.bytesRead()), scrub.damage(), scrub.warnings());
    }

    private Done forget(RetentionPolicy policy) {

        ForgetBackups.Result result = ForgetBackups.plan(
                        cluster.withName(Optional.of(name)),
                        repository.get(),
                        ForgetBackups.Request.scheduled(policy, ForgetBackups.Scope.ONLY_VOLUMES, Set.of()))
                .run();
        return new Done(
                Map.of("kept", (long) result.volumes().kept().size(), "removed", (long)
                        result.volumes().removed().size()),
                Optional.empty(),
                result.warnings());
    }

    private Done prune() {
        return new PruneRepository(cluster, repository.get())
                .volumes(PruneOptions.DEFAULT, PruneRepository.Listener.ALL)
                .map(BackupSteps::pruned)
                .orElseGet(() -> Done.complete(Map.of()));
    }
}
