package dev.jangada.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Webhooks and APIServices without a backend, on hosts that the real kubeadm installed. */
@Tag("nightly")
@Tag("repair")
@Standalone
class WebhookRepairTest extends OneClusterRepairs {

    private static final String BLOCKS = "webhook-blocks";
    private static final String CONFIGURATIONS = "mutatingwebhookconfigurations,validatingwebhookconfigurations";

    /** It also intercepts the leases of the kubelets, so requests fail at once. */
    private static final String WEBHOOK = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: %sWebhookConfiguration
            metadata: {name: policy}
            webhooks:
            - name: %s.policy.example.com
              admissionReviewVersions: [v1]
              sideEffects: None
              failurePolicy: Fail
              timeoutSeconds: 10
              clientConfig: {service: {namespace: policy, name: webhook}}
              rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: [pods, leases]}]
            """;

    private static final String API_SERVICE = """
            apiVersion: apiregistration.k8s.io/v1
            kind: APIService
            metadata: {name: v1beta1.metrics.k8s.io}
            spec:
              group: metrics.k8s.io
              version: v1beta1
              groupPriorityMinimum: 100
              versionPriority: 100
              service: {namespace: kube-system, name: metrics-server}
            """;

    private void apply(String manifest) {
        var _ = lab.kubectl("apply --filename=- <<'END'\n" + manifest + "END");
    }

    private void block() {
        apply(WEBHOOK.formatted("Mutating", "mutate") + "---\n" + WEBHOOK.formatted("Validating", "validate"));
        lab.awaitCause(BLOCKS);
    }

    private String policies() {
        return lab.kubectl("get " + CONFIGURATIONS + " --output=jsonpath='{..failurePolicy} {..timeoutSeconds}'");
    }

    private void putBack(CliResult run, int commands) {
        SystemdHost first = lab.cluster().hosts().getFirst();
        List<String> printed = run.out()
                .lines()
                .filter(line -> line.contains(": kubectl --kubeconfig "))
                .map(line -> line.substring(line.indexOf("kubectl --kubeconfig ")))
                .toList();
        assertThat(printed).hasSize(commands).allSatisfy(command -> first.shell(command));
    }

    @Test
    @Order(1)
    void suspendsBothWebhooksOfABackendAndSaysHowToPutThemBack() {
        block();

        CliResult run = lab.assertRepairs(BLOCKS);

        assertThat(policies()).isEqualTo("Ignore Ignore 1 1");
        putBack(run, 2);
        assertThat(policies()).isEqualTo("Fail Fail 10 10");
        var _ = lab.kubectl("delete " + CONFIGURATIONS + " policy");
    }

    @Test
    @Order(2)
    void suspendsAnApiServiceThatKeepsANamespaceFromBeingDeleted() {
        apply(API_SERVICE);
        var _ = lab.kubectl("wait --for=condition=Available=False apiservice/v1beta1.metrics.k8s.io");
        var _ = lab.kubectl("create namespace old");
        var _ = lab.kubectl("delete namespace old --wait=false");

        CliResult run = lab.assertRepairs("apiservice-blocks");

        var _ = lab.kubectl("wait --for=delete namespace/old");
        putBack(run, 1);
        assertThat(lab.causes()).as("it blocks nothing now").isEmpty();
        var _ = lab.kubectl("delete apiservice v1beta1.metrics.k8s.io");
    }

    @Test
    @Order(3)
    void resumesAfterEachStep() {
        block();

        lab.assertResumesAfterEachStep("recover", "run");
    }

    @Test
    @Order(4)
    void abortsAfterEachStep() {
        block();

        lab.assertAbortsAfterEachStep(
                () -> {
                    assertThat(policies()).isEqualTo("Fail Fail 10 10");
                    lab.awaitCause(BLOCKS);
                },
                "recover",
                "run");
    }

    @Test
    @Order(5)
    void kubeadmStillWorks() {
        lab.assertKubeadmWorks();
    }
}
