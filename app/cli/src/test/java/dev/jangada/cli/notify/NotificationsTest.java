package dev.jangada.cli.notify;

import static dev.jangada.lab.FakeReceiver.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeGap;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.evidence.Evidence.Verdict;
import dev.jangada.backup.format.Backup;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.SmallCluster;
import dev.jangada.cli.evidence.RepositoryFixture;
import dev.jangada.cli.serve.RunningPages;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeReceiver;
import dev.jangada.lab.FakeReceiver.Request;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which command notifies what. The kubeconfig does not exist unless a test creates it, so backups fail. */
@Tag("release")
@Tag("status")
@Standalone
class NotificationsTest {

    @TempDir
    Path folder;

    @AutoClose
    final FakeReceiver webhook;

    @AutoClose
    final FakeReceiver monitor;

    NotificationsTest() throws IOException {
        webhook = FakeReceiver.start();
        monitor = FakeReceiver.start();
    }

    private RepositoryFixture configure(String more) throws IOException {
        webhook.writeUrl(folder.resolve("webhook-url"));
        monitor.writeUrl(folder.resolve("ping-url"));
        RepositoryFixture fixture = RepositoryFixture.in(folder, """
                schedule: {retryUnreachable: 0min}
                notify:
                  pingUrlFile: ping-url
                  webhookUrlFile: webhook-url
                """ + more);
        Files.writeString(
                fixture.settings(),
                Files.readString(fixture.settings()).replace("cluster:\n", "cluster:\n  kubeconfig: kubeconfig\n"));
        return fixture;
    }

    private Map<String, String> environment() {
        return Map.of("XDG_STATE_HOME", folder.resolve("state").toString());
    }

    private CliResult jangada(String... words) {
        CliResult result = CliResult.withEnvironment(
                environment(),
                false,
                Stream.concat(
                                Stream.of(words),
                                Stream.of(
                                        "-v",
                                        "--config",
                                        folder.resolve("jangada.yaml").toString()))
                        .toArray(String[]::new));
        assertThat(result.out() + result.err()).doesNotContain(SECRET);
        return result;
    }

    /** The topic and state of each message to the webhook. */
    private List<String> messages() {
        return webhook.requests().stream()
                .map(Request::json)
                .map(json ->
                        json.get("topic").asText() + " " + json.get("state").asText())
                .toList();
    }

    private static String ago(Duration age) {
        return Instant.now().minus(age).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    @Test
    void scheduledRunsNotifyEachChangeOnceAndPingEveryTime(@SmallCluster ControlPlane cluster) throws IOException {
        configure("onFailure: [touch, '%s']\n".formatted(folder.resolve("on-failure")));

        assertThat(jangada("schedule", "run").code()).isNotZero();
        assertThat(jangada("schedule", "run").code()).isNotZero();

        assertThat(messages()).containsExactly("scheduled-run problem", "missed-backup problem");
        assertThat(webhook.requests().getFirst().json().get("text").asText())
                .contains(folder.resolve("kubeconfig").toString(), "jangada schedule status");
        assertThat(folder.resolve("on-failure")).exists();

        Instant now = Instant.now();
        var expiring = cluster.authority()
                .client("admin", now.minus(Duration.ofDays(1)), now.plus(Duration.ofDays(5)), "system:masters");
        useKubeconfig(cluster.kubeconfig("expiring", expiring, cluster.authority()));
        assertThat(jangada("schedule", "run").code()).isZero();
        useKubeconfig(cluster.kubeconfig());
        monitor.respond(404);
        assertThat(jangada("schedule", "run").code())
                .as("a failed ping fails no backup")
                .isZero();

        assertThat(messages().subList(2, messages().size()))
                .containsExactly("scheduled-run ok", "missed-backup ok", "certificates problem", "certificates ok");
        String url = "/" + SECRET;
        assertThat(monitor.requests())
                .extracting(Request::target)
                .containsExactly(url + "/fail", url + "/fail", url, url);
    }

    private void useKubeconfig(Path file) throws IOException {
        Files.copy(file, folder.resolve("kubeconfig"), StandardCopyOption.REPLACE_EXISTING);
    }

    @Test
    void theNextRunSendsWhatCouldNotBeSentInTheLanguageOfTheFirst() throws IOException {
        configure("").backup(ago(Duration.ofHours(1)), true, Optional.of(Verdict.OK));
        Files.writeString(folder.resolve("webhook-url"), "not a URL: " + SECRET);

        CliResult first = jangada("schedule", "run", "--lang", "pt-BR");
        webhook.writeUrl(folder.resolve("webhook-url"));
        CliResult second = jangada("schedule", "run", "--lang", "en");

        assertThat(first.err()).contains(folder.resolve("webhook-url").toString());
        assertThat(first.code()).isEqualTo(second.code());
        assertThat(messages()).containsExactly("scheduled-run problem");
        assertThat(webhook.requests().getFirst().json().get("title").asText())
                .isEqualTo("production: o backup agendado não foi concluído com sucesso");
    }

    @Test
    void theWebUiNoticesMissedAndDamagedBackupsAndAnUnreadableRepositoryResolvesNothing() throws IOException {
        RepositoryFixture fixture = configure("");
        String damaged = fixture.backup(ago(Duration.ofDays(3)), true, Optional.of(Verdict.FAILED));

        try (var _ =
                new RunningPages(environment(), "--config", fixture.settings().toString(), "--timeout", "2m")) {
            assertThat(webhook.await(2).get(1).json().get("text").asText())
                    .contains(damaged.substring(0, 8), "--config " + fixture.settings());
            Wait.until(
                    Duration.ofMinutes(2),
                    this::isOutboxEmpty,
                    () -> new IllegalStateException("the delivery was not stored"));
        }
        assertThat(monitor.requests()).as("only a run may ping").isEmpty();
        Files.move(fixture.repository(), folder.resolve("elsewhere"));
        assertThat(jangada("schedule", "run").code()).isNotZero();

        assertThat(messages())
                .containsExactly("missed-backup problem", "damage problem", "scheduled-run problem", "backups problem");
        assertThat(webhook.requests().get(2).json().get("text").asText())
                .as("the run has failed for another reason, which must not hide the repository")
                .contains(folder.resolve("kubeconfig").toString());
    }

    @Test
    void aScheduledRunNoticesARecorderThatHasDiedAndItsReturn() throws IOException {
        RepositoryFixture fixture = configure("");
        fixture.backupWithEtcd(ago(Duration.ofHours(2)));
        try (Repository repository = fixture.open()) {
            var writer = ChangeWriter.open(
                    repository, "production", folder.resolve("spool"), ChangeWriter.DEFAULT_SPOOL_BYTES);
            var _ = writer.begin("1", 7, Instant.now().minus(Duration.ofHours(1)));
            writer.base(new Backups(repository).list(Optional.empty()).getFirst(), 7);
            writer.flush();
            assertThat(jangada("schedule", "run").code()).isNotZero();

            // Ahead, so that a slow machine does not make it late again.
            writer.confirm(Instant.now().plus(Duration.ofMinutes(10)));
            writer.flush();
            assertThat(jangada("schedule", "run").code()).isNotZero();
        }

        assertThat(messages()).containsExactly("scheduled-run problem", "recorder problem", "recorder ok");
    }

    @Test
    void aGapIsNotifiedOnce() throws IOException {
        RepositoryFixture fixture = configure("");
        Instant start = Instant.now().minus(Duration.ofHours(1));
        try (Repository repository = fixture.open()) {
            var writer = ChangeWriter.open(
                    repository, "production", folder.resolve("spool"), ChangeWriter.DEFAULT_SPOOL_BYTES);
            var _ = writer.begin("1", 7, start);
            for (int hours : List.of(3, 2)) {
                fixture.backupWithEtcd(ago(Duration.ofHours(hours)));
            }
            List<Backup> backups = new Backups(repository).list(Optional.empty());
            writer.base(backups.getFirst(), 7);
            writer.skipTo(20, start.plusSeconds(600), ChangeGap.COMPACTED);
            writer.base(backups.getLast(), 20);
            writer.confirm(Instant.now().plus(Duration.ofMinutes(10)));
            writer.flush();
        }

        assertThat(jangada("schedule", "run").code()).isNotZero();
        assertThat(jangada("schedule", "run").code()).isNotZero();

        assertThat(messages()).containsExactly("scheduled-run problem", "gap problem");
    }

    private boolean isOutboxEmpty() {
        try {
            return Json.mapper()
                    .readTree(folder.resolve("state/jangada/notifications/jangada-production.json")
                            .toFile())
                    .get("unsent")
                    .isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void notifyTestTriesEveryTargetOnceAndChangesNoState() throws IOException {
        configure("  slackUrlFile: webhook-url\n  teamsUrlFile: webhook-url\n");

        assertThat(jangada("notify", "test").code()).isZero();
        webhook.respond(500);
        CliResult partly = jangada("notify", "test", "-o", "json");

        assertThat(partly.code()).isEqualTo(3);
        JsonNode targets = Json.mapper().readTree(partly.out()).get("targets");
        assertThat(targets.findValuesAsText("name")).containsExactly("ping", "slack", "teams", "webhook");
        assertThat(targets.findValuesAsText("sent")).containsExactly("true", "false", "true", "true");
        assertThat(targets.at("/1/code").asText()).isEqualTo("server-busy");
        List<Request> sent = webhook.requests();
        assertThat(sent).hasSize(6);
        assertThat(sent.get(0).json().has("blocks")).isTrue();
        assertThat(sent.get(1).json().has("attachments")).isTrue();
        assertThat(sent.get(2).json().get("topic").asText()).isEqualTo("test");
        assertThat(monitor.requests()).extracting(Request::target).containsOnly("/" + SECRET + "/log");
        assertThat(folder.resolve("state/jangada/notifications")).doesNotExist();
    }

    @Test
    void notifyTestWithoutTargetsIsAUsageError() throws IOException {
        RepositoryFixture.in(folder, "");

        assertThat(jangada("notify", "test").code()).isEqualTo(2);
    }

    @Test
    void configCheckLooksIntoTheFilesAndSendsNothing() throws IOException {
        configure("  email: {host: 127.0.0.1, from: jangada@example.org, to: [ops]}\n");
        Files.writeString(folder.resolve("kubeconfig"), "");
        Files.writeString(folder.resolve("ping-url"), "monitor/" + SECRET);
        Files.setPosixFilePermissions(folder.resolve("webhook-url"), PosixFilePermissions.fromString("rw-r--r--"));

        CliResult check = jangada("config", "check", "-o", "json");

        assertThat(check.code()).isEqualTo(2);
        assertThat(Json.mapper().readTree(check.out()).get("mistakes"))
                .map(mistake ->
                        mistake.get("key").asText() + " " + mistake.get("code").asText())
                .containsExactly(
                        "notify.pingUrlFile refused-value",
                        "notify.webhookUrlFile file-too-open",
                        "notify.email.to refused-value");
        assertThat(webhook.requests()).isEmpty();
    }
}
