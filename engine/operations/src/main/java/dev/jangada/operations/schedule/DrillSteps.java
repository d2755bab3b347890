package dev.jangada.operations.schedule;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.backup.schedule.StepRunner.Due;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.drill.DrillOptions;
import dev.jangada.operations.drill.DrillSchedule;
import dev.jangada.operations.drill.RunDrill;
import dev.jangada.operations.fleet.FleetMessage;
import dev.jangada.operations.source.SourceName.StoredBackup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.settings.DrillSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/** The drill of a scheduled run. It begins after the backup and the volumes have released their locks, so it cannot fail or delay them. */
final class DrillSteps implements PartSteps {

    /** For the work outside the sandbox, which has the time limit of the settings. */
    private static final Duration GRACE = Duration.ofMinutes(30);

    private final Cluster cluster;
    private final Consumer<String> output;
    private final SharedRepository repository;

    /** @param output receives what the user's check prints */
    DrillSteps(Cluster cluster, Consumer<String> output) {
        this.cluster = cluster;
        this.output = output;
        this.repository = new SharedRepository(cluster);
    }

    /**
     * Until when no drill follows a run. If the repository cannot be read, a drill is due, and reports that.
     *
     * @return empty if a drill is due, or if the settings schedule none
     */
    static Optional<Instant> notDueUntil(Cluster cluster) {
        DrillSettings settings = cluster.settings().drill();
        Instant now = cluster.clock().instant();
        return settings.interval()
                .map(every -> dueAt(cluster, every, settings, now))
                .filter(now::isBefore);
    }

    private static Instant dueAt(Cluster cluster, Duration every, DrillSettings settings, Instant now) {
        try (Repository repository = cluster.repository().open()) {
            return new DrillSchedule(repository, cluster.backups().requireClusterName())
                    .dueAt(every, !settings.check().isEmpty(), settings.workloads(), now);
        } catch (Problem unreadable) {
            return now;
        }
    }

    @Override
    public RunStatusFile statusFile() {
        return RunStatusFile.ofDrills(cluster.stateFolder(), name());
    }

    @Override
    public Duration timeLimit() {
        DrillSettings settings = cluster.settings().drill();
        return settings.timeout().multipliedBy(settings.workloads() ? 2 : 1).plus(GRACE);
    }

    @Override
    public boolean mayWaitLong() {
        return false;
    }

    @Override
    public SharedRepository repository() {
        return repository;
    }

    @Override
    public List<Work> works(StepRetries retries) {
        return List.of(new Work(Step.DRILL, Due.ALWAYS, () -> drill(retries)));
    }

    /** It becomes a drill that could not run, which is notified before the next one can resolve it. */
    @Override
    public void reportKilled(RunReport report, Instant begun) {
        var killed = LocalizedMessage.of(FleetMessage.RUN_UNFINISHED, begun);
        cluster.notices().warn(new Problem(null, ExitCode.DONE, killed));
        try {
            RunDrill.storeNotRun(
                    cluster,
                    repository.get(),
                    Collections.min(List.of(begun, cluster.clock().instant())),
                    killed);
            report.check(ScheduledRun.Part.DRILL, repository::get);
        } catch (Problem problem) {
            cluster.notices().warn(problem);
        }
    }

    @Override
    public void reportEnded(RunReport report, RunStatus status) {
        report.ended(ScheduledRun.Part.DRILL, statusFile(), status);
        report.check(ScheduledRun.Part.DRILL, repository::get);
    }

    /** A finding fails the step. A drill that could not run leaves it incomplete. Only its preparation is retried. */
    private Done drill(StepRetries retries) {
        DrillRecord report;
        try (RunDrill drill = RunDrill.plan(
                cluster.withAbsoluteHints(),
                DrillOptions.of(choose(), cluster.settings().drill()),
                cluster.clock())) {
            retries.noMore();
            report = drill.run(new RunDrill.Listener() {
                        @Override
                        public void onCheckOutput(String line) {
                            output.accept(line);
                        }
                    })
                    .report();
        } catch (Problem problem) {
            // Without a backup there is no audit record, but the status reports the damage.
            if (problem.exitCode() == ExitCode.CORRUPT || retries.repeats(problem)) {
                throw problem;
            }
            return notRun(problem);
        }
        return switch (report.verdict()) {
            case PASSED -> Done.complete(report.numbers());
            case NOT_RUN -> notRun(report.reason().orElseThrow().localized());
            case FAILED ->
                throw new Problem(
                        ExitCode.CORRUPT,
                        PartMessage.DRILL_FAILED,
                        report.source(),
                        report.reason().orElseThrow().localized());
        };
    }

    private static Done notRun(Object why) {
        return new Done(
                Map.of(), Optional.of(new Problem(ExitCode.INCOMPLETE, PartMessage.DRILL_NOT_RUN, why)), List.of());
    }

    private StoredBackup choose() {
        // The drill opens the repository itself, and needs the memory.
        try (Repository open = cluster.repository().open()) {
            return new DrillSchedule(open, name()).choose(new Random());
        }
    }

    private String name() {
        return cluster.backups().requireClusterName();
    }
}
