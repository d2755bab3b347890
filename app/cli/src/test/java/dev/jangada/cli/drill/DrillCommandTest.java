package dev.jangada.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeControlPlaneNode;
import dev.jangada.lab.FakeReceiver;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.operations.drill.DrillOperationMessage;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Drills of a real control plane on this machine, by hand and in scheduled runs. */
@Tag("release")
@Tag("drills")
@Standalone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DrillCommandTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String EXPORT = "export KUBECONFIG=";

    @AutoClose
    private final ControlPlane cluster = ControlPlane.start(options -> options.withoutControllerManager());

    @AutoClose
    private final FakeControlPlaneNode node = new FakeControlPlaneNode(cluster);

    private static List<String> checks(JsonNode report, String state) {
        return report.path("checks")
                .valueStream()
                .filter(check -> check.path("state").asText().equals(state))
                .map(check -> check.path("check").asText())
                .toList();
    }

    private static List<String> drillFindings(DrillFixture fixture) {
        return fixture.json("status").path("findings").findValuesAsText("code").stream()
                .filter(code -> code.contains("drill"))
                .toList();
    }

    @Test
    void aDrillRunsTheUsersCheckAndKeepsAWritableCopyUntilItIsInterrupted(@TempDir Path folder) throws IOException {
        DrillFixture fixture = DrillFixture.create(folder, cluster, node, "");
        assertThat(cluster.kubectl("create", "secret", "generic", "database", "--from-literal=password=caju")
                        .exit())
                .isZero();
        fixture.expect(0, "backup", "create");
        Path check = Files.writeString(folder.resolve("check"), """
                test -z "$AWS_SECRET_ACCESS_KEY$HELM_KUBECONTEXT" && test "$JANGADA_CLUSTER" = cais &&
                  '%s' --kubeconfig "$KUBECONFIG" get secret database -o name
                """.formatted(Parts.path("kubectl")));

        Path kubeconfig;
        try (ChildJvm drill = fixture.start(
                Map.of("AWS_SECRET_ACCESS_KEY", "secret", "HELM_KUBECONTEXT", "production"),
                "backup",
                "drill",
                "--keep",
                "1h",
                "--check",
                "sh " + check,
                "-o",
                "json")) {
            drill.await(
                    () -> drill.err().contains(".kubeconfig\n") && drill.out().endsWith("\n}\n"), TIMEOUT);
            kubeconfig = Path.of(drill.err()
                    .substring(drill.err().indexOf(EXPORT) + EXPORT.length())
                    .strip());
            assertThat(drill.err()).contains("secret/database");
            assertThat(Files.getPosixFilePermissions(kubeconfig))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            JsonNode report = BackupFixture.json(drill.out());
            assertThat(report.path("verdict").asText()).as(drill.out()).isEqualTo("passed");
            assertThat(checks(report, "passed")).contains("etcd", "objects", "command");
            assertThat(checks(report, "not-checked")).contains("workloads", "volumes");
            assertThat(fixture.json("backup", "evidence", "--drill", "latest")).isEqualTo(report);
            assertThat(folder.resolve("repository/locks"))
                    .as("a prune need not wait for the copy")
                    .isDirectoryNotContaining("regex:.*/[0-9a-f]{64}");

            assertThat(cluster.kubectl("--kubeconfig", kubeconfig.toString(), "delete", "secret", "database")
                            .exit())
                    .isZero();
            assertThat(cluster.kubectl("--kubeconfig", kubeconfig.toString(), "get", "secret", "database")
                            .exit())
                    .isNotZero();
            assertThat(cluster.kubectl("get", "secret", "database").exit()).isZero();

            List<ProcessHandle> sandbox =
                    ProcessHandle.of(drill.pid()).orElseThrow().descendants().toList();
            assertThat(sandbox).isNotEmpty();
            drill.signal("TERM");
            assertThat(drill.awaitEnd(TIMEOUT).exit()).as(drill.err()).isZero();
            sandbox.forEach(process -> assertThat(process.onExit()).succeedsWithin(TIMEOUT));
        }
        assertThat(kubeconfig).doesNotExist();
        assertThat(fixture.json("status").at("/drills/lastPassed/verdict").asText())
                .isEqualTo("passed");
        assertThat(fixture.json("backup", "evidence").at("/lastRehearsed/kind").asText())
                .isEqualTo("drill");
        assertThat(fixture.json("backup", "list").path("backups").findValuesAsText("drill"))
                .containsExactly("passed");
        assertThat(fixture.expect(0, "backup", "list").out())
                .containsPattern("VERIFIED +DRILL +RESTORED")
                .contains(" passed ");
        assertThat(fixture.expect(0, "backup", "evidence").out())
                .contains("no test restores, 1 passed drill", "Last passed drill: ")
                .containsOnlyOnce("  passed  ");
    }

    @Test
    void aScheduledDrillThatFailsIsNotifiedAndLeavesTheBackupAlone(@TempDir Path folder, @TempDir Path fleet)
            throws IOException {
        try (FakeReceiver webhook = FakeReceiver.start()) {
            webhook.writeUrl(folder.resolve("webhook-url"));
            DrillFixture fixture =
                    DrillFixture.create(folder, cluster, node, """
                      check: ["false"]
                    notify: {webhookUrlFile: webhook-url}
                    metrics: {textfile: jangada.prom}
                    onFailure: [sh, -c, 'echo $JANGADA_STEP $JANGADA_CODE > "%s"']
                    """.formatted(folder.resolve("on-failure")));

            fixture.expect(3, "schedule", "run");

            JsonNode schedule = fixture.json("schedule", "status");
            assertThat(schedule.at("/lastRun/exitCode").asInt(-1)).isZero();
            assertThat(schedule.at("/lastDrillRun/exitCode").asInt()).isEqualTo(4);
            assertThat(checks(fixture.json("backup", "evidence", "--drill", "latest"), "failed"))
                    .containsExactly("command");
            assertThat(drillFindings(fixture)).containsExactly("drill-failed");
            assertThat(fixture.overviewRow(fleet).path("findings").findValuesAsText("code"))
                    .contains("last-drill-failed");
            assertThat(folder.resolve("on-failure")).hasContent("drill drill-failed");
            assertThat(folder.resolve("jangada-drill.prom"))
                    .content()
                    .contains("jangada_drill_failed{cluster=\"cais\"} 1");

            assertThat(fixture.expect(0, "schedule", "run").out())
                    .containsPattern("step drill +skipped: not due until ");

            assertThat(fixture.json("backup", "evidence").path("events").findValuesAsText("kind"))
                    .as("the next attempt is a day later")
                    .containsOnlyOnce("drill");
            assertThat(webhook.requests())
                    .extracting(request -> request.json().path("topic").asText() + " "
                            + request.json().path("state").asText())
                    .containsOnlyOnce("drill-failed problem")
                    .doesNotContain("damage problem", "scheduled-run problem");
        }
    }

    @Test
    void aDrillThatCannotRunIsNotDamage(@TempDir Path folder) throws IOException {
        DrillFixture fixture = DrillFixture.create(folder, cluster, node, "");
        fixture.expect(0, "backup", "create");
        Path archive = Files.writeString(folder.resolve("etcd.tar.gz"), "not a program");

        fixture.expect(1, "backup", "drill", "--etcd-binary", archive.toString());

        assertThat(fixture.json("backup", "evidence", "--drill", "latest")
                        .at("/couldNotRun/code")
                        .asText())
                .isEqualTo("not-a-program");
        assertThat(drillFindings(fixture)).containsExactly("drill-not-run");
        assertThat(fixture.json("backup", "evidence").has("lastRehearsed")).isFalse();

        Map.of(
                        DrillCommandMessage.HOST_OR_LOCAL.in(Locale.ENGLISH), List.of("--local", "--host", "node1"),
                        DrillCommandMessage.NOT_A_BACKUP.in(Locale.ENGLISH, "live"), List.of("live"),
                        DrillCommandMessage.BAD_CHECK.in(Locale.ENGLISH), List.of("--check", "sh -c 'true"),
                        DrillCommandMessage.NO_SUCH_BINARY.in(Locale.ENGLISH, "--etcd-binary", archive + "x"),
                                List.of("--etcd-binary", archive + "x"))
                .forEach((message, words) -> assertThat(fixture.expect(
                                        2,
                                        Stream.concat(Stream.of("backup", "drill"), words.stream())
                                                .toArray(String[]::new))
                                .err())
                        .contains(message));
        // With this file, the JVM asks no DNS server.
        Path names = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
        try (ChildJvm mistyped = fixture.start(
                Map.of("JAVA_TOOL_OPTIONS", "-Djdk.net.hosts.file=" + names),
                "backup",
                "drill",
                "--host",
                "node2",
                "-v")) {
            assertThat(mistyped.awaitEnd(TIMEOUT).exit()).as(mistyped.err()).isEqualTo(2);
            assertThat(mistyped.err())
                    .contains(DrillOperationMessage.UNKNOWN_HOST.in(Locale.ENGLISH, "node2", 1, "node1"))
                    .as("a library's log does not continue the line of a step")
                    .containsPattern("(?m)^\\[\\w+] ")
                    .doesNotContainPattern("(?m)^\\w[^\\n]*\\w\\[\\w+] ");
        }
        assertThat(fixture.json("backup", "evidence").path("events"))
                .as("mistakes are not recorded")
                .hasSize(1);
    }

    @Test
    void packsThatOnlyTheCacheHasFailTheDrill(@TempDir Path folder) throws IOException {
        DrillFixture fixture = DrillFixture.create(folder, cluster, node, "");
        fixture.expect(0, "backup", "create");
        fixture.expect(0, "get", "namespaces", "--from", "backup:latest");
        try (Stream<Path> files = Files.walk(folder.resolve("repository/data"))) {
            for (Path pack : files.filter(Files::isRegularFile).toList()) {
                Files.delete(pack);
            }
        }

        CliResult result = fixture.expect(4, "backup", "drill", "latest", "-o", "json");

        assertThat(checks(BackupFixture.json(result.out()), "failed")).containsExactly("backup");
        assertThat(drillFindings(fixture)).containsExactly("drill-failed");

        fixture.expect(4, "schedule", "run", "--drill");
        assertThat(fixture.json("schedule", "status")
                        .at("/lastDrillRun/steps/0/failure/code")
                        .asText())
                .isEqualTo("drill-failed");
        assertThat(checks(fixture.json("backup", "evidence", "--drill", "latest"), "failed"))
                .containsExactly("backup");
        assertThat(fixture.json("backup", "evidence").path("events").findValuesAsText("kind"))
                .containsExactly("drill", "drill");
    }

    @Test
    void aMissingBackupIsReportedBeforeAMissingProgram(@TempDir Path folder) throws IOException {
        BackupFixture withoutHosts = BackupFixture.onDirectory(folder, cluster);
        withoutHosts.init();
        String nowhere = DrillOperationMessage.NOWHERE_TO_RUN.in(Locale.ENGLISH);

        assertThat(withoutHosts.run("backup", "drill").err())
                .contains("jangada backup create")
                .doesNotContain(nowhere);
        withoutHosts.must("backup", "create");
        assertThat(withoutHosts.run("backup", "drill").err())
                .contains("--api-server-binary", "https://dl.k8s.io/v1.")
                .doesNotContain(nowhere);
        assertThat(BackupFixture.json(withoutHosts.must("backup", "evidence", "-o", "json"))
                        .path("events"))
                .as("a missing program is not recorded")
                .isEmpty();
    }

    @Test
    @Tag("nightly")
    void aMomentHasTheChangesAfterItsBackupAndItsCopyIsRemovedWhenTheTimeIsOver(@TempDir Path folder)
            throws IOException {
        DrillFixture fixture = DrillFixture.create(folder, cluster, node, "");
        try (ChildJvm recorder = fixture.start(Map.of(), "backup", "record")) {
            var _ = recorder.awaitLine(line -> line.startsWith("Created backup"), TIMEOUT);
            var _ = cluster.kubectl("create", "configmap", "after-the-backup").orFail();
            recorder.await(
                    () -> fixture.run("get", "cm/after-the-backup", "-n", "default", "--from", "backup:@now")
                                    .code()
                            == 0,
                    TIMEOUT);
            recorder.signal("TERM");
            assertThat(recorder.awaitEnd(TIMEOUT).exit()).as(recorder.err()).isZero();
        }
        String check = "'%s' get configmap after-the-backup -n default".formatted(Parts.path("kubectl"));

        CliResult result =
                fixture.expect(0, "backup", "drill", "backup:@now", "--check", check, "--keep", "1s", "-o", "json");

        JsonNode report = BackupFixture.json(result.out());
        assertThat(report.path("source").asText()).contains("@");
        assertThat(checks(report, "passed")).contains("etcd", "command");
        assertThat(result.err()).contains(EXPORT, DrillCommandMessage.REMOVING.in(Locale.ENGLISH));
        String kubeconfig = result.err()
                .substring(result.err().indexOf(EXPORT) + EXPORT.length())
                .lines()
                .findFirst()
                .orElseThrow();
        assertThat(Path.of(kubeconfig)).isAbsolute().doesNotExist();
    }

    @Test
    @Tag("nightly")
    void aScheduledDrillAcceptsAnOlderBackupWhoseCertificateHasExpiredSince(@TempDir Path folder) throws IOException {
        Instant now = Instant.now();
        try (var oldNode = new FakeControlPlaneNode(cluster)) {
            DrillFixture fixture = DrillFixture.create(folder, cluster, oldNode, "");
            oldNode.writeIdentity(
                    "apiserver-kubelet-client",
                    cluster.authority().client("old", Instant.EPOCH, now.minus(Duration.ofDays(30))));
            fixture.expect(0, "backup", "create");
            Backup old = backdateAfterThreeDrills(folder, now);

            fixture.expect(0, "schedule", "run");

            JsonNode report = fixture.json("backup", "evidence", "--drill", "latest");
            assertThat(report.path("source").asText()).isEqualTo(old.sourceName());
            assertThat(report.path("verdict").asText()).isEqualTo("passed");
            assertThat(report.path("checks").findValuesAsText("code")).contains("certificates-were-valid");
        }
    }

    /** Makes the only backup 60 days old, and records that three newer ones have passed, the last of them over a week ago. */
    private static Backup backdateAfterThreeDrills(Path folder, Instant now) {
        try (var backend = new LocalBackend(folder.resolve("repository"));
                Repository repository = Repository.open(
                        backend, BackupFixture.PASSPHRASE.toCharArray(), RepositoryOptions.defaults())) {
            Backup made = new Backups(repository).list(Optional.empty()).getFirst();
            Snapshot snapshot = made.snapshot();
            Backup old;
            try (var writer = repository.write()) {
                var written = writer.finish(_ -> new Snapshot(
                        now.minus(Duration.ofDays(60)),
                        made.tree(),
                        Optional.empty(),
                        snapshot.paths(),
                        snapshot.host(),
                        snapshot.user(),
                        snapshot.tags(),
                        snapshot.program()));
                old = Backup.of(written.id(), written.snapshot()).orElseThrow();
            }
            assertThat(repository.forget(List.of(made.id()))).isEmpty();
            for (int week = 2; week <= 4; week++) {
                Instant time = now.minus(Duration.ofDays(7L * week));
                var _ = new EvidenceStore(repository)
                        .add(new Evidence(
                                Evidence.Kind.DRILL,
                                new Evidence.Subject(Integer.toString(week).repeat(64), time, old.cluster(), true),
                                time,
                                Duration.ZERO,
                                Evidence.Verdict.OK,
                                new Evidence.By("ana", ""),
                                "jangada test",
                                Map.of(),
                                List.of()));
            }
            return old;
        }
    }
}
