package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.SmallCluster;
import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.etcd.storage.OpenOptions;
import dev.jangada.etcd.storage.mvcc.KeyState;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.FakeKineDatabase;
import dev.jangada.lab.FakeRancherData;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backups of {@link FakeRancherServer}, a stand-in for k3s and RKE2. */
@Tag("release")
@Tag("backup")
@Standalone
@Tag("root")
@Timeout(600)
final class RancherTest {

    private static final String SERVER = "/var/lib/rancher/k3s/server";

    @TempDir
    Path folder;

    @Test
    void sqliteAndEtcd(@SmallCluster ControlPlane cluster) throws IOException, SQLException {
        Path snapshot = folder.resolve("snapshot.db");
        cluster.etcd().save(snapshot);
        try (var server = new FakeRancherServer()) {
            server.installK3s();
            try (var kine = new FakeKineDatabase(folder.resolve("state.db"));
                    EtcdFile etcd = EtcdFile.open(snapshot, OpenOptions.defaults())) {
                KeyState keys = etcd.mvcc().at(etcd.mvcc().currentRevision());
                for (int i = 0; i < keys.size(); i++) {
                    kine.create(keys.get(i).keyText(), keys.get(i).valueBytes());
                }
                // These are only in the log.
                for (Map.Entry<String, byte[]> key : FakeRancherData.keys().entrySet()) {
                    kine.create(key.getKey(), key.getValue());
                }
                server.copy(folder.resolve("state.db"), SERVER + "/db/state.db");
                server.copy(folder.resolve("state.db-wal"), SERVER + "/db/state.db-wal");
            }
            BackupFixture k3s = server.fixture(folder.resolve("k3s"), cluster.kubeconfig(), "control-plane");
            assertSqliteIsBackedUp(k3s, server.host());
            assertHostFilesDoNotStopIt(k3s, server.host());
            assertAWrongTokenIsFound(k3s, server.host());

            try (EtcdCluster etcd = EtcdCluster.prepare(_ -> {})) {
                etcd.restore(snapshot);
                etcd.start();
                FakeRancherData.keys().forEach((key, value) -> etcd.gateway().put(key, value));
                etcd.snapshot(folder.resolve("rke2.db"));
            }
            server.installRke2(folder.resolve("rke2.db"));
            assertEtcdIsBackedUp(
                    server.fixture(folder.resolve("rke2"), cluster.kubeconfig(), "control-plane, etcd"), server.host());
        }
    }

    private static void assertSqliteIsBackedUp(BackupFixture fixture, SystemdHost host) {
        String before = files(host, SERVER);
        assertThat(fixture.must("backup", "create"))
                .containsIgnoringWhitespaces("SQLite database from node1:", "opens the bootstrap data of k3s");
        assertCommon(fixture, "sqlite");
        assertThat(fixture.run("status").out()).contains("not available on kine");

        Path exported = export(fixture, "install -m 600 /root/jangada-recovery/state.db " + SERVER + "/db/state.db");
        assertThat(files(host, SERVER)).isEqualTo(before);
        String source = "--from=etcd:" + exported.resolve("state.db");
        assertThat(fixture.run("get", "secret", "wifi", "-n", "default", source).err())
                .contains("--token-file");
        CliResult read = fixture.run(
                "get",
                "secret",
                "wifi",
                "-n",
                "default",
                "-o",
                "json",
                source,
                "--token-file=" + exported.resolve("token"));
        assertThat(read.out()).contains(FakeRancherData.SECRET_VALUE);
        assertThat(read.err()).isEmpty();
        assertThat(fixture.run("etcd", "restore", "backup:latest", "--data-dir=" + exported.resolve("data"))
                        .err())
                .contains("SQLite database in place of");
    }

    private static void assertEtcdIsBackedUp(BackupFixture fixture, SystemdHost host) throws IOException {
        long revision = fixture.create().path("revision").asLong();
        assertCommon(fixture, "etcd");

        String before = files(host, "/srv/rke2/server/tls");
        Path exported = export(
                fixture,
                "RKE2_TOKEN=$(cat /root/jangada-recovery/token) rke2 server --cluster-reset"
                        + " --cluster-reset-restore-path=/root/jangada-recovery/snapshot.db --data-dir=/srv/rke2 --etcd-s3=false");
        assertThat(fixture.run("certificates", "renew", "--yes").code()).isEqualTo(5);
        assertThat(files(host, "/srv/rke2/server/tls")).isEqualTo(before);
        try (EtcdCluster restored = EtcdCluster.prepare(_ -> {})) {
            restored.restore(exported.resolve("snapshot.db"));
            restored.start();
            assertThat(restored.etcdctl("get", FakeRancherData.BOOTSTRAP_KEY, "-w", "fields")
                            .orFail())
                    .contains(FakeRancherData.BOOTSTRAP_DATA, "\"Revision\" : " + (revision + 1_000_000_000));
        }

        host.shell("systemctl stop rke2-server");
        assertThat(findings(fixture)).contains("host-service");
        assertANewHostGetsItsOptionsBack(fixture, host, exported);

        host.shell("rm -r /opt/rke2.yaml.d");
        CliResult lost = fixture.run("backup", "create");
        assertThat(lost.code()).isEqualTo(3);
        assertThat(lost.err()).contains("/var/lib/rancher/rke2/server/db");
    }

    private static void assertANewHostGetsItsOptionsBack(BackupFixture fixture, SystemdHost host, Path exported)
            throws IOException {
        String options =
                "/etc/systemd/system/rke2-server.service /etc/default/rke2-server /opt/rke2.yaml.d /etc/rancher";
        String before = files(host, options);
        String commands = BackupFixture.json(fixture.must("recover", "plan", "-o", "json"))
                .at("/ownProcedure/steps/1/commands")
                .valueStream()
                .map(JsonNode::asText)
                .collect(Collectors.joining("\n"));
        Path archive = exported.resolveSibling("exported.tar");
        var _ = CommandResult.of(
                        List.of("tar", "-C", exported.toString(), "-cf", archive.toString(), "hosts"), new byte[0])
                .orFail();
        var _ = host.run(
                        Files.readAllBytes(archive),
                        "sh",
                        "-c",
                        "mkdir /root/jangada-recovery && tar -C /root/jangada-recovery -x")
                .orFail();
        host.shell("rm -r " + options);

        host.shell(commands);

        assertThat(files(host, options)).isEqualTo(before);
    }

    private static void assertCommon(BackupFixture fixture, String store) {
        JsonNode manifest =
                BackupFixture.json(fixture.must("backup", "show", "-o", "json")).path("manifest");
        assertThat(manifest.at("/" + store + "/revision").asLong()).isPositive();
        assertThat(manifest.at("/servers/0/store").asText()).isEqualTo(store);
        assertThat(manifest.at("/servers/0/token").asText()).isEqualTo("opens");
        assertThat(manifest.at("/encryptedValues/decrypted").asLong()).isOne();
        assertThat(manifest.path("warnings")).isEmpty();
        assertThat(fixture.must("get", "secret", "wifi", "-n", "default", "-o", "json", "--from=backup:latest"))
                .contains(FakeRancherData.SECRET_VALUE);
        fixture.must("backup", "verify", "latest");

        JsonNode status = BackupFixture.json(fixture.run("status", "-o", "json").out());
        assertThat(status.path("findings").findValuesAsText("code"))
                .noneMatch(code -> code.matches("outage|.*(service|pod|manifest|token|without).*"));
        assertThat(status.path("causes")).isEmpty();
        assertThat(status.at("/protection/etcd/state").asText()).isEqualTo("on");
        assertThat(status.at("/protection/host-files/state").asText()).isEqualTo("on");
    }

    private static Path export(BackupFixture fixture, String command) {
        Path directory = Path.of(BackupFixture.json(fixture.must("recover", "plan", "-o", "json"))
                .at("/ownProcedure/directory")
                .asText());
        assertThat(directory).doesNotExist();
        CliResult run = fixture.run("recover", "run", "--yes");
        assertThat(run.code()).as(run.err()).isEqualTo(3);
        assertThat(run.out()).contains(command).doesNotContain(FakeRancherData.PASSWORD);
        assertThat(directory.resolve("token")).hasContent(FakeRancherData.TOKEN);
        assertThat(directory.resolve("hosts/node1/etc/rancher/node/password")).exists();
        return directory;
    }

    private static void assertHostFilesDoNotStopIt(BackupFixture fixture, SystemdHost host) {
        host.shell("rm /etc/rancher/node/password; echo newer >" + SERVER + "/tls/server-ca.key");
        assertThat(fixture.run("hosts", "restore", "--host=node1", "--yes", SERVER + "/tls")
                        .code())
                .isEqualTo(5);
        assertThat(fixture.must("hosts", "restore", "--host=node1", "--yes")).contains("systemctl restart k3s");
        assertThat(host.has("/etc/rancher/node/password")).isTrue();
        assertThat(host.read(SERVER + "/tls/server-ca.key")).startsWith("newer");

        host.shell("echo rotated >" + SERVER + "/token; echo 'token: rotated' >/etc/rancher/k3s/config.yaml");
        CliResult refused = fixture.run("hosts", "restore", "--host=node1", "--yes");
        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.out() + refused.err()).contains("earlier token").doesNotContain(FakeRancherData.PASSWORD);
    }

    private static void assertAWrongTokenIsFound(BackupFixture fixture, SystemdHost host) {
        host.shell("echo wrong >" + SERVER + "/token");
        CliResult created = fixture.run("backup", "create");
        assertThat(created.code()).isEqualTo(3);
        assertThat(created.err()).containsIgnoringWhitespaces("does not open the bootstrap data");
        assertThat(findings(fixture)).contains("server-token");
    }

    private static List<String> findings(BackupFixture fixture) {
        CliResult status = fixture.run("status", "-o", "json");
        assertThat(status.out()).as(status.err()).contains("findings");
        return BackupFixture.json(status.out()).path("findings").findValuesAsText("code");
    }

    private static String files(SystemdHost host, String directory) {
        return host.shell("find " + directory + " -type f -exec sha256sum {} + | sort");
    }
}
