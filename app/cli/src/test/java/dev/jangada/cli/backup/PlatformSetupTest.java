package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.serve.RunningPages;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeKineDatabase;
import dev.jangada.lab.FakeRancherData;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** From {@code setup} to the web UI, on the real kine with stand-ins for a server of k3s and for a node of a managed cluster. */
@Tag("nightly")
@Tag("setup")
@Standalone
@Tag("root")
@Timeout(900)
final class PlatformSetupTest {

    @TempDir
    Path folder;

    @Test
    void k3sWithSqlite() throws IOException, SQLException {
        try (ControlPlane cluster = ControlPlane.start(options -> options.onKine());
                var server = new FakeRancherServer()) {
            addNode(cluster, "node-role.kubernetes.io/control-plane");
            try (var database = new FakeKineDatabase(cluster.folder().resolve("db/state.db"))) {
                database.create(
                        FakeRancherData.BOOTSTRAP_KEY,
                        FakeRancherData.BOOTSTRAP_DATA.getBytes(StandardCharsets.US_ASCII));
                database.execute("VACUUM INTO '" + folder.resolve("state.db") + "'");
            }
            server.installK3s();
            server.copy(folder.resolve("state.db"), "/var/lib/rancher/k3s/server/db/state.db");
            BackupFixture fixture = server.fixture(folder, cluster.kubeconfig(), "control-plane");

            assertThat(setUp(fixture, "--copy=" + folder.resolve("copy")))
                    .containsIgnoringWhitespaces("the SQLite database in each backup", "not available on kine");

            assertThat(fixture.must("backup", "evidence", "--drill", "latest")).contains("It tested only the objects");
            fixture.must(
                    "backup", "verify", "latest", "-r", folder.resolve("copy").toString());
            String id = BackupFixture.json(fixture.must("backup", "show", "-o", "json"))
                    .path("id")
                    .asText();
            try (RunningPages pages = fixture.serve()) {
                pages.await("/backups/" + id, "SQLite database at revision", "opens the bootstrap data of k3s");
            }

            // Retention keeps the last backup with the database.
            server.host().shell("rm /var/lib/rancher/k3s/server/db/state.db");
            assertThat(fixture.run("backup", "create").code()).isEqualTo(3);
            assertThat(BackupFixture.json(fixture.run("status", "-o", "json").out())
                            .path("findings")
                            .findValuesAsText("code"))
                    .contains("etcd-held");
            fixture.must("backup", "forget", "--keep-last=1", "--yes");
            fixture.must("backup", "verify", id);
        }
    }

    @Test
    void managedCluster() throws IOException {
        try (ControlPlane cluster = ControlPlane.start(options -> options.onKine())) {
            addNode(cluster, "kubernetes.azure.com/cluster");
            BackupFixture fixture = BackupFixture.onDirectory(folder, cluster.kubeconfig());
            fixture.init();

            assertThat(setUp(fixture))
                    .containsIgnoringWhitespaces(
                            "etcd off not available on AKS",
                            "host files off not available on AKS",
                            "continuous backup off not available on AKS",
                            "The setup of cais is complete.");

            assertThat(fixture.must("backup", "evidence", "--drill", "latest")).contains("It tested only the objects");
            try (RunningPages pages = fixture.serve()) {
                pages.await("/hosts", "AKS manages the control plane");
            }
        }
    }

    private static void addNode(ControlPlane cluster, String label) throws IOException {
        var _ = cluster.kubectl("create", "configmap", "settings").orFail();
        cluster.api().post("/api/v1/nodes", Json.mapper().readTree("""
                {"apiVersion":"v1","kind":"Node","metadata":{"name":"node1","labels":{"%s":"true"}},
                 "status":{"conditions":[{"type":"Ready","status":"True"}]}}
                """.formatted(label)));
    }

    private String setUp(BackupFixture fixture, String... options) throws IOException {
        Files.writeString(
                folder.resolve("jangada.yaml"),
                "drill: {etcdBinary: \"%s\", apiServerBinary: \"%s\"}\n"
                        .formatted(Parts.path("etcd"), Parts.path("kube-apiserver")),
                StandardOpenOption.APPEND);
        CliResult setup = fixture.run(Stream.concat(Stream.of("setup", "--no-schedule", "--yes"), Stream.of(options))
                .toArray(String[]::new));
        assertThat(setup.code()).as("%s%n%s", setup.out(), setup.err()).isZero();
        return setup.out() + setup.err();
    }
}
