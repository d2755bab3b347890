package dev.jangada.operations.repository;

import dev.jangada.backup.protection.LockRecord;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.LockPeriod;
import dev.jangada.repository.versions.Renewal;
import dev.jangada.repository.versions.VersionedBucket;
import java.time.Instant;
import java.util.Optional;

/**
 * Sets and renews the object locks of a repository that has {@code protectFor}, and records what the server reports. It locks every file,
 * which includes all that the catalog's backups, moments and volume backups need. The caller closes the repository.
 */
public final class ProtectRepository {

    private final Repository repository;
    private final LockPeriod period;

    /**
     * Makes no request.
     *
     * @throws Problem if the repository has no {@code protectFor}
     */
    public ProtectRepository(Repository repository) {
        this.repository = repository;
        this.period = repository
                .objectLocks()
                .period()
                .orElseThrow(() -> new Problem(ExitCode.USAGE, UpkeepMessage.PROTECT_NOT_SET, repository.location()));
    }

    /**
     * Returns until when a run would lock the files, by the server's clock.
     *
     * @throws Problem if they cannot be locked there
     */
    public Instant plan() {
        return repository.objectLocks().require().now().plus(period.length());
    }

    /** The consequence, unless the repository has been protected before. */
    public Optional<Problem> firstConsequence() {
        return LockRecord.read(repository).renewal().isPresent()
                ? Optional.empty()
                : Optional.of(VersionedBucket.consequence(repository.location(), period.protectFor()));
    }

    /**
     * Locks the files.
     *
     * @param checksAll whether the server is asked about every file, even if the last renewal is still good
     * @throws Problem if a file cannot be locked; that is recorded too
     */
    public Renewal run(boolean checksAll) {
        Optional<Renewal> last = LockRecord.read(repository).renewal();
        Renewal renewal;
        try {
            renewal = repository.objectLocks().renew(last.filter(_ -> !checksAll));
        } catch (Problem problem) {
            try {
                new LockRecord(last, Optional.of(problem.code())).save(repository);
            } catch (Problem too) {
                problem.addSuppressed(too);
            }
            throw problem;
        }
        new LockRecord(Optional.of(renewal), Optional.empty()).save(repository);
        return renewal;
    }

    /** The problem of a renewal that has found needed files deleted or overwritten. */
    public Optional<Problem> loss(Renewal renewal) {
        return renewal.hidden() == 0
                ? Optional.empty()
                : Optional.of(repository.oldVersions().rescueNeeded(ExitCode.INCOMPLETE));
    }
}
