package dev.jangada.operations.drill;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stores the result of a drill that has not run. */
public final class StoredDrills {
    private StoredDrills() {}

    /** The drill has failed if one of its workloads has. */
    public static EvidenceEntry add(
            Repository repository, Backup backup, Instant begun, List<DrilledWorkload> workloads) {
        List<DrillRecord.Check> checks = workloads.stream()
                .filter(workload -> workload.state() == DrilledWorkload.State.FAILED)
                .map(workload -> new DrillRecord.Check(
                        "workloads",
                        DrillRecord.State.FAILED,
                        new Remark("failed", "It did not start.", "Ele não iniciou.")))
                .toList();
        var record = new DrillRecord(
                backup.sourceName(),
                backup.time(),
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                checks,
                List.of(),
                Map.of(),
                workloads);
        return new EvidenceStore(repository)
                .add(
                        Evidence.of(
                                Evidence.Kind.DRILL,
                                backup,
                                begun,
                                Duration.ZERO,
                                record.verdict().stored(),
                                "test",
                                Map.of(),
                                List.of()),
                        record)
                .entry();
    }
}
