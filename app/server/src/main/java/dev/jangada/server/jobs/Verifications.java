package dev.jangada.server.jobs;

import dev.jangada.backup.format.Backup;
import dev.jangada.operations.backup.VerifyBackup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.login.AuditLog;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Verifies backups in the background, one at a time: all of their data is read from the repository and compared. The result is kept there as
 * evidence, as that of {@code jangada backup verify}.
 */
public final class Verifications {

    private static final System.Logger LOGGER = System.getLogger(Verifications.class.getName());

    private final ClusterData data;
    private final AuditLog log;
    private final Jobs runner;
    private @Nullable VerifyJob newest;

    /**
     * The verifications of a server.
     *
     * @param log records who wanted which
     */
    public Verifications(ClusterData data, Jobs runner, AuditLog log) {
        this.runner = runner;
        this.data = data;
        this.log = log;
    }

    /**
     * How far a verification has come.
     *
     * @param begun when it began
     * @param read how many bytes were read
     * @param isOver whether it has ended
     * @param problem why it could not be done; damage that it has found is no problem, but its result
     */
    public record Activity(Instant begun, long read, boolean isOver, Optional<Problem> problem) {}

    private static final class VerifyJob extends Job {

        private final Id backup;
        private final AtomicLong read = new AtomicLong();

        VerifyJob(Id backup, Instant begun) {
            super(begun);
            this.backup = backup;
        }
    }

    /**
     * Begins to verify a backup; does nothing if that is being done already.
     *
     * @param user who wants it
     * @throws Problem if another one is being verified, or this cannot be recorded
     */
    public synchronized void start(Backup backup, String user) {
        VerifyJob current = newest;
        if (current != null && !current.isOver()) {
            if (current.backup.equals(backup.id())) {
                return;
            }
            throw new Problem(ExitCode.REFUSED, JobsMessage.VERIFYING_ANOTHER);
        }
        log.add(user, "backup-verified", Map.of("backup", backup.id().toString()));
        var job = new VerifyJob(backup.id(), data.clock().instant());
        newest = job;
        runner.start(job, backup.id().brief(), () -> run(backup, job), data::changed);
    }

    private void run(Backup backup, VerifyJob job) {
        try (VerifyBackup verify = VerifyBackup.plan(data.cluster(), _ -> backup)) {
            VerifyBackup.Result result = verify.run(VerifyBackup.Request.WITHOUT_VOLUMES, new VerifyBackup.Listener() {
                @Override
                public void read(long bytes) {
                    job.read.addAndGet(bytes);
                }
            });
            result.warning().ifPresent(warning -> {
                LOGGER.log(System.Logger.Level.WARNING, warning.getMessage());
                // The pages read the verdict from the repository, so an unrecorded one is shown as the job's error.
                if (result.isRecordLost()) {
                    throw result.verification().findings().stream().findFirst().orElse(warning);
                }
            });
        }
    }

    /** The verification of a backup that was wanted last, if it was this one's. */
    public synchronized Optional<Activity> of(Backup backup) {
        return Optional.ofNullable(newest)
                .filter(job -> job.backup.equals(backup.id()))
                .map(job -> new Activity(job.begun(), job.read.get(), job.isOver(), job.problem()));
    }
}
