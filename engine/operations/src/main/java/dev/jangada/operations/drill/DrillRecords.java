package dev.jangada.operations.drill;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.format.Backup;
import dev.jangada.drill.programs.ProgramsMessage;
import dev.jangada.drill.report.CheckResult;
import dev.jangada.drill.report.DrillReport;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Converts the report of a drill to what is stored and shown. */
final class DrillRecords {

    /** The obstacles that tell the user to specify a file, without knowing the options for it. */
    private static final Set<Message> ASKS_FOR_BINARY =
            Set.of(ProgramsMessage.NOT_ON_NODE, ProgramsMessage.NOT_COPIED, ProgramsMessage.WRONG_ARCHITECTURE);

    private DrillRecords() {}

    static DrillRecord of(DrillReport report, List<DrilledWorkload> workloads, Duration took) {
        DrillReport.Counts counts = report.counts();
        var numbers = new HashMap<>(Map.of(
                "revision",
                report.revision(),
                "keys",
                counts.keys(),
                "objects",
                counts.objects(),
                "equal",
                counts.equal(),
                "decrypted",
                counts.decrypted()));
        workloads.stream()
                .filter(workload -> workload.state() != DrilledWorkload.State.GONE)
                .forEach(workload -> {
                    numbers.merge("workloads", 1L, Long::sum);
                    numbers.merge("workloadsStarted", workload.state().hasStarted() ? 1L : 0L, Long::sum);
                });
        return new DrillRecord(
                report.source(),
                report.asOf(),
                took,
                report.servers()
                        .map(servers -> new DrillRecord.Servers(
                                servers.place(),
                                servers.etcdVersion(),
                                servers.kubernetesVersion(),
                                servers.flagsFrom())),
                report.obstacle().map(problem -> Remark.of(withOptions(problem))),
                report.results().stream().map(DrillRecords::check).toList(),
                report.steps().stream()
                        .map(step -> new DrillRecord.Step(Remark.of(LocalizedMessage.of(step.step())), step.time()))
                        .toList(),
                numbers,
                workloads);
    }

    static Evidence evidence(DrillRecord drill, Backup backup, Instant begun, String tool) {
        return Evidence.of(
                Evidence.Kind.DRILL,
                backup,
                begun,
                drill.took(),
                drill.verdict().stored(),
                tool,
                drill.numbers(),
                drill.reason().map(Remark::english).stream().toList());
    }

    private static DrillRecord.Check check(CheckResult result) {
        return new DrillRecord.Check(result.check().code(), result.state(), Remark.of(result.message()));
    }

    private static LocalizedMessage withOptions(Problem obstacle) {
        return ASKS_FOR_BINARY.contains(obstacle.message())
                ? LocalizedMessage.of(DrillOperationMessage.BINARY_OPTIONS, obstacle)
                : obstacle.localized();
    }
}
