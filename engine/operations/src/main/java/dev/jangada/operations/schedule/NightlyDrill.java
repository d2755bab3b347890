package dev.jangada.operations.schedule;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.ScheduledRun;
import dev.jangada.backup.schedule.ScheduledRun.Done;
import dev.jangada.backup.schedule.ScheduledRun.Due;
import dev.jangada.backup.schedule.ScheduledRun.Work;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.UnitFiles;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.drill.DrillOptions;
import dev.jangada.operations.drill.DrillSchedule;
import dev.jangada.operations.drill.RunDrill;
import dev.jangada.operations.source.SourceName.StoredBackup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.settings.DrillSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/**
 * The drill of a scheduled run. It begins after the {@link NightlyRun} and the {@link NightlyVolumes} have reported and released their
 * locks, and has its own lock and status file, so it cannot fail or delay a backup.
 */
record NightlyDrill(Cluster cluster, NightlyRun.Request request) {

    /** For the work outside the sandbox, which has the time limit of the settings. */
    private static final Duration GRACE = Duration.ofMinutes(30);

    /**
     * Until when no drill follows a run. If the repository cannot be read, a drill is due, and reports that.
     *
     * @return empty if a drill is due, or if the settings schedule none
     */
    Optional<Instant> notDueUntil() {
        DrillSettings settings = cluster.settings().drill();
        Instant now = request.clock().instant();
        return settings.interval()
                .map(every -> dueAt(every, !settings.check().isEmpty(), now))
                .filter(now::isBefore);
    }

    private Instant dueAt(Duration every, boolean hasUserCheck, Instant now) {
        try (Repository repository = cluster.repository().open()) {
            return new DrillSchedule(repository, name()).dueAt(every, hasUserCheck, now);
        } catch (Problem unreadable) {
            return now;
        }
    }

    /**
     * Runs a drill, and reports the result.
     *
     * @param output receives what the user's check prints
     * @return empty if the drill of an earlier run is still in progress
     */
    Optional<RunStatus> run(RunReport report, Consumer<String> output) {
        return NightlyRun.lockIfFree(cluster, UnitFiles.name(name()) + "@drill").map(lock -> {
            try (lock) {
                RunStatus status = new ScheduledRun(
                                name(),
                                cluster.tool(),
                                Optional.empty(),
                                request.locale(),
                                request.clock(),
                                cluster.settings().drill().timeout().plus(GRACE))
                        .run(List.of(new Work(Step.DRILL, Due.ALWAYS, () -> drill(output))), Optional::empty);
                report.ended(Nightly.Part.DRILL, RunStatusFile.ofDrills(cluster.stateFolder(), name()), status);
                check(report);
                return status;
            }
        });
    }

    private void check(RunReport report) {
        Repository repository;
        try {
            repository = cluster.repository().open();
        } catch (Problem unreadable) {
            report.check(Nightly.Part.DRILL, () -> {
                throw unreadable;
            });
            return;
        }
        try (repository) {
            report.check(Nightly.Part.DRILL, () -> repository);
        }
    }

    /** A finding fails the step. A drill that could not run leaves it incomplete. */
    private Done drill(Consumer<String> output) {
        DrillRecord report;
        try (RunDrill drill = RunDrill.plan(
                cluster.withAbsoluteHints(),
                DrillOptions.of(choose(), cluster.settings().drill()),
                request.clock())) {
            report = drill.run(new RunDrill.Listener() {
                        @Override
                        public void onCheckOutput(String line) {
                            output.accept(line);
                        }
                    })
                    .report();
        } catch (Problem problem) {
            if (problem.exitCode() == ExitCode.CORRUPT) {
                // Without a backup there is no audit record, but the status reports the damage.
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
                        NightlyMessage.DRILL_FAILED,
                        report.source(),
                        report.reason().orElseThrow().localized());
        };
    }

    private static Done notRun(Object why) {
        return new Done(
                Map.of(), Optional.of(new Problem(ExitCode.INCOMPLETE, NightlyMessage.DRILL_NOT_RUN, why)), List.of());
    }

    private StoredBackup choose() {
        try (Repository repository = cluster.repository().open()) {
            return new DrillSchedule(repository, name()).choose(new Random());
        }
    }

    private String name() {
        return cluster.backups().requireClusterName();
    }
}
