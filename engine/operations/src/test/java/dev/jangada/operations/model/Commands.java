package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.Backups;
import dev.jangada.backup.create.CreateProgress;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.format.Backup;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.RepositoryOverrides;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.backup.VerifyBackup;
import dev.jangada.operations.continuous.SwitchRecorder;
import dev.jangada.operations.drill.StoredDrills;
import dev.jangada.operations.repository.AcceptLosses;
import dev.jangada.operations.repository.CheckRepository;
import dev.jangada.operations.repository.CopyBackups;
import dev.jangada.operations.repository.CopyTarget;
import dev.jangada.operations.repository.MigrateRepository;
import dev.jangada.operations.repository.ProtectRepository;
import dev.jangada.operations.repository.PruneRepository;
import dev.jangada.operations.repository.RepairRepository;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.operations.retention.PinBackup;
import dev.jangada.operations.schedule.ScheduledRun;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.KeyMigration;
import dev.jangada.repository.Repository;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.versions.Renewal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The real operations, called as the commands call them. Each returns whether it has reported success. */
final class Commands {
    private Commands() {}

    static ScheduledRun.Result scheduleRun(Cluster cluster) {
        ScheduledRun.Result result =
                new ScheduledRun(cluster, Locale.ENGLISH, Optional.empty()).run(ScheduledRun.Listener.NONE);
        assertThat(Stream.concat(result.parts().values().stream(), result.copies().values().stream())
                        .flatMap(part -> part.steps().stream())
                        .flatMap(step -> step.failure().stream()))
                .as("a step fails only with a message for the user")
                .noneMatch(failure -> failure.code().equals("bug"));
        return result;
    }

    static boolean create(Cluster cluster, CreateBackup.Request request) {
        try (CreateBackup backup = CreateBackup.plan(cluster, request)) {
            return backup.run(() -> CreateProgress.NONE).isWhole();
        }
    }

    static boolean forget(Cluster cluster, ForgetBackups.Request request) {
        return inRepository(
                cluster,
                repository -> ForgetBackups.plan(cluster, repository, request)
                        .run()
                        .warnings()
                        .isEmpty());
    }

    static boolean pin(Cluster cluster, Id id, boolean isPinned) {
        return inRepository(cluster, repository -> {
            Backup backup = new Backups(repository).find(id.toString(), Optional.empty());
            var change = new PinBackup(cluster, repository);
            return isPinned ? change.pin(backup, Optional.empty()).isExplicit() : change.unpin(backup);
        });
    }

    static boolean storeDrill(Cluster cluster, Id id, DrilledWorkload.State state) {
        return inRepository(cluster, repository -> {
            Backup backup = new Backups(repository).find(id.toString(), Optional.empty());
            var workload =
                    new DrilledWorkload("shop/db.statefulset", state, Optional.of(Duration.ZERO), OptionalLong.empty());
            var _ = StoredDrills.add(repository, backup, cluster.clock().instant(), List.of(workload));
            return true;
        });
    }

    static boolean prune(Cluster cluster) {
        return inRepository(
                cluster,
                repository -> new PruneRepository(cluster, repository)
                        .run(PruneOptions.DEFAULT, PruneRepository.Listener.ALL)
                        .warnings()
                        .isEmpty());
    }

    /** Throws the reason if something was not copied, so that it appears in the history. */
    static boolean copy(Cluster cluster, Path target) {
        return inRepository(cluster, repository -> {
            CopyBackups.Result result = new CopyBackups(
                            cluster,
                            repository,
                            CopyTarget.named(
                                    cluster,
                                    target.toString(),
                                    Optional.of(cluster.repository().passphrase())),
                            Locale.ENGLISH)
                    .run(CopyBackups.Request.ALL, CopyBackups.Listener.NONE);
            if (result.exitCode() != ExitCode.DONE) {
                throw (result.lost().isEmpty() ? result.skipped() : result.lost()).getFirst();
            }
            return true;
        });
    }

    /** {@code backup copy -r FORMER --to FIRST}. */
    static boolean fetch(Cluster cluster, Path former) {
        return copy(
                cluster.withRepository(() -> new RepositoryOverrides(
                        Optional.of(former.toString()), Optional.empty(), Optional.empty(), true, Duration.ZERO)),
                Path.of(cluster.repository().location().toString()));
    }

    static boolean verify(Cluster cluster, Id backup) {
        try (VerifyBackup verify = VerifyBackup.plan(cluster, backup.toString(), false)) {
            return verify.run(VerifyBackup.Request.ALL, VerifyBackup.Listener.NONE)
                    .isIntact();
        }
    }

    static boolean check(Cluster cluster) {
        try (Repository repository = cluster.repository().openUncached()) {
            return new CheckRepository(cluster, repository)
                    .run(PackSelection.all(), CheckProgress.NONE)
                    .isIntact();
        }
    }

    static boolean repair(Cluster cluster) {
        return inRepository(
                cluster,
                repository -> RepairRepository.run(cluster, repository, false).isWhole());
    }

    static boolean acceptLosses(Cluster cluster) {
        return inRepository(cluster, repository -> {
            var _ = new AcceptLosses(cluster, repository).run(AcceptLosses.Listener.UNATTENDED);
            return true;
        });
    }

    static Renewal protect(Cluster cluster) {
        try (Repository repository = cluster.repository().open()) {
            return new ProtectRepository(repository).run(false);
        }
    }

    static boolean migrate(Cluster cluster) {
        return inRepository(
                cluster,
                repository -> new MigrateRepository(cluster, repository)
                        .run(KeyMigration.Listener.NONE)
                        .isEmpty());
    }

    static boolean switchRecorderOff(Cluster cluster) {
        return inRepository(
                cluster,
                repository -> new SwitchRecorder(cluster, Machine.NAME, repository).off()
                        != SwitchRecorder.Result.WAS_NOT_ON);
    }

    private static boolean inRepository(Cluster cluster, Predicate<Repository> work) {
        try (Repository repository = cluster.repository().open()) {
            return work.test(repository);
        }
    }
}
