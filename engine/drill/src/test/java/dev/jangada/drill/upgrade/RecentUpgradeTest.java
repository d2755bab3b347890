package dev.jangada.drill.upgrade;

import static dev.jangada.drill.upgrade.UpgradeLab.found;
import static dev.jangada.drill.upgrade.UpgradeLab.only;
import static dev.jangada.drill.upgrade.UpgradeLab.post;
import static dev.jangada.drill.upgrade.UpgradeLab.rehearse;
import static dev.jangada.drill.upgrade.UpgradeLab.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.drill.Drill;
import dev.jangada.drill.DrillLab;
import dev.jangada.drill.DrillPlace;
import dev.jangada.drill.controlplane.DrillControlPlane;
import dev.jangada.drill.controlplane.ServerExit;
import dev.jangada.drill.programs.InstalledProgram;
import dev.jangada.drill.programs.Program;
import dev.jangada.drill.programs.ProgramSource;
import dev.jangada.drill.report.Verdict;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Severity;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rehearses the upgrade from 1.33 to 1.34. */
@Tag("nightly")
@Tag("drills")
@Standalone
final class RecentUpgradeTest {

    private static final String CURRENT = "kube-apiserver-1.33";
    private static final String NEXT = "kube-apiserver-1.34";

    @TempDir
    private Path directory;

    private static ControlPlane start(String... flags) {
        return ControlPlane.start(options ->
                options.kubernetesMinor(33).withoutControllerManager().apiServerFlags(flags));
    }

    @Test
    void warnsOfTheWebhookThatReallyEndsTheNextServer() {
        try (ControlPlane cluster = start();
                var lab = new DrillLab(directory, cluster)) {
            post(cluster, "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations", """
                    metadata: {name: policy}
                    webhooks:
                    - name: roles.example.com
                      clientConfig: {service: {namespace: default, name: absent}}
                      admissionReviewVersions: [v1]
                      sideEffects: None
                      rules: [{apiGroups: [rbac.authorization.k8s.io], apiVersions: ["*"], operations: ["*"], resources: ["*"]}]
                    """);
            UpgradeRequest request = request(cluster, "1.34", NEXT, Optional.of("etcd-3.7"));

            try (Drill drill = lab.drill(lab.backup(), DrillLab.place(CURRENT))) {
                // With webhooks enabled, the current version starts and the next one does not.
                DrillControlPlane plane = drill.controlPlane().orElseThrow();
                InstalledProgram current = plane.apiServer();
                List<String> withWebhooks = new Setting("disable-admission-plugins", "").removeFrom(plane.flags());
                assertThat(plane.restartApiServer(request.apiServer().get().install(plane.sandbox()), withWebhooks))
                        .map(ServerExit::log)
                        .hasValueSatisfying(
                                log -> assertThat(log).contains("PostStartHook \"rbac/bootstrap-roles\" failed"));
                assertThat(plane.restartApiServer(current, withWebhooks)).isEmpty();
                assertThat(plane.restartApiServer(current, plane.flags())).isEmpty();

                UpgradeReport report = rehearse(drill, request);

                assertThat(report.verdict()).as("%s", report).isEqualTo(Verdict.PASSED);
                assertThat(found(report, Severity.WARNING)).containsExactly("webhook-needed roles.example.com");
                assertThat(report.etcd())
                        .hasValueSatisfying(version -> assertThat(version).startsWith("3.7."));
            }
        }
    }

    @Test
    void namesTheObjectThatNoLongerDecodesEvenIfTheNextEtcdRefusesTheData() throws Exception {
        String[] flags = {
            "--runtime-config=resource.k8s.io/v1beta1=true", "--feature-gates=DynamicResourceAllocation=true"
        };
        try (ControlPlane cluster = start(flags);
                var lab = new DrillLab(directory, cluster, flags)) {
            post(cluster, "/apis/resource.k8s.io/v1beta1/deviceclasses", "metadata: {name: new}");
            // As Kubernetes 1.31 stored it.
            cluster.etcd().put(Map.of("/registry/deviceclasses/old", Json.bytes(KubeYaml.read("""
                    apiVersion: resource.k8s.io/v1alpha3
                    kind: DeviceClass
                    metadata: {name: old, uid: 6f1c1f0e-0d52-4a0b-9a55-0c6d1a1d7e01, creationTimestamp: "2024-09-01T00:00:00Z"}
                    spec: {}
                    """))));

            DrillPlace place = DrillLab.localPlace(
                    ProgramSource.file(Program.ETCD, Parts.path("etcd-3.5")),
                    ProgramSource.file(Program.API_SERVER, Parts.path(CURRENT)),
                    Duration.ofMinutes(10));

            try (Drill drill = lab.drill(lab.backup(), place)) {
                addV2Key(drill.controlPlane().orElseThrow());
                assertThat(rehearse(drill, request(cluster, "1.34", NEXT, Optional.of("etcd-3.4")))
                                .obstacle()
                                .map(Problem::code))
                        .contains("unsupported-etcd");

                UpgradeReport report = rehearse(drill, request(cluster, "1.34", NEXT, Optional.of("etcd")));

                assertThat(found(report, Severity.ERROR))
                        .as("%s", report)
                        .containsExactly("etcd-exits etcd", "not-decoded deviceclasses.resource.k8s.io");
                assertThat(only(report, UpgradeMessage.ETCD_EXITS)
                                .message()
                                .arguments()
                                .getLast())
                        .asString()
                        .contains("v2");
                assertThat(report.etcd()).isEmpty();
                assertThat(report.notChecked())
                        .extracting(LocalizedMessage::code)
                        .contains("readiness-unknown");
                assertThat(only(report, UpgradeMessage.NOT_DECODED).objects()).containsExactly("old");
                assertThat(report.obstacle()).isEmpty();
            }
        }
    }

    /** etcd 3.5 starts with v2 data, and 3.6 refuses it. */
    private static void addV2Key(DrillControlPlane plane) throws Exception {
        InstalledProgram etcd = plane.etcd();
        String withV2 = etcd.path() + "-v2";
        String script = """
                #!/bin/sh
                exec %s "$@" --enable-v2 --snapshot-count=1 --listen-client-urls=https://127.0.0.1:2379,http://127.0.0.1:2381
                """.formatted(etcd.path());
        plane.sandbox().write(withV2, script.getBytes(StandardCharsets.UTF_8));
        plane.sandbox().makeExecutable(withV2);
        assertThat(plane.restartEtcd(new InstalledProgram(Program.ETCD, withV2, etcd.version(), etcd.origin())))
                .isEmpty();
        var key =
                URI.create("http://127.0.0.1:" + plane.sandbox().endpoint(2381).getPort() + "/v2/keys/network?value=1");
        try (var http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpRequest put = HttpRequest.newBuilder(key)
                    .timeout(Duration.ofMinutes(1))
                    .PUT(HttpRequest.BodyPublishers.noBody())
                    .build();
            assertThat(http.send(put, HttpResponse.BodyHandlers.discarding()).statusCode())
                    .isEqualTo(201);
        }
        assertThat(plane.restartEtcd(etcd)).isEmpty();
    }

    @Test
    void saysWhatWasNotCheckedIfTheNextServerNeverStarts() {
        try (ControlPlane cluster = start();
                var lab = new DrillLab(directory, cluster);
                Drill drill = lab.drill(lab.backup(), DrillLab.place(CURRENT))) {
            // The file that the server needs is lost after the current version has read it.
            DrillControlPlane plane = drill.controlPlane().orElseThrow();
            plane.flags().stream()
                    .filter(flag -> flag.endsWith("/sa.pub"))
                    .forEach(flag -> plane.sandbox().delete(flag.substring(flag.indexOf('=') + 1)));

            UpgradeReport report = rehearse(drill, request(cluster, "1.34", NEXT, Optional.empty()));

            assertThat(found(report, Severity.ERROR)).containsExactly("api-server-exits kube-apiserver");
            assertThat(report.notChecked()).extracting(LocalizedMessage::code).contains("not-started");
        }
    }
}
