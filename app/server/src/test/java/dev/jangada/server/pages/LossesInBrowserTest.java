package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.format.Backup;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.repository.Repository;
import dev.jangada.server.browser.Chromium;
import dev.jangada.server.browser.Tab;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Changes and deletions between two backups, as each page shows them. */
@Tag("release")
@Tag("web-ui")
@Standalone
@Timeout(500)
class LossesInBrowserTest {

    private static final String OBJECTS = """
         {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
         ---
         {apiVersion: v1, kind: Namespace, metadata: {name: wiki}}
         ---
         {apiVersion: v1, kind: Namespace, metadata: {name: bulk}}
         ---
         {apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: wiki}, data: {color: red}}
         ---
         {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: uploads, namespace: shop},
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
         """;

    private final List<String> links = new CopyOnWriteArrayList<>();

    @Test
    void allPagesUseTheRecordedChangesAndNoneHidesALoss(@TempDir Path folder) throws Exception {
        try (ControlPlane cluster = ControlPlane.start()) {
            SampleCluster sample = SampleCluster.of(folder, cluster.kubeconfig());
            String bulk = IntStream.range(0, 15)
                    .mapToObj(i -> "{apiVersion: v1, kind: ConfigMap, metadata: {name: c" + i
                            + ", namespace: bulk, labels: {lost: soon}}}\n---\n")
                    .collect(Collectors.joining("", "---\n", ""));
            kubectl(
                    cluster,
                    "create -f " + Files.writeString(folder.resolve("objects.yaml"), "---\n" + OBJECTS + bulk));
            CreatedBackup first = sample.backUpWithEtcd(cluster);
            sample.verified(first.backup(), Evidence.Verdict.OK);
            for (String color : List.of("green", "blue", "black")) {
                kubectl(cluster, "patch cm settings -n wiki -p {\"data\":{\"color\":\"" + color + "\"}}");
            }
            kubectl(cluster, "create deployment newer -n wiki --image=web");
            kubectl(cluster, "create cm brief -n bulk");
            kubectl(cluster, "delete cm -n bulk -l lost=soon --wait=false");
            kubectl(cluster, "delete cm brief -n bulk");
            try (Repository repository = sample.repository()) {
                new SampleChanges(repository, folder.resolve("spool"))
                        .record(cluster, first, "/registry/configmaps/bulk/brief");
            }

            try (PageServer server = PageServer.start(0, sample.changeable(), (_, link) -> links.add(link));
                    var session = new BrowserSession(server.address());
                    Chromium browser = Chromium.start(folder.resolve("profile"))) {
                session.get(links.getLast());
                String key =
                        "key=" + BrowserSession.formKey(session.get("/backups").body());
                String recorded = "from=backup%3A" + first.backup().id().brief() + "%40";
                assertThat(session.get("/namespaces/wiki").body())
                        .contains("Namespace wiki is backed up", "newer")
                        .containsPattern(recorded + "\\d+&amp;namespace=wiki&amp;into=")
                        .doesNotContain("not backed up yet");
                assertThat(session.get("/namespaces/bulk").body()).contains("Namespace bulk needs attention");
                assertThat(session.get("/restore").body()).containsPattern("value=\"backup:\\w+@\\d+\" checked");

                String one = location(session.post(
                        "/restore",
                        key + "&ns.bulk=1&names=c1&from=" + first.backup().sourceName()));
                session.get(one);
                for (int click = 0; click < 2; click++) {
                    assertThat(location(session.post(one + "/confirm", key))).isEqualTo(one);
                }
                assertThat(session.get(one).body()).contains("Completed: 1 object");
                assertThat(session.get("/").body()).as("14 are still missing").contains("id=\"incident\"");
                assertThat(session.get("/restore").body())
                        .contains("<code>" + one.substring("/restore/".length()) + "</code>");

                kubectl(cluster, "delete pvc uploads -n shop");
                assertThat(session.get("/namespaces/shop?since=" + Instant.now())
                                .body())
                        .contains("Namespace shop needs attention", "persistentvolumeclaims (1)");
                CreatedBackup second = sample.backUpWithEtcd(cluster);
                sample.verified(second.backup(), Evidence.Verdict.OK);
                assertThat(session.get("/namespaces/shop?since=" + Instant.now())
                                .body())
                        .contains(
                                "Namespace shop needs attention",
                                "button main\" href=\"/restore?from=backup%3A"
                                        + first.backup().id().brief() + "&amp;");
                assertThat(session.get("/namespaces/wiki").body()).contains("Namespace wiki is backed up");

                Tab tab = browser.open();
                tab.open(links.getLast());
                tab.await("What is protected");
                Looks.inBothLanguages(tab, server.address() + "/namespaces/shop?", "namespace-with-loss");
                Looks.inBothLanguages(tab, server.address() + "/namespaces?", "namespaces-with-losses");
                showsEachChange(tab, server);
                followsTheChosenBackup(tab, server, first.backup());
                offersNoSecondStart(session, key, second.backup());
                assertThat(tab.complaints()).isEmpty();
            }
        }
    }

    private static void showsEachChange(Tab tab, PageServer server) throws IOException {
        String history = server.address() + "/history?kind=configmaps&";
        Looks.inBothLanguages(tab, history + "namespace=wiki&name=settings", "history-recorded");
        assertThat(tab.run("[...document.querySelectorAll('.changes > li')].map(change => change.innerText)")
                        .valueStream()
                        .map(JsonNode::asText))
                .satisfiesExactly(
                        change -> assertThat(change).containsPattern("blue.*black"),
                        change -> assertThat(change).containsPattern("green.*blue"),
                        change -> assertThat(change).containsPattern("red.*green"));
        String lastGood = tab.run("document.querySelector('[name=from]').value").asText();
        tab.open(server.address() + "/object?kind=configmaps&namespace=wiki&name=settings&from=" + lastGood);
        tab.await("color: blue");
        tab.open(history + "namespace=bulk&name=brief");
        tab.await("Restore this object");
    }

    private static void followsTheChosenBackup(Tab tab, PageServer server, Backup first) throws IOException {
        Looks.inBothLanguages(tab, server.address() + "/restore?", "restore-with-losses");
        assertThat(tab.text()).contains("No namespace differs", "Objects were deleted in namespace shop");
        tab.run("document.querySelector('[value=\"" + first.sourceName() + "\"]').click()");
        tab.await("Changes in the cluster since the backup");
        assertThat(tab.run("document.querySelector('.counts').innerText").asText())
                .containsPattern("bulk\\s+14");
    }

    private static void offersNoSecondStart(BrowserSession session, String key, Backup backup) throws Exception {
        String copy =
                location(session.post("/restore", key + "&ns.wiki=1&into=copy&stopped=1&from=" + backup.sourceName()));
        assertThat(apply(session, key, copy)).contains("Plan start");
        apply(session, key, location(session.post(copy + "/start", key)));
        assertThat(session.getUnfinished(copy).body()).contains("Plan undo").doesNotContain("Plan start");
    }

    /** Returns the report, which stays live because no Pod starts. */
    private static String apply(BrowserSession session, String key, String plan) throws Exception {
        session.get(plan);
        location(session.post(plan + "/confirm", key));
        String page;
        do {
            page = session.getUnfinished(plan).body();
        } while (page.contains("Restore in progress"));
        return page;
    }

    private static String location(HttpResponse<String> response) {
        return response.headers().firstValue("Location").orElseThrow(() -> new AssertionError(response.body()));
    }

    private static void kubectl(ControlPlane cluster, String line) {
        cluster.kubectl(line.split(" ", -1)).orFail();
    }
}
