package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.SmallCluster;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeKineDatabase;
import dev.jangada.lab.FakeRancherData;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands whose settings name kine as etcd. */
@Tag("release")
@Tag("etcd")
@Standalone
@Timeout(600)
final class KineTest {

    @TempDir
    Path folder;

    @Test
    void theStandInIsRecognized(@SmallCluster ControlPlane cluster) throws IOException {
        try (var kine = new FakeKine()) {
            var _ = assertRecognized(cluster, kine.endpoint());
        }
    }

    @Test
    @Tag("nightly")
    void theRealOneIsRecognizedAndItsBackupPassesADrill() throws IOException {
        try (ControlPlane cluster = ControlPlane.start(options -> options.onKine())) {
            var _ = cluster.kubectl("create", "configmap", "settings", "--from-literal=a=b")
                    .orFail();

            BackupFixture fixture = assertRecognized(cluster, cluster.etcd().endpoint());

            assertThat(fixture.must(
                            "backup",
                            "drill",
                            "--etcd-binary=" + Parts.path("etcd"),
                            "--api-server-binary=" + Parts.path("kube-apiserver")))
                    .contains("passed the drill");
        }
    }

    @Test
    @Tag("nightly")
    void aNamespaceIsRestoredFromTheDatabaseOfAKilledKine() throws IOException, SQLException {
        Path databases = killedKine();
        Path token = Files.writeString(folder.resolve("token"), FakeRancherData.TOKEN + "\n");
        List<Id> before = hashes(databases);
        try (ControlPlane target = ControlPlane.start()) {
            BackupFixture fixture = BackupFixture.onDirectory(folder, target.kubeconfig());

            fixture.must(
                    "restore",
                    "--from=etcd:" + databases.resolve("state.db"),
                    "--token-file=" + token,
                    "-n",
                    "shop",
                    "--yes");

            assertThat(target.kubectl("get", "secret,configmap", "-n", "shop", "-o", "json")
                            .orFail())
                    .contains(FakeRancherData.SECRET_VALUE, "written-last")
                    .doesNotContain("deleted-before");
            assertThat(hashes(databases)).isEqualTo(before);
            Files.delete(databases.resolve("state.db-wal"));
            CliResult alone =
                    fixture.run("get", "configmaps", "-n", "shop", "--from=etcd:" + databases.resolve("state.db"));
            assertThat(alone.out()).doesNotContain("written-last");
            assertThat(alone.err()).containsIgnoringWhitespaces("has no -wal file");
        }
    }

    /** The host is a stand-in for k3s; kine, SSH and the printed commands are real. */
    @Test
    @Tag("nightly")
    @Tag("root")
    void aBusyDatabaseIsBackedUpOverSshAndKineStartsFromItsExport() throws IOException, SQLException {
        Path databases = killedKine();
        try (var server = new FakeRancherServer()) {
            server.installK3sWithKine(databases);
            SystemdHost host = server.host();
            host.write(
                    "/root/write",
                    "while :; do n=$((n + 1)); head -c 5000 /dev/urandom | etcdctl put /load/$n; sleep 0.02; done");
            host.shell("systemd-run --unit=writes sh /root/write");
            server.awaitKey("/load/9");
            BackupFixture fixture = server.fixture(folder, folder.resolve("no-kubeconfig"), "control-plane");

            var revisions = new TreeSet<Long>();
            for (int night = 0; night < 5; night++) {
                revisions.add(fixture.create().path("revision").asLong());
                fixture.must("backup", "verify", "latest");
            }
            assertThat(revisions).hasSize(5);
            host.shell("systemctl stop writes; systemctl kill -s KILL k3s; echo lost >/srv/k3s/server/db/state.db");

            JsonNode procedure = BackupFixture.json(fixture.must("recover", "plan", "-o", "json"))
                    .path("ownProcedure");
            assertThat(fixture.run("recover", "run").code()).isEqualTo(3);
            for (String file : List.of("state.db", "token")) {
                server.copy(Path.of(procedure.path("directory").asText(), file), "/root/jangada-recovery/" + file);
            }
            procedure.path("steps").findValues("commands").stream()
                    .filter(commands -> commands.toString().contains("state.db"))
                    .findFirst()
                    .orElseThrow()
                    .forEach(command -> host.shell(command.asText()));
            server.awaitKey("/registry/configmaps/shop/written-last");
        }
    }

    /** Returns the directory of databases that kine has left behind, with the namespace {@code shop} and encrypted Secrets. */
    private Path killedKine() throws IOException, SQLException {
        Path keys = Files.writeString(folder.resolve("encryption-config.json"), FakeRancherData.ENCRYPTION_CONFIG);
        try (ControlPlane cluster = ControlPlane.start(
                options -> options.onKine().apiServerFlags("--encryption-provider-config=" + keys))) {
            for (String command : List.of(
                    "create namespace shop",
                    "create secret generic wifi -n shop --from-literal=password=tainha",
                    "create configmap deleted-before -n shop",
                    "delete configmap deleted-before -n shop")) {
                var _ = cluster.kubectl(command.split(" ", -1)).orFail();
            }
            try (var database = new FakeKineDatabase(cluster.folder().resolve("db/state.db"))) {
                database.create(
                        FakeRancherData.BOOTSTRAP_KEY,
                        FakeRancherData.BOOTSTRAP_DATA.getBytes(StandardCharsets.US_ASCII));
                // The log starts over, so the next write stays in it.
                database.execute("PRAGMA wal_checkpoint(TRUNCATE)");
            }
            var _ = cluster.kubectl("create", "configmap", "written-last", "-n", "shop")
                    .orFail();
            cluster.etcd().kill();
            return Files.move(cluster.folder().resolve("db"), folder.resolve("db"));
        }
    }

    private static List<Id> hashes(Path databases) throws IOException {
        var hashes = new ArrayList<Id>();
        for (String name : List.of("state.db", "state.db-wal", "state.db-shm")) {
            hashes.add(Id.of(Files.readAllBytes(databases.resolve(name))));
        }
        return hashes;
    }

    private BackupFixture assertRecognized(ControlPlane cluster, String endpoint) throws IOException {
        BackupFixture fixture = BackupFixture.onDirectory(folder, cluster.kubeconfig());
        fixture.init();
        fixture.addToCluster("etcd: {endpoints: [\"" + endpoint + "\"]}");

        assertThat(fixture.must("backup", "create", "--dry-run")).contains("no etcd snapshot");
        CliResult created = fixture.run("backup", "create");
        assertThat(created.code()).as(created.err()).isZero();
        assertThat(created.err()).contains("is kine").doesNotContain("quorum");
        JsonNode shown = BackupFixture.json(fixture.must("backup", "show", "latest", "-o", "json"));
        assertThat(shown.at("/manifest/complete").asBoolean()).isTrue();
        assertThat(shown.at("/manifest/revision").asLong()).isPositive();
        assertThat(shown.at("/manifest/kindsAtOtherRevisions")).isEmpty();

        JsonNode status = BackupFixture.json(fixture.run("status", "-o", "json").out());
        assertThat(status.path("findings").findValuesAsText("code"))
                .filteredOn(code -> code.contains("etcd"))
                .containsExactly("etcd-is-kine");
        assertThat(status.at("/protection/objects/state").asText()).isEqualTo("on");
        for (String layer : List.of("etcd", "continuous-backup")) {
            assertThat(status.at("/protection/" + layer + "/next").asText()).isEqualTo("not available on kine");
        }

        assertThat(fixture.must("setup", "--dry-run", "--no-schedule"))
                .containsPattern("etcd +off +not available on kine")
                .containsPattern("continuous backup +off +not available on kine");

        String file = folder.resolve("snapshot.db").toString();
        for (CliResult refused : List.of(
                fixture.run("backup", "record"),
                fixture.run("etcd", "save", file),
                fixture.run("etcd", "save", file, "--from=" + endpoint))) {
            assertThat(refused.code()).as(refused.err()).isEqualTo(2);
            assertThat(refused.err()).contains("is kine");
            assertThat(refused.out() + refused.err()).doesNotContain("stored up to");
        }
        return fixture;
    }
}
