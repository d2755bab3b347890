package dev.jangada.server.jobs;

import dev.jangada.operations.Cluster;
import dev.jangada.operations.drill.DrillOptions;
import dev.jangada.operations.drill.RunDrill;
import dev.jangada.operations.source.SourceName.StoredBackup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.login.AuditLog;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs drills in the background, one at a time, as {@code jangada backup drill} does. Their reports are stored in the repository. */
public final class DrillJobs {
    private final ClusterData data;
    private final Jobs runner;
    private final AuditLog log;
    private @Nullable DrillJob newest;

    /** @param log records who started each one */
    public DrillJobs(ClusterData data, Jobs runner, AuditLog log) {
        this.data = data;
        this.runner = runner;
        this.log = log;
    }

    /**
     * The state of a drill that was started here.
     *
     * @param problem why it has no report
     */
    public record Activity(String user, Instant begun, boolean isOver, Optional<Problem> problem) {}

    private static final class DrillJob extends Job {
        private final String user;

        DrillJob(String user, Instant begun) {
            super(begun);
            this.user = user;
        }
    }

    /**
     * Starts a drill of the newest backup, unless one is running.
     *
     * @throws Problem if the audit log cannot be written
     */
    public synchronized void start(String user) {
        if (newest == null || newest.isOver()) {
            log.add(user, "drill-started", Map.of());
            newest = new DrillJob(user, data.clock().instant());
            runner.start(newest, "backup drill", this::run, data::changed);
        }
    }

    private void run() {
        Cluster cluster = data.served().unattended().withName(Optional.of(data.name()));
        try (RunDrill drill = RunDrill.plan(
                cluster, DrillOptions.of(StoredBackup.LATEST, cluster.settings().drill()), data.clock())) {
            drill.requirePlace();
            RunDrill.Result result = drill.run(new RunDrill.Listener() {});
            if (result.evidence().isEmpty()) {
                throw new Problem(ExitCode.FAILED, JobsMessage.DRILL_NOT_RECORDED, data.commandLine("backup", "drill"));
            }
        }
    }

    /** The drill that was started last. */
    public synchronized Optional<Activity> newest() {
        return Optional.ofNullable(newest).map(job -> new Activity(job.user, job.begun(), job.isOver(), job.problem()));
    }
}
