package dev.jangada.kube.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.cluster.FakeApiServer.Reply;
import dev.jangada.kube.cluster.FakeApiServer.Request;
import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ClientSettings;
import dev.jangada.kube.cluster.client.Environment;
import dev.jangada.kube.cluster.client.Kubeconfig;
import dev.jangada.kube.cluster.client.RoundTripTime;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Lists are compressed where bytes are dear, and nowhere else. */
@Tag("gate")
@Tag("objects")
@Timeout(60)
class RoundTripTimeTest {

    private static final FakeLists LISTS = FakeLists.of(900, 7, 100);
    private static final ResourceKind MAPS = new ResourceKind(
            "", "v1", "ConfigMap", "configmaps", "configmap", List.of(), List.of(), true, List.of("list"));

    @TempDir
    Path folder;

    /** Answers compressed if asked to. */
    private static Reply answer(Request request) {
        Reply plain = LISTS.answer(request);
        return "gzip".equals(request.headers().getFirst("Accept-Encoding"))
                ? Reply.of(200, Map.of("Content-Encoding", "gzip"), plain.body())
                : plain;
    }

    private List<String> read(FakeApiServer server, RoundTripTime roundTrip) {
        Environment environment = Environment.ofProcess();
        Kubeconfig kubeconfig = Kubeconfig.load(server.access(folder).kubeconfig(), Optional.empty(), environment);
        ClientSettings settings = ClientSettings.of(kubeconfig, environment);
        var names = new ArrayList<String>();
        try (ApiClient api = ApiClient.of(kubeconfig, settings, KindReaderTest.SHORT, roundTrip, waiting -> {})) {
            new KindReader(
                            api,
                            PageSize.of(Optional.empty(), MAPS),
                            MAPS,
                            List.of("v1"),
                            Selection.ALL,
                            null,
                            object -> names.add(object.name()))
                    .read();
        }
        return names;
    }

    @Test
    void asksAFarServerToCompress() {
        var count = new AtomicInteger();
        try (FakeApiServer server = FakeApiServer.ofLists(
                request -> count.getAndIncrement() == 1 ? answer(request).cutAfter(2_000) : answer(request))) {
            assertThat(read(server, RoundTripTime.of(Duration.ofMillis(50)))).isEqualTo(LISTS.names());
            assertThat(server.requests())
                    .hasSize(3)
                    .allSatisfy(request -> assertThat(request.headers().getFirst("Accept-Encoding"))
                            .isEqualTo("gzip"));
        }
    }

    @Test
    void spendsNoTimeOnItWhereTheServerIsNear() {
        try (FakeApiServer server = FakeApiServer.ofLists(RoundTripTimeTest::answer)) {
            assertThat(read(server, RoundTripTime.of(Duration.ofMillis(1)))).isEqualTo(LISTS.names());
            assertThat(server.requests())
                    .allSatisfy(request -> assertThat(request.headers()).doesNotContainKey("Accept-encoding"));
        }
    }

    @Test
    void goesByTheQuickestRequestAndByTheAddress() {
        RoundTripTime roundTrip = RoundTripTime.to("https://10.1.2.3:6443");
        assertThat(roundTrip.isFar()).isTrue();
        roundTrip.record(Duration.ofMillis(5));
        roundTrip.record(Duration.ofMillis(80));
        assertThat(roundTrip.isFar()).isFalse();
        assertThat(RoundTripTime.to("https://127.0.0.1:6443").isFar()).isFalse();
    }
}
