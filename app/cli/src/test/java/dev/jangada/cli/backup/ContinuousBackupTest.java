package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.PackagedProgram;
import dev.jangada.cli.evidence.RepositoryFixture;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeReceiver;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recorder as a process of its own, from an accident to its repair. */
@Tag("gate")
@Tag("continuous-backup")
@Standalone
@SuppressWarnings("NullAway.Init")
final class ContinuousBackupTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    private Path folder;

    private CliResult jangada(String... words) {
        return CliResult.withEnvironment(
                Map.of("XDG_STATE_HOME", folder.toString(), "XDG_CACHE_HOME", folder.toString()), false, words);
    }

    @Test
    void theNotificationOfADeletedNamespaceRestoresItsNewestObjects() throws IOException {
        try (ControlPlane cluster = ControlPlane.start();
                FakeReceiver webhook = FakeReceiver.start()) {
            String settings = settings(cluster, webhook);
            var _ = cluster.kubectl("create", "namespace", "shop").orFail();
            // It finds its files in its working directory, and the command in its notification runs in another.
            try (ChildJvm recorder = PackagedProgram.command()
                    .withOptions("-Duser.dir=" + folder)
                    .withEnvironment("XDG_STATE_HOME", folder.toString())
                    .withEnvironment("XDG_CACHE_HOME", folder.toString())
                    .start("backup", "record", "--password-file", "passphrase")) {
                var _ = recorder.awaitLine(line -> line.startsWith("Created backup"), TIMEOUT);
                assertThat(jangada("backup", "record", "--config", settings).code())
                        .as("a second recorder")
                        .isEqualTo(5);

                // The backup has none of this.
                var _ = cluster.kubectl("create", "configmap", "cart", "-n", "shop", "--from-literal=items=3")
                        .orFail();
                var _ = cluster.kubectl("delete", "namespace", "shop").orFail();
                recorder.await(() -> command(webhook).isPresent(), TIMEOUT);

                List<String> words = List.of(command(webhook).orElseThrow().split(" ", -1));
                assertThat(words).startsWith("jangada", "restore");
                JsonNode status =
                        BackupFixture.json(jangada("status", "--config", settings, "--timeout", "2m", "-o", "json")
                                .out());
                String lastGood = status.at("/missing/lastGoodMoments/shop").asText();
                assertThat(lastGood).endsWith(words.get(3).substring("backup:".length()));
                assertThat(status.path("findings").findValuesAsText("sentence"))
                        .anyMatch(sentence -> sentence.contains("jangada restore --from " + lastGood + " -n shop"));
                CliResult restored = jangada(Stream.concat(words.stream().skip(1), Stream.of("--yes"))
                        .toArray(String[]::new));
                assertThat(restored.code()).as(restored.out() + restored.err()).isZero();
                assertThat(cluster.api()
                                .get("/api/v1/namespaces/shop/configmaps/cart")
                                .at("/data/items")
                                .asText())
                        .isEqualTo("3");

                long revision = cluster.etcd().revision();
                recorder.await(() -> recorder(settings).path("revision").asLong() >= revision, TIMEOUT);
                assertThat(recorder(settings).path("restorable").asBoolean()).isTrue();
                assertThat(jangada("status", "--config", settings).out()).contains("changes stored up to", "no gaps");
                cluster.etcd().stop();
                recorder.signal("TERM");
                CommandResult ended = recorder.awaitEnd(TIMEOUT);
                assertThat(ended.exit()).as(ended.stderr()).isZero();
                assertThat(ended.stdout() + ended.stderr()).doesNotContain(FakeReceiver.SECRET);
            }
            CliResult newest =
                    jangada("get", "configmap", "cart", "-n", "shop", "--from", "backup:@now", "--config", settings);
            assertThat(newest.code()).as(newest.err()).isZero();
            assertThat(folder.resolve("jangada-recorder.prom"))
                    .content()
                    .contains("jangada_recorder_behind{cluster=\"production\"} 0");
        }
    }

    private String settings(ControlPlane cluster, FakeReceiver webhook) throws IOException {
        Path file = RepositoryFixture.in(folder, """
                metrics: {textfile: jangada.prom}
                notify: {webhookUrlFile: "%s"}
                """.formatted(webhook.writeUrl(folder.resolve("url"))))
                .settings();
        String access = "  name: production\n  kubeconfig: \"%s\"\n  etcd: {endpoints: [\"%s\"]}\n"
                .formatted(cluster.kubeconfig(), cluster.etcd().endpoint());
        return Files.writeString(file, Files.readString(file).replace("  name: production\n", access))
                .toString();
    }

    private static Optional<String> command(FakeReceiver webhook) {
        return webhook.requests().stream()
                .map(request -> request.json().path("command").asText(""))
                .filter(command -> !command.isEmpty())
                .findFirst();
    }

    private JsonNode recorder(String settings) {
        return BackupFixture.json(
                        jangada("status", "--config", settings, "-o", "json").out())
                .path("recorder");
    }
}
