package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.TestObjects;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.EtcdMember;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.workload.Workload;
import dev.jangada.lab.workload.WorkloadLoader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a backup is for: a new cluster, a lost namespace, an etcd that starts again. */
@Tag("gate")
@Tag("backup")
@Standalone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(300)
final class WholeRoundTripTest {

    private static final int OBJECTS = 300;
    private static final String HARBOUR = "porto";
    private static final String CONFIG = "/api/v1/namespaces/" + HARBOUR + "/configmaps";

    @TempDir
    private static Path folder;

    private ControlPlane cluster;
    private BackupFixture fixture;
    private String older;

    @SuppressWarnings("NullAway.Init") // the method below fills the fields in
    WholeRoundTripTest() {}

    @BeforeAll
    void backUp() throws IOException {
        cluster = ControlPlane.start();
        WorkloadLoader.load(cluster, new Workload(6, OBJECTS), 8);
        cluster.api().post("/api/v1/namespaces", TestObjects.object("Namespace", HARBOUR));
        // What the controllers put into a new namespace is in all backups.
        until("/api/v1/namespaces/" + HARBOUR + "/serviceaccounts/default");
        until(CONFIG + "/kube-root-ca.crt");
        map("mare", "alta");
        fixture = BackupFixture.onDirectory(folder.resolve("fixture"), cluster);
        fixture.init();
        older = fixture.create().path("id").asText();
        // Days go by.
        for (String tide : List.of("vazante", "baixa")) {
            map("mare-" + tide, tide);
            fixture.create();
        }
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private void until(String path) {
        Wait.until(
                Duration.ofMinutes(1),
                () -> cluster.api().answers(path),
                () -> new LabException("there is no " + path));
    }

    private void map(String name, String tide) {
        ObjectNode map = TestObjects.object("ConfigMap", name);
        map.putObject("data").put("mare", tide);
        cluster.api().post(CONFIG, map);
    }

    @Test
    @Order(1)
    void theNewestBackupBecomesANewCluster() {
        try (ControlPlane target = ControlPlane.start()) {
            for (JsonNode node : cluster.api().get("/api/v1/nodes").path("items")) {
                target.api()
                        .post(
                                "/api/v1/nodes",
                                TestObjects.object(
                                        "Node", node.at("/metadata/name").asText()));
            }
            String kubeconfig = target.kubeconfig().toString();
            CliResult restored = fixture.run(
                    "restore", "--from", "backup:latest", "--yes", "--force", "--kubeconfig", kubeconfig, "-v");
            assertThat(restored.code()).as(restored.out() + restored.err()).isZero();
            assertThat(restored.err())
                    .contains("Recorded in the repository")
                    .contains("jangada backup evidence --config");
            theRestoreIsEvidence(kubeconfig);
            CliResult diff = fixture.run("diff", "backup:latest", "live", "--kubeconfig", kubeconfig);
            assertThat(diff.out()).as(diff.err()).contains("0 added, 0 removed");
            assertThat(diff.out().lines().filter(line -> line.startsWith(" ")))
                    .as("only the volumes differ, because another cluster never owns them")
                    .isNotEmpty()
                    .allMatch(line -> line.matches(" +spec.persistentVolumeReclaimPolicy: .* .Retain."));
            assertThat(target.api().get(CONFIG + "/mare-baixa").at("/data/mare").asText())
                    .isEqualTo("baixa");
            aRehearsalIsToldApart(target);
        }
    }

    private void aRehearsalIsToldApart(ControlPlane target) {
        target.kubectl("delete", "configmap", "mare-baixa", "-n", HARBOUR).orFail();
        String[] rehearse = {"restore", "--from", "backup:latest", "-n", HARBOUR, "--rehearsal", "--yes"};
        String before = fixture.must("restore", "list");
        CliResult athome = fixture.run(rehearse);
        assertThat(athome.code()).isEqualTo(5);
        assertThat(athome.err()).contains("is the cluster that").hasLineCount(1);
        assertThat(fixture.must("restore", "list")).isEqualTo(before);
        CliResult elsewhere = fixture.run(Stream.concat(
                        Stream.of(rehearse),
                        Stream.of("--kubeconfig", target.kubeconfig().toString()))
                .toArray(String[]::new));
        assertThat(elsewhere.code()).as(elsewhere.out() + elsewhere.err()).isZero();
        assertThat(elsewhere.out()).contains("Options: -n " + HARBOUR + " --volumes provision --stopped");
        assertThat(fixture.must("backup", "evidence")).contains("1 restore, 1 test restore", "Last test restore: ");
    }

    private void theRestoreIsEvidence(String kubeconfig) {
        JsonNode newest =
                BackupFixture.json(fixture.must("backup", "list", "-o", "json")).at("/backups/2");
        assertThat(newest.path("restored").asText()).isEqualTo("ok");
        String brief = newest.path("id").asText().substring(0, 8);
        assertThat(fixture.must("backup", "list").lines())
                .last()
                .asString()
                .startsWith(brief)
                .contains(" ok ");
        assertThat(fixture.must("backup", "show")).contains("ACTION", "restore ", " ok ");
        JsonNode event = BackupFixture.json(fixture.must("backup", "evidence", "-o", "json"))
                .at("/events/0");
        assertThat(event.path("kind").asText()).isEqualTo("restore");
        assertThat(event.path("seconds").asDouble()).isPositive();
        assertThat(fixture.must("backup", "evidence")).contains("1 restore,", "Last restore: ", "backup " + brief);
        // Not its exit code: the lab's nodes are not ready.
        JsonNode status = BackupFixture.json(
                fixture.run("status", "-o", "json", "--kubeconfig", kubeconfig).out());
        assertThat(status.at("/backups/lastRestored/backup").asText())
                .isEqualTo(newest.path("id").asText());
        assertThat(fixture.run("status", "--kubeconfig", kubeconfig).out()).containsPattern("last restore +2.*: ok");
    }

    @Test
    @Order(2)
    void aRealEtcdStartsOnWhatTheBackupHolds() {
        Path snapshot = folder.resolve("snap.db");
        fixture.must("backup", "export", "--etcd", snapshot.toString());
        fixture.must("etcd", "verify", snapshot.toString());
        try (EtcdCluster other = EtcdCluster.prepare(options -> options.members(1))) {
            EtcdMember member = other.member(0);
            fixture.must(
                    "etcd",
                    "restore",
                    snapshot.toString(),
                    "--data-dir",
                    member.dataDirectory().toString(),
                    "--name",
                    member.name(),
                    "--initial-cluster",
                    other.initialCluster(),
                    "--initial-cluster-token",
                    other.token(),
                    "--initial-advertise-peer-urls",
                    member.peerUrl());
            other.start();
            for (String kind : List.of("configmaps", "secrets", "deployments", "persistentvolumeclaims")) {
                assertThat(other.gateway().count("/registry/" + kind + "/"))
                        .as(kind)
                        .isPositive()
                        .isEqualTo(cluster.etcd().count("/registry/" + kind + "/"));
            }
            assertThat(other.gateway().get("/registry/configmaps/" + HARBOUR + "/mare-baixa"))
                    .hasValueSatisfying(value -> assertThat(new String(value, StandardCharsets.ISO_8859_1))
                            .contains("baixa"));
        }
    }

    @Test
    @Order(3)
    void aLostNamespaceComesBackFromABackupThreeDaysOld() throws IOException {
        String three = fixture.makeOlder(older, Duration.ofDays(3));
        cluster.kubectl("delete", "namespace", HARBOUR, "--timeout=180s").orFail();
        String newest = fixture.create().path("id").asText();

        JsonNode list =
                BackupFixture.json(fixture.must("backup", "list", "-o", "json")).path("backups");
        assertThat(list.findValuesAsText("id"))
                .hasSize(4)
                .startsWith(three)
                .endsWith(newest)
                .doesNotContain(older);
        assertThat(Duration.between(
                        Instant.parse(list.path(0).path("time").asText()),
                        Instant.parse(list.path(3).path("time").asText())))
                .isBetween(Duration.ofDays(3), Duration.ofDays(3).plusHours(1));
        assertThat(fixture.must("backup", "list").lines().skip(1).findFirst())
                .hasValueSatisfying(line -> assertThat(line).startsWith(three.substring(0, 8)));
        assertThat(BackupFixture.json(fixture.must("backup", "show", "latest", "-o", "json"))
                        .path("id")
                        .asText())
                .isEqualTo(newest);
        assertThat(fixture.restic().must("check")).contains("no errors were found");
        fixture.must("backup", "verify", three);

        assertThat(fixture.run("get", "cm", "mare", "-n", HARBOUR, "--from", "backup:latest")
                        .code())
                .as("the newest backup is of a cluster that has lost it already")
                .isNotZero();
        fixture.must("restore", "--from", "backup:" + three.substring(0, 8), "-n", HARBOUR, "--yes");

        assertThat(cluster.api().get(CONFIG + "/mare").at("/data/mare").asText())
                .isEqualTo("alta");
        assertThat(cluster.api().answers(CONFIG + "/mare-baixa")).isFalse();
        until("/api/v1/namespaces/" + HARBOUR + "/serviceaccounts/default");
        CliResult diff = fixture.run("diff", "backup:" + three, "live", "-n", HARBOUR);
        assertThat(diff.code()).as(diff.out() + diff.err()).isZero();
    }

    @Test
    @Order(4)
    void aRestoreThatCannotDoEverythingIsKeptAsSuch() throws IOException {
        cluster.kubectl("delete", "configmap", "mare", "-n", HARBOUR).orFail();
        ObjectNode other = TestObjects.object("ConfigMap", "mare").put("immutable", true);
        other.putObject("data").put("mare", "outra");
        cluster.api().post(CONFIG, other);
        JsonNode second =
                BackupFixture.json(fixture.must("backup", "list", "-o", "json")).at("/backups/1");
        String[] restore = {
            "restore",
            "--from",
            "backup:" + second.path("id").asText().substring(0, 8),
            "-n",
            HARBOUR,
            "--include-kinds",
            "configmaps",
            "--existing",
            "replace",
            "--yes"
        };

        CliResult ran = fixture.run(restore);

        assertThat(ran.code()).as(ran.out() + ran.err()).isEqualTo(3);
        assertThat(cluster.api().answers(CONFIG + "/mare-vazante")).isTrue();
        assertThat(BackupFixture.json(fixture.must("backup", "list", "-o", "json"))
                        .at("/backups/1/restored")
                        .asText())
                .isEqualTo("incomplete");
        aRepositoryThatTakesNothingChangesNothing(restore);
    }

    /** Not by its permissions: a test that runs as root may write everywhere. */
    private void aRepositoryThatTakesNothingChangesNothing(String... restore) throws IOException {
        cluster.kubectl("delete", "configmap", "mare", "mare-vazante", "-n", HARBOUR)
                .orFail();
        Path snapshots = folder.resolve("fixture/repository/snapshots");
        long before = count(snapshots);
        Path locks = folder.resolve("fixture/repository/locks");
        Files.move(locks, folder.resolve("locks"));
        Files.writeString(locks, "");

        CliResult ran = fixture.run(restore);

        assertThat(ran.code()).as(ran.out() + ran.err()).isZero();
        assertThat(ran.err())
                .containsOnlyOnce("The restore has finished, but could not be recorded")
                .doesNotContain("Exception");
        assertThat(count(snapshots)).isEqualTo(before);
        Files.delete(locks);
        Files.move(folder.resolve("locks"), locks);
    }

    private static long count(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.count();
        }
    }
}
