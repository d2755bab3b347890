package dev.jangada.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.operations.fleet.RecorderDocument;
import dev.jangada.operations.fleet.StatusDocument;
import dev.jangada.operations.fleet.StatusPublisher;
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
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands on a fleet whose clusters exist only as settings and status documents. */
class FleetTest {
    private final Instant now = Instant.now();
    private final TestFleet fleet;

    FleetTest(@TempDir Path folder) {
        fleet = new TestFleet(folder);
    }

    private StatusDocument document(String name, Duration age) {
        Instant time = now.minus(age);
        return new StatusDocument(
                name,
                time,
                "jangada 9.9",
                Optional.of(new StatusDocument.Run(time, time, Optional.empty(), false)),
                List.of(),
                Optional.of(new StatusDocument.Backups(
                        Optional.of(time), Optional.of(time), Optional.of(time), Optional.empty(), List.of())),
                Optional.of("v1.34.3"),
                Optional.empty(),
                Optional.of(now.plus(Duration.ofDays(200))),
                false);
    }

    private void add(String name, Duration age, UnaryOperator<String> change) throws IOException {
        try (Repository repository = fleet.add(name, "")) {
            repository.saveStatus(
                    StatusDocument.FILE, change.apply(document(name, age).json()));
        }
    }

    private void add(String name) throws IOException {
        add(name, Duration.ofHours(3), json -> json);
    }

    private void addChanged(String name, String from, String to) throws IOException {
        add(name, Duration.ofHours(3), json -> json.replaceFirst(from, to));
    }

    private void addRecorder(String name, Duration sinceReport, Duration lag) throws IOException {
        try (Repository repository = fleet.add(name, "")) {
            repository.saveStatus(
                    StatusDocument.FILE,
                    document(name, Duration.ZERO).json().replace("\"recorder\":false", "\"recorder\":true"));
            Instant written = now.minus(sinceReport);
            repository.saveStatus(
                    RecorderDocument.FILE,
                    new RecorderDocument(name, written, "jangada 9.9", written.minus(lag)).json());
        }
    }

    private List<String> summaries(String... options) throws IOException {
        return fleet.overview(options).entrySet().stream()
                .map(row -> row.getKey() + ": " + TestFleet.summary(row.getValue()))
                .toList();
    }

    @Test
    void theOverviewTellsWhatIsWrongWorstFirst() throws IOException {
        add("good");
        add("silent", Duration.ofDays(3), json -> json);
        add("future", Duration.ofDays(-2), json -> json);
        fleet.add("missing", "").close();
        add("cut");
        Files.writeString(
                fleet.statusFile("cut"),
                Files.readString(fleet.statusFile("cut")).substring(0, 150));
        add("huge");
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

        assertThat(summaries())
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
        add("a");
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
        assertThat(summaries()).containsExactly("a: unknown status-not-authentic");
        assertThat(fleet.jangada("status").code()).isEqualTo(3);
    }

    @Test
    void clustersThatShareARepositoryAreReported() throws IOException {
        add("a");
        Path link = Files.createSymbolicLink(fleet.folder().resolve("link"), fleet.repository("a"));
        fleet.settings("b", link + "/", "");
        assertThat(summaries())
                .containsExactly("b: unknown status-of-other shared-repository", "a: degraded shared-repository");
    }

    @Test
    void storageThatHangsDoesNotHideTheOthers() throws IOException {
        add("z");
        System.setProperty("aws.accessKeyId", "test");
        System.setProperty("aws.secretAccessKey", "test");
        try (var silent = new ServerSocket(0, 200, InetAddress.getLoopbackAddress())) {
            for (int i = 0; i < 50; i++) {
                fleet.settings("slow" + i, "s3:http://127.0.0.1:" + silent.getLocalPort() + "/backups/" + i, "");
            }
            List<String> rows = summaries("--timeout", "6s");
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
        add("a");
        Path version = Files.createDirectory(fleet.directory().resolve("..2026_01_02_03_04_05.1"));
        Files.move(fleet.directory().resolve("a"), version.resolve("a"));
        Files.createSymbolicLink(fleet.directory().resolve("..data"), version.getFileName());
        Files.createSymbolicLink(fleet.directory().resolve("a"), Path.of("..data/a"));
        Files.createSymbolicLink(fleet.directory().resolve("gone"), Path.of("..data/gone"));
        Files.createDirectory(fleet.directory().resolve("scripts"));
        Files.writeString(fleet.directory().resolve("README.md"), "");

        assertThat(summaries()).containsExactly("gone: unknown missing", "a: ok");
        assertThat(fleet.jangada("repository", "info", "--cluster", "a").code()).isZero();
    }

    @Test
    void aCommandWorksOnExactlyOneCluster() throws IOException {
        add("a");
        add("b");
        Map<String, String> ofAnother = Map.of(
                "JANGADA_REPOSITORY",
                fleet.repository("b").toString(),
                "JANGADA_PASSWORD",
                "wrong",
                "KUBECONFIG",
                "/nowhere");

        assertThat(fleet.jangada(ofAnother, "repository", "info", "--cluster", "a")
                        .out())
                .contains(fleet.repository("a").toString());
        assertThat(fleet.jangada("--cluster=b", "repository", "info").out())
                .contains(fleet.repository("b").toString());
        assertRefused(fleet.jangada(ofAnother, "get", "pods", "--cluster", "a"), "cluster.kubeconfig");
        assertRefused(fleet.jangada("backup", "list"), "--cluster with one of: a, b");
        assertRefused(fleet.jangada("backup", "list", "--cluster", "c"), "has no cluster c");
        assertRefused(fleet.jangada("backup", "list", "--cluster", "../fleet/a"), "not a valid cluster name");
        assertRefused(fleet.jangada("status", "--config", "x.yaml"), "--fleet or --config");
        assertRefused(fleet.jangada("status", "--repository", "/x"), "--cluster with one of");
        assertRefused(CliResult.jangada("repository", "info", "--cluster", "a"), "--cluster");
    }

    private static void assertRefused(CliResult result, String reason) {
        assertThat(result.err()).contains(reason);
        assertThat(result.code()).isEqualTo(2);
    }

    @Test
    void configInitAddsACluster() throws IOException {
        add("a");
        CliResult added = fleet.jangada("config", "init", "--cluster", "b");
        assertThat(added.code()).as(added.err()).isZero();
        assertThat(fleet.directory().resolve("b/jangada.yaml")).content().containsPattern("\n  name: \"?b");
    }

    @Test
    void aClusterThatHasLostItsSettingsStaysInTheOverview() throws IOException {
        add("a");
        assertThat(fleet.jangada("config", "init", "--cluster", "b").code()).isZero();
        Files.delete(fleet.directory().resolve("b/jangada.yaml"));

        assertThat(summaries()).hasSize(2).first().asString().startsWith("b: unknown");
    }

    @Test
    void theSuggestedBackupIsOneThatUpdatesTheOverview() throws IOException {
        add("a");

        assertThat(fleet.jangada("status", "--cluster", "a").out())
                .contains("jangada schedule run --cluster a --fleet " + fleet.directory())
                .doesNotContain("backup create");
    }

    private Path usualKubeconfig() throws IOException {
        return Files.writeString(
                Files.createDirectories(fleet.folder().resolve("home/.kube")).resolve("config"), """
                current-context: other
                contexts: [{name: other, context: {cluster: other}}]
                clusters: [{name: other, cluster: {server: "https://127.0.0.1:1"}}]
                """);
    }

    @Test
    void theCurrentContextIsNotFollowed() throws IOException {
        Path usual = usualKubeconfig();
        fleet.settings("usual", "/backups/usual", "cluster: {kubeconfig: ~/.kube/config}\n");
        fleet.settings("context", "/backups/context", "cluster: {context: production}\n");

        assertRefused(fleet.jangada("get", "pods", "--cluster", "usual"), "cluster.context");
        assertRefused(
                fleet.jangada(
                        "config",
                        "init",
                        "--cluster",
                        "new",
                        "--repository",
                        fleet.repository("new").toString()),
                "--context");
        assertThat(fleet.jangada("config", "init", "--cluster", "new").code()).isZero();
        assertThat(fleet.directory().resolve("new/jangada.yaml")).content().doesNotContainPattern("\n  context:");
        // Without a file, the client would read the KUBECONFIG of the process.
        assertThat(fleet.cluster("context")
                        .api()
                        .kubeAccess("live", Optional.empty())
                        .kubeconfig())
                .contains(usual);
    }

    @Test
    void aFleetKeepsItsIdentityWhenItsLinkIsSwitched() throws IOException {
        Files.createSymbolicLink(
                fleet.directory(), Files.createDirectory(fleet.folder().resolve("release-1")));
        String id = Fleet.in(fleet.directory()).id();
        Files.delete(fleet.directory());
        Files.createSymbolicLink(
                fleet.directory(), Files.createDirectory(fleet.folder().resolve("release-2")));
        assertThat(Fleet.in(fleet.directory().resolve(".")).id()).isEqualTo(id);
    }

    @Test
    void recordersInASharedRepositoryLeaveTheOtherClustersStatusAlone() throws IOException {
        Path recorder = fleet.statusFile("a").resolveSibling(RecorderDocument.FILE);
        try (Repository repository = fleet.add("a", "")) {
            repository.saveStatus(
                    StatusDocument.FILE,
                    document("a", Duration.ZERO).json().replace("\"recorder\":false", "\"recorder\":true"));
            String before = Files.readString(fleet.statusFile("a"));

            new StatusPublisher(fleet.cluster("a"), "b", repository, Clock.systemUTC()).recorded(now);

            assertThat(fleet.statusFile("a")).hasContent(before);
            assertThat(recorder).doesNotExist();
            repository.saveStatus(
                    RecorderDocument.FILE, new RecorderDocument("b", now, "jangada 9.9", Instant.EPOCH).json());
        }
        assertThat(summaries()).containsExactly("a: ok");
    }

    @Test
    void runsAreSpreadOverTheNightUnlessTheSettingsHaveATime() throws IOException {
        for (int i = 0; i < 20; i++) {
            fleet.settings("c" + i, "/backups/" + i, "");
        }
        fleet.settings("fixed", "/backups/fixed", "schedule:\n  calendar: \"12:34\"\n");
        fleet.settings("broken", "/backups/broken", "nonsense\n");

        CliResult printed = fleet.jangada("schedule", "install", "--cron", "--program", "/usr/bin/jangada");

        assertThat(printed.code()).isEqualTo(3);
        assertThat(printed.err()).contains("broken: ").containsOnlyOnce("cron does not catch up");
        List<String> lines = printed.out().lines().toList();
        assertThat(lines).hasSize(21);
        assertThat(lines.getLast())
                .startsWith("34 12 * * * /usr/bin/jangada --fleet " + fleet.directory() + " --cluster fixed ");
        assertThat(lines.subList(0, 20).stream()
                        .map(line -> line.substring(0, line.indexOf('*')))
                        .distinct())
                .hasSizeGreaterThan(17)
                .allMatch(time -> time.matches("\\d+ (22|23|0|3|4|5) "));
        assertThat(fleet.jangada("schedule", "install", "--cron", "--program", "/usr/bin/jangada", "--cluster", "c0")
                        .out())
                .isEqualTo(lines.getFirst() + "\n");
    }
}
