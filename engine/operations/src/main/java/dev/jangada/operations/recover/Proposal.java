package dev.jangada.operations.recover;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.procedure.PlanTarget;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.plan.PlanJson;
import dev.jangada.recovery.plan.RecoveryCase;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.procedure.RepairPlan;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What {@code jangada recover} proposes for a cluster: a repair, a recovery, or neither if only the administrator can help.
 *
 * @param diagnosis empty if another procedure has not finished
 */
public record Proposal(Optional<Diagnosis> diagnosis, Optional<RepairPlan> repair, Optional<RecoveryPlan> recovery) {

    /** Whether it has a plan that can run. */
    public boolean isExecutable() {
        return repair.filter(RepairPlan::isExecutable).isPresent()
                || recovery.filter(RecoveryPlan::isExecutable).isPresent();
    }

    /** Whether something is wrong that no plan can remove now, or may be. */
    public boolean isRefused() {
        return !isExecutable() && (!outages().isEmpty() || !obstacles().isEmpty() || isUndecided());
    }

    /** Whether etcd is healthy and no cause was found, but a symptom could not be examined. */
    public boolean isUndecided() {
        return recovery.filter(plan -> plan.type() == RecoveryCase.HEALTHY).isPresent()
                && diagnosis
                        .filter(found -> found.causes().isEmpty()
                                && !found.observation().unchecked().isEmpty())
                        .isPresent();
    }

    private List<LocalizedMessage> obstacles() {
        return repair.map(RepairPlan::obstacles)
                .or(() -> recovery.map(RecoveryPlan::obstacles))
                .orElse(List.of());
    }

    private List<Cause> outages() {
        return diagnosis.stream()
                .flatMap(found -> found.causes().stream())
                .filter(cause -> cause.isOutage() || (!cause.isKnown() && recovery.isEmpty()))
                .toList();
    }

    /** The fields of a recovery's plan, which are empty if none is proposed, with those of the repair. */
    public ObjectNode toJson() {
        ObjectNode root = PlanJson.of(recovery.orElseGet(this::withoutRecovery));
        repair.ifPresent(plan -> root.setAll(plan.toJson()));
        return root;
    }

    /** A plan without steps, which only says whether etcd is healthy. */
    RecoveryPlan withoutRecovery() {
        Observation seen = diagnosis.orElseThrow().observation();
        boolean isHealthy = seen.unobserved().isEmpty()
                && seen.hosts(HostRole.ETCD).stream().allMatch(ObservedHost::isEtcdHealthy);
        return new RecoveryPlan(
                Recover.PREVIEW_ID,
                isHealthy ? RecoveryCase.HEALTHY : RecoveryCase.UNKNOWN,
                Optional.empty(),
                Optional.empty(),
                "",
                0,
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                outages().stream().map(Cause::headline).toList(),
                List.of(),
                Duration.ZERO,
                List.of(),
                List.of(),
                List.of(),
                PlanTarget.UNKNOWN,
                List.of());
    }
}
