package dev.jangada.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectSink;
import dev.jangada.kube.model.ReadResult;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.operations.source.CommandHints;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.server.http.Request;
import dev.jangada.server.http.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A watch that is held for an hour costs what its beginning costs: the source is read once, and the rest is one wait. What cannot be read is never
 * taken for "there are none".
 */
@Tag("gate")
@Tag("serve")
class LongWatchTest {

    private static final CommandHints NO_HINTS = new CommandHints() {
        @Override
        public String command(String... words) {
            return "";
        }

        @Override
        public String options(Selection selection) {
            return "";
        }
    };

    private final AtomicInteger reads = new AtomicInteger();
    private final FakeSource source = new FakeSource("dump:test") {
        @Override
        public ReadResult read(ResourceKind kind, Selection selection, ObjectSink sink) {
            reads.incrementAndGet();
            return super.read(kind, selection, sink);
        }
    };

    /** A client whose clock runs at once to the end of every wait. */
    private static final class FakeClient implements Response {

        private boolean hasSome;
        private int status = 200;
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private final List<Duration> waits = new ArrayList<>();
        private final List<Integer> receivedBefore = new ArrayList<>();

        @Override
        public Response status(int code) {
            status = code;
            return this;
        }

        @Override
        public Response header(String name, String value) {
            return this;
        }

        @Override
        public OutputStream body() {
            return received;
        }

        @Override
        public boolean isSent() {
            return hasSome;
        }

        @Override
        public void reset() {
            received.reset();
        }

        @Override
        public void awaitLeaving(Duration longest) {
            waits.add(longest);
            receivedBefore.add(received.size());
        }
    }

    private FakeClient watch(Map<String, String> query) throws IOException {
        return watch("configmaps", query, new FakeClient());
    }

    private FakeClient watch(String kind, Map<String, String> query, FakeClient client) throws IOException {
        var api = new SourceApi(source, NO_HINTS, Locale.ENGLISH);
        // The first request reads the kinds.
        api.handle(new Request("GET", "", List.of("api"), Map.of(), Map.of(), new byte[0], ""), new FakeClient());
        reads.set(0);
        api.handle(new Request("GET", "", List.of("api", "v1", kind), query, Map.of(), new byte[0], ""), client);
        return client;
    }

    private static Problem damaged() {
        return new Problem(
                ExitCode.CORRUPT, FileFailure.reason(new IOException("damaged")).message(), "damaged");
    }

    /** As informers of client-go 1.35 begin. */
    private static final Map<String, String> INFORMER = Map.of(
            "watch", "true",
            "sendInitialEvents", "true",
            "resourceVersionMatch", "NotOlderThan",
            "allowWatchBookmarks", "true");

    /** Without this, k9s would show a running cluster as it was when k9s was started. */
    @Test
    void aRunningClusterIsListedAgainSoon() throws IOException {
        var api = new SourceApi(new FakeSource("live:test"), NO_HINTS, Locale.ENGLISH);
        var informer = new FakeClient();
        api.handle(
                new Request("GET", "", List.of("api", "v1", "configmaps"), INFORMER, Map.of(), new byte[0], ""),
                informer);
        assertThat(informer.waits).containsExactly(Duration.ofSeconds(30));
        assertThat(informer.received
                        .toString(StandardCharsets.UTF_8)
                        .lines()
                        .toList()
                        .getLast())
                .startsWith("{\"type\":\"ERROR\"")
                .contains("\"reason\":\"Expired\"", "\"code\":410");
    }

    @Test
    void aKindThatIsMissingInABackupIsAnError() throws IOException {
        source.gap(new Gap("secrets", damaged()));
        FakeClient informer = watch("secrets", INFORMER, new FakeClient());
        assertThat(informer.status).isEqualTo(500);
        assertThat(informer.received.toString(StandardCharsets.UTF_8))
                .contains("\"kind\":\"Status\"", "damaged")
                .doesNotContain("BOOKMARK");
        assertThat(informer.waits).isEmpty();
    }

    /** An API server does the same when a part of the answer is on its way. */
    @Test
    void whatBreaksInTheMiddleIsTheLastEvent() throws IOException {
        for (String name : List.of("a", "b")) {
            source.add("""
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s","namespace":"shop"}}\
                """.formatted(name));
        }
        source.fail(new GroupKind("", "ConfigMap"), damaged());
        var informer = new FakeClient();
        informer.hasSome = true;
        List<String> events = watch("configmaps", INFORMER, informer)
                .received
                .toString(StandardCharsets.UTF_8)
                .lines()
                .toList();
        assertThat(events).hasSize(2);
        assertThat(events.getFirst()).startsWith("{\"type\":\"ADDED\"").endsWith("}");
        assertThat(events.getLast())
                .startsWith("{\"type\":\"ERROR\",\"object\":{\"kind\":\"Status\"")
                .contains("damaged", "\"code\":500");
    }

    @Test
    void anHourIsOneWait() throws IOException {
        source.add("""
            {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a","namespace":"shop"}}\
            """);
        FakeClient all = watch(Map.of("watch", "true", "timeoutSeconds", "3600"));
        assertThat(all.status).isEqualTo(200);
        assertThat(all.waits).containsExactly(Duration.ofHours(1));
        assertThat(all.receivedBefore).containsExactly(all.received.size()).doesNotContain(0);
        assertThat(reads).hasValue(1);
        String listVersion =
                Long.toString(Math.max(1, source.provenance().asOf().getEpochSecond()));
        // As Python writes it.
        FakeClient onlyNews = watch(Map.of("watch", "True", "timeoutSeconds", "3600", "resourceVersion", listVersion));
        assertThat(onlyNews.waits).containsExactly(Duration.ofHours(1));
        assertThat(onlyNews.received.size()).isZero();
        assertThat(reads).hasValue(0);
    }
}
