package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.SmallCluster;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeKineDatabase;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code cluster.etcd.snapshotCommand}, with programs that stand in for talosctl and k0s. */
@Tag("release")
@Tag("backup")
@Standalone
final class SnapshotCommandTest {

    @TempDir
    Path folder;

    @Test
    void aSnapshotIsPrintedOrWrittenOrArchived(@SmallCluster ControlPlane cluster) throws IOException {
        Path snapshot = folder.resolve("etcd-snapshot.db");
        cluster.etcd().save(snapshot);
        Files.writeString(folder.resolve("ca.key"), "of k0s");
        BackupFixture.onDirectory(folder, cluster.kubeconfig()).init();

        for (String command : List.of(
                "cat, " + snapshot,
                "cp, -v, " + snapshot + ", '{file}'",
                "tar, -C, " + folder + ", -cz, etcd-snapshot.db, ca.key")) {
            BackupFixture fixture = with(cluster, command);
            assertThat(fixture.create().path("etcdBytes").asLong()).isEqualTo(Files.size(snapshot));
            fixture.must("backup", "verify", "latest");
        }

        BackupFixture fixture = with(cluster, "'false'");
        fixture.must("backup", "export", "--etcd=" + folder.resolve("exported.db"));
        assertThat(folder.resolve("exported.db")).hasSameBinaryContentAs(snapshot);
        Path directory = Path.of(BackupFixture.json(fixture.must("recover", "plan", "-o", "json"))
                .at("/ownProcedure/directory")
                .asText());
        assertThat(fixture.run("recover", "run").code()).isEqualTo(3);
        try (var archive = new GZIPInputStream(Files.newInputStream(directory.resolve("archive.tar.gz")))) {
            assertThat(archive.readAllBytes())
                    .asString(StandardCharsets.ISO_8859_1)
                    .contains("of k0s");
        }
    }

    @Test
    void aBadSnapshotMakesAPartialBackupOfTheObjects(@SmallCluster ControlPlane cluster)
            throws IOException, SQLException {
        Path snapshot = folder.resolve("snapshot.db");
        cluster.etcd().save(snapshot);
        try (var old = new FakeKineDatabase(folder.resolve("old.db"))) {
            old.create(
                    "/registry/namespaces/default",
                    "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"default\"}}"
                            .getBytes(StandardCharsets.UTF_8));
            old.create("/registry/leases/kube-system/apiserver", """
                    {"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{"name":"apiserver","namespace":"kube-system"},
                     "spec":{"renewTime":"2020-01-01T00:00:00.000000Z"}}""".getBytes(StandardCharsets.UTF_8));
        }
        BackupFixture.onDirectory(folder, cluster.kubeconfig()).init();

        for (Map.Entry<String, String> bad : Map.of(
                        "sh, -c, 'echo no route >&2; exit 7'",
                        "exit code 7: no route",
                        folder + "/absent",
                        "Cannot start",
                        "'true'",
                        "provided no snapshot",
                        "head, -c, '-32', " + snapshot,
                        "does not end with a checksum",
                        "cat, " + folder.resolve("old.db"),
                        "is outdated")
                .entrySet()) {
            CliResult created = with(cluster, bad.getKey()).run("backup", "create");
            assertThat(created.code()).as(created.err()).isEqualTo(3);
            assertThat(created.err()).containsIgnoringWhitespaces(bad.getValue());
        }
        assertThat(folder.resolve("cache/jangada/work")).isEmptyDirectory();
    }

    @Test
    void k0sNeedsItsArchiveAlsoWithEndpointsAndGetsTheExportedSnapshot() throws IOException {
        Path k0s = Files.createDirectories(folder.resolve("k0s/pki")).resolveSibling("");
        Files.writeString(k0s.resolve("pki/ca.key"), "of k0s");
        Files.writeString(k0s.resolve("k0s.yaml"), "kind: ClusterConfig");
        String version = "--version=" + Parts.kubernetesVersion() + "+k0s";
        BackupFixture fixture;
        try (ControlPlane cluster =
                ControlPlane.start(options -> options.withoutControllerManager().apiServerFlags(version))) {
            cluster.etcd().save(k0s.resolve("etcd-snapshot.db"));
            String endpoints = "endpoints: [\"" + cluster.etcd().endpoint() + "\"]";
            fixture = BackupFixture.onDirectory(folder, cluster.kubeconfig());
            fixture.init();
            for (String settings : List.of(
                    endpoints,
                    "snapshotCommand: [cat, " + k0s + "/etcd-snapshot.db]",
                    endpoints + ", snapshotCommand: [cat, " + k0s + "/etcd-snapshot.db]")) {
                BackupFixture.onDirectory(folder, cluster.kubeconfig()).addToCluster("etcd: {" + settings + "}");
                CliResult partial = fixture.run("backup", "create");
                assertThat(partial.code()).isEqualTo(3);
                assertThat(partial.err()).containsIgnoringWhitespaces("lacks the CAs");
            }
            BackupFixture.onDirectory(folder, cluster.kubeconfig())
                    .addToCluster("etcd: {%s, snapshotCommand: [tar, -C, %s, -cz, etcd-snapshot.db, pki, k0s.yaml]}"
                            .formatted(endpoints, k0s));
            fixture.must("backup", "create");
            fixture.must("backup", "verify", "latest");
        }

        assertThat(fixture.run("recover", "run").code()).isEqualTo(3);
        JsonNode procedure = BackupFixture.json(fixture.must("recover", "plan", "-o", "json"))
                .path("ownProcedure");
        Path exported = Path.of(procedure.path("directory").asText());
        List<String> commands = procedure.findValues("commands").stream()
                .flatMap(JsonNode::valueStream)
                .map(JsonNode::asText)
                .toList();
        assertThat(commands)
                .contains(
                        "k0s restore --config-out /etc/k0s/k0s.yaml restore.tar.gz",
                        "k0s install controller --config /etc/k0s/k0s.yaml");
        String packing = String.join("\n", commands.subList(0, commands.indexOf("install -d /etc/k0s")))
                .replace("/root/jangada-recovery", "\"$0\"");
        assertThat(CommandResult.of(
                                List.of(
                                        "sh",
                                        "-ec",
                                        packing
                                                + "; tar -tf restore.tar.gz; tar -xOf restore.tar.gz etcd-snapshot.db | cmp - snapshot.db",
                                        exported.toString()),
                                new byte[0])
                        .orFail()
                        .lines())
                .containsExactly("etcd-snapshot.db", "k0s.yaml", "pki/", "pki/ca.key");
    }

    private BackupFixture with(ControlPlane cluster, String command) throws IOException {
        BackupFixture fixture = BackupFixture.onDirectory(folder, cluster.kubeconfig());
        fixture.addToCluster("etcd: {snapshotCommand: [" + command + "]}");
        return fixture;
    }
}
