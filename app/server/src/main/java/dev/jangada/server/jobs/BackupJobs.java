package dev.jangada.server.jobs;

import dev.jangada.backup.create.CreateProgress;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.login.AuditLog;
import dev.jangada.volumes.backup.VolumeListener;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Creates backups in the background, one at a time, as {@code jangada backup create} does. */
public final class BackupJobs {

    /** The same request within this time is a double click. */
    private static final Duration REPEATED_WITHIN = Duration.ofSeconds(3);

    private final ClusterData data;
    private final AuditLog log;
    private final Jobs runner;
    private @Nullable BackupJob newest;

    /**
     * The backups that this server creates.
     *
     * @param log records who started each one
     */
    public BackupJobs(ClusterData data, Jobs runner, AuditLog log) {
        this.runner = runner;
        this.data = data;
        this.log = log;
    }

    /**
     * The state of a backup that was started here.
     *
     * @param user who started it
     * @param objects how many objects are stored so far
     * @param waiting what it is waiting for
     * @param problem why no backup was stored
     * @param volumes the volume backups that follow the backup, if the settings enable them
     */
    public record Activity(
            String user,
            Instant begun,
            long objects,
            Optional<Problem> waiting,
            Optional<CreatedBackup> result,
            Optional<Problem> problem,
            Optional<Volumes> volumes) {

        /** Whether it has not ended yet. */
        public boolean isRunning() {
            return problem.isEmpty()
                    && (result.isEmpty()
                            || volumes.filter(all -> all.result().isEmpty()).isPresent());
        }
    }

    /**
     * The state of the volume backups.
     *
     * @param finished how many of the planned volumes are stored or have failed
     * @param warnings about the run as a whole
     * @param isWhole whether every volume is stored, with its database protected
     */
    public record Volumes(
            int planned, int finished, List<LocalizedMessage> warnings, Optional<VolumeRun> result, boolean isWhole) {}

    private static final class VolumeJob implements VolumeListener {
        private final AtomicInteger finished = new AtomicInteger();
        private final List<LocalizedMessage> warnings = new CopyOnWriteArrayList<>();
        private volatile int planned;
        private volatile boolean isWhole;
        private volatile @Nullable VolumeRun result;

        @Override
        public void planned(int volumes) {
            planned = volumes;
        }

        @Override
        public void finished(VolumeName name) {
            finished.incrementAndGet();
        }

        @Override
        public void warn(LocalizedMessage warning) {
            warnings.add(warning);
        }

        Volumes state() {
            return new Volumes(planned, finished.get(), List.copyOf(warnings), Optional.ofNullable(result), isWhole);
        }
    }

    private static final class BackupJob extends Job implements CreateProgress {
        private volatile @Nullable VolumeJob volumes;
        private final String user;
        private final CreateBackup.Request request;
        private final AtomicLong objects = new AtomicLong();
        private volatile @Nullable Problem waiting;
        private volatile @Nullable CreatedBackup result;

        BackupJob(String user, CreateBackup.Request request, Instant begun) {
            super(begun);
            this.request = request;
            this.user = user;
        }

        @Override
        public void waits(Problem why) {
            waiting = why;
        }

        @Override
        public void object(long bytes) {
            objects.incrementAndGet();
            waiting = null;
        }

        Activity activity() {
            return new Activity(
                    user,
                    begun(),
                    objects.get(),
                    Optional.ofNullable(waiting),
                    Optional.ofNullable(result),
                    problem(),
                    Optional.ofNullable(volumes).map(VolumeJob::state));
        }
    }

    /**
     * Starts a backup.
     *
     * @param accepted the subjects of the holds that it ends
     * @throws Problem if another one is running, or the audit log cannot be written
     */
    public synchronized void start(String user, List<String> tags, List<String> accepted) {
        var request = new CreateBackup.Request(CreateBackup.Request.DEFAULT.inputs(), tags, false, false)
                .withAccepted(accepted);
        Instant now = data.clock().instant();
        if (newest != null && newest.activity().isRunning()) {
            if (newest.user.equals(user)
                    && newest.request.equals(request)
                    && newest.begun().plus(REPEATED_WITHIN).isAfter(now)) {
                return;
            }
            throw new Problem(ExitCode.REFUSED, JobsMessage.BACKING_UP_ALREADY, newest.user);
        }
        log.add(user, "backup-started", accepted.isEmpty() ? Map.of() : Map.of("accept", String.join(",", accepted)));
        var job = new BackupJob(user, request, now);
        newest = job;
        runner.start(job, "backup create", () -> run(job), () -> {});
    }

    /** The backup that was started last. */
    public synchronized Optional<Activity> newest() {
        return Optional.ofNullable(newest).map(BackupJob::activity);
    }

    private void run(BackupJob job) {
        // Not the repository that the pages keep open: its index may list data that was pruned since.
        try (CreateBackup backup = CreateBackup.plan(data.cluster().withName(Optional.of(data.name())), job.request)) {
            var volumes = new VolumeJob();
            CreateBackup.Result result = backup.run(new CreateBackup.Listener() {
                @Override
                public CreateProgress backupStarts() {
                    return job;
                }

                @Override
                public void backupStored(CreatedBackup created, boolean doVolumesFollow) {
                    data.changed();
                    job.volumes = doVolumesFollow ? volumes : null;
                    job.result = created;
                }

                @Override
                public VolumeListener volumesStart() {
                    return volumes;
                }
            });
            data.changed();
            result.unprotected().ifPresent(problem -> volumes.warn(problem.localized()));
            volumes.isWhole = result.unprotected().isEmpty()
                    && result.volumes().filter(VolumeRun::isComplete).isPresent();
            volumes.result = result.volumes().orElse(null);
        }
    }
}
