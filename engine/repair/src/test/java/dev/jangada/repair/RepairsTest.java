package dev.jangada.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.procedure.StepKind;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.FakeCluster;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.Remedy;
import dev.jangada.repair.hostfiles.RestoreFiles;
import dev.jangada.repair.procedure.FakeAccess;
import dev.jangada.repair.procedure.Repair;
import dev.jangada.repair.procedure.RepairAccess;
import dev.jangada.repair.procedure.RepairDraft;
import dev.jangada.repair.procedure.RepairKind;
import dev.jangada.repair.procedure.RepairMessage;
import dev.jangada.repair.procedure.RepairPlan;
import dev.jangada.repair.procedure.RepairReport;
import dev.jangada.repair.procedure.RepairSequence;
import dev.jangada.repair.procedure.RepairSequence.Next;
import dev.jangada.repair.procedure.RepairStepType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which repairs are planned for several causes, and what follows them. */
@Tag("gate")
@Tag("repair")
class RepairsTest {

    private static final LocalizedMessage TEXT = LocalizedMessage.of(RepairMessage.NOT_RUNNING);
    private static final RepairAccess ACCESS = new FakeAccess(HostConnections.connect(List.of(), List.of(), _ -> {
        throw new IllegalStateException("there are no hosts");
    }));

    /** Adds one step, and an obstacle if its code is "blocked". */
    private record FakeRepair(String code) implements Repair {
        @Override
        public List<RepairStepType> steps() {
            return List.of(
                    RepairStepType.of(code, TEXT.message(), TEXT.message(), StepKind.Scope.WORKSTATION, _ -> {}));
        }

        @Override
        public void plan(List<Cause> causes, Observation observation, RepairDraft draft) {
            draft.add(steps().getFirst(), List.of());
            if (code.equals("blocked")) {
                draft.obstacle(TEXT.message());
            }
        }
    }

    /** Each cause is {@code CODE:REPAIR}, or only a code if it needs the administrator. */
    private static Diagnosis diagnosis(String... causes) {
        return new Diagnosis(
                FakeCluster.kubeadm(1).observe(),
                Stream.of(causes)
                        .map(cause -> cause.split(":", -1))
                        .map(words -> Cause.of(
                                words[0],
                                List.of(),
                                TEXT,
                                words.length > 1 ? new Remedy.Repair(words[1], TEXT) : new Remedy.Manual(TEXT)))
                        .toList());
    }

    private static RepairPlan plan(String... causes) {
        return Repairs.plan(
                "1",
                diagnosis(causes),
                ACCESS,
                Stream.of("second", "first", "blocked")
                        .<Repair>map(FakeRepair::new)
                        .toList());
    }

    private static RepairReport report(RepairPlan plan, String... causesAfter) {
        return new RepairReport(plan, Map.of(), List.of(), Map.of(), List.of(), diagnosis(causesAfter));
    }

    @Test
    void repairsFollowTheOrderOfTheCausesAndRunOnceEach() {
        RepairPlan plan = plan("advice", "a:first", "b:second", "c:first");

        assertThat(plan.steps())
                .map(step -> step.type().code())
                .containsExactly("lock", "first", "second", "check-cluster", "unlock");
        assertThat(plan.causes()).containsExactly("a", "c", "b");
        assertThat(plan("advice").steps()).isEmpty();
    }

    @Test
    void onlyTheObstaclesOfTheFirstRepairRefuseThePlan() {
        assertThat(plan("a:blocked", "b:first").obstacles()).containsExactly(TEXT);

        RepairPlan partial = plan("a:first", "b:blocked", "c:second");
        assertThat(partial.isExecutable()).isTrue();
        assertThat(partial.causes()).containsExactly("a");
    }

    @Test
    void aBlockedWarningDoesNotDelayTheRemedyForAnOutage() {
        Diagnosis warning = diagnosis("a:blocked");
        Cause outage =
                Cause.of("b", List.of("node1"), TEXT, new Remedy.Recovery(TEXT)).stopping(Component.ETCD);
        var both = new Diagnosis(warning.observation(), List.of(warning.causes().getFirst(), outage));

        RepairPlan plan = Repairs.plan("1", both, ACCESS, List.of(new FakeRepair("blocked")));

        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.steps()).isEmpty();
    }

    @Test
    void onlyRepairsThatEtcdNeedsPrecedeTheRecoveryOfWrongData() {
        assertThat(plan("a:first", "empty-cluster").steps()).isEmpty();
        assertThat(plan("a:first", "etcd-split").steps()).isEmpty();

        Diagnosis found = diagnosis("a:first", "b:second", "empty-cluster");
        var causes = new ArrayList<>(found.causes());
        causes.set(1, causes.get(1).stopping("node2", Component.ETCD));
        RepairPlan plan = Repairs.plan(
                "1", new Diagnosis(found.observation(), causes), ACCESS, List.of(new FakeRepair("second")));

        assertThat(plan.causes()).containsExactly("b");
    }

    @Test
    void anEtcdWithoutDataIsKeptFromCreatingANewCluster() {
        FakeCluster cluster = FakeCluster.kubeadm(3);
        cluster.node(1)
                .pods
                .put(
                        "etcd",
                        new StaticPod(
                                "etcd",
                                List.of("/etc/kubernetes/manifests/etcd.yaml"),
                                Map.of(),
                                StaticPod.State.NOT_STARTED,
                                0,
                                Optional.empty(),
                                false,
                                List.of()));
        var draft = new RepairDraft(ACCESS);

        RestoreFiles.preventNewClusters(cluster.observe(), List.of("node1", "node2"), draft);

        assertThat(draft.steps()).singleElement().satisfies(step -> {
            assertThat(step.type().code()).isEqualTo("prevent-new-cluster");
            assertThat(step.hosts()).containsExactly("node1");
        });
    }

    @Test
    void aHiddenCauseIsPlannedButNoCauseTwice() {
        var sequence = new RepairSequence();

        assertThat(sequence.after(report(plan("a:first"), "b:second"))).isEqualTo(Next.PLAN_AGAIN);
        assertThat(sequence.after(report(plan("b:second"), "a:first"))).isEqualTo(Next.STUCK);
        assertThat(new RepairSequence().after(report(plan("a:first"), "advice")))
                .isEqualTo(Next.END);
        assertThat(report(plan("a:first"), "a:first").isSuccess()).isFalse();
    }

    @Test
    void maintenanceIsNeverFollowedByARepair() {
        RepairPlan plan = new RepairDraft(ACCESS).toPlan("1", RepairKind.DEFRAGMENTATION, List.of());

        assertThat(new RepairSequence().after(report(plan, "a:first"))).isEqualTo(Next.END);
    }

    /** A stored plan names its steps only by these codes. */
    @Test
    void theCodesOfAllStepTypesDiffer() {
        assertThat(Repairs.stepTypes())
                .map(RepairStepType::code)
                .doesNotHaveDuplicates()
                .doesNotContain("lock", "restart", "start-services", "check-cluster", "unlock");
    }
}
