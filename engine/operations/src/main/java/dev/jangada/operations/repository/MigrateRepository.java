package dev.jangada.operations.repository;

import dev.jangada.operations.Cluster;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.KeyMigration;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.repository.messages.RepositoryMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Gives the volume data a key of its own, which Jobs need. An interrupted migration continues when it is run again. The caller closes the repository. */
public final class MigrateRepository {

    private final Cluster cluster;
    private final Repository repository;
    private final KeyMigration migration;
    private final KeyMigration.Plan plan;

    /**
     * Plans the migration, and changes nothing.
     *
     * @throws Problem if it cannot succeed with these credentials or this space, or its files could not be locked
     */
    public MigrateRepository(Cluster cluster, Repository repository) {
        this.cluster = cluster;
        this.repository = repository;
        this.migration = repository.nestedRepository().keyMigration();
        this.plan = migration.plan();
        if (needsLocks()) {
            var _ = repository.objectLocks().require();
        }
    }

    public KeyMigration.Plan plan() {
        return plan;
    }

    private boolean needsLocks() {
        return plan.oldBytes() > 0 && repository.objectLocks().period().isPresent();
    }

    /**
     * Runs the migration.
     *
     * @return warnings; those with {@link ExitCode#DONE} leave no work
     * @throws Problem if it has not ended; all volume backups can still be restored
     */
    public List<Problem> run(KeyMigration.Listener listener) {
        var check = new CheckRepository(cluster, repository);
        try {
            migration.move(listener);
        } catch (Problem problem) {
            if (problem.exitCode() == ExitCode.CORRUPT) {
                check.reassess(Set.of(DamageLog.Scope.NESTED)).forEach(cluster.notices()::warn);
            }
            throw check.explained(problem);
        }
        // The damage log names the packs and snapshots of the old directory.
        var warnings = new ArrayList<>(check.reassess());
        if (needsLocks()) {
            // No old file goes before the new ones are known to be locked.
            var _ = new ProtectRepository(repository).run(true);
        }
        migration.deleteOld();
        repository.nestedRepository().problems().stream()
                .map(problem -> problem.message() == RepositoryMessage.NESTED_LEFT_BEHIND
                        ? problem.with(ExitCode.INCOMPLETE)
                        : problem)
                .forEach(warnings::add);
        return warnings;
    }
}
