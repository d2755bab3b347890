package dev.jangada.operations.schedule;

import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.UnitOptions.Scope;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.fleet.FleetMessage;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.operations.notify.Notifier;
import dev.jangada.operations.repository.CopyTarget;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.settings.CopySettings;
import dev.jangada.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The whole run that a timer starts: the backup with its verification, forget and prune; then the volumes and the drill, if
 * they are due, and the copies. Each part reports its result when it ends. The monitor is pinged last, so that a success means all of it.
 *
 * @param locale the language of notifications and of the messages in status files
 * @param systemd the systemd instance that started the run; empty if a user waits for it
 */
public record ScheduledRun(Cluster cluster, Locale locale, Optional<Scope> systemd) {

    /** The parts of a run, in order. Each has its own lock, time limit and status file. */
    public enum Part {
        BACKUP,
        VOLUMES,
        DRILL,
        COPIES,
        /** The volumes that have a shorter interval than the calendar. They have runs of their own. */
        APPLICATIONS
    }

    /**
     * The work that follows the backup, and must not delay the next one.
     *
     * @param volumesOf the ID of the backup whose volumes are due
     */
    public record Rest(Optional<String> volumesOf, boolean hasDrill, boolean hasCopies) {
        boolean isEmpty() {
            return volumesOf.isEmpty() && !hasDrill && !hasCopies;
        }
    }

    /** Receives the progress of a run. */
    public interface Listener {
        /** Ignores it, and does all work in this process. */
        Listener NONE = new Listener() {};

        /** A retry, or another note that is not a warning. */
        default void onNote(LocalizedMessage note) {}

        /** A line that the user's check of a drill has printed. */
        default void onCheckOutput(String line) {}

        /**
         * A part has ended.
         *
         * @param nextDrill after the backup, when the next drill is due, if that is not now
         */
        default void onEnded(Part part, RunStatus status, Optional<Instant> nextDrill) {}

        /** The update of a copy has ended; without a status, it is left out because that of an earlier run is still in progress. */
        default void onCopy(String name, Optional<RunStatus> status) {}

        /** A part is left out, because that of an earlier run is still in progress. */
        default void onStillRunning(Part part) {}

        /** Neither a volume nor the backup of the cluster is due. */
        default void onNothingDue(Instant nextBackup) {}

        /** Offers the backup of the cluster to another process, which calls {@link #runNow}. Returns whether one has taken it. */
        default boolean detachBackup() {
            return false;
        }

        /** Offers the rest of the run to another process, which calls {@link #runRest}. Returns whether one has taken it. */
        default boolean detach(Rest rest) {
            return false;
        }
    }

    /**
     * The result of a run.
     *
     * @param parts those that ran in this process
     * @param copies the updates of the copies, by name
     * @param status the status of the cluster afterwards; empty if no part ran
     */
    public record Result(Map<Part, RunStatus> parts, Map<String, RunStatus> copies, Optional<ClusterStatus> status) {
        public Result {
            parts = Collections.unmodifiableMap(new TreeMap<>(parts));
            copies = Collections.unmodifiableMap(new LinkedHashMap<>(copies));
        }

        /** The exit code of {@code schedule run}. A hold or a loss counts even if no step that was due has come across it. */
        public ExitCode exitCode() {
            boolean needsAttention = status.flatMap(ClusterStatus::backups)
                    .filter(backups -> !backups.vanished().isEmpty()
                            || backups.holds().stream().anyMatch(Hold::needsAttention))
                    .isPresent();
            return ScheduledRun.exitCode(Stream.concat(
                            Stream.concat(parts.values().stream(), copies.values().stream())
                                    .map(RunStatus::exitCode),
                            Stream.of(needsAttention ? ExitCode.INCOMPLETE : ExitCode.DONE))
                    .toList());
        }
    }

    /** The exit code of a run from those of its parts. Later parts make it partial at most, because its backup is stored. */
    public static ExitCode exitCode(List<ExitCode> parts) {
        if (parts.stream().allMatch(code -> code == ExitCode.DONE)) {
            return ExitCode.DONE;
        }
        return parts.getFirst() == ExitCode.DONE ? ExitCode.INCOMPLETE : parts.getFirst();
    }

    /**
     * Runs everything that is due. A failed step is part of the result.
     *
     * @throws Problem if the cluster has no name, or another run holds the lock; or, after all work, if a status file could not be written
     */
    public Result run(Listener listener) {
        if (cluster.settings().timerInterval().isEmpty()) {
            return runBackup(listener);
        }
        Result frequent = runApplications(listener);
        var calendar = new CalendarRuns(cluster);
        Instant next = calendar.nextStart();
        if (next.isAfter(cluster.clock().instant())) {
            if (frequent.parts.isEmpty()) {
                listener.onNothingDue(next);
            }
            return frequent;
        }
        calendar.noteStart();
        if (listener.detachBackup()) {
            return frequent;
        }
        return withBackup(frequent, listener);
    }

    /** Runs what is due, and the run of the calendar even if it is not. Throws as {@link #run}. */
    public Result runNow(Listener listener) {
        // Under systemd this continues a run that has just done the frequent volumes.
        return systemd.isPresent() || cluster.settings().timerInterval().isEmpty()
                ? runBackup(listener)
                : withBackup(runApplications(listener), listener);
    }

    /** The arguments of {@code jangada} for a run that is sure to back up the cluster. */
    public static List<String> commandForNow(Settings settings) {
        return settings.timerInterval().isEmpty() ? List.of("schedule", "run") : List.of("schedule", "run", "--backup");
    }

    /** When the backup of the cluster is due, if the timer starts more often than that, and this machine has started one before. */
    public static Optional<Instant> nextBackup(Cluster cluster) {
        return cluster.settings().timerInterval().flatMap(_ -> new CalendarRuns(cluster).afterLocalRun());
    }

    private Result withBackup(Result frequent, Listener listener) {
        Result backup = runBackup(listener);
        var parts = new HashMap<>(frequent.parts);
        parts.putAll(backup.parts);
        return new Result(parts, backup.copies, backup.status);
    }

    private Result runApplications(Listener listener) {
        var steps = new ApplicationSteps(cluster);
        if (!steps.mayBeDue()) {
            return new Result(Map.of(), Map.of(), Optional.empty());
        }
        try (var report = new RunReport(cluster, locale)) {
            tell(listener, Part.APPLICATIONS, runner(report, listener).runIfFree(steps));
            return report.withoutPing();
        }
    }

    /** The run of the calendar, whether or not it is due. Throws as {@link #run}. */
    public Result runBackup(Listener listener) {
        if (cluster.settings().schedule().copyOnly()) {
            // The status document belongs to the machine that makes the backups.
            Optional<Problem> paused = new PauseSchedule(cluster).whyPaused(Optional.empty());
            if (paused.isEmpty()) {
                return runRest(new Rest(Optional.empty(), false, true), listener);
            }
            listener.onNote(paused.get().localized());
            try (var report = new RunReport(cluster, locale)) {
                runCopies(runner(report, listener), listener, /* isPaused= */ true);
                return report.finish();
            }
        }
        try (var report = new RunReport(cluster, locale)) {
            var backup = new BackupSteps(cluster, systemd, listener::onNote);
            RunStatus status = runner(report, listener).run(backup);
            if (backup.isPaused()) {
                listener.onEnded(Part.BACKUP, status, Optional.empty());
                if (!cluster.repository().copies().isEmpty()) {
                    runCopies(runner(report, listener), listener, /* isPaused= */ true);
                }
                return report.finish();
            }
            // After a failure, the cluster or the repository needs attention first.
            boolean mayDrill = (status.exitCode() == ExitCode.DONE || status.exitCode() == ExitCode.INCOMPLETE)
                    && cluster.settings().drill().interval().isPresent();
            Optional<Instant> nextDrill = mayDrill ? DrillSteps.notDueUntil(cluster) : Optional.empty();
            listener.onEnded(Part.BACKUP, status, nextDrill);
            var rest = new Rest(
                    backup.volumesOf(),
                    mayDrill && nextDrill.isEmpty(),
                    !cluster.repository().copies().isEmpty());
            if (!rest.hasDrill() && cluster.settings().drill().enabled()) {
                // A manual drill may have ended an alert.
                report.writeDrillMetrics();
            }
            if (!rest.isEmpty() && listener.detach(rest)) {
                return report.handOver();
            }
            return finish(rest, report, listener);
        }
    }

    /**
     * Ends the alarms about the runs of a cluster, after the user has removed its schedule. Failures are warnings.
     *
     * @param locale the language of notifications
     */
    public static void switchOff(Cluster cluster, Locale locale) {
        String name = cluster.backups().requireClusterName();
        Path state = cluster.stateFolder();
        var files = new ArrayList<>(List.of(
                RunStatusFile.in(state, name),
                RunStatusFile.ofVolumes(state, name),
                RunStatusFile.ofApplications(state, name),
                RunStatusFile.ofDrills(state, name)));
        cluster.settings().copies().forEach(copy -> files.add(RunStatusFile.ofCopy(state, name, copy.name())));
        for (RunStatusFile file : files) {
            try {
                Files.deleteIfExists(file.path());
            } catch (IOException e) {
                cluster.notices().warn(PartMessage.STATUS_FILE_STAYS, file.path(), FileFailure.reason(e));
            }
        }
        try (Notifier notifier = Notifier.start(cluster, name, locale, cluster.clock())) {
            notifier.scheduleRemoved();
        }
        if (cluster.repository().isConfigured()
                && !cluster.settings().schedule().copyOnly()) {
            try (Repository repository = cluster.repository().open()) {
                new StatusPublisher(cluster, name, repository, cluster.clock()).scheduleRemoved();
            } catch (Problem problem) {
                cluster.notices().warn(FleetMessage.STATUS_NOT_SAVED, problem);
            }
        }
    }

    /** Continues a run that another process has begun. */
    public Result runRest(Rest rest, Listener listener) {
        try (var report = new RunReport(cluster, locale)) {
            return finish(rest, report, listener);
        }
    }

    /** Runs the volumes, then the drill, which reads a sample of their data, and then the copies, which get the results of both. */
    private Result finish(Rest rest, RunReport report, Listener listener) {
        PartRunner runner = runner(report, listener);
        rest.volumesOf()
                .ifPresent(backup -> tell(listener, Part.VOLUMES, runner.runIfFree(new VolumeSteps(cluster, backup))));
        if (rest.hasDrill()) {
            tell(listener, Part.DRILL, runner.runIfFree(new DrillSteps(cluster, listener::onCheckOutput)));
        }
        if (rest.hasCopies()) {
            runCopies(runner, listener, /* isPaused= */ false);
        }
        return report.finish();
    }

    /** During a pause, only their locks are renewed. */
    private void runCopies(PartRunner runner, Listener listener, boolean isPaused) {
        // Fails if the settings have no copies of this repository.
        var _ = CopyTarget.all(cluster);
        try (var first = new SharedRepository(cluster)) {
            for (CopySettings copy : cluster.repository().copies()) {
                if (!isPaused || cluster.withRepository(copy).repository().locksFiles()) {
                    listener.onCopy(
                            copy.name(), runner.runIfFree(new CopySteps(cluster, copy, locale, first::get, isPaused)));
                }
            }
            runner.report().check(Part.COPIES, first::get);
        }
    }

    private static void tell(Listener listener, Part part, Optional<RunStatus> status) {
        status.ifPresentOrElse(
                ended -> listener.onEnded(part, ended, Optional.empty()), () -> listener.onStillRunning(part));
    }

    private PartRunner runner(RunReport report, Listener listener) {
        return new PartRunner(cluster, locale, systemd, report, listener::onNote);
    }
}
