package dev.jangada.operations.notify;

import static dev.jangada.lab.FakeReceiver.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.FakeReceiver;
import dev.jangada.lab.FakeReceiver.Request;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.problem.LocalizedMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The notifier as the recorder uses it. */
@Tag("gate")
@Tag("status")
@Timeout(300)
class NotifierTest {

    private static final LocalizedMessage WHY = LocalizedMessage.of(NotifierMessage.TEST_TEXT);

    private final FakeUser user = new FakeUser();
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-12-24T17:32:05Z"));

    @TempDir
    Path folder;

    @AutoClose
    final FakeReceiver webhook;

    @AutoClose
    final FakeReceiver other;

    NotifierTest() throws IOException {
        webhook = FakeReceiver.start();
        other = FakeReceiver.start();
    }

    private Notifier start(String targets) throws IOException {
        webhook.writeUrl(folder.resolve("webhook"));
        other.writeUrl(folder.resolve("other"));
        Path settings = Files.writeString(folder.resolve("jangada.yaml"), "notify: {" + targets + "}");
        var cluster = new Cluster(
                user.setup(Map.of("XDG_STATE_HOME", folder.resolve("state").toString()), Optional.of(settings)),
                "test",
                ClusterOverrides.NONE,
                FakeUser.HINTS);
        InstantSource time = now::get;
        Clock clock = time.withZone(ZoneOffset.UTC);
        return Notifier.start(cluster, "production", Locale.ENGLISH, clock);
    }

    private List<String> messages() {
        return webhook.requests().stream()
                .map(Request::json)
                .map(json ->
                        json.get("topic").asText() + " " + json.get("state").asText())
                .toList();
    }

    @Test
    void theRecorderPingsEveryMinuteAndNotifiesOnlyChanges() throws IOException {
        String targets = "webhookUrlFile: webhook, recorderPingUrlFile: other";
        try (Notifier notifier = start(targets)) {
            for (int pings = 1; pings <= 2; pings++) {
                for (int second = 0; second < 60; second++) {
                    notifier.recorderUpToDate();
                    now.updateAndGet(time -> time.plusSeconds(1));
                }
                var _ = other.await(pings);
            }
            notifier.recorderBehind(WHY);
            notifier.recorderBehind(WHY);
        }
        try (Notifier restarted = start(targets)) {
            restarted.recorderBehind(WHY);
            var _ = other.await(4);
            restarted.recorderUpToDate();
        }

        String url = "/" + SECRET;
        assertThat(other.requests())
                .extracting(Request::target)
                .containsExactly(url, url, url + "/fail", url + "/fail", url);
        assertThat(messages()).containsExactly("recorder problem", "recorder ok");
        assertThat(user.warnings()).isEmpty();
    }

    @Test
    void eventsAreSentOnceAndASilentTargetDelaysNoOther() throws IOException {
        other.respond(FakeReceiver.SILENCE);
        String command = "jangada restore --from backup:@4711 -n shop";
        try (Notifier notifier = start("slackUrlFile: other, webhookUrlFile: webhook")) {
            notifier.incident("first", WHY, command);
            var _ = other.await(1);
            notifier.incident("first", WHY, command);
            notifier.gap(now.get(), WHY);
            notifier.gap(now.get(), WHY);

            assertThat(webhook.await(2))
                    .map(request -> request.json().path("command").asText())
                    .containsExactly(command, "");
            other.hangUp();
        }

        assertThat(messages()).containsExactly("incident problem", "gap problem");
    }

    @Test
    void aCheckThatFailsIsAWarning() throws IOException {
        try (Notifier notifier = start("webhookUrlFile: webhook")) {
            notifier.check(() -> {
                throw new IllegalStateException("a bug in a check");
            });
        }

        assertThat(user.warnings()).containsExactly("not-checked");
        assertThat(messages()).isEmpty();
    }

    @Test
    void withoutTargetsNothingIsCheckedOrStored() throws IOException {
        try (Notifier notifier = start("")) {
            notifier.recorderBehind(WHY);
            notifier.incident("first", WHY, "jangada restore");
            notifier.check(() -> {
                throw new AssertionError("checked");
            });
        }

        assertThat(folder.resolve("state")).doesNotExist();
    }
}
