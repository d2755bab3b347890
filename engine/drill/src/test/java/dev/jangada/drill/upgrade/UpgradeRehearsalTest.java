package dev.jangada.drill.upgrade;

import static dev.jangada.drill.upgrade.UpgradeLab.found;
import static dev.jangada.drill.upgrade.UpgradeLab.only;
import static dev.jangada.drill.upgrade.UpgradeLab.post;
import static dev.jangada.drill.upgrade.UpgradeLab.rehearse;
import static dev.jangada.drill.upgrade.UpgradeLab.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.format.Backup;
import dev.jangada.drill.Drill;
import dev.jangada.drill.DrillLab;
import dev.jangada.drill.report.Verdict;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Problems;
import dev.jangada.problem.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rehearses the upgrade from 1.24 to 1.25, which removes PodSecurityPolicy and batch/v1beta1. */
@Tag("release")
@Tag("drills")
@Standalone
final class UpgradeRehearsalTest {

    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    @TempDir
    private Path directory;

    @Test
    void reportsEveryDifferenceAndNothingElse() throws IOException {
        try (ControlPlane cluster = ControlPlane.start(
                        options -> options.kubernetesMinor(24).withoutControllerManager());
                var lab = new DrillLab(
                        directory,
                        cluster,
                        "--enable-admission-plugins=NodeRestriction,PodSecurityPolicy",
                        "--feature-gates=EphemeralContainers=false,APIListChunking=true,PodSecurity=false",
                        "--audit-log-maxage=30",
                        "--service-account-api-audiences=https://kubernetes.default")) {
            addObjects(cluster);
            addWebhooks(cluster);
            helm(cluster, "reports", "batch/v1beta1");
            helm(cluster, "migrated", "batch/v1beta1");
            helm(cluster, "migrated", "batch/v1");
            addInvalidWidget(cluster);
            addUnconvertibleGadget(cluster);

            Backup backup = lab.backup();
            assertThatThrownBy(() -> UpgradeRehearsal.requireUpgrade(lab.backups(), backup, "1.23.1"))
                    .satisfies(Problems.hasProblem(UpgradeMessage.DOWNGRADE));
            UpgradeRehearsal.requireUpgrade(lab.backups(), backup, "1.25");

            try (Drill drill = lab.drill(backup, DrillLab.place("kube-apiserver-1.24"))) {
                assertThat(obstacle(drill, cluster, "1.26")).contains("skips-minor");
                assertThat(obstacle(drill, cluster, "1.25.4")).contains("other-program");

                UpgradeReport report =
                        rehearse(drill, request(cluster, "1.25", "kube-apiserver-1.25", Optional.empty()));

                assertThat(report.obstacle()).isEmpty();
                assertThat(List.of(report.from(), report.to())).containsExactly("1.24.3", "1.25.3");
                assertThat(found(report, Severity.ERROR))
                        .containsExactlyInAnyOrder(
                                "setting-refused --feature-gates=EphemeralContainers=false",
                                "setting-refused --feature-gates=PodSecurity=false",
                                "setting-refused --enable-admission-plugins=PodSecurityPolicy",
                                "not-served podsecuritypolicies.policy");
                assertThat(found(report, Severity.WARNING))
                        .containsExactlyInAnyOrder(
                                "not-in-kubeadm-config --audit-log-maxage",
                                "helm-uses-removed-api default/reports",
                                "removed-api-requested batch/v1beta1",
                                "not-valid widgets.example.com",
                                "webhook-needed roles.example.com");
                assertThat(found(report, Severity.NOTE))
                        .contains(
                                "setting-dropped --service-account-api-audiences",
                                "api-removed batch/v1beta1",
                                "api-removed policy/v1beta1",
                                "written-with-removed-api helm")
                        .noneMatch(note -> note.contains("example.com"));
                assertThat(found(report, Severity.NOTE))
                        .containsSubsequence("written-with-removed-api helm", "api-removed autoscaling/v2beta1");
                assertThat(report.differences())
                        .filteredOn(each -> each.subject().equals("updater"))
                        .flatExtracting(Difference::objects)
                        .containsExactly("default/outdated");
                assertThat(only(report, UpgradeMessage.NOT_SERVED).objects()).containsExactly("restricted");
                assertThat(only(report, UpgradeMessage.NOT_VALID).objects()).containsExactly("large");
                assertThat(report.notChecked())
                        .extracting(LocalizedMessage::code)
                        .as("a custom resource does not turn off the readiness check")
                        .containsExactly("unreadable-before", "no-next-etcd", "other-components");
                assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
                assertThat(drill.report().verdict()).as("%s", drill.report()).isEqualTo(Verdict.PASSED);
            }
        }
    }

    private static Optional<String> obstacle(Drill drill, ControlPlane cluster, String version) {
        return rehearse(drill, request(cluster, version, "kube-apiserver-1.25", Optional.empty()))
                .obstacle()
                .map(Problem::code);
    }

    private static void addObjects(ControlPlane cluster) {
        for (String name : List.of("outdated", "updated")) {
            post(cluster, "/apis/batch/v1beta1/namespaces/default/cronjobs?fieldManager=updater", """
                    metadata: {name: %s}
                    spec:
                      schedule: "@daily"
                      jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: job, image: job}]}}}}
                    """.formatted(name));
        }
        cluster.api()
                .patch(
                        "/apis/batch/v1/namespaces/default/cronjobs/updated?fieldManager=updater",
                        KubeYaml.read("spec: {suspend: true}"));
        post(cluster, "/apis/policy/v1beta1/podsecuritypolicies", """
                metadata: {name: restricted}
                spec:
                  seLinux: {rule: RunAsAny}
                  runAsUser: {rule: RunAsAny}
                  supplementalGroups: {rule: RunAsAny}
                  fsGroup: {rule: RunAsAny}
                """);
        post(cluster, "/api/v1/namespaces/kube-system/configmaps", """
                metadata: {name: kubeadm-config}
                data:
                  ClusterConfiguration: |
                    apiServer:
                      extraArgs:
                        enable-admission-plugins: NodeRestriction,PodSecurityPolicy
                        feature-gates: EphemeralContainers=false,APIListChunking=true,PodSecurity=false
                """);
    }

    /** None of them is ever called: nothing writes roles or Pods in the real cluster, and the Service does not exist. */
    private static void addWebhooks(ControlPlane cluster) {
        String webhook = """
                - name: %s.example.com
                  clientConfig: {service: {namespace: default, name: absent}}
                  admissionReviewVersions: [v1]
                  sideEffects: None
                  rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: [%s]}]
                  %s
                """;
        post(
                cluster,
                "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                "metadata: {name: policy}\nwebhooks:\n"
                        + webhook.formatted("roles", "clusterroles, clusterrolebindings", "")
                        + webhook.formatted("optional", "clusterroles", "failurePolicy: Ignore")
                        + webhook.formatted("labelled", "clusterroles", "objectSelector: {matchLabels: {team: a}}")
                        + webhook.formatted("pods", "pods", ""));
    }

    /** 1.25 is the first version that enforces validation rules by default. 1.24 drops them from a request, so they go into etcd. */
    private static void addInvalidWidget(ControlPlane cluster) {
        post(cluster, CRDS, """
                metadata: {name: widgets.example.com}
                spec:
                  group: example.com
                  scope: Cluster
                  names: {plural: widgets, kind: Widget}
                  versions:
                  - name: v1
                    served: true
                    storage: true
                    schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer}}}}
                """);
        cluster.awaitEstablished("widgets.example.com");
        String widget = "{apiVersion: example.com/v1, kind: Widget, metadata: {name: %s}, size: %s}";
        post(cluster, "/apis/example.com/v1/widgets", widget.formatted("small", 1));
        post(cluster, "/apis/example.com/v1/widgets", widget.formatted("large", 99));
        ObjectNode crd = cluster.api().get(CRDS + "/widgets.example.com");
        crd.withObject("/metadata").remove("resourceVersion");
        crd.withObject("/spec/versions/0/schema/openAPIV3Schema/properties/size")
                .set("x-kubernetes-validations", KubeYaml.read("[{rule: self < 10}]"));
        cluster.etcd()
                .put(Map.of(
                        "/registry/apiextensions.k8s.io/customresourcedefinitions/widgets.example.com",
                        Json.bytes(crd)));
    }

    /** Its stored version can only be read through a webhook, whose Service does not exist. */
    private static void addUnconvertibleGadget(ControlPlane cluster) {
        post(cluster, CRDS, """
                metadata: {name: gadgets.example.com}
                spec:
                  group: example.com
                  scope: Cluster
                  names: {plural: gadgets, kind: Gadget}
                  conversion:
                    strategy: Webhook
                    webhook: {conversionReviewVersions: [v1], clientConfig: {service: {namespace: default, name: absent}}}
                  versions:
                  - {name: v1, served: false, storage: false, schema: {openAPIV3Schema: {type: object}}}
                  - {name: v2, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
                """);
        cluster.awaitEstablished("gadgets.example.com");
        cluster.etcd().put(Map.of("/registry/example.com/gadgets/old", Json.bytes(KubeYaml.read("""
                apiVersion: example.com/v1
                kind: Gadget
                metadata: {name: old, uid: 6f1c1f0e-0d52-4a0b-9a55-0c6d1a1d7e02, creationTimestamp: "2024-09-01T00:00:00Z"}
                """))));
    }

    private void helm(ControlPlane cluster, String release, String apiVersion) throws IOException {
        Path chart = directory.resolve("chart");
        Files.createDirectories(chart.resolve("templates"));
        Files.writeString(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: jobs, version: 1.0.0}");
        Files.writeString(chart.resolve("templates/job.yaml"), """
                apiVersion: "%s"
                kind: CronJob
                metadata:
                  name: {{ .Release.Name }}
                spec:
                  schedule: "@daily"
                  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: job, image: job}]}}}}
                """.formatted(apiVersion));
        var _ = CommandResult.of(
                        List.of(
                                "env",
                                "HOME=" + directory,
                                Parts.path("helm").toString(),
                                "--kubeconfig=" + cluster.kubeconfig(),
                                "--namespace=default",
                                "upgrade",
                                "--install",
                                release,
                                chart.toString()),
                        new byte[0])
                .orFail();
    }
}
