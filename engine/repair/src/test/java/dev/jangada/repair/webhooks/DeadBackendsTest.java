package dev.jangada.repair.webhooks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.FakeCluster;
import dev.jangada.repair.procedure.FakeAccess;
import dev.jangada.repair.procedure.RepairDraft;
import dev.jangada.repair.procedure.RepairStep;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When a dead backend is a cause, and what its repair plans. */
@Tag("gate")
@Tag("repair")
class DeadBackendsTest {
    private static final Extension WEBHOOK =
            new Extension("mutatingwebhookconfigurations", "policy", "a.example.com", "policy/webhook", "Fail", 10);
    private static final Extension METRICS =
            new Extension(Extension.API_SERVICES, "v1beta1.metrics.k8s.io", "", "kube-system/metrics-server", "", 0);

    private final FakeCluster cluster = FakeCluster.kubeadm(3);

    DeadBackendsTest() {
        cluster.node(3)
                .pods
                .computeIfPresent(
                        StaticPod.API_SERVER,
                        (name, pod) -> new StaticPod(
                                name, pod.manifests(), pod.flags(), pod.state(), 0, pod.lastError(), true, List.of()));
    }

    private List<Cause> causes(String node, Extension extension, boolean isOutage) {
        var blockade = new Blockade(extension, WebhookMessage.EXITS.of("error"), isOutage, List.of());
        return cluster.with(new DeadBackends.Trial(node), List.of(blockade)).detect(new DeadBackends());
    }

    private RepairDraft plan(List<Cause> causes) {
        var draft = new RepairDraft(new FakeAccess(HostConnections.connect(List.of(), List.of(), _ -> {
            throw new AssertionError("no host is contacted");
        })));
        new SuspendExtensions().plan(causes, cluster.observe(), draft);
        return draft;
    }

    @Test
    void aLogLineWithoutAProofIsNoCause() {
        cluster.with(new DeadBackends.Trial("node1"), List.of());

        assertThat(cluster.detect(new DeadBackends())).isEmpty();
        assertThat(cluster.asked).containsExactly(new DeadBackends.Trial("node1"));
    }

    @Test
    void aLogLineThatCannotBeExaminedLeavesTheDiagnosisIncomplete() {
        IntStream.rangeClosed(1, 3).forEach(number -> cluster.node(number).stop(StaticPod.ETCD));

        Diagnosis diagnosis = Diagnosis.of(cluster.observe(), List.of(new DeadBackends()));

        assertThat(diagnosis.observation().unchecked())
                .extracting(Problem::message)
                .containsExactly(WebhookMessage.NO_API_SERVER);
    }

    @Test
    void aWebhookIsSuspendedThroughANodeWhoseApiServerRuns() {
        cluster.node(1).stop(StaticPod.API_SERVER);

        List<Cause> causes = causes("node2", WEBHOOK, true);

        assertThat(causes).extracting(Cause::code).containsExactly(DeadBackends.WEBHOOK);
        assertThat(plan(causes).steps())
                .extracting(step -> step.type().code() + " " + step.hosts())
                .containsExactly("suspend-extensions [node2]", "restart [node1, node2, node3]");
        assertThat(plan(causes).warnings()).containsExactly(WebhookWarning.UNPROTECTED.of("a.example.com"));
    }

    @Test
    void theParametersOfTheStepCanBeReadAgain() throws IOException {
        var step = (RepairStep)
                plan(causes("node1", WEBHOOK, true)).steps().getFirst().type();

        assertThat(Json.mapper()
                        .treeToValue(step.parameters(), SuspendExtensions.Targets.class)
                        .extensions())
                .containsExactly(WEBHOOK);
    }

    @Test
    void aStuckNamespaceIsNoOutageAndRestartsNothing() {
        List<Cause> causes = causes("node1", METRICS, false);

        assertThat(causes).singleElement().matches(cause -> !cause.isOutage());
        assertThat(plan(causes).steps()).hasSize(1);
        assertThat(plan(causes).warnings())
                .extracting(LocalizedMessage::message)
                .containsExactly(WebhookWarning.UNSERVED);
    }
}
