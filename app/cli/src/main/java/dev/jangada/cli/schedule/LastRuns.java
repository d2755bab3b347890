package dev.jangada.cli.schedule;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.schedule.Nightly;
import dev.jangada.problem.ExitCode;
import java.util.List;
import java.util.Optional;

/** The last scheduled runs of a cluster on this machine. Those of volumes and drills are empty unless they are switched on. */
record LastRuns(Optional<RunStatus> run, Optional<RunStatus> volumes, Optional<RunStatus> drill) {

    static LastRuns of(Cluster cluster, ClusterSchedule schedule) {
        return new LastRuns(
                schedule.statusFile().read(),
                cluster.settings().volumes().enabled()
                        ? RunStatusFile.ofVolumes(cluster.stateFolder(), schedule.cluster())
                                .read()
                        : Optional.empty(),
                cluster.settings().drill().enabled()
                        ? RunStatusFile.ofDrills(cluster.stateFolder(), schedule.cluster())
                                .read()
                        : Optional.empty());
    }

    ExitCode exitCode() {
        // The drill of an earlier run may have been repeated by hand since.
        Optional<RunStatus> drillOfRun = drill.filter(
                status -> run.stream().noneMatch(last -> last.begun().isAfter(status.begun())));
        return Nightly.exitCode(List.of(exitCode(run), exitCode(volumes), exitCode(drillOfRun)));
    }

    private static ExitCode exitCode(Optional<RunStatus> status) {
        return status.map(RunStatus::exitCode).orElse(ExitCode.DONE);
    }

    void addTo(ObjectNode json) {
        run.ifPresent(status -> json.set("lastRun", RunStatusFile.json(status)));
        volumes.ifPresent(status -> json.set("lastVolumeRun", RunStatusFile.json(status)));
        drill.ifPresent(status -> json.set("lastDrillRun", RunStatusFile.json(status)));
    }
}
