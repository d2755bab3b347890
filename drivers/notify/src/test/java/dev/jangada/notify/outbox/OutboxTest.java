package dev.jangada.notify.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.FakeReceiver;
import dev.jangada.notify.Failure;
import dev.jangada.notify.Samples;
import dev.jangada.notify.Target;
import dev.jangada.notify.Topic;
import dev.jangada.notify.http.Endpoint;
import dev.jangada.notify.http.Webhook;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every step uses a new outbox, as after a restart. */
@Tag("gate")
@Tag("status")
@Timeout(300)
class OutboxTest {

    private static final int SHARED_EVENTS = 20;

    private final List<Problem> warnings = new CopyOnWriteArrayList<>();
    private Instant now = Samples.TIME;

    @TempDir
    Path folder;

    @AutoClose
    final FakeReceiver receiver;

    OutboxTest() throws IOException {
        receiver = FakeReceiver.start();
    }

    private Path file() {
        return folder.resolve("state/production.json");
    }

    private Outbox outbox() {
        return new Outbox(
                file(),
                "production",
                List.of("webhook", "second"),
                Locale.ENGLISH,
                Clock.fixed(now, ZoneOffset.UTC),
                warnings::add);
    }

    private static Target target(String name, Path urlFile) {
        return new Webhook(
                name, new Endpoint(urlFile, Optional.empty(), Map.of()), notification -> notification.json());
    }

    private Target target(String name) throws IOException {
        return target(name, receiver.writeUrl(folder.resolve("url")));
    }

    private Optional<Failure> deliver() throws IOException {
        return outbox().deliver(target("webhook"), Samples.SENDER);
    }

    private boolean report(Check... checks) {
        return outbox().report(Topic.CERTIFICATES, List.of(checks));
    }

    private boolean announce(String id) {
        return outbox().announce(Topic.INCIDENT, id, id, Optional.empty());
    }

    /** The state and text of each request. */
    private List<String> received() {
        return receiver.requests().stream()
                .map(FakeReceiver.Request::json)
                .map(json ->
                        (json.get("state").asText() + " " + json.get("text").asText()).strip())
                .toList();
    }

    @Test
    void notifiesOnlyChanges() throws IOException {
        assertThat(report(Check.passed("a"))).isFalse();
        assertThat(report(Check.failed("a", "ends", "a in 30 days"))).isTrue();
        assertThat(report(Check.failed("a", "ends", "a in 29 days"))).isFalse();
        assertThat(report(Check.failed("b", "b ends", "b in 30 days"))).isTrue();
        assertThat(report(Check.failed("a", "ended", "a expired"))).isTrue();
        assertThat(report(Check.passed("a"))).as("b was not checked").isFalse();
        assertThat(outbox().report(Topic.DAMAGE, List.of(Check.passed("b")))).isFalse();
        assertThat(report(Check.passed("b"))).isTrue();
        assertThat(report(Check.passed("a"), Check.passed("b"))).isFalse();

        assertThat(deliver()).isEmpty();
        assertThat(deliver()).isEmpty();

        assertThat(received())
                .containsExactly(
                        "problem a in 30 days",
                        "problem a in 29 days\nb in 30 days",
                        "problem a expired\nb in 30 days",
                        "ok");
        assertThat(warnings).isEmpty();
    }

    @Test
    void aProblemThatTwoSubjectsShowIsNotifiedOnceAndResolvedByBoth() {
        assertThat(report(Check.failed("a", "behind", "a"))).isTrue();
        assertThat(report(Check.failed("b", "behind", "b"))).isFalse();
        assertThat(report(Check.passed("b"))).isFalse();
        assertThat(report(Check.passed("a"), Check.passed("b"))).isTrue();
    }

    @Test
    void remindsOfAProblemThatLasts() {
        Check failed = Check.failed("a", "ends", "a");
        assertThat(report(failed)).isTrue();
        now = now.plus(Outbox.REMINDER_INTERVAL).minusSeconds(1);
        assertThat(report(failed)).isFalse();
        now = now.plusSeconds(1);
        assertThat(report(failed)).isTrue();
        assertThat(report(failed)).isFalse();
    }

    @Test
    void remindsOfASubjectThatCannotBeCheckedUntilItPasses() {
        assertThat(report(Check.failed("a", "ends", "a"))).isTrue();
        now = now.plus(Outbox.MAX_AGE);

        assertThat(report()).as("a reminder").isTrue();
        assertThat(report(Check.passed("b"))).isFalse();
        assertThat(report(Check.passed("a"))).as("resolved").isTrue();
        now = now.plus(Outbox.MAX_AGE);
        assertThat(report()).isFalse();
    }

    @Test
    void sendsLaterWhatFailedInOrderAndOnlyToThatTarget() throws IOException {
        announce("one");
        announce("two");
        receiver.respond(403);

        assertThat(deliver()).isPresent();
        assertThat(outbox().deliver(target("second"), Samples.SENDER)).isEmpty();
        assertThat(deliver()).isEmpty();
        assertThat(outbox().deliver(target("second"), Samples.SENDER)).isEmpty();

        assertThat(received())
                .containsExactly("problem one", "problem one", "problem two", "problem one", "problem two");
        assertThat(receiver.requests().get(3).body())
                .isEqualTo(receiver.requests().getFirst().body());
        assertThat(file()).content().doesNotContain(FakeReceiver.SECRET, "notification");
    }

    @Test
    void aRejectedNotificationBlocksNoLaterOneAndNeverFollowsIt() throws IOException {
        announce("one");
        receiver.respond(400, 400);
        assertThat(deliver()).isPresent();
        announce("two");

        assertThat(deliver()).isPresent();
        assertThat(deliver()).isEmpty();

        assertThat(received()).containsExactly("problem one", "problem one", "problem two");
    }

    @Test
    void keepsOnlyTheNewestNotificationsAndNotForever() throws IOException {
        Outbox outbox = outbox();
        IntStream.rangeClosed(0, Outbox.MAX_UNSENT)
                .forEach(i -> outbox.announce(Topic.INCIDENT, "e" + i, "e" + i, Optional.empty()));
        receiver.respond(403);
        assertThat(deliver()).isPresent();
        now = now.plus(Outbox.MAX_AGE);

        assertThat(deliver()).isEmpty();

        assertThat(received()).containsExactly("problem e1");
    }

    @Test
    void notifiesOnceEvenIfTheStateCannotBeStored() throws IOException {
        Files.writeString(folder.resolve("state"), "not a directory");
        Outbox outbox = outbox();
        List<Check> checks = List.of(Check.failed("run", "failed", "disk full"));

        assertThat(outbox.report(Topic.SCHEDULED_RUN, checks)).isTrue();
        assertThat(outbox.deliver(target("webhook"), Samples.SENDER)).isEmpty();
        assertThat(outbox.report(Topic.SCHEDULED_RUN, checks)).isFalse();
        Files.delete(folder.resolve("state"));
        assertThat(outbox.deliver(target("webhook"), Samples.SENDER)).isEmpty();

        assertThat(received()).containsExactly("problem disk full");
        assertThat(warnings).extracting(Problem::message).containsExactly(OutboxMessage.STATE_NOT_STORED);
        assertThat(outbox().report(Topic.SCHEDULED_RUN, checks))
                .as("stored at last")
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"problems\": [", "{\"problems\": [{}]}", "\0\0\0\0"})
    void replacesADamagedState(String content) throws IOException {
        Files.createDirectory(folder.resolve("state"));
        Files.writeString(file(), content);

        assertThat(announce("one")).isTrue();
        assertThat(announce("one")).isFalse();

        assertThat(warnings).extracting(Problem::message).containsExactly(OutboxMessage.STATE_DAMAGED);
    }

    @Test
    void aProcessThatIsBeingStoppedStillStoresAnEvent() {
        Thread.currentThread().interrupt();
        announce("one");

        assertThat(Thread.interrupted()).isTrue();
        assertThat(announce("one")).isFalse();
        assertThat(warnings).isEmpty();
    }

    @Test
    void readsTheDocumentedState() throws IOException {
        String page = Files.readString(Path.of(System.getProperty("jangada.root"), "docs/design/notifications.md"));
        Files.createDirectory(folder.resolve("state"));
        Files.writeString(file(), page.split("```json\n", 2)[1].split("```", 2)[0]);

        assertThat(announce("9f2c41d7-4711")).isFalse();
        assertThat(report(Check.passed("api-server"))).isTrue();
        assertThat(deliver()).isEmpty();

        assertThat(received()).containsExactly("problem The certificate api-server expires soon.", "ok");
        assertThat(warnings).isEmpty();
    }

    @Test
    void twoProcessesSendEachEventOnce() throws Exception {
        Path url = receiver.writeUrl(folder.resolve("url"));
        Process other = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Competitor.class.getName(),
                        file().toString(),
                        url.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        try {
            var _ = receiver.await(1);
            Competitor.main(file().toString(), url.toString());
            assertThat(other.waitFor())
                    .as(Files.readString(folder.resolve("log")))
                    .isZero();
        } finally {
            other.destroyForcibly();
        }

        assertThat(received())
                .isEqualTo(IntStream.range(0, SHARED_EVENTS)
                        .mapToObj(i -> "problem e" + i)
                        .toList());
    }

    @Test
    void aCourierRetriesByItselfAndReportsARepeatedFailureOnce() throws IOException {
        announce("one");
        receiver.respond(500, 500, 500, 500, 500, 500);
        Target target = target("webhook");
        var failures = new CopyOnWriteArrayList<Failure>();

        Courier courier =
                Courier.start(() -> outbox().deliver(target, Samples.SENDER), Duration.ofMillis(20), failures::add);
        var _ = receiver.await(7);
        announce("two");
        courier.wake();
        courier.finish();

        assertThat(courier.await(Duration.ofMinutes(2))).isTrue();
        assertThat(received()).hasSize(8).endsWith("problem one", "problem two");
        assertThat(failures).hasSize(1);
    }

    @Test
    void aCourierThatIsCancelledLeavesItsNotificationToTheNext() throws IOException {
        announce("one");
        receiver.respond(FakeReceiver.SILENCE);
        Target target = target("webhook");
        Courier courier = Courier.start(() -> outbox().deliver(target, Samples.SENDER), Duration.ofHours(1), _ -> {});
        var _ = receiver.await(1);
        courier.finish();

        assertThat(courier.await(Duration.ZERO)).isFalse();
        assertThat(courier.await(Duration.ofMinutes(2))).isTrue();
        assertThat(deliver()).isEmpty();

        assertThat(received()).containsExactly("problem one", "problem one");
    }

    /** Announces and sends the same events as every other competitor. */
    static final class Competitor {

        private Competitor() {}

        public static void main(String... files) {
            var outbox = new Outbox(
                    Path.of(files[0]), "production", List.of("webhook"), Locale.ENGLISH, Clock.systemUTC(), problem -> {
                        throw problem;
                    });
            for (int i = 0; i < SHARED_EVENTS; i++) {
                outbox.announce(Topic.INCIDENT, "e" + i, "e" + i, Optional.empty());
                assertThat(outbox.deliver(target("webhook", Path.of(files[1])), Samples.SENDER))
                        .isEmpty();
            }
        }
    }
}
