package dev.jangada.operations.recover.procedure;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.procedure.ProcedurePlan;
import dev.jangada.hosts.procedure.ProcedureStore;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.step.Recovery;
import dev.jangada.recovery.step.StepMessage;
import dev.jangada.repair.Repairs;
import dev.jangada.repair.procedure.RepairPlan;
import java.time.Duration;
import java.util.List;

/** What all procedures share: one lock, one directory, and the hosts that they run on. */
public final class Procedures {

    /** A host that does not respond in this time counts as unreachable. */
    public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private Procedures() {}

    /** The procedures that were run from this workstation. */
    public static ProcedureStore<ProcedurePlan> store(Cluster cluster) {
        return new ProcedureStore<>(cluster.recoveriesFolder(), Procedures::readPlan);
    }

    /** Reads the stored plan of a recovery or a repair, as a {@link ProcedurePlan.Reader}. */
    public static ProcedurePlan readPlan(JsonNode document, String origin) {
        return RepairPlan.isOne(document) ? Repairs.readPlan(document, origin) : Recovery.readPlan(document, origin);
    }

    /** The name of a procedure with its ID, as the beginning of a sentence. */
    public static LocalizedMessage title(ProcedurePlan plan) {
        return plan instanceof RepairPlan repair
                ? repair.kind().title(plan.id())
                : LocalizedMessage.of(StepMessage.RECOVERY, plan.id());
    }

    /** The control plane nodes and etcd hosts. */
    public static List<Host> withEtcdOrControlPlane(ClusterHosts all) {
        return all.hosts().stream()
                .filter(host ->
                        host.roles().contains(HostRole.ETCD) || host.roles().contains(HostRole.CONTROL_PLANE))
                .toList();
    }
}
