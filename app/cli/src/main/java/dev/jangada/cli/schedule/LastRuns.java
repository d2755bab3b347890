package dev.jangada.cli.schedule;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.schedule.RunLock;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.schedule.ScheduledRun;
import dev.jangada.problem.ExitCode;
import dev.jangada.settings.CopySettings;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The last scheduled runs of a cluster on this machine. Those of volumes and drills are empty unless they are switched on.
 *
 * @param nextBackup when the backup of the cluster is due, if not every start of the timer makes one
 */
record LastRuns(
        Optional<RunStatus> run,
        Optional<RunStatus> volumes,
        Optional<RunStatus> applications,
        Optional<RunStatus> drill,
        Map<String, RunStatus> copies,
        Optional<Instant> nextBackup,
        List<InProgress> inProgress) {

    static LastRuns of(Cluster cluster, ClusterSchedule schedule) {
        var copies = new LinkedHashMap<String, RunStatus>();
        for (CopySettings copy : cluster.settings().copies()) {
            RunStatusFile.ofCopy(cluster.stateFolder(), schedule.cluster(), copy.name())
                    .read()
                    .ifPresent(status -> copies.put(copy.name(), status));
        }
        return new LastRuns(
                schedule.statusFile().read(),
                cluster.settings().volumes().enabled()
                        ? RunStatusFile.ofVolumes(cluster.stateFolder(), schedule.cluster())
                                .read()
                        : Optional.empty(),
                cluster.settings()
                        .timerInterval()
                        .flatMap(_ -> RunStatusFile.ofApplications(cluster.stateFolder(), schedule.cluster())
                                .read()),
                cluster.settings().drill().enabled()
                        ? RunStatusFile.ofDrills(cluster.stateFolder(), schedule.cluster())
                                .read()
                        : Optional.empty(),
                copies,
                ScheduledRun.nextBackup(cluster),
                inProgress(cluster.stateFolder(), schedule.cluster()));
    }

    /**
     * A part of a run that has not ended yet.
     *
     * @param code its name in JSON
     */
    record InProgress(String code, ScheduleCommandMessage text, Instant since) {}

    private static List<InProgress> inProgress(Path state, String cluster) {
        return Stream.of(
                        inProgress("backup", ScheduleCommandMessage.BACKUP_SINCE, RunStatusFile.in(state, cluster)),
                        inProgress(
                                "applications",
                                ScheduleCommandMessage.APPLICATIONS_SINCE,
                                RunStatusFile.ofApplications(state, cluster)),
                        inProgress(
                                "volumes",
                                ScheduleCommandMessage.VOLUMES_SINCE,
                                RunStatusFile.ofVolumes(state, cluster)),
                        inProgress("drill", ScheduleCommandMessage.DRILL_SINCE, RunStatusFile.ofDrills(state, cluster)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<InProgress> inProgress(String code, ScheduleCommandMessage text, RunStatusFile file) {
        return RunLock.heldSince(file.lock()).map(since -> new InProgress(code, text, since));
    }

    ExitCode exitCode() {
        // The drill of an earlier run may have been repeated by hand since.
        Optional<RunStatus> drillOfRun = drill.filter(
                status -> run.stream().noneMatch(last -> last.begun().isAfter(status.begun())));
        return ScheduledRun.exitCode(Stream.concat(
                        Stream.of(exitCode(run), exitCode(volumes), exitCode(applications), exitCode(drillOfRun)),
                        copies.values().stream().map(RunStatus::exitCode))
                .toList());
    }

    private static ExitCode exitCode(Optional<RunStatus> status) {
        return status.map(RunStatus::exitCode).orElse(ExitCode.DONE);
    }

    void addTo(ObjectNode json) {
        nextBackup.ifPresent(time -> json.put("nextBackupAt", time.toString()));
        inProgress.forEach(part -> json.withObjectProperty("inProgressSince")
                .put(part.code(), part.since().toString()));
        run.ifPresent(status -> json.set("lastRun", RunStatusFile.json(status)));
        volumes.ifPresent(status -> json.set("lastVolumeRun", RunStatusFile.json(status)));
        applications.ifPresent(status -> json.set("lastApplicationRun", RunStatusFile.json(status)));
        drill.ifPresent(status -> json.set("lastDrillRun", RunStatusFile.json(status)));
        copies.forEach((name, status) -> json.withObjectProperty("lastCopyRuns").set(name, RunStatusFile.json(status)));
    }
}
