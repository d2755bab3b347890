package dev.jangada.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.SmallCluster;
import dev.jangada.concurrent.Background;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeReceiver;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Ports;
import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.Wait;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real runs and a real recorder report to the overview. It sets the S3 credentials of this JVM, so it runs beside no other such class. */
@Tag("release")
@Tag("status")
@Tag("lab")
class FleetRunsTest {
    private static final String SCHEDULE =
            "retention:\n  keepLast: 1\nschedule:\n  prune: always\n  retryUnreachable: 0min\n";

    private final TestFleet fleet;

    FleetRunsTest(@TempDir Path folder) {
        fleet = new TestFleet(folder);
    }

    private static String settings(Path kubeconfig, String more) {
        return "cluster:\n  kubeconfig: " + kubeconfig + "\n" + more + SCHEDULE;
    }

    private void run(String name) {
        CliResult run = fleet.jangada("schedule", "run", "--cluster", name);
        assertThat(run.code()).as(run.out() + run.err()).isZero();
    }

    @Test
    void aRunReportsEvenIfItsClusterIsDown(@SmallCluster ControlPlane cluster) throws IOException {
        Path kubeconfig = Files.copy(cluster.kubeconfig(), fleet.folder().resolve("kubeconfig"));
        fleet.add("a", settings(kubeconfig, "  name: kept-name\n")).close();
        fleet.add("b", settings(cluster.kubeconfig(), "  name: kept-name\n")).close();

        run("a");

        JsonNode good = fleet.row("a");
        assertThat(TestFleet.summary(good)).isEqualTo("ok");
        assertThat(good.path("authenticated").asBoolean()).isTrue();
        assertThat(good.path("kubernetesVersion").asText())
                .contains(Parts.kubernetesVersion().replace("v", ""));
        assertThat(good.path("lastVerifiedBackup")).isEqualTo(good.path("lastGoodBackup"));
        assertThat(Instant.parse(good.path("certificateExpiry").asText())).isAfter(Instant.now());
        assertThat(fleet.jangada("backup", "list", "--cluster", "a", "-o", "json")
                        .out())
                .contains("\"kept-name\"");
        JsonNode schedules = Json.mapper()
                .readTree(fleet.jangada("schedule", "status", "-o", "json").out())
                .path("clusters");
        assertThat(schedules.valueStream().map(one -> one.has("lastRun")))
                .as("clusters with the same name in their settings have separate state")
                .containsExactly(true, false);

        Files.writeString(
                kubeconfig,
                Files.readString(kubeconfig).replace(cluster.apiServer().url(), "https://127.0.0.1:" + Ports.free()));
        assertThat(fleet.jangada("schedule", "run", "--cluster", "a").code()).isEqualTo(1);

        assertThat(fleet.jangada("get", "namespaces", "--from", "backup:latest", "--cluster", "a")
                        .out())
                .contains("kube-system");
        JsonNode failed = fleet.row("a");
        assertThat(TestFleet.summary(failed)).isEqualTo("down cluster-down run-failed");
        for (String kept : List.of("lastGoodBackup", "kubernetesVersion", "certificateExpiry")) {
            assertThat(failed.path(kept)).isEqualTo(good.path(kept));
        }
        assertThat(fleet.statusFile("a")).content().doesNotContain("127.0.0.1", "kube-system", TestFleet.PASSPHRASE);
    }

    @Test
    void aKilledRunIsNotifiedAndAClusterUnderTwoNamesIsReported(@SmallCluster ControlPlane cluster) throws IOException {
        try (FakeReceiver webhook = FakeReceiver.start()) {
            Path url = fleet.folder().resolve("webhook-url");
            webhook.writeUrl(url);
            try (Repository repository =
                    fleet.add("a", settings(cluster.kubeconfig(), "notify: {webhookUrlFile: " + url + "}\n"))) {
                var _ = new StatusPublisher(fleet.cluster("a"), "a", repository, Clock.systemUTC())
                        .runStarted(Instant.now());
            }
            run("a");
            assertThat(webhook.requests())
                    .filteredOn(request -> request.json().path("topic").asText().equals("scheduled-run"))
                    .extracting(request -> request.json().path("state").asText())
                    .containsExactly("problem", "ok");
        }

        String passphrase = "b." + Fleet.in(fleet.directory()).id() + ".passphrase";
        CliResult added = fleet.jangada(
                "config",
                "init",
                "--cluster",
                "b",
                "--kubeconfig",
                cluster.kubeconfig().toString(),
                "--repository",
                fleet.repository("b").toString());
        assertThat(added.code()).as(added.out() + added.err()).isZero();
        assertThat(fleet.directory().resolve("b/jangada.yaml")).content().contains(passphrase);
        run("b");

        assertThat(fleet.overview().values())
                .extracting(TestFleet::summary)
                .containsExactly("degraded same-cluster", "degraded same-cluster");
    }

    @Test
    void runsAndTheRecorderReportToABucketWithObjectLock(@SmallCluster ControlPlane cluster) throws Exception {
        try (S3Gateway s3 = S3Gateway.start()) {
            System.setProperty("aws.accessKeyId", s3.accessKey());
            System.setProperty("aws.secretAccessKey", s3.secretKey());
            s3.createLockableBucket("locked");
            retainForADay(s3);
            String url = "s3:" + s3.endpoint() + "/locked/a";
            TestFleet.init(RepositoryLocation.parse(url).connect()).close();
            fleet.settings(
                    "a",
                    url,
                    settings(
                            cluster.kubeconfig(),
                            "  etcd:\n    endpoints: [\"" + cluster.etcd().endpoint() + "\"]\n"));

            run("a");
            try (var _ = Background.start(() -> fleet.jangada("backup", "record", "--cluster", "a"))) {
                Wait.until(
                        Duration.ofMinutes(2),
                        () -> new String(
                                        s3.send("GET", "/locked/a/status/cluster.json", Map.of(), new byte[0])
                                                .body(),
                                        StandardCharsets.UTF_8)
                                .contains("\"recorder\":true"),
                        () -> new LabException("the recorder has not reported"));
            }

            JsonNode row = fleet.row("a");
            assertThat(TestFleet.summary(row)).isEqualTo("ok");
            assertThat(row.path("recorderLagSeconds").isNumber()).isTrue();
        } finally {
            System.clearProperty("aws.accessKeyId");
            System.clearProperty("aws.secretAccessKey");
        }
    }

    private static void retainForADay(S3Gateway s3) throws GeneralSecurityException {
        byte[] rule = ("<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>"
                        + "<Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>")
                .getBytes(StandardCharsets.UTF_8);
        String md5 = Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("MD5").digest(rule));
        assertThat(s3.send("PUT", "/locked?object-lock=", Map.of("content-md5", md5), rule)
                        .statusCode())
                .isEqualTo(200);
    }
}
