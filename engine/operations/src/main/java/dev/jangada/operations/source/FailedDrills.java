package dev.jangada.operations.source;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.backup.format.Backup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Warns before data is used with which a workload has failed a drill. */
final class FailedDrills {

    private final Repository repository;
    private final Backup backup;
    private final List<EvidenceEntry> drills;

    FailedDrills(Repository repository, Backup backup) {
        this.repository = repository;
        this.backup = backup;
        this.drills = new EvidenceStore(repository)
                .list(Optional.of(backup.cluster())).stream()
                        .filter(entry -> entry.kind() == Evidence.Kind.DRILL)
                        .toList();
    }

    /** A drill records workloads, and not their PVCs, so this covers whole namespaces. */
    List<Problem> warnings(Set<String> namespaces) {
        return workloadsOf(backup)
                .filter(workload -> workload.hasFailed()
                        && namespaces.contains(workload.name().split("/", 2)[0]))
                .map(workload -> new Problem(
                        ExitCode.DONE,
                        SourceMessage.WORKLOAD_FAILED_DRILL,
                        workload.name(),
                        backup.sourceName(),
                        lastStart(workload.name())))
                .toList();
    }

    private Stream<WorkloadRecord> workloadsOf(Backup one) {
        return new DrillHistory(drills.stream()
                        .filter(drill -> drill.about().isSameBackup(one))
                        .toList())
                .workloads().stream();
    }

    private LocalizedMessage lastStart(String name) {
        return new Backups(repository)
                .list(Optional.of(backup.cluster())).stream()
                        .filter(other -> workloadsOf(other)
                                .anyMatch(workload -> workload.name().equals(name)
                                        && workload.state().hasStarted()))
                        .max(Comparator.comparing(Backup::time))
                        .map(good -> LocalizedMessage.of(
                                SourceMessage.WORKLOAD_STARTED_FROM,
                                good.time().truncatedTo(ChronoUnit.SECONDS),
                                good.sourceName()))
                        .orElseGet(() -> LocalizedMessage.of(SourceMessage.WORKLOAD_NEVER_STARTED));
    }
}
