package dev.jangada.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.operations.fleet.document.RecorderDocument;
import dev.jangada.operations.fleet.document.StatusDocument;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the overview reads and judges status documents. {@code OneVerdictTest} has those that the real publisher writes. */
@Tag("gate")
@Tag("status")
class FleetOverviewTest {
    private final Instant now = Instant.now();
    private final TestFleet fleet;

    FleetOverviewTest(@TempDir Path folder) {
        fleet = new TestFleet(folder);
    }

    private void addChanged(String name, String from, String to) throws IOException {
        fleet.addReporting(name, now.minus(Duration.ofHours(3)), json -> json.replaceFirst(from, to));
    }

    private void addRecorder(String name, Duration sinceReport, Duration lag) throws IOException {
        try (Repository repository = fleet.add(name, "")) {
            repository
                    .status()
                    .save(
                            StatusDocument.FILE,
                            TestFleet.document(name, now).replace("\"recorder\":false", "\"recorder\":true"));
            Instant written = now.minus(sinceReport);
            repository
                    .status()
                    .save(
                            RecorderDocument.FILE,
                            new RecorderDocument(name, written, "jangada 9.9", written.minus(lag)).json());
        }
    }

    @Test
    void theOverviewTellsWhatIsWrongWorstFirst() throws IOException {
        fleet.addHealthy("good");
        fleet.addReporting("silent", now.minus(Duration.ofDays(3)), json -> json);
        fleet.addReporting("future", now.minus(Duration.ofDays(-2)), json -> json);
        fleet.add("missing", "").close();
        fleet.addHealthy("cut");
        Files.writeString(
                fleet.statusFile("cut"),
                Files.readString(fleet.statusFile("cut")).substring(0, 150));
        fleet.addHealthy("huge");
        Files.write(fleet.statusFile("huge"), new byte[3 << 20]);
        addChanged("absurd", "\"lastGood\":\"\\d+", "\"lastGood\":\"+999999999");
        addChanged("newer", "\"formatVersion\":1", "\"formatVersion\":2");
        addChanged("other", "\"other\"", "\"good\"");
        addChanged(
                "certificate",
                "\"certificateExpiry\":\"[^\"]*",
                "\"certificateExpiry\":\"" + now.plus(Duration.ofDays(5)));
        addChanged("drill", "lastPassedDrill", "failedDrill");
        addChanged("killed", "\"unfinished\":\\[", "$0\"" + now.minus(Duration.ofHours(21)) + "\"");
        addChanged("running", "\"unfinished\":\\[", "$0\"" + now + "\"");
        addRecorder("recording", Duration.ofMinutes(3), Duration.ofSeconds(40));
        addRecorder("lagging", Duration.ofHours(1), Duration.ofSeconds(1));
        addRecorder("long-dead", Duration.ofDays(4), Duration.ZERO);
        fleet.settings("typo", "/nowhere", "retenshun: 3\n");
        fleet.settings("bad name", "/nowhere", "");

        assertThat(fleet.summaries())
                .containsExactly(
                        "missing: down status-missing",
                        "silent: down silent good-backup-too-old",
                        "absurd: unknown status-damaged",
                        "bad name: unknown bad-member-name",
                        "cut: unknown status-damaged",
                        "huge: unknown status-damaged",
                        "newer: unknown status-newer",
                        "other: unknown status-of-other",
                        "typo: unknown "
                                + fleet.row("typo").at("/findings/0/code").asText(),
                        "future: unknown status-from-the-future",
                        "certificate: degraded certificate-expires",
                        "drill: degraded last-drill-failed",
                        "killed: degraded run-unfinished",
                        "lagging: degraded recorder-lags",
                        "long-dead: degraded recorder-lags",
                        "good: ok",
                        "recording: ok",
                        "running: ok");
        assertThat(fleet.row("typo").at("/findings/0/sentence").asText()).contains("retenshun");
        assertThat(fleet.row("recording").path("recorderLagSeconds").asInt()).isEqualTo(40);
        assertThat(fleet.row("lagging").path("recorderLagSeconds").asInt()).isGreaterThan(3600);
        CliResult text = fleet.jangada("status");
        assertThat(text.code()).isEqualTo(1);
        assertThat(text.out()).containsPattern("good +healthy +3 h ago +3 h ago +- +199 days +v1.34.3 +9.9");
        assertThat(fleet.jangada("status", "-o", "prometheus").out())
                .contains("jangada_fleet_health{cluster=\"silent\",state=\"down\"} 1\n")
                .contains("jangada_fleet_recorder_lag_seconds{cluster=\"recording\"} 40\n")
                .containsOnlyOnce("# TYPE jangada_fleet_health ");
    }

    @Test
    void documentsAreAuthenticatedOnceTheRepositoryWasOpened() throws IOException {
        fleet.addHealthy("a");
        CliResult before = fleet.jangada("status");
        assertThat(before.code()).isZero();
        assertThat(before.err())
                .contains("not authenticated", "jangada backup list --fleet " + fleet.directory() + " --cluster a");

        assertThat(fleet.jangada("backup", "list", "--cluster", "a").code()).isZero();
        Files.delete(fleet.directory().resolve("a/passphrase"));
        assertThat(fleet.row("a").path("authenticated").asBoolean()).isTrue();
        assertThat(fleet.jangada("status").err()).isEmpty();

        Files.writeString(
                fleet.statusFile("a"), Files.readString(fleet.statusFile("a")).replace("v1.34.3", "v1.35.0"));
        assertThat(fleet.summaries()).containsExactly("a: unknown status-not-authentic");
        assertThat(fleet.jangada("status").code()).isEqualTo(3);
    }

    @Test
    void clustersThatShareARepositoryAreReported() throws IOException {
        fleet.addHealthy("a");
        Path link = Files.createSymbolicLink(fleet.folder().resolve("link"), fleet.repository("a"));
        fleet.settings("b", link + "/", "");
        assertThat(fleet.summaries())
                .containsExactly("b: unknown status-of-other shared-repository", "a: degraded shared-repository");
    }

    @Test
    void storageThatHangsDoesNotHideTheOthers() throws IOException {
        fleet.addHealthy("z");
        System.setProperty("aws.accessKeyId", "test");
        System.setProperty("aws.secretAccessKey", "test");
        try (var silent = new ServerSocket(0, 200, InetAddress.getLoopbackAddress())) {
            for (int i = 0; i < 50; i++) {
                fleet.settings("slow" + i, "s3:http://127.0.0.1:" + silent.getLocalPort() + "/backups/" + i, "");
            }
            List<String> rows = fleet.summaries("--timeout", "6s");
            assertThat(rows.getLast()).isEqualTo("z: ok");
            assertThat(rows.subList(0, 50)).allMatch(row -> row.endsWith(": unknown status-late"));
        } finally {
            System.clearProperty("aws.accessKeyId");
            System.clearProperty("aws.secretAccessKey");
        }
    }

    /** Source: the kubelet's atomic writer, which links each top-level name through {@code ..data}. */
    @Test
    void aMountedConfigMapIsAFleet() throws IOException {
        fleet.addHealthy("a");
        Path version = Files.createDirectory(fleet.directory().resolve("..2026_01_02_03_04_05.1"));
        Files.move(fleet.directory().resolve("a"), version.resolve("a"));
        Files.createSymbolicLink(fleet.directory().resolve("..data"), version.getFileName());
        Files.createSymbolicLink(fleet.directory().resolve("a"), Path.of("..data/a"));
        Files.createSymbolicLink(fleet.directory().resolve("gone"), Path.of("..data/gone"));
        Files.createDirectory(fleet.directory().resolve("scripts"));
        Files.writeString(fleet.directory().resolve("README.md"), "");

        assertThat(fleet.summaries()).containsExactly("gone: unknown missing", "a: ok");
        assertThat(fleet.jangada("repository", "info", "--cluster", "a").code()).isZero();
    }

    @Test
    void recordersInASharedRepositoryLeaveTheOtherClustersStatusAlone() throws IOException {
        Path recorder = fleet.statusFile("a").resolveSibling(RecorderDocument.FILE);
        try (Repository repository = fleet.add("a", "")) {
            repository
                    .status()
                    .save(
                            StatusDocument.FILE,
                            TestFleet.document("a", now).replace("\"recorder\":false", "\"recorder\":true"));
            String before = Files.readString(fleet.statusFile("a"));

            new StatusPublisher(fleet.cluster("a"), "b", repository, Clock.systemUTC()).recorded(now);

            assertThat(fleet.statusFile("a")).hasContent(before);
            assertThat(recorder).doesNotExist();
            repository
                    .status()
                    .save(RecorderDocument.FILE, new RecorderDocument("b", now, "jangada 9.9", Instant.EPOCH).json());
        }
        assertThat(fleet.summaries()).containsExactly("a: ok");
    }
}
