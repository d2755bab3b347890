package dev.jangada.operations.schedule;

import dev.jangada.backup.schedule.FailureCommand;
import dev.jangada.backup.schedule.MetricsText;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.ScheduleOutput;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.backup.status.BackupStatus;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.DrillMetrics;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.backup.status.StatusMetrics;
import dev.jangada.backup.status.VolumeMetrics;
import dev.jangada.backup.status.VolumeStatus;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.Notices;
import dev.jangada.operations.access.UserPrompt;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.operations.notify.Notifier;
import dev.jangada.operations.schedule.ScheduledRun.Part;
import dev.jangada.operations.status.CollectStatus;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Severity;
import dev.jangada.repository.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tells everyone the result of a scheduled run. After each part it collects one status, from which notifications, metrics
 * and the status document are made. A failure to report is a warning, unless it concerns the status file.
 */
final class RunReport implements AutoCloseable {
    private static final Duration STATUS_TIMEOUT = Duration.ofMinutes(1);

    private final Cluster cluster;
    private final String name;
    private final Notifier notifier;
    private final Map<Part, RunStatus> parts = new EnumMap<>(Part.class);
    private final Map<String, RunStatus> copies = new LinkedHashMap<>();
    private Optional<ClusterStatus> status = Optional.empty();
    private Optional<Problem> notStored = Optional.empty();

    /** Starts by sending what earlier runs could not. */
    RunReport(Cluster cluster, Locale locale) {
        this.cluster = cluster;
        this.name = cluster.backups().requireClusterName();
        this.notifier = Notifier.start(cluster, name, locale, cluster.clock());
    }

    Notifier notifier() {
        return notifier;
    }

    /** Stores the result of a part, and calls the {@code onFailure} command if it has failed. */
    void ended(Part part, RunStatusFile file, RunStatus run) {
        parts.put(part, run);
        store(file, run);
        switch (part) {
            case BACKUP -> {
                // A paused run has not shown that an earlier failure is over.
                if (run.result(Step.CREATE)
                        .filter(step -> step.outcome() == StepResult.Outcome.SKIPPED)
                        .isEmpty()) {
                    notifier.runEnded(run);
                }
                writeMetrics(textfile -> MetricsText.write(run, textfile));
            }
            case VOLUMES -> notifier.volumeRunEnded(run);
            case DRILL, COPIES, APPLICATIONS -> {
                // Their records become findings.
            }
        }
        callOnFailure(file, run);
    }

    /** The same for one of the copies. */
    void copied(String copy, RunStatusFile file, RunStatus run) {
        copies.put(copy, run);
        store(file, run);
        callOnFailure(file, run);
    }

    /** @param isNews whether the run before had another result; {@code onFailure} is not called every few minutes */
    void applicationsEnded(RunStatusFile file, RunStatus run, boolean isNews) {
        parts.put(Part.APPLICATIONS, run);
        store(file, run);
        if (isNews) {
            callOnFailure(file, run);
        }
    }

    /** Reads the state only if there is a file for metrics. */
    void writeVolumeMetrics(Supplier<Optional<VolumeStatus>> state) {
        writeMetrics(textfile -> state.get().ifPresent(volumes -> VolumeMetrics.write(name, volumes, textfile)));
    }

    private void store(RunStatusFile file, RunStatus run) {
        try {
            file.write(run);
        } catch (Problem problem) {
            notStored = Optional.of(problem);
        }
    }

    private void callOnFailure(RunStatusFile file, RunStatus run) {
        List<String> command = cluster.settings().onFailure();
        if (!command.isEmpty()) {
            new FailureCommand(command, FailureCommand.DEFAULT_TIMEOUT)
                    .run(run, file.path())
                    .ifPresent(cluster.notices()::warn);
        }
    }

    /** Checks the cluster as {@code status} does, without repeating the warnings and questions of the run, and reports that. */
    void check(Part part, Supplier<Repository> repository) {
        var opened = new AtomicReference<Optional<Repository>>(Optional.empty());
        var collect = new CollectStatus(
                cluster.withDialog(Notices.SILENT, UserPrompt.NONE).withAbsoluteHints(),
                STATUS_TIMEOUT,
                cluster.clock());
        ClusterStatus seen = collect.afterRun(name, reader -> {
            Repository open = repository.get();
            opened.set(Optional.of(open));
            reader.accept(open);
        });
        status = Optional.of(seen);
        notifier.check(() -> seen);
        writeMetrics(textfile -> StatusMetrics.write(seen, textfile));
        switch (part) {
            case VOLUMES, APPLICATIONS -> writeVolumeMetrics(() -> readBackups().flatMap(BackupStatus::volumes));
            case DRILL -> writeDrillMetrics();
            case BACKUP -> readBackups().ifPresent(this::updateUnscheduledMetrics);
            default -> {}
        }
        Objects.requireNonNull(opened.get())
                .ifPresent(open -> publish(new StatusPublisher(cluster, name, open, cluster.clock()), part, seen));
    }

    /** No later part replaces the metrics of a protection that was switched off, so their alerts would never end. */
    private void updateUnscheduledMetrics(BackupStatus backups) {
        Optional<VolumeStatus> volumes = backups.volumes();
        if (volumes.flatMap(VolumeStatus::maxAge).isEmpty()) {
            writeMetrics(textfile -> volumes.filter(known -> known.isActive() || known.isDamaged())
                    .ifPresentOrElse(
                            known -> VolumeMetrics.write(name, known, textfile),
                            () -> empty(VolumeMetrics.file(textfile))));
        }
        if (backups.drills().maxAge().isEmpty()) {
            writeMetrics(textfile -> {
                if (Files.exists(DrillMetrics.file(textfile))) {
                    DrillMetrics.write(name, backups.drills(), textfile);
                }
            });
        }
    }

    private static void empty(Path metrics) {
        if (Files.exists(metrics)) {
            ScheduleOutput.writePublic(metrics, new byte[0]);
        }
    }

    /** Storage that hangs must not keep the run alive. */
    private void publish(StatusPublisher publisher, Part part, ClusterStatus seen) {
        Thread writer = Thread.ofVirtual().name("status-document").start(() -> {
            try {
                if (part == Part.BACKUP) {
                    publisher.runEnded(Objects.requireNonNull(parts.get(part)), seen);
                } else {
                    publisher.checked(seen);
                }
            } catch (CancellationException shownAsUnfinished) {
                return;
            }
        });
        try {
            var _ = writer.join(STATUS_TIMEOUT.multipliedBy(2));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            writer.interrupt();
        }
    }

    void writeDrillMetrics() {
        readBackups()
                .ifPresent(backups -> writeMetrics(textfile -> DrillMetrics.write(name, backups.drills(), textfile)));
    }

    /** If the repository cannot be read, the old metrics stay, and their age raises the alert. */
    private Optional<BackupStatus> readBackups() {
        return status.flatMap(ClusterStatus::backups)
                .filter(backups -> backups.unreadable().isEmpty());
    }

    private void writeMetrics(Consumer<Path> writer) {
        try {
            cluster.settings().metricsTextfile().ifPresent(writer);
        } catch (Problem problem) {
            cluster.notices().warn(problem);
        }
    }

    /** Ends a run of the frequent volumes. The monitor expects its pings from the runs of the calendar. */
    ScheduledRun.Result withoutPing() {
        return end(List.of(), false);
    }

    /** Ends a run that another process continues. Only that one can ping a success. */
    ScheduledRun.Result handOver() {
        return end(failures().toList(), false);
    }

    /**
     * Ends the run with its ping. A protection that has stopped fails it even if no step of this run has: the monitor may be the
     * only target, and a success would end its alarm.
     */
    ScheduledRun.Result finish() {
        List<String> problems = failures().toList();
        if (problems.isEmpty()) {
            problems = status.stream()
                    .flatMap(seen -> seen.findings().stream())
                    .filter(finding ->
                            finding.area() == StatusFinding.Area.BACKUPS && finding.severity() != Severity.NOTE)
                    .map(finding -> notifier.text(finding.sentence()))
                    .toList();
        }
        return end(problems, status.isPresent());
    }

    private Stream<String> failures() {
        return Stream.concat(
                Stream.concat(parts.values().stream(), copies.values().stream())
                        .flatMap(run -> notifier.explainFailure(run).stream()),
                notStored.map(notifier::text).stream());
    }

    private ScheduledRun.Result end(List<String> problems, boolean isAllDone) {
        notifier.close();
        if (isAllDone || !problems.isEmpty()) {
            notifier.pingRun(problems);
        }
        if (notStored.isPresent()) {
            throw notStored.get();
        }
        return new ScheduledRun.Result(parts, copies, status);
    }

    @Override
    public void close() {
        notifier.close();
    }
}
