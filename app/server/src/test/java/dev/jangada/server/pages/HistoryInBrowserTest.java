package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Lab;
import dev.jangada.lab.SourceCluster;
import dev.jangada.server.browser.Chromium;
import dev.jangada.server.browser.Tab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** "What changed, and who changed it?", from the search to the reverted object. */
@Tag("release")
@Tag("web-ui")
@Lab
@Timeout(300)
class HistoryInBrowserTest {

    private static final Path PICTURES = Path.of("target", "pages");
    private static final String NAMESPACE = "drift";
    private static final String SETTINGS = "/api/v1/namespaces/drift/configmaps/settings";
    private static final String SECRET = "/api/v1/namespaces/drift/secrets/db";
    private static final String WEB = "/apis/apps/v1/namespaces/drift/deployments/web";
    private static final String FILE = IntStream.rangeClosed(1, 300)
            .mapToObj(line -> "listen " + (8000 + line) + ";\n")
            .collect(Collectors.joining());

    private static final String OBJECTS = """
        apiVersion: v1
        kind: List
        items:
        - {apiVersion: v1, kind: Namespace, metadata: {name: drift}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: drift}, data: {currency: BRL, old: x}}
        - {apiVersion: v1, kind: Secret, metadata: {name: db, namespace: drift}, stringData: {password: caju}}
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: web, namespace: drift}
          spec:
            replicas: 0
            selector: {matchLabels: {app: web}}
            template:
              metadata: {labels: {app: web}}
              spec: {containers: [{name: web, image: "web:1", args: [--v=1], ports: [{containerPort: 80}]}]}
        """;

    private final ControlPlane cluster;
    private final List<String> links = new CopyOnWriteArrayList<>();

    HistoryInBrowserTest(@SourceCluster ControlPlane cluster) {
        this.cluster = cluster;
    }

    @Test
    void showsEachChangeWithItsManagerAndRevertsIt(@TempDir Path folder) throws Exception {
        cluster.apply(KubeYaml.read(OBJECTS));
        try {
            SampleCluster sample = SampleCluster.of(folder, cluster.kubeconfig());
            patch(SETTINGS, "helm", file(FILE));
            sample.backUpWithEtcd(cluster);
            patch(SETTINGS, "argocd-controller", KubeYaml.read("data: {currency: USD}"));
            patch(SETTINGS, "kubectl-edit", KubeYaml.read("data: {motd: hello, old: null}"));
            sample.backUpWithEtcd(cluster);
            patch(SETTINGS, "ansible", file(FILE.replace("listen 8201;", "listen 443 ssl;")));
            patch(SECRET, "vault", KubeYaml.read("stringData: {password: mare}"));
            patchContainer("flux", "image: 'web:2'");
            patchContainer("debugger", "args: [--v=9]");
            patchContainer("mesh", "ports: [{containerPort: 80, name: http}]");
            cluster.kubectl("create", "configmap", "recent", "--from-literal=a=b", "-n", NAMESPACE)
                    .orFail();
            try (PageServer server = PageServer.start(0, sample.changeable(), (name, link) -> links.add(link));
                    Chromium browser = Chromium.start(folder.resolve("profile"))) {
                Tab tab = browser.open();
                tab.open(links.getLast());
                tab.await("Overview");
                String history = server.address() + "/history?namespace=drift&kind=";
                open(tab, history + "deployments.apps&name=web");
                assertThat(changes(tab))
                        .satisfiesExactly(
                                change -> assertThat(change).contains("--v=9", "set by debugger"),
                                change -> assertThat(change).contains("web:2", "set by flux"),
                                change -> assertThat(change).contains("http", "set by mesh"));
                open(tab, history + "secrets&name=db");
                assertThat(tab.text())
                        .contains("(4 bytes)", "differs", "set by vault")
                        .doesNotContain("mare", "bWFyZQ", "Y2FqdQ");
                open(tab, history + "configmaps&name=recent");
                assertThat(tab.text()).contains("not in the backup", "kubectl-create");
                open(tab, server.address() + "/objects?name=ConfigMap/Settings&namespace=drift");
                tab.click("differs");
                tab.awaitFinished();
                assertThat(changes(tab))
                        .satisfiesExactly(
                                change -> assertThat(change).contains("-listen 8201;", "+listen 443 ssl;", "ansible"),
                                change -> assertThat(change).contains("USD", "set by argocd-controller"),
                                change -> assertThat(change).contains("hello", "set by kubectl-edit"),
                                change ->
                                        assertThat(change).contains("data.old").doesNotContain("set by"));
                look(tab, "history-changes");
                String older = tab.run("[...document.querySelectorAll('[name=from]')].at(-1).value")
                        .asText();
                open(tab, server.address() + "/compare?namespace=drift&right=live&left=" + older);
                assertThat(tab.text()).contains("+listen 443 ssl;", "differs").doesNotContain("listen 8001;");
                look(tab, "compare-changes");
                tab.click("ConfigMap drift/settings");
                tab.awaitFinished();
                tab.click("Revert to this version");
                tab.awaitFinished();
                confirm(server, tab.run("location.pathname").asText());
                assertThat(cluster.api().get(SETTINGS).at("/data/nginx.conf").asText())
                        .isEqualTo(FILE);
                assertThat(cluster.api().get(SETTINGS).at("/data/currency").asText())
                        .isEqualTo("USD");
                assertThat(cluster.api().get(WEB).toString()).contains("web:2");
            }
        } finally {
            cluster.kubectl("delete", "namespace", NAMESPACE, "--wait=false").orFail();
        }
    }

    private void confirm(PageServer server, String plan) throws Exception {
        try (var session = new BrowserSession(server.address())) {
            session.get(links.getLast());
            String key = BrowserSession.formKey(session.get(plan).body());
            assertThat(session.post(plan + "/confirm", "key=" + key).statusCode())
                    .isEqualTo(303);
            // Returns when the restore has ended.
            session.get(plan);
        }
    }

    private static JsonNode file(String text) {
        return Json.object().set("data", Json.object().put("nginx.conf", text));
    }

    private void patchContainer(String manager, String fields) {
        patch(WEB, manager, KubeYaml.read("spec: {template: {spec: {containers: [{name: web, " + fields + "}]}}}"));
    }

    private void patch(String path, String manager, JsonNode patch) {
        String type = "application/strategic-merge-patch+json";
        assertThat(cluster.api()
                        .send("PATCH", path + "?fieldManager=" + manager, Json.bytes(patch), type)
                        .status())
                .isEqualTo(200);
    }

    private static void open(Tab tab, String address) {
        tab.open(address);
        tab.awaitFinished();
    }

    private static List<String> changes(Tab tab) {
        return tab.run("[...document.querySelectorAll('.changes > li')].map(change => change.innerText)")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    private static void look(Tab tab, String name) throws IOException {
        for (int width : new int[] {390, 1280}) {
            tab.look(width, width == 390);
            tab.picture(PICTURES.resolve(name + "-" + width + ".png"));
            assertThat(tab.barriers()).as(name + " at " + width).isEmpty();
            assertThat(tab.isTooWide()).as(name + " at " + width).isFalse();
        }
    }
}
