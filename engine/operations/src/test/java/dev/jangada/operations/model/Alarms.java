package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.OverallStatus;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.fleet.Health;
import dev.jangada.operations.fleet.MemberStatus;
import dev.jangada.operations.schedule.ScheduledRun;
import dev.jangada.operations.status.CollectStatus;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Remark;
import dev.jangada.problem.Severity;
import dev.jangada.repository.Repository;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The fourth guarantee: the user hears of each fault and of nothing else, and status, fleet, metrics and notifications agree. */
record Alarms(Machine machine) {

    ClusterStatus status() {
        Cluster cluster = machine.reader();
        var collect = new CollectStatus(cluster, Duration.ofMinutes(5), cluster.clock());
        try (Repository repository = cluster.repository().open()) {
            return ClusterStatus.of(collect.plan(Machine.NAME, reader -> reader.accept(repository)), cluster.clock());
        }
    }

    /**
     * Checks what the user knows after a scheduled run that was not killed.
     *
     * @param faults those that the user must have heard of by now
     * @param isCalm whether nothing at all is wrong
     */
    void checkAfterRun(ScheduledRun.Result run, List<Fault> faults, boolean isCalm) {
        ClusterStatus status = status();
        Protection table = status.protection();
        MemberStatus fleet = machine.fleetRow();
        List<String> findings = status.findings().stream()
                .filter(finding -> finding.severity() != Severity.NOTE)
                .map(finding -> finding.code())
                .toList();
        List<String> errors = run.parts().values().stream()
                .flatMap(part -> part.firstFailure().stream())
                .flatMap(step -> step.failure().stream())
                .map(Remark::english)
                .toList();
        String seen = "findings %s, failing %s, notified %s, fleet %s, steps %s"
                .formatted(
                        findings,
                        table.layers(State.FAILING),
                        machine.monitor.problems().keySet(),
                        fleet.findings().stream()
                                .map(finding -> finding.sentence().code())
                                .toList(),
                        errors);
        for (Fault fault : faults) {
            assertThat(status.verdict())
                    .as("guarantee 4: status with %s; %s", fault, seen)
                    .isNotEqualTo(OverallStatus.OK);
            assertThat(table.layers(State.FAILING))
                    .as("guarantee 4: the table with %s; %s", fault, seen)
                    .containsAll(fault.layers());
            assertThat(fleet.health())
                    .as("guarantee 4: the fleet with %s; %s", fault, seen)
                    .isNotEqualTo(Health.OK);
            assertThat(machine.monitor.problems())
                    .as("guarantee 4: notifications with %s; %s", fault, seen)
                    .isNotEmpty();
        }
        if (isCalm) {
            assertThat(List.of(
                            run.exitCode(),
                            status.verdict(),
                            table.layers(State.FAILING),
                            fleet.health(),
                            machine.monitor.problems().keySet()))
                    .as("guarantee 2: no alarm without a fault; %s", seen)
                    .isEqualTo(List.of(ExitCode.DONE, OverallStatus.OK, List.of(), Health.OK, Set.of()));
        }
        // A later part of a run can end the cause of a failed step. The message about that must name the failure.
        String resolutions = machine.monitor.takeResolutions();
        boolean outlastsItsCause = Set.copyOf(findings).equals(Set.of("run-not-well"))
                && !errors.isEmpty()
                && errors.stream().allMatch(resolutions::contains);
        assertThat(machine.monitor.problems().isEmpty() && !outlastsItsCause)
                .as("guarantee 4: notifications agree with status; %s", seen)
                .isEqualTo(status.verdict() == OverallStatus.OK);
        // The recorder's own report can show a failure where a status cannot read the log.
        assertThat(fleet.protection().layers(State.FAILING).stream()
                        .filter(layer -> table.row(layer).state() != State.UNKNOWN)
                        .toList())
                .as("guarantee 4: the fleet agrees with status; %s", seen)
                .isEqualTo(table.layers(State.FAILING));
        assertThat(failingInMetrics())
                .as("guarantee 4: metrics agree with status; %s", seen)
                .isEqualTo(table.layers(State.FAILING));
        checkPings(run.exitCode() == ExitCode.DONE && faults.isEmpty(), isCalm);
    }

    private List<Layer> failingInMetrics() {
        List<String> lines = Folders.read(machine.folder.resolve("metrics")).values().stream()
                .flatMap(bytes -> new String(bytes, StandardCharsets.UTF_8).lines())
                .filter(line -> line.startsWith("jangada_protection{")
                        && line.contains("state=\"failing\"")
                        && line.endsWith(" 1"))
                .toList();
        return Stream.of(Layer.values())
                .filter(layer -> lines.stream().anyMatch(line -> line.contains("layer=\"" + layer.code() + "\"")))
                .toList();
    }

    private void checkPings(boolean maySucceed, boolean mustSucceed) {
        List<FakeMonitor.Ping> pings = machine.monitor.takePings();
        assertThat(pings).as("guarantee 4: the pings of a run").isNotEmpty();
        List<FakeMonitor.Ping> successes =
                pings.stream().filter(FakeMonitor.Ping::isSuccess).toList();
        assertThat(successes)
                .as("guarantee 4: the success pings of a run")
                .hasSizeBetween(mustSucceed ? 1 : 0, maySucceed ? 1 : 0);
        assertThat(successes)
                .as("guarantee 4: a success ping comes after all of the work")
                .allMatch(ping -> ping.writes() == machine.disk.writes());
    }
}
