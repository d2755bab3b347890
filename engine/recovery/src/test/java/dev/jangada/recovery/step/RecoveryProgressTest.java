package dev.jangada.recovery.step;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.procedure.HostJournals;
import dev.jangada.hosts.procedure.PlanTarget;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.procedure.ProcedureProgress;
import dev.jangada.hosts.procedure.ProcedureProgress.Phase;
import dev.jangada.hosts.procedure.ProcedureProgress.State;
import dev.jangada.recovery.plan.RecoveryCase;
import dev.jangada.recovery.plan.RecoveryPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What another workstation does is read from the journals of the hosts, as functions.sh of package hosts.procedure writes them. */
@Tag("gate")
@Tag("recovery")
class RecoveryProgressTest {

    private static final List<String> HOSTS = List.of("node1", "node2");

    private static final RecoveryPlan PLAN = new RecoveryPlan(
            "20261218-164103-001",
            RecoveryCase.QUORUM_LOST,
            Optional.of("node1"),
            Optional.empty(),
            "token",
            0,
            List.of(),
            Map.of(),
            List.of(),
            List.of(
                    new PlannedStep(StepType.LOCK, HOSTS),
                    new PlannedStep(StepType.STOP_ETCD, HOSTS),
                    new PlannedStep(StepType.WRITE_DATA, List.of()),
                    new PlannedStep(StepType.SEND_DATA, HOSTS),
                    new PlannedStep(StepType.START_ETCD, HOSTS)),
            List.of(),
            List.of(),
            Duration.ZERO,
            List.of(),
            List.of(),
            List.of(),
            PlanTarget.UNKNOWN,
            List.of());

    private static String did(String command, int exit) {
        return begins(command)
                + "{\"time\":\"2026-12-18T16:41:05Z\",\"command\":\"%s\",\"event\":\"end\",\"exit\":%d}\n"
                        .formatted(command, exit);
    }

    private static String begins(String command) {
        return "{\"time\":\"2026-12-18T16:41:04Z\",\"command\":\"%s\",\"event\":\"begin\"}\n".formatted(command);
    }

    private static ProcedureProgress<RecoveryPlan> steps(boolean hasEnded, Map<String, String> journals) {
        return ProcedureProgress.of(new HostJournals<>(PLAN, "ana@ops1", hasEnded, journals));
    }

    @Test
    void eachHostSaysHowFarItIs() {
        String begun = did("lock take", 0) + did("etcd stop", 0) + did("data prepare", 0);
        ProcedureProgress<RecoveryPlan> steps =
                steps(false, Map.of("node1", begun, "node2", begun + did("data finish", 1)));
        assertThat(steps.phase()).isEqualTo(Phase.RUNNING);
        assertThat(steps.begun()).hasValue(Instant.parse("2026-12-18T16:41:04Z"));
        assertThat(steps.lastActivity()).hasValue(Instant.parse("2026-12-18T16:41:05Z"));
        assertThat(steps.hosts())
                .containsEntry(StepType.STOP_ETCD, Map.of("node1", State.DONE, "node2", State.DONE))
                // It runs on the workstation, and later steps have begun.
                .containsEntry(StepType.WRITE_DATA, Map.of(ProcedureProgress.WORKSTATION, State.DONE))
                // What is prepared on node1 is on its way.
                .containsEntry(StepType.SEND_DATA, Map.of("node1", State.RUNNING, "node2", State.FAILED))
                .containsEntry(StepType.START_ETCD, Map.of("node1", State.WAITING, "node2", State.WAITING));
        assertThat(steps.current()).hasValue(StepType.SEND_DATA);
        assertThat(steps.done()).isEqualTo(3);
    }

    @Test
    void aHostThatIsSilentOrWritesIsNoError() {
        ProcedureProgress<RecoveryPlan> steps = steps(
                false, Map.of("node1", did("lock take", 0) + "{\"time\":\"2026-12", "other", did("lock take", 0)));
        assertThat(steps.hosts()).containsEntry(StepType.LOCK, Map.of("node1", State.DONE, "node2", State.UNKNOWN));
        assertThat(steps.current()).hasValue(StepType.STOP_ETCD);
    }

    /** On node2 etcd was down before, so that nothing was done there. */
    @Test
    void noHostHasToWriteDownWhatWasSoAlready() {
        Map<String, String> journals =
                Map.of("node1", did("lock take", 0) + did("etcd stop", 0), "node2", did("lock take", 0));
        assertThat(steps(false, journals).hosts())
                .containsEntry(StepType.STOP_ETCD, Map.of("node1", State.DONE, "node2", State.WAITING));
        assertThat(steps(true, journals).phase()).isEqualTo(Phase.DONE);
        assertThat(steps(true, journals).current()).isEmpty();
    }

    @Test
    void aRecoveryIsTakenBack() {
        String taken = did("lock take", 0) + did("etcd stop", 0) + begins("etcd put-back");
        ProcedureProgress<RecoveryPlan> back =
                steps(false, Map.of("node1", taken, "node2", taken + did("etcd put-back", 0)));
        assertThat(back.phase()).isEqualTo(Phase.ABORTING);
        assertThat(back.hosts())
                .containsEntry(StepType.STOP_ETCD, Map.of("node1", State.RUNNING, "node2", State.UNDONE))
                .containsEntry(StepType.START_ETCD, Map.of("node1", State.WAITING, "node2", State.WAITING));
        assertThat(steps(true, Map.of("node1", taken, "node2", taken)).phase()).isEqualTo(Phase.ABORTED);
    }
}
