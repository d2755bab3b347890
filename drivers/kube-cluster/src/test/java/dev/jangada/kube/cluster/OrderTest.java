package dev.jangada.kube.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.kube.cluster.FakeApiServer.Reply;
import dev.jangada.kube.cluster.FakeApiServer.Request;
import dev.jangada.kube.cluster.client.Environment;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ObjectSink;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Reading in order from servers that break pages off, or know neither pages nor order, as extension API servers may. */
@Tag("gate")
@Tag("objects")
@Timeout(60)
class OrderTest {

    private static final String STARS = "/apis/stars.example/v1/stars";

    private static final String GROUPS = """
            {"kind":"APIGroupDiscoveryList","items":[{"metadata":{"name":"stars.example"},"versions":[{"version":"v1","resources":[
            {"resource":"stars","responseKind":{"kind":"Star"},"scope":"Cluster","singularResource":"star",
             "verbs":["create","get","list"]}]}]}]}""";

    @TempDir
    Path folder;

    private static Reply stars(String metadata, String... names) {
        return Reply.of(
                200,
                Map.of("Content-Type", "application/json"),
                Arrays.stream(names)
                        .map("{\"metadata\":{\"name\":\"%s\"}}"::formatted)
                        .collect(Collectors.joining(",", "{\"metadata\":" + metadata + ",\"items\":[", "]}")));
    }

    private FakeApiServer server(Function<Request, Reply> lists) {
        return FakeApiServer.of(request -> switch (request.path()) {
            case "/apis" -> Optional.of(Reply.of(200, GROUPS));
            case STARS -> Optional.of(lists.apply(request));
            default -> Optional.empty();
        });
    }

    /** The names of at most so many objects after a name. */
    private List<String> read(FakeApiServer server, String kind, NamespacedName after, int most) {
        var names = new ArrayList<String>();
        try (LiveSource source =
                LiveCluster.open(server.access(folder), Environment.ofProcess(), KindReaderTest.SHORT)) {
            var _ = source.readInOrder(source.kinds().find(kind).getFirst(), Selection.ALL, after, new ObjectSink() {
                @Override
                public void accept(KubeObject object) {
                    names.add(object.name());
                }

                @Override
                public long remaining() {
                    return (long) most - names.size();
                }
            });
        }
        return names;
    }

    @Test
    void sortsAListWithoutPages() {
        try (FakeApiServer server = server(request -> stars("{}", "vega", "deneb", "sirius", "altair"))) {
            assertThat(read(server, "stars", NamespacedName.START, 100))
                    .containsExactly("altair", "deneb", "sirius", "vega");
            assertThat(read(server, "stars", new NamespacedName("", "altair"), 2))
                    .containsExactly("deneb", "sirius");
        }
    }

    @Test
    void readsFromTheBeginningWhereTheTokenIsRefused() {
        try (FakeApiServer server =
                server(request -> request.parameter("continue").isEmpty()
                        ? stars("{}", "altair", "deneb", "vega")
                        : Reply.of(400, FakeApiServer.status(400, "no such token", "")))) {
            assertThat(read(server, "stars", new NamespacedName("", "altair"), 100))
                    .containsExactly("deneb", "vega");
        }
    }

    @Test
    void saysThatPagesAreInNoOrder() {
        try (FakeApiServer server = server(request -> stars("{\"continue\":\"more\"}", "vega", "deneb"))) {
            assertThatThrownBy(() -> read(server, "stars", NamespacedName.START, 100))
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining("sorted by name");
        }
    }

    @Test
    void repeatsAndLosesNothingWhenAPageBreaksOff() {
        FakeLists lists = FakeLists.of(900, 7, 10);
        var broken = new ArrayList<Request>();
        try (FakeApiServer server = FakeApiServer.ofLists(request -> {
            Reply whole = lists.answer(request);
            if (broken.size() < 2) {
                broken.add(request);
                return whole.cutAfter(whole.body().length() / 2);
            }
            return whole;
        })) {
            assertThat(read(server, "cm", NamespacedName.START, 10_000)).isEqualTo(lists.names());
        }
    }

    @Test
    void doesNotMindABreakAfterTheLastObjectThatIsWanted() {
        FakeLists lists = FakeLists.of(3, 7, 10);
        try (FakeApiServer server = FakeApiServer.ofLists(request -> {
            Reply whole = lists.answer(request);
            return whole.cutAfter(whole.body().length() - 2);
        })) {
            assertThat(read(server, "cm", NamespacedName.START, 3)).isEqualTo(lists.names());
            assertThat(server.listRequests()).hasSize(1);
        }
    }

    @Test
    void asksForNoMoreThanIsWanted() {
        FakeLists lists = FakeLists.of(900, 7, 10);
        try (FakeApiServer server = FakeApiServer.ofLists(lists::answer)) {
            assertThat(read(server, "cm", NamespacedName.START, 3)).containsExactly("m-0000", "m-0001", "m-0002");
            assertThat(server.listRequests())
                    .singleElement()
                    .extracting(request -> request.parameter("limit"))
                    .isEqualTo("3");
            assertThat(read(server, "cm", NamespacedName.START, 0)).isEmpty();
            assertThat(server.listRequests()).hasSize(1);
        }
    }
}
