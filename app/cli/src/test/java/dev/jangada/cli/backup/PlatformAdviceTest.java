package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The advice on clusters whose nodes show their platform. */
@Tag("release")
@Tag("backup")
@Standalone
final class PlatformAdviceTest {

    private static final String NODE = "/api/v1/nodes/only";

    @Test
    void itNamesOnlyWhatIsPossible(@TempDir Path folder) throws IOException {
        try (ControlPlane cluster = ControlPlane.start(options -> options.withoutControllerManager())) {
            BackupFixture fixture = BackupFixture.onDirectory(folder, cluster.kubeconfig());
            fixture.init();

            node(cluster, "\"kubernetes.azure.com/cluster\":\"shop\"", "Ubuntu");
            assertThat(fixture.must("backup", "create"))
                    .contains("AKS manages the control plane")
                    .doesNotContain("cluster.etcd");
            assertThat(advice(fixture)).containsOnly("not available on AKS");
            for (String command :
                    List.of("recover plan", "hosts list", "hosts restore --host=only", "status --host=only")) {
                CliResult refused = fixture.run(command.split(" ", -1));
                assertThat(refused.code()).as(command).isEqualTo(2);
                assertThat(refused.err())
                        .contains("AKS manages the control plane")
                        .doesNotContain("inventory");
            }
            Path home = Files.createDirectory(folder.resolve("home"));
            Path bin = Files.createDirectory(folder.resolve("bin"));
            for (String program : List.of("etcd", "kube-apiserver")) {
                Files.createSymbolicLink(bin.resolve(program), Parts.path(program));
            }
            CliResult setup = CliResult.withEnvironment(
                    Map.of(
                            "PATH",
                            bin.toString(),
                            "HOME",
                            home.toString(),
                            "XDG_CONFIG_HOME",
                            home + "/config",
                            "XDG_STATE_HOME",
                            home + "/state",
                            "XDG_CACHE_HOME",
                            home + "/cache"),
                    false,
                    "setup",
                    "--dry-run",
                    "--no-schedule",
                    "--kubeconfig=" + cluster.kubeconfig(),
                    "-r",
                    home + "/repository");
            assertThat(setup.code()).as(setup.err()).isZero();
            assertThat(setup.out() + setup.err())
                    .contains("not available on AKS", "weekly, of the objects")
                    .doesNotContain("Testing SSH");
            cluster.api().delete(NODE);

            node(cluster, "", "Talos (v1.9.1)");
            assertThat(advice(fixture))
                    .containsExactly(
                            "set cluster.etcd.snapshotCommand in jangada.yaml",
                            "not available on Talos",
                            "set up etcd first");
            cluster.etcd().save(folder.resolve("talos.db"));
            fixture.addToCluster("etcd: {snapshotCommand: [cat, " + folder.resolve("talos.db") + "]}");
            fixture.must("backup", "create");
            assertThat(advice(fixture))
                    .containsExactly("", "not available on Talos", "set cluster.etcd.endpoints in jangada.yaml");
            assertThat(fixture.must("recover", "plan")).contains("talosctl -n NODE bootstrap --recover-from=");
            assertThat(fixture.run("hosts", "list").err()).contains("Talos has no SSH");
            cluster.api().delete(NODE);

            // A user who has a control plane node manages it.
            node(
                    cluster,
                    "\"kubernetes.azure.com/cluster\":\"shop\",\"node-role.kubernetes.io/control-plane\":\"\"",
                    "Ubuntu");
            assertThat(advice(fixture).get(1)).startsWith("set hosts");
        }
    }

    /** Continuous backup needs endpoints, so no program has made the snapshot. */
    @Test
    void theProcedureOfTalosIsPrintedWhenTheClusterIsDown(@TempDir Path folder) throws IOException {
        BackupFixture fixture;
        try (ControlPlane cluster = ControlPlane.start(options -> options.withoutControllerManager())) {
            node(cluster, "", "Talos (v1.13.0)");
            fixture = BackupFixture.onDirectory(folder, cluster);
            fixture.init();
            fixture.must("backup", "create");
        }

        assertThat(fixture.must("recover", "plan"))
                .containsIgnoringWhitespaces("bootstrap --recover-from=", "wipe ETCD instead");
    }

    private static void node(ControlPlane cluster, String labels, String system) throws IOException {
        cluster.api().post("/api/v1/nodes", Json.mapper().readTree("""
                {"apiVersion":"v1","kind":"Node","metadata":{"name":"only","labels":{%s}},
                 "status":{"nodeInfo":{"osImage":"%s"}}}
                """.formatted(labels, system)));
    }

    private static List<String> advice(BackupFixture fixture) {
        JsonNode protection =
                BackupFixture.json(fixture.run("status", "-o", "json").out()).path("protection");
        return Stream.of("etcd", "host-files", "continuous-backup")
                .map(layer -> protection.path(layer).path("next").asText())
                .toList();
    }
}
