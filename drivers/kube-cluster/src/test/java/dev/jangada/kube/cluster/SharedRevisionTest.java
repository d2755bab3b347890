package dev.jangada.kube.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.cluster.FakeApiServer.Reply;
import dev.jangada.kube.cluster.FakeApiServer.Request;
import dev.jangada.kube.cluster.client.Environment;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ReadResult;
import dev.jangada.kube.model.Selection;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reading at one revision from servers that cannot do it for every kind. The ConfigMaps are at revision 100. */
@Tag("gate")
@Tag("objects")
@Timeout(60)
class SharedRevisionTest {

    private static final String DISCOVERY = """
            {"resources":[
              {"name":"configmaps","kind":"ConfigMap","namespaced":true,"verbs":["create","get","list"]},
              {"name":"events","kind":"Event","namespaced":true,"verbs":["create","get","list"]}]}
            """;

    @TempDir
    Path folder;

    private final List<String> requested = new CopyOnWriteArrayList<>();

    /** Reads the Events, and returns their revisions. */
    private List<String> read(OptionalLong revision, Function<Request, Reply> events) {
        Function<Request, Optional<Reply>> answers = request -> switch (request.path()) {
            case "/api" -> Optional.of(Reply.of(200, "{\"kind\":\"APIVersions\",\"versions\":[\"v1\"]}"));
            case "/api/v1" -> Optional.of(Reply.of(200, DISCOVERY));
            case "/api/v1/configmaps" -> Optional.of(FakeLists.of(1, 100, 1).answer(request));
            case "/api/v1/events" -> {
                requested.add(request.parameter("resourceVersion"));
                yield Optional.of(events.apply(request));
            }
            default -> Optional.empty();
        };
        try (FakeApiServer server = FakeApiServer.of(answers);
                LiveSource source =
                        LiveCluster.open(server.access(folder), Environment.ofProcess(), KindReaderTest.SHORT)) {
            ObjectSource view = source.atOneRevision(revision, Selection.ALL, _ -> true);
            ReadResult result = view.read(view.kinds().find("events").getFirst(), Selection.ALL, _ -> {});
            assertThat(result.objects()).isEqualTo(3);
            return result.resourceVersions();
        }
    }

    @Test
    void aKindInTheSameStoreIsReadAtTheRevision() {
        assertThat(read(OptionalLong.of(90), FakeLists.of(3, 100, 1)::answer)).containsExactly("90");
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 5000})
    void aKindWithAnotherCounterIsNeverAskedForIt(int counter) {
        assertThat(read(OptionalLong.empty(), FakeLists.of(3, counter, 1)::answer))
                .containsExactly("" + counter);
        assertThat(requested).containsOnly("");
    }

    @Test
    void aRevisionInTheFutureIsNeverAskedFor() {
        assertThat(read(OptionalLong.of(101), FakeLists.of(3, 100, 1)::answer)).containsExactly("100");
        assertThat(requested).containsOnly("");
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 410, 422, 500, 504})
    void aRefusedRevisionGivesWayToTheNewest(int status) {
        assertThat(read(
                        OptionalLong.of(90),
                        request -> request.parameter("resourceVersion").isEmpty()
                                ? FakeLists.of(3, 100, 1).answer(request)
                                : Reply.of(status, FakeApiServer.status(status, "no", ""))))
                .containsExactly("100");
    }

    @Test
    void aServerThatWaitsForTheRevisionIsAskedForTheNewest() {
        var done = new CompletableFuture<Boolean>();
        try {
            assertThat(read(OptionalLong.of(90), request -> {
                        if (request.parameter("resourceVersion").isEmpty()) {
                            if (requested.contains("90")) {
                                done.complete(true);
                            }
                        } else {
                            done.join();
                        }
                        return FakeLists.of(3, 100, 1).answer(request);
                    }))
                    .containsExactly("100");
        } finally {
            done.complete(true);
        }
    }

    @Test
    void aBusyServerIsAskedForTheRevisionAgain() {
        assertThat(read(
                        OptionalLong.of(90),
                        request -> requested.size() == 2 || requested.size() == 3
                                ? Reply.of(503, FakeApiServer.status(503, "busy", ""))
                                : FakeLists.of(3, 100, 1).answer(request)))
                .containsExactly("90");
    }
}
