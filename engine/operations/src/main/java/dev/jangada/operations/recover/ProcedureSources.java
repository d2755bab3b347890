package dev.jangada.operations.recover;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.evidence.SourceUse.Operation;
import dev.jangada.backup.format.Backup;
import dev.jangada.concurrent.Interruption;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.retention.inuse.SourcesInUse;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.volumes.PlannedVolume;
import dev.jangada.repair.procedure.RepairPlan;
import dev.jangada.repository.Repository;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Keeps the backups that a recovery or a repair reads from retention, until it has finished or is aborted. */
record ProcedureSources(Cluster cluster, Operation operation, List<SourceName.StoredBackup> backups) {

    static ProcedureSources of(Cluster cluster, RecoveryPlan plan) {
        return of(
                cluster,
                new Operation(SourceUse.Type.RECOVERY, plan.id()),
                Stream.concat(
                        plan.source().stream(),
                        Stream.of(PlannedVolume.dataOf(plan.volumes()))
                                .filter(id -> !id.isEmpty())
                                .map(id -> "backup:" + id)));
    }

    /** Steps name their backups among their parameters, each in its own way. */
    static ProcedureSources of(Cluster cluster, RepairPlan plan) {
        return of(
                cluster,
                new Operation(SourceUse.Type.REPAIR, plan.id()),
                texts(plan.toJson()).filter(text -> text.matches("backup:[0-9a-f]{8,64}")));
    }

    private static ProcedureSources of(Cluster cluster, Operation operation, Stream<String> sources) {
        return new ProcedureSources(
                cluster,
                operation,
                sources.distinct()
                        .map(SourceName::parse)
                        .filter(SourceName.StoredBackup.class::isInstance)
                        .map(SourceName.StoredBackup.class::cast)
                        .toList());
    }

    private static Stream<String> texts(JsonNode json) {
        return json.isTextual() ? Stream.of(json.asText()) : json.valueStream().flatMap(ProcedureSources::texts);
    }

    /** Runs or resumes the procedure. If that throws, the backups stay. */
    <T> T run(Supplier<T> procedure) {
        keep();
        return end(procedure.get());
    }

    /** Frees the backups, and passes on the result of the procedure or its abort. */
    <T> T end(T result) {
        if (!backups.isEmpty()) {
            new SourcesInUse(cluster).endAnywhere(operation);
        }
        return result;
    }

    private void keep() {
        if (backups.isEmpty()) {
            return;
        }
        try (Repository repository = cluster.repository().open()) {
            for (SourceName.StoredBackup name : backups) {
                Backup backup = cluster.backups().find(new Backups(repository), name.id(), false);
                new SourcesInUse(cluster)
                        .keep(
                                repository,
                                operation,
                                new SourcesInUse.Source(backup, name.at().isPresent(), List.of()));
            }
        } catch (Problem reportedByTheStepThatReadsIt) {
            // A procedure that is past those steps must be able to go on without the repository.
            if (Interruption.caused(reportedByTheStepThatReadsIt)) {
                throw reportedByTheStepThatReadsIt;
            }
        }
    }
}
