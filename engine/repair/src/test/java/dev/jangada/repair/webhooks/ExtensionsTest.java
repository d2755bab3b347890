package dev.jangada.repair.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.hosts.Command;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.webhook.WebhookServer;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.proof.Waiting;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.FakeCluster;
import dev.jangada.repair.diagnosis.Remedy;
import dev.jangada.repair.procedure.FakeAccess;
import dev.jangada.repair.procedure.FakeHost;
import dev.jangada.repair.procedure.RepairDraft;
import dev.jangada.repair.procedure.RepairKind;
import dev.jangada.repair.procedure.RepairStep;
import dev.jangada.repair.procedure.StepContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which dead backends block a real API server, and how they are suspended and put back. */
@Tag("release")
@Tag("repair")
@Standalone
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExtensionsTest {
    private static final String VALIDATING = "validatingwebhookconfigurations";
    private static final String EXCEPT_SYSTEM =
            "namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system]}]}";

    @SuppressWarnings("NullAway.Init") // JUnit calls start first
    private ControlPlane cluster;

    @BeforeAll
    void start() {
        cluster = ControlPlane.start(options -> options.withoutControllerManager());
        apply("{apiVersion: v1, kind: Namespace, metadata: {name: policy}}");
        apply("{apiVersion: v1, kind: Node, metadata: {name: node1}}");
        apply("{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: node1, namespace: kube-node-lease}}");
        for (String namespace : List.of("kube-system", "policy")) {
            apply("{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: " + namespace + "}}");
        }
        // With a Service that has no such port, the API server fails without connecting anywhere.
        apply("""
                {apiVersion: v1, kind: Service, metadata: {name: webhook, namespace: policy},
                 spec: {clusterIP: None, selector: {app: webhook}, ports: [{port: 1}]}}
                """);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @AfterEach
    void removeWebhooks() {
        var _ = cluster.kubectl("delete", String.join(",", Extension.CONFIGURATIONS), "--all")
                .orFail();
    }

    private void apply(String yaml) {
        cluster.apply(KubeYaml.read(yaml));
    }

    private String kubectl(byte[] input, String... arguments) {
        var command = new ArrayList<>(List.of(
                Parts.path("kubectl").toString(),
                "--kubeconfig=" + cluster.kubeconfig(),
                "--cache-dir=" + cluster.folder().resolve("kubectl-cache")));
        command.addAll(List.of(arguments));
        CommandResult result = CommandResult.of(command, input);
        if (result.exit() != 0) {
            throw new Problem(
                    ExitCode.FAILED, WebhookMessage.EXITS, result.stderr().strip());
        }
        return result.stdout();
    }

    private void webhook(String kind, String resource, String more) {
        apply("""
                {apiVersion: admissionregistration.k8s.io/v1, kind: %sWebhookConfiguration, metadata: {name: policy},
                 webhooks: [{name: %s.example.com, admissionReviewVersions: [v1], sideEffects: None,
                   clientConfig: {service: {namespace: policy, name: webhook}},
                   rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: [%s]}], %s}]}
                """.formatted(kind, resource, resource, more));
    }

    private static void await(BooleanSupplier condition) {
        Wait.until(
                Duration.ofMinutes(1), condition, () -> new IllegalStateException("the API server has not followed"));
    }

    private List<Blockade> awaitBlocking(String... webhooks) {
        var found = new ArrayList<Blockade>();
        await(() -> {
            found.clear();
            found.addAll(WebhookTrial.run(this::kubectl));
            return found.stream()
                    .map(blockade -> blockade.extension().webhook())
                    .toList()
                    .equals(List.of(webhooks));
        });
        return found;
    }

    private void awaitRejected(String... arguments) {
        await(() -> cluster.kubectl(arguments).stderr().contains("webhook"));
    }

    @Test
    void aWebhookIsSuspendedAndPutBackAndTheNextOneIsNamed() {
        webhook("Mutating", "pods", "timeoutSeconds: 7");
        webhook("Validating", "pods", "");
        awaitRejected("run", "test", "--image=test", "--namespace=kube-system", "--dry-run=server");
        await(() -> WebhookTrial.run(this::kubectl).stream()
                .allMatch(one -> one.extension().timeoutSeconds() == 7));
        Blockade first = awaitBlocking("pods.example.com").getFirst();
        Extension mutating = first.extension();
        String copy = mutating.copy(this::kubectl);

        assertThat(first.sameBackend())
                .containsExactly(new Extension(VALIDATING, "policy", "pods.example.com", "policy/webhook", "Fail", 10));

        mutating.suspend(this::kubectl);
        assertThat(awaitBlocking("pods.example.com").getFirst().extension())
                .isEqualTo(first.sameBackend().getFirst());
        first.sameBackend().getFirst().suspend(this::kubectl);
        var _ = awaitBlocking();

        mutating.putBack(this::kubectl, new byte[0]);
        assertThat(mutating.copy(this::kubectl)).isEqualTo(copy);
    }

    @Test
    void aDryRunWithoutAnAnswerDoesNotClearAWebhook() {
        webhook("Mutating", "pods", "");
        Kubectl slow = (input, arguments) -> kubectl(
                input,
                Stream.of(arguments)
                        .map(word -> word.startsWith("--request-timeout") ? "--request-timeout=1ns" : word)
                        .toArray(String[]::new));

        assertThatThrownBy(() -> WebhookTrial.run(slow)).isInstanceOf(Problem.class);
    }

    @Test
    void anIgnoredWebhookBlocksOnlyIfItHangs() throws IOException {
        apply(
                "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: kube-controller-manager, namespace: kube-system}}");
        // It never accepts a connection, so the TLS handshake hangs.
        try (var backend = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            apply("""
                    {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: policy},
                     webhooks: [{name: hangs.example.com, clientConfig: {url: "https://127.0.0.1:%d"}, %2$s},
                                {name: fails.example.com, clientConfig: {service: {namespace: policy, name: webhook}}, %2$s}]}
                    """.formatted(backend.getLocalPort(), """
                    admissionReviewVersions: [v1], sideEffects: None, failurePolicy: Ignore, timeoutSeconds: 5,
                    rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: [leases]}]"""));
            Extension hanging = awaitBlocking("hangs.example.com").getFirst().extension();
            String copy = hanging.copy(this::kubectl);

            hanging.suspend(this::kubectl);
            var _ = awaitBlocking();

            hanging.putBack(this::kubectl, new byte[0]);
            assertThat(hanging.copy(this::kubectl)).isEqualTo(copy);
        }
    }

    @Test
    void theStepSuspendsAllThatBlocksAndPrintsCommandsThatPutItBack(@TempDir Path folder) throws IOException {
        Files.copy(cluster.kubeconfig(), folder.resolve("admin.conf"));
        Files.writeString(
                Files.createDirectory(folder.resolve("manifests")).resolve("kube-apiserver.yaml"),
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: kube-apiserver}
                spec:
                  containers: [{name: kube-apiserver, command: [kube-apiserver, --advertise-address=127.0.0.1, --secure-port=%d]}]
                """.formatted(URI.create(cluster.apiServer().url()).getPort()));
        Files.createDirectories(folder.resolve("recovery/id"));
        var node = new FakeHost(
                "node1",
                folder,
                Map.of(
                        "/etc/kubernetes",
                        folder.toString(),
                        "exec kubectl",
                        "exec " + Parts.path("kubectl") + " --cache-dir=" + folder.resolve("cache")));
        var access = new FakeAccess(HostConnections.connect(List.of(node.inInventory()), List.of(), _ -> node));
        webhook("Validating", "leases", "");
        var _ = awaitBlocking("leases.example.com");
        webhook("Mutating", "pods", "");
        var _ = awaitBlocking("pods.example.com", "leases.example.com");
        var trial = new DeadBackends.Trial("node1");
        FakeCluster observed = FakeCluster.kubeadm(1);
        observed.with(trial, trial.read(observed.observe(), access.hosts()).subList(0, 1));
        var draft = new RepairDraft(access);
        Cause cause = Cause.of(
                "",
                List.of("node1"),
                WebhookWarning.MAY_RETURN.of(),
                new Remedy.Manual(WebhookWarning.MAY_RETURN.of()));
        new SuspendExtensions().plan(List.of(cause), observed.observe(), draft);
        var step = (RepairStep) draft.steps().getFirst().type();
        var context = new StepContext(
                draft.toPlan("id", RepairKind.REPAIR, List.of()),
                step,
                "node1",
                access,
                folder,
                new Waiting((_, _) -> {}));

        step.type().action().accept(context);
        assertThat(policies()).isEqualTo("Ignore Ignore 1 1");
        step.type().undo().orElseThrow().accept(context);
        assertThat(policies()).isEqualTo("Fail Fail 10 10");

        var _ = awaitBlocking("pods.example.com", "leases.example.com");
        step.type().action().accept(context);
        assertThat(policies()).isEqualTo("Ignore Ignore 1 1");
        step.type().notes().apply(context).stream()
                .filter(note -> note.message() == WebhookMessage.PUT_BACK)
                .forEach(note -> node.run(
                        Command.of("sh", "-c", "exec " + note.arguments().getLast())));
        assertThat(policies()).isEqualTo("Fail Fail 10 10");
    }

    private String policies() {
        return cluster.kubectl(
                        "get",
                        String.join(",", Extension.CONFIGURATIONS),
                        "--output=jsonpath={..failurePolicy} {..timeoutSeconds}")
                .orFail()
                .strip();
    }

    @Test
    void leasesAndNodesAreNeededToo() {
        webhook("Mutating", "leases", "");
        webhook("Validating", "nodes", "");

        assertThat(awaitBlocking("leases.example.com", "nodes.example.com")).allMatch(Blockade::isOutage);
    }

    @Test
    void aWebhookThatBlocksItsOwnBackendIsACauseUnlessItExemptsIt() {
        webhook("Validating", "pods", EXCEPT_SYSTEM);
        assertThat(awaitBlocking("pods.example.com").getFirst().evidence().arguments())
                .contains(WebhookMessage.CREATE_BACKEND.of("policy/webhook"));

        webhook(
                "Validating",
                "pods",
                EXCEPT_SYSTEM
                        + ", objectSelector: {matchExpressions: [{key: app, operator: NotIn, values: [webhook]}]}");
        var _ = awaitBlocking();
        awaitRejected("run", "test", "--image=test", "--namespace=policy", "--dry-run=server");
    }

    @Test
    void aDeadWebhookForOtherResourcesIsNoCause() {
        webhook("Validating", "configmaps", "");
        awaitRejected("create", "configmap", "test", "--dry-run=server");

        assertThat(WebhookTrial.run(this::kubectl)).isEmpty();
    }

    @Test
    void aWebhookThatDeniesIsNoCauseUntilItIsDown() {
        try (WebhookServer server = WebhookServer.start()) {
            server.register(cluster, "strict", "pods");
            server.objection(_ -> Optional.of("no Pods today"));
            await(() -> cluster.kubectl("run", "test", "--image=test", "--namespace=kube-system", "--dry-run=server")
                    .stderr()
                    .contains("no Pods today"));
            assertThat(WebhookTrial.run(this::kubectl)).isEmpty();

            server.down();
            assertThat(WebhookTrial.run(this::kubectl))
                    .extracting(blockade -> blockade.extension().name())
                    .containsExactly("strict");
        }
    }

    @Test
    void anUnavailableApiServiceIsACauseOnlyIfSomethingFailsInItsName() {
        apply("""
                {apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.example.com},
                 spec: {group: example.com, version: v1, groupPriorityMinimum: 1, versionPriority: 1,
                        service: {namespace: policy, name: gone}}}
                """);
        List<String> exit = List.of("unable to retrieve the complete list of server APIs: example.com/v1: 503");
        await(() -> !ApiServiceTrial.run(this::kubectl, exit).isEmpty());
        Blockade blockade = ApiServiceTrial.run(this::kubectl, exit).getFirst();
        Extension service = blockade.extension();

        assertThat(blockade.isOutage()).isTrue();
        assertThat(ApiServiceTrial.run(this::kubectl, List.of("other.example.com/v1: 503")))
                .isEmpty();

        String copy = service.copy(this::kubectl);
        service.suspend(this::kubectl);
        assertThat(service.copy(this::kubectl)).isEmpty();

        service.putBack(this::kubectl, copy.getBytes(StandardCharsets.UTF_8));
        service.putBack(this::kubectl, copy.getBytes(StandardCharsets.UTF_8));
        assertThat(KubeYaml.read(service.copy(this::kubectl)).path("spec"))
                .isNotEmpty()
                .isEqualTo(KubeYaml.read(copy).path("spec"));
        service.suspend(this::kubectl);
    }
}
