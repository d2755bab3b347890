package dev.jangada.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.workload.Workload;
import dev.jangada.lab.workload.WorkloadLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drills of a cluster of which Jangada has only the API. */
@Tag("release")
@Tag("drills")
@Standalone
final class ObjectDrillTest {

    private static final String DEFINITION = """
            {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"%1$ss.drill.example"},
             "spec":{"group":"drill.example","scope":"Namespaced","names":{"kind":"%2$s","plural":"%1$ss"},%3$s
             "versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object",
               "properties":{"length":{"type":"integer","maximum":%4$d}}}}}]}}
            """;

    private static final String CONVERSION = """
            "conversion":{"strategy":"Webhook","webhook":{"conversionReviewVersions":["v1"],
              "clientConfig":{"service":{"namespace":"default","name":"converter"}}}},
            """;

    /** What would wait for a controller, be refused by admission, or block later writes. */
    private static final String OBJECTS = """
            {"apiVersion":"v1","kind":"List","items":[
             {"apiVersion":"drill.example/v1","kind":"Rope","metadata":{"name":"long"},"length":50},
             {"apiVersion":"drill.example/v1","kind":"Knot","metadata":{"name":"reef"}},
             {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"own","namespace":"kube-system"},"data":{"a":"b"}},
             {"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"data"},"spec":{"capacity":{"storage":"1Gi"},
              "accessModes":["ReadWriteOnce"],"persistentVolumeReclaimPolicy":"Delete","csi":{"driver":"drill.example","volumeHandle":"1"},
              "claimRef":{"namespace":"default","name":"data"}}},
             {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},
              "spec":{"accessModes":["ReadWriteOnce"],"volumeName":"data","resources":{"requests":{"storage":"1Gi"}}}},
             {"apiVersion":"v1","kind":"Pod","metadata":{"name":"bare"},"spec":{"containers":[{"name":"c","image":"c"}]}},
             {"apiVersion":"v1","kind":"ResourceQuota","metadata":{"name":"pods"},"spec":{"hard":{"pods":"5"}}},
             {"apiVersion":"admissionregistration.k8s.io/v1","kind":"ValidatingWebhookConfiguration","metadata":{"name":"down"},
              "webhooks":[{"name":"down.drill.example","admissionReviewVersions":["v1"],"sideEffects":"None","failurePolicy":"Fail",
               "clientConfig":{"service":{"namespace":"default","name":"down"}},
               "rules":[{"apiGroups":["drill.example"],"apiVersions":["*"],"resources":["*"],"operations":["UPDATE"]}]}]}]}
            """;

    @Test
    void restoresAndCompares(@TempDir Path folder) throws IOException {
        try (ControlPlane cluster = ControlPlane.start()) {
            var _ = assertPasses(cluster, folder, 5);
        }
    }

    @Test
    @Tag("nightly")
    void restoresEveryKindAndFindsWhatARestoreWouldLose(@TempDir Path folder) throws IOException {
        try (ControlPlane cluster = ControlPlane.start()) {
            WorkloadLoader.load(cluster, new Workload(3, 300), 4);
            assertFails(cluster, folder, assertPasses(cluster, folder, 150));
        }
    }

    @Test
    @Tag("nightly")
    void aScheduledRunDrillsTheObjectsWhenThatIsDue(@TempDir Path folder) throws IOException {
        try (ControlPlane cluster = ControlPlane.start()) {
            var _ = cluster.kubectl("create", "configmap", "settings").orFail();
            BackupFixture fixture = BackupFixture.onDirectory(folder, cluster.kubeconfig());
            fixture.init();
            Files.writeString(
                    folder.resolve("jangada.yaml"),
                    "drill: {etcdBinary: \"%s\", apiServerBinary: \"%s\"}\n"
                            .formatted(Parts.path("etcd"), Parts.path("kube-apiserver")),
                    StandardOpenOption.APPEND);

            assertThat(fixture.must("schedule", "run")).contains("read through the API server");

            assertThat(fixture.must("backup", "evidence", "--drill", "latest")).contains("It tested only the objects");
            assertThat(BackupFixture.json(fixture.run("status", "-o", "json").out())
                            .at("/protection/drill/state")
                            .asText())
                    .isEqualTo("on");
            assertThat(fixture.must("schedule", "run")).contains("not due until");
        }
    }

    private static BackupFixture assertPasses(ControlPlane cluster, Path folder, int leastObjects) throws IOException {
        apply(cluster, DEFINITION.formatted("rope", "Rope", "", 100));
        apply(cluster, DEFINITION.formatted("knot", "Knot", CONVERSION, 100));
        cluster.awaitEstablished("ropes.drill.example");
        cluster.awaitEstablished("knots.drill.example");
        apply(cluster, OBJECTS);
        cluster.controllerManager().orElseThrow().kill();
        BackupFixture fixture = BackupFixture.onDirectory(folder, cluster.kubeconfig());
        fixture.init();
        fixture.must("backup", "create");
        assertThat(fixture.must("backup", "show")).containsPattern("Revision +\\d+, for all kinds");

        JsonNode passed = drill(
                fixture,
                0,
                "--check",
                Parts.path("kubectl") + " --cache-dir=" + folder + " get configmap own -n kube-system");

        assertThat(codes(passed, "passed")).contains("objects-read", "restored-equal", "check-passed");
        assertThat(codes(passed, "not-checked"))
                .contains("no-recovery", "no-admission", "kinds-need-webhook", "left-out", "workloads")
                .doesNotContain("needs-target", "kinds-not-served");
        assertThat(passed.at("/numbers/equal").asLong())
                .isEqualTo(passed.at("/numbers/objects").asLong())
                .isGreaterThan(leastObjects);
        assertThat(fixture.must("backup", "evidence", "--drill", "latest")).contains("It tested only the objects");
        assertThat(fixture.run("backup", "drill", "--kubernetes=1.99.0").code()).isEqualTo(2);

        return fixture;
    }

    private static void assertFails(ControlPlane cluster, Path folder, BackupFixture fixture) throws IOException {
        // The cluster keeps an object that its schema no longer allows, but nobody can create it again.
        apply(cluster, DEFINITION.formatted("rope", "Rope", "", 10));
        // A snapshot without host files gets the same drill.
        BackupFixture.onDirectory(folder, cluster).must("backup", "create");

        JsonNode failed = drill(fixture, 4);

        assertThat(codes(failed, "failed")).containsExactly("not-restored");
        assertThat(failed.toString()).contains("default/long");
        assertThat(BackupFixture.json(fixture.run("status", "-o", "json").out())
                        .at("/protection/drill/state")
                        .asText())
                .isEqualTo("failing");
    }

    private static void apply(ControlPlane cluster, String json) throws IOException {
        cluster.apply(Json.mapper().readTree(json));
    }

    private static JsonNode drill(BackupFixture fixture, int code, String... more) {
        CliResult result = fixture.run(Stream.concat(
                        Stream.of(
                                "backup",
                                "drill",
                                "-o",
                                "json",
                                "--etcd-binary=" + Parts.path("etcd"),
                                "--api-server-binary=" + Parts.path("kube-apiserver")),
                        Stream.of(more))
                .toArray(String[]::new));
        assertThat(result.code()).as("%s%n%s", result.out(), result.err()).isEqualTo(code);
        return BackupFixture.json(result.out());
    }

    private static List<String> codes(JsonNode report, String state) {
        return report.path("checks")
                .valueStream()
                .filter(check -> check.path("state").asText().equals(state))
                .map(check -> check.path("code").asText())
                .toList();
    }
}
