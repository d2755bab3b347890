package dev.jangada.cli.schedule;

import static dev.jangada.cli.CliResult.jangada;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.evidence.Evidence.Verdict;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.Main;
import dev.jangada.cli.SmallCluster;
import dev.jangada.cli.evidence.RepositoryFixture;
import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.repository.Repository;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs without anybody there, against a real cluster. */
@Tag("release")
@Tag("status")
@Standalone
class ScheduleTest {

    @TempDir
    Path folder;

    private CliResult schedule(RepositoryFixture planted, String... words) {
        return CliResult.withEnvironment(
                Map.of("XDG_STATE_HOME", folder.resolve("state").toString()),
                false,
                Stream.concat(
                                Stream.concat(Stream.of("schedule"), Stream.of(words)),
                                Stream.of("--config", planted.settings().toString()))
                        .toArray(String[]::new));
    }

    private String settings() {
        return """
                retention:
                  keepLast: 2
                schedule:
                  prune: always
                  retryUnreachable: 0min
                metrics:
                  textfile: jangada.prom
                onFailure: [/bin/sh, -c, 'env | grep ^JANGADA_ > "%s"']
                """.formatted(folder.resolve("told"));
    }

    private static void pointTo(RepositoryFixture planted, String kubeconfig) throws Exception {
        pointTo(planted, kubeconfig, "");
    }

    private static void pointTo(RepositoryFixture planted, String kubeconfig, String etcd) throws Exception {
        String settings = Files.readString(planted.settings())
                .replace("  name: production\n", "  name: production\n  kubeconfig: \"" + kubeconfig + "\"\n" + etcd);
        Files.writeString(planted.settings(), settings);
    }

    private String kubeconfigOfNobody() throws Exception {
        return Files.writeString(folder.resolve("kubeconfig"), """
                        current-context: c
                        clusters: [{name: c, cluster: {server: "http://127.0.0.1:1"}}]
                        contexts: [{name: c, context: {cluster: c}}]
                        """).toString();
    }

    @Test
    void aRunCreatesVerifiesForgetsAndPrunes(@SmallCluster ControlPlane cluster) throws Exception {
        RepositoryFixture planted = RepositoryFixture.in(folder, settings());
        pointTo(planted, cluster.kubeconfig().toString());
        // A clock was wrong once: these push out none of the good ones, and stay.
        planted.backup("2098-10-01T03:00:00Z", true, Optional.empty());
        String ahead = planted.backup("2099-10-01T03:00:00Z", true, Optional.of(Verdict.OK));
        for (int i = 0; i < 3; i++) {
            CliResult ran = schedule(planted, "run");
            assertThat(ran.code()).as(ran.out() + ran.err()).isZero();
        }
        try (Repository repository = planted.open()) {
            assertThat(new Backups(repository).list(Optional.of("production"))).hasSize(4);
            assertThat(new EvidenceStore(repository).list(Optional.of("production")))
                    .hasSize(4)
                    .allMatch(entry -> entry.good());
        }
        assertThat(folder.resolve("jangada.prom"))
                .content()
                .contains("jangada_step_success{cluster=\"production\",step=\"prune\"} 1");
        assertThat(folder.resolve("told")).doesNotExist();
        JsonNode status =
                Json.mapper().readTree(schedule(planted, "status", "-o", "json").out());
        assertThat(status.path("lastRun").path("exitCode").asInt()).isZero();
        assertThat(status.path("lastRun").path("steps")).hasSize(4);
        assertThat(status.path("lastRun").path("certificates").size()).isPositive();

        CliResult page =
                CliResult.jangada("status", "--config", planted.settings().toString(), "-o", "json");
        JsonNode seen = Json.mapper().readTree(page.out());
        assertThat(seen.path("backups").path("lastVerified").path("complete").asBoolean())
                .isTrue();
        assertThat(seen.at("/backups/lastVerified/id").asText()).isNotEqualTo(ahead);
        assertThat(seen.at("/backups/misdated/1/id").asText()).isEqualTo(ahead);
        assertThat(seen.path("api").path("answers").asBoolean()).isTrue();
        assertThat(page.code()).isEqualTo(3);
    }

    @Test
    void withShortIntervalsTheClusterIsBackedUpWhenItIsDueOrAskedFor(@SmallCluster ControlPlane cluster)
            throws Exception {
        RepositoryFixture planted = RepositoryFixture.in(folder, """
                volumes: {includeNamespaces: [kube-public]}
                applications: [{name: databases, every: 1h}]
                schedule: {calendar: "*-02-29 UTC"}
                """);
        pointTo(planted, cluster.kubeconfig().toString());

        assertThat(schedule(planted, "run", "--backup").out()).contains("step create");

        JsonNode status =
                Json.mapper().readTree(schedule(planted, "status", "-o", "json").out());
        assertThat(status.has("lastApplicationRun"))
                .as("what is due is done too")
                .isTrue();
        assertThat(status.path("nextBackupAt").asText()).endsWith("-02-29T00:00:00Z");
        assertThat(schedule(planted, "status").out()).contains("next cluster backup");
        assertThat(schedule(planted, "run").out()).doesNotContain("step create");
        schedule(planted, "pause", "--for", "1h");
        assertThat(schedule(planted, "resume").out()).contains("jangada schedule run --backup");
    }

    @Test
    void aRunCleansUpAChangeLogEvenWithoutRulesForBackups(@SmallCluster ControlPlane cluster) throws Exception {
        RepositoryFixture planted = RepositoryFixture.in(folder, "schedule: {verify: never, prune: never}\n");
        pointTo(planted, cluster.kubeconfig().toString());
        try (Repository repository = planted.open()) {
            ChangeWriter writer = ChangeWriter.open(repository, "production", folder.resolve("spool"), 0);
            writer.begin("1", 1, Instant.EPOCH);
            writer.flush();

            CliResult ran = schedule(planted, "run");

            assertThat(ran.code()).as(ran.out() + ran.err()).isZero();
            assertThat(ChangeLog.open(repository, "production").timelines()).isEmpty();
            assertThat(new Backups(repository).list(Optional.empty())).hasSize(1);
        }
    }

    /** Somebody prunes by hand, or from another machine. */
    @Test
    void aRunWaitsForWhoeverHasTheRepositoryAlone(@SmallCluster ControlPlane cluster) throws Exception {
        RepositoryFixture planted = RepositoryFixture.in(folder, "schedule: {verify: never}\n");
        pointTo(planted, cluster.kubeconfig().toString());
        var told = new StringWriter();
        var terminal = new Terminal(
                Input.NOTHING,
                new PrintWriter(told),
                new PrintWriter(told, true),
                false,
                false,
                Map.of("XDG_STATE_HOME", folder.resolve("state").toString()),
                Locale.ENGLISH);
        try (var pool = Executors.newVirtualThreadPerTaskExecutor();
                Repository other = planted.open()) {
            Future<Integer> run;
            try (var _ = other.locks().lockExclusive()) {
                run = pool.submit(() -> Main.run(
                        terminal,
                        "schedule",
                        "run",
                        "--config",
                        planted.settings().toString()));
                Wait.until(
                        Duration.ofSeconds(60),
                        () -> told.toString().contains("Waiting for up to 60 minutes."),
                        () -> new IllegalStateException(told.toString()));
            }
            assertThat(run.get()).as(told.toString()).isZero();
        }
    }

    @Test
    void aRunThatFailsIsToldAndRemovesNothing() throws Exception {
        RepositoryFixture planted = RepositoryFixture.in(folder, settings());
        for (int day = 1; day < 5; day++) {
            planted.backup("2026-10-0" + day + "T03:00:00Z", true, Optional.empty());
        }
        pointTo(planted, kubeconfigOfNobody());
        CliResult ran = schedule(planted, "run");
        assertThat(ran.code()).isEqualTo(1);
        assertThat(ran.out()).contains("step create   failed", "step forget   skipped");
        assertThat(folder.resolve("told")).content().contains("JANGADA_STEP=create", "JANGADA_REASON=");
        try (Repository repository = planted.open()) {
            assertThat(new Backups(repository).list(Optional.empty())).hasSize(4);
        }
        assertThat(schedule(planted, "status").code()).isEqualTo(1);

        Path status = folder.resolve("state/jangada/schedule/jangada-production.json");
        Files.delete(status);
        Files.createDirectories(status.resolve("in-the-way"));
        Files.delete(folder.resolve("told"));
        Files.delete(folder.resolve("jangada.prom"));
        CliResult notKept = schedule(planted, "run");
        assertThat(notKept.code()).isEqualTo(1);
        assertThat(notKept.err()).contains("Cannot write " + status);
        assertThat(folder.resolve("told")).as("it is told all the same").exists();
        assertThat(folder.resolve("jangada.prom")).exists();
    }

    @Test
    void whatABackupWarnsOfIsToldAndKept(@SmallCluster ControlPlane cluster) throws Exception {
        RepositoryFixture planted = RepositoryFixture.in(folder, "metrics: {textfile: jangada.prom}\n");
        pointTo(
                planted,
                kubeconfigOfNobody(),
                "  etcd:\n    endpoints: [\"" + cluster.etcd().endpoint() + "\"]\n");
        String warned =
                "(?m)^warning +The API server cannot be reached, so all objects are read from the etcd snapshot";
        CliResult ran = schedule(planted, "run");
        assertThat(ran.code()).as(ran.out() + ran.err()).isZero();
        assertThat(ran.out()).contains("step create   done").containsPattern(warned);
        CliResult status = schedule(planted, "status");
        assertThat(status.code()).isZero();
        assertThat(status.out()).containsPattern(warned);
        JsonNode json =
                Json.mapper().readTree(schedule(planted, "status", "-o", "json").out());
        assertThat(json.at("/lastRun/steps/0/outcome").asText()).isEqualTo("ok");
        assertThat(json.at("/lastRun/steps/0/warnings/0/code").asText()).isEqualTo("without-api");
        assertThat(folder.resolve("jangada.prom")).content().containsPattern("jangada_backup_warnings\\{.*} 1\n");
        CliResult page = CliResult.withEnvironment(
                Map.of("XDG_STATE_HOME", folder.resolve("state").toString()),
                false,
                "status",
                "--config",
                planted.settings().toString());
        assertThat(page.out()).contains(" had a warning: The API server cannot be reached, so");
    }

    @Test
    void theUnitsAndTheLineForCronAreShown() throws Exception {
        RepositoryFixture planted = RepositoryFixture.in(folder, "schedule:\n  calendar: Mon..Fri 02:30\n");
        CliResult units =
                schedule(planted, "install", "--dry-run", "--system", "--program", "/opt/jangada/bin/jangada");
        assertThat(units.code()).as(units.err()).isZero();
        assertThat(units.err()).as("one night of the year has none").contains("Mon..Fri 02:30 does not exist");
        assertThat(units.out())
                .contains("# jangada-production.service\n", "OnCalendar=Mon..Fri 02:30\n", "Persistent=true\n")
                .contains("ExecStart=\"/opt/jangada/bin/jangada\" \"--config\" \"" + planted.settings()
                        + "\" \"--lang\" \"en\" \"schedule\" \"run\"\n");
        CliResult cron = schedule(planted, "install", "--cron", "--program", "/opt/jangada/bin/jangada");
        assertThat(cron.out())
                .isEqualTo("30 2 * * 1-5 /opt/jangada/bin/jangada --config " + planted.settings()
                        + " --lang en schedule run\n");
    }

    /** The timer has another calendar then, so systemd never gets this one. */
    @Test
    void aWrongCalendarIsRefusedBesideShortIntervals() throws Exception {
        var _ = Parts.installed("systemd-analyze", "systemd");
        RepositoryFixture planted = RepositoryFixture.in(folder, """
                volumes: true
                applications: [{name: databases, every: 1h}]
                schedule: {calendar: "*-13-01 04:00"}
                """);

        CliResult units = schedule(planted, "install", "--dry-run", "--user", "--program", "/opt/jangada/bin/jangada");

        assertThat(units.code()).as(units.out()).isEqualTo(2);
        assertThat(units.err()).contains("systemd rejects *-13-01 04:00");
    }

    @Test
    void whatTheCommandLineSaysOfTheClusterIsSaidToTheRunsToo() throws Exception {
        RepositoryFixture planted = RepositoryFixture.in(folder, "");
        CliResult cron = schedule(
                planted,
                "install",
                "--cron",
                "--program",
                "/opt/jangada",
                "--kubeconfig",
                "admin.conf",
                "--context",
                "prod",
                "-n",
                "shop");
        assertThat(cron.code()).as(cron.err()).isZero();
        assertThat(cron.out())
                .endsWith(" --lang en --kubeconfig " + Path.of("admin.conf").toAbsolutePath()
                        + " --context prod --namespace shop schedule run\n");
        CliResult both = schedule(planted, "install", "--dry-run", "--user", "--system", "--program", "/opt/jangada");
        assertThat(both.code()).isEqualTo(2);
        assertThat(both.err()).contains("cannot be combined");
    }

    @Test
    void withoutSettingsThereIsNothingToSchedule() {
        CliResult ran = jangada("schedule", "install", "--dry-run");
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).contains("cluster.name");
    }
}
