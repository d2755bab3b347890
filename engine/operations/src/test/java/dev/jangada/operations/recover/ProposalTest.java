package dev.jangada.operations.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.status.ControlPlaneStatus;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("recovery")
final class ProposalTest {
    @Test
    void aHealthyEtcdIsNoSuccessWhileASymptomIsUnexamined() {
        var status = new ControlPlaneStatus(Instant.EPOCH, List.of(), Optional.empty(), Optional.empty());
        var observation = new Observation(
                status,
                Observation.Details.of(
                        HostConnections.connect(List.of(), List.of(), _ -> {
                            throw new AssertionError("no host is contacted");
                        }),
                        _ -> Optional.empty()));
        var diagnosis = Optional.of(new Diagnosis(observation, List.of()));
        RecoveryPlan healthy = new Proposal(diagnosis, Optional.empty(), Optional.empty()).withoutRecovery();
        var proposal = new Proposal(diagnosis, Optional.empty(), Optional.of(healthy));
        assertThat(proposal.isRefused()).isFalse();

        observation.notChecked(new Problem(ExitCode.FAILED, RecoveryMessage.SLOW_LOGINS, 10, 30));

        assertThat(proposal.isUndecided()).isTrue();
        assertThat(proposal.isRefused()).isTrue();
    }
}
