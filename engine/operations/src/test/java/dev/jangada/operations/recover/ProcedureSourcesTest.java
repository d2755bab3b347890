package dev.jangada.operations.recover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.files.Directories;
import dev.jangada.hosts.procedure.PlanTarget;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.procedure.StepKind;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.repair.procedure.RepairKind;
import dev.jangada.repair.procedure.RepairPlan;
import dev.jangada.repair.procedure.RepairStep;
import dev.jangada.repair.procedure.RepairStepType;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("recovery")
class ProcedureSourcesTest {

    @Test
    void theBackupOfAnInterruptedProcedureStaysUntilAnyMachineEndsThat(@TempDir Path directory) throws IOException {
        try (var stored = new StoredNights(directory, "")) {
            Backup source = stored.backUp(0);
            stored.backUp(1);
            var sources = ProcedureSources.of(stored.cluster(), planThatReads(source));

            assertThatThrownBy(() -> sources.run(() -> {
                        throw new CancellationException();
                    }))
                    .isInstanceOf(CancellationException.class);
            Directories.delete(stored.cluster().stateFolder().resolve("sources-in-use"));
            assertThat(removable(stored)).isEmpty();

            assertThat(sources.end("aborted")).isEqualTo("aborted");
            assertThat(removable(stored)).containsExactly(source.id());

            assertThat(sources.run(() -> removable(stored))).isEmpty();
            assertThat(removable(stored)).containsExactly(source.id());
        }
    }

    private static RepairPlan planThatReads(Backup backup) {
        var type = RepairStepType.of(
                "read", RecoveryMessage.UNFINISHED, RecoveryMessage.UNFINISHED, StepKind.Scope.ALL_AT_ONCE, _ -> {});
        var step = new RepairStep("read", type, List.of(), Json.object().put("backup", backup.sourceName()));
        return new RepairPlan(
                "1",
                RepairKind.REPAIR,
                "token",
                List.of(),
                List.of(new PlannedStep(step, List.of("node1"))),
                List.of(),
                List.of(),
                List.of(),
                PlanTarget.UNKNOWN);
    }

    private static Set<Id> removable(StoredNights stored) {
        var keepOne = ForgetBackups.Request.byPolicy(RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1));
        return ForgetBackups.plan(stored.cluster(), stored.repository(), keepOne)
                .backups()
                .removedIds();
    }
}
