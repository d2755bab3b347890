package dev.jangada.recovery.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.files.journal.Journal;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.facts.EtcdRunner;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.procedure.HostScripts;
import dev.jangada.hosts.procedure.LockStep;
import dev.jangada.hosts.procedure.PlanOwnership;
import dev.jangada.hosts.procedure.PlanTarget;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.procedure.ProcedureStore;
import dev.jangada.hosts.procedure.UnfinishedProcedure;
import dev.jangada.kube.model.Json;
import dev.jangada.recovery.FakeHost;
import dev.jangada.recovery.plan.PlannedMember;
import dev.jangada.recovery.plan.RecoveryCase;
import dev.jangada.recovery.plan.RecoveryPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clusters with the same host names share the state folder of a workstation. */
@Tag("gate")
@Tag("recovery")
class PlanOwnershipTest {

    private static final Optional<String> UNNAMED = Optional.empty();

    @TempDir
    private Path folder;

    private ProcedureStore<RecoveryPlan> local() {
        return new ProcedureStore<>(folder.resolve("recoveries"), Recovery::readPlan);
    }

    /** A cluster of one host, {@code node1}, whose files are in the folder of that disk. */
    private HostConnections cluster(String disk, String machineId, String address) {
        var host = new FakeHost("node1", folder.resolve(disk));
        host.write("/etc/machine-id", machineId);
        return HostConnections.connect(
                List.of(FakeHost.inInventory("node1", address, HostRole.ETCD)), List.of(), _ -> host);
    }

    private HostConnections staging() {
        return cluster("staging", "1", "192.0.2.1");
    }

    /** Saves a plan for the host at 192.0.2.1. */
    private RecoveryPlan save(UnaryOperator<RecoveryPlan> binding) {
        JournalFolder of = local().create();
        var member = new PlannedMember(
                "node1",
                "etcd1",
                new EtcdRunner.SystemdUnit("etcd.service"),
                List.of("https://192.0.2.1:2380"),
                "https://127.0.0.1:1",
                "/var/lib/etcd",
                "/var/lib/etcd/member/wal",
                Optional.empty());
        RecoveryPlan plan = binding.apply(new RecoveryPlan(
                of.id(),
                RecoveryCase.QUORUM_LOST,
                Optional.of("node1"),
                Optional.empty(),
                "token",
                0,
                List.of(),
                Map.of(),
                List.of(member),
                List.of(new PlannedStep(StepType.LOCK, List.of("node1"))),
                List.of(),
                List.of(),
                Duration.ZERO,
                List.of(),
                List.of(),
                List.of(),
                PlanTarget.UNKNOWN,
                List.of()));
        local().save(plan, of);
        return plan;
    }

    private static UnaryOperator<RecoveryPlan> boundTo(HostConnections hosts, Optional<String> name) {
        return plan -> plan.withTarget(new PlanOwnership(hosts, name).identify(plan));
    }

    private static void lock(HostConnections hosts, RecoveryPlan plan) {
        new LockStep(new HostScripts(hosts.get("node1"), plan.id()), plan, Optional.empty()).run();
    }

    private Optional<RecoveryPlan> find(HostConnections hosts, Optional<String> name) {
        return UnfinishedProcedure.find(local(), hosts, name).map(UnfinishedProcedure::plan);
    }

    @ParameterizedTest
    @CsvSource({"2,192.0.2.2", "1,192.0.2.2", "2,192.0.2.1"})
    void anotherMachineIsRefusedEvenIfItIsACloneOrHasTheSameAddress(String machineId, String address) {
        RecoveryPlan plan = save(boundTo(staging(), UNNAMED));
        assertThatThrownBy(() -> find(cluster("production", machineId, address), UNNAMED))
                .hasMessageContaining("a different machine");
        assertThat(find(staging(), UNNAMED)).hasValue(plan);
    }

    @Test
    void anotherClusterNameIsRefusedAndNotShown() {
        RecoveryPlan plan = save(boundTo(staging(), Optional.of("staging")));
        assertThatThrownBy(() -> find(staging(), Optional.of("production")))
                .hasMessageContaining("belongs to the cluster \"staging\"");
        assertThat(PlanOwnership.matchesSettings(plan, Optional.of("production"), Optional.empty()))
                .isFalse();
        assertThat(PlanOwnership.matchesSettings(plan, Optional.of("staging"), Optional.empty()))
                .isTrue();
    }

    @Test
    void eachClusterFindsItsOwnRecovery() {
        HostConnections production = cluster("production", "2", "192.0.2.2");
        RecoveryPlan older = save(boundTo(staging(), UNNAMED));
        RecoveryPlan newer = save(boundTo(production, UNNAMED));
        assertThat(find(staging(), UNNAMED)).hasValue(older);
        assertThat(find(production, UNNAMED)).hasValue(newer);
    }

    @Test
    void aLockedHostIsRecognizedUnderAnotherAddress() {
        RecoveryPlan plan = save(boundTo(staging(), UNNAMED));
        lock(staging(), plan);
        assertThat(find(cluster("staging", "1", "staging.example"), UNNAMED)).hasValue(plan);
    }

    @Test
    void aProcedureThatAnotherWorkstationHasEndedIsNeitherResumedNorAborted() {
        RecoveryPlan plan = save(boundTo(staging(), UNNAMED));
        lock(staging(), plan);
        LockStep.release(new HostScripts(staging().get("node1"), plan.id()));
        assertThatThrownBy(() -> find(staging(), UNNAMED)).hasMessageContaining("from another machine");

        try (Journal journal =
                Journal.open(local().newest((_, _) -> true).orElseThrow().journal())) {
            journal.appendAndSync(Json.object().put("step", "unlock").put("event", "begin"));
        }
        assertThat(find(staging(), UNNAMED)).as("killed in its own last step").hasValue(plan);
    }

    @Test
    void aPlanOfAnEarlierReleaseNeedsItsPeerAddressesOrItsLock() {
        RecoveryPlan plan = save(unbound -> unbound);
        assertThatThrownBy(() -> find(cluster("production", "2", "192.0.2.2"), UNNAMED))
                .hasMessageContaining("may belong to another cluster");
        assertThat(find(staging(), UNNAMED)).hasValue(plan);
        lock(staging(), plan);
        assertThat(find(cluster("staging", "1", "staging.example"), UNNAMED)).hasValue(plan);
    }
}
