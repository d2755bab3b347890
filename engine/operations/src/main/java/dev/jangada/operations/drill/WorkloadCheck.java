package dev.jangada.operations.drill;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.backup.format.Backup;
import dev.jangada.concurrent.Interruption;
import dev.jangada.drill.report.Check;
import dev.jangada.drill.report.CheckResult;
import dev.jangada.drill.report.DrillReport;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.drill.StoredWorkload;
import dev.jangada.volumes.drill.WorkloadDrill;
import dev.jangada.volumes.restore.DatabaseMoments;
import dev.jangada.volumes.store.VolumeBackup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of a drill that starts the data of workloads in the running cluster. */
final class WorkloadCheck {

    /** Enough to show that the stored log of a database continues its backup, and little enough for each night. */
    private static final Duration REPLAYED_LOG = Duration.ofHours(1);

    private final Cluster cluster;
    private final DrillOptions options;
    private final RunDrill.Listener listener;
    private final List<CheckResult> results = new ArrayList<>();
    private final List<DrilledWorkload> drilled = new ArrayList<>();

    WorkloadCheck(Cluster cluster, DrillOptions options, RunDrill.Listener listener) {
        this.cluster = cluster;
        this.options = options;
        this.listener = listener;
    }

    /** The result for each workload that was taken. */
    List<DrilledWorkload> drilled() {
        return List.copyOf(drilled);
    }

    /**
     * Checks the names that the user has given, before anything is started.
     *
     * @throws Problem if one is unknown
     */
    void requireKnown(String source, Repository repository, Backup backup) {
        if (!options.workloads().names().isEmpty() && !options.workloads().equals(WorkloadChoice.ALL)) {
            try (ObjectSource objects = cluster.sources().open(SourceName.parse(source))) {
                Set<String> names =
                        stored(objects, SourceVolumes.of(objects).orElseThrow()).keySet();
                options.workloads()
                        .requireKnown(List.copyOf(names), new DrillSchedule(repository, backup.cluster()).workloads());
            }
        }
    }

    /** The workloads of a backup, by name. */
    static Map<String, StoredWorkload> stored(ObjectSource objects, SourceVolumes volumes) {
        List<VolumeBackup> data = Stream.concat(
                        volumes.all().values().stream().filter(VolumeBackup::hasFiles), volumes.dumps().stream())
                .distinct()
                .toList();
        return StoredWorkload.find(objects, data).stream()
                .collect(Collectors.toMap(StoredWorkload::name, workload -> workload, (one, _) -> one, TreeMap::new));
    }

    /** Drills the chosen workloads, and adds the statements to a report. */
    DrillReport run(DrillReport report, Repository repository, Backup backup) {
        if (options.workloads().names().isEmpty()) {
            boolean hasData = report.results(DrillRecord.State.PASSED).stream()
                    .anyMatch(result -> result.check() == Check.VOLUMES);
            return hasData
                    ? report.with(CheckResult.notChecked(Check.WORKLOADS, DrillOperationMessage.WORKLOADS_OFF))
                    : report;
        }
        Optional<Problem> obstacle = Optional.empty();
        try (ObjectSource objects = cluster.sources().open(SourceName.parse(report.source()))) {
            drill(objects, repository, backup);
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            obstacle = Optional.of(
                    new Problem(problem, ExitCode.FAILED, DrillOperationMessage.WORKLOADS_NOT_RUN, problem));
        }
        DrillReport all = report;
        for (CheckResult result : results) {
            all = all.with(result);
        }
        return obstacle.map(all::stoppedBy).orElse(all);
    }

    private void drill(ObjectSource objects, Repository repository, Backup backup) {
        SourceVolumes own = SourceVolumes.of(objects).orElseThrow();
        SourceVolumes volumes = own.databases().isPresent()
                ? own
                : own.withLog(new DatabaseMoments.Target(backup.time().plus(REPLAYED_LOG), false));
        Map<String, StoredWorkload> stored = stored(objects, volumes);
        List<WorkloadRecord> history = new DrillSchedule(repository, backup.cluster()).workloads();
        List<StoredWorkload> chosen = options.workloads().inTurn(List.copyOf(stored.keySet()), history).stream()
                .map(stored::get)
                .toList();
        boolean hasAllObjects = backup.complete() && backup.holds() == Backup.Holds.ALL;
        // A workload that is gone no longer fails. A partial backup, or lost volume data, must not make it look so.
        boolean showsWhatIsGone =
                (hasAllObjects || (backup.complete() && options.source().equals(SourceName.StoredBackup.LATEST)))
                        && volumes.missing().isEmpty()
                        && volumes.catalog().damaged().isEmpty();
        history.stream()
                .map(WorkloadRecord::name)
                .filter(name -> showsWhatIsGone && !stored.containsKey(name))
                .forEach(name -> drilled.add(DrilledWorkload.gone(name)));
        if (chosen.isEmpty()) {
            results.add(CheckResult.notChecked(Check.WORKLOADS, DrillOperationMessage.NO_WORKLOADS));
            return;
        }
        listener.onExtraStep(LocalizedMessage.of(DrillOperationMessage.PREPARING_WORKLOADS));
        try (var target = new DrillTarget(cluster, volumes)) {
            WorkloadDrill drill = target.prepare(objects, backup.cluster(), hasAllObjects, listener::onCheckOutput);
            drillInRotation(drill, chosen, history);
            if (!drill.imagesWithoutPull().isEmpty()) {
                results.add(CheckResult.notChecked(
                        Check.WORKLOADS,
                        DrillOperationMessage.IMAGES_ONLY_ON_NODE,
                        String.join(", ", drill.imagesWithoutPull())));
            }
        }
        requireResults(chosen);
    }

    /** A script that names a workload must not take a drill without it for a success. */
    private void requireResults(List<StoredWorkload> chosen) {
        chosen.stream()
                .map(StoredWorkload::name)
                .filter(options.workloads()::insistsOn)
                .filter(name -> drilled.stream().noneMatch(each -> each.name().equals(name) && hasResult(each)))
                .findFirst()
                .ifPresent(name -> {
                    throw new Problem(ExitCode.FAILED, DrillOperationMessage.NAMED_WORKLOAD_NOT_CHECKED, name);
                });
    }

    private static boolean hasResult(DrilledWorkload workload) {
        return workload.state() == DrilledWorkload.State.RESTORED
                ? !workload.hasMissed()
                : workload.state() != DrilledWorkload.State.NOT_CHECKED;
    }

    private void drillInRotation(WorkloadDrill drill, List<StoredWorkload> chosen, List<WorkloadRecord> history) {
        Map<String, WorkloadRecord> earlier =
                history.stream().collect(Collectors.toMap(WorkloadRecord::name, record -> record));
        long begun = System.nanoTime();
        int done = 0;
        for (StoredWorkload workload : chosen) {
            Duration left = options.timeout().minusNanos(System.nanoTime() - begun);
            if (done > 0 && !left.isPositive()) {
                break;
            }
            listener.onExtraStep(LocalizedMessage.of(DrillOperationMessage.STARTING_WORKLOAD, workload.name()));
            WorkloadDrill.Result result = drill.run(workload, Optional.ofNullable(earlier.get(workload.name())), left);
            // It had only the rest of the time, so it keeps its turn and comes first in the next drill.
            if (result.isOutOfTime() && done > 0 && result.workload().state() == DrilledWorkload.State.NOT_CHECKED) {
                break;
            }
            drilled.add(result.workload());
            result.checks()
                    .forEach(check -> results.add(new CheckResult(
                            Check.WORKLOADS,
                            DrillRecord.State.valueOf(check.state().name()),
                            check.text().localized())));
            done++;
        }
        int waiting = chosen.size() - done;
        if (waiting > 0) {
            results.add(CheckResult.notChecked(
                    Check.WORKLOADS,
                    DrillOperationMessage.WORKLOADS_WAIT,
                    waiting,
                    chosen.get(done).name()));
        }
    }
}
