package dev.jangada.server.pages;

import static dev.jangada.server.pages.Looks.DESK;
import static dev.jangada.server.pages.Looks.PHONE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Lab;
import dev.jangada.lab.LabException;
import dev.jangada.lab.SourceCluster;
import dev.jangada.lab.Wait;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import dev.jangada.server.browser.Chromium;
import dev.jangada.server.browser.Tab;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The pages in a real browser. With {@code -Djangada.pictures}, their pictures are in {@code target/pages}. */
@Tag("release")
@Tag("web-ui")
@Lab
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PagesInBrowserTest {

    /** Of the Deployment and the Secret in the backups, only the Secret is left; a ConfigMap has changed. */
    private static final String OBJECTS = """
        apiVersion: v1
        kind: Namespace
        metadata: {name: shop}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: features, namespace: shop}
        data: {checkout: "off", motd: "first line\\nkey: not one"}
        ---
        apiVersion: v1
        kind: Secret
        metadata: {name: db, namespace: shop}
        data: {password: Y2FqdQ==}
        """;

    private final List<String> links = new CopyOnWriteArrayList<>();
    private final ControlPlane cluster;
    private FaultProxy proxy;
    private SampleCluster sample;
    private String run;
    private Path log;
    private PageServer server;
    private Chromium browser;

    PagesInBrowserTest(@SourceCluster ControlPlane cluster) {
        this.cluster = cluster;
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        Path objects = Files.writeString(folder.resolve("objects.yaml"), OBJECTS);
        cluster.kubectl("apply", "-f", objects.toString()).orFail();
        proxy = FaultProxy.before(cluster);
        sample = SampleCluster.of(folder, proxy.kubeconfig()).withBackups();
        Path state = folder.resolve(Path.of(".local", "state", "jangada"));
        log = state.resolve("audit.log");
        run = SampleWork.install(state);
        SampleWork.recover(state);
        server = PageServer.start(0, sample.changeable(), (name, link) -> links.add(link));
        browser = Chromium.start(folder.resolve("profile"));
    }

    @AfterEach
    void closeWindows() {
        browser.closeWindows();
    }

    @AfterAll
    void stop() {
        browser.close();
        server.close();
        proxy.close();
        cluster.kubectl("delete", "ns", "shop").orFail();
    }

    private Tab signedIn() {
        Tab tab = browser.open();
        // The page of the link leads on by itself.
        tab.open(links.getLast());
        tab.await("Overview");
        return tab;
    }

    /** Every page in English and light on a desk, and in Portuguese, whose words are longer, and dark on a phone. */
    @Test
    void everyPageCanBeReadByEveryone() throws Exception {
        lookAtEveryPage(false);
    }

    @Test
    @Tag("nightly")
    void everyPageCanBeReadInBothLanguagesAtBothWidths() throws Exception {
        lookAtEveryPage(true);
    }

    private void lookAtEveryPage(boolean atBothWidths) throws Exception {
        Tab tab = signedIn();
        tab.await("Check again");
        String backup = tab.run("document.querySelector('a.night').getAttribute('href')")
                .asText();
        String source = backup.replace("/backups/", "backup:");
        String secret = "kind=secrets&namespace=shop&name=db";
        var pages = new LinkedHashMap<String, String>();
        pages.put("overview", "/?");
        pages.put("backups", "/backups?");
        pages.put("backup", backup + "?");
        pages.put("no-changes", "/changes?");
        pages.put("objects", "/objects?namespace=shop&from=" + source);
        pages.put("secret", "/object?" + secret + "&from=" + source);
        pages.put("history", "/history?" + secret);
        pages.put("compare", "/compare?left=" + source + "&right=live");
        pages.put("restore", "/restore?");
        pages.put("create", "/backups/create?");
        pages.put("remove", "/backups/remove?");
        pages.put("hosts", "/hosts?");
        pages.put("run", "/hosts/runs/" + run + "?");
        pages.put("nothing", "/nothing?");
        for (String language : List.of("en", "pt-BR")) {
            for (Map.Entry<String, String> page : pages.entrySet()) {
                tab.open(server.address() + page.getValue() + "&lang=" + language);
                tab.awaitFinished();
                String name = page.getKey() + "-" + language;
                boolean isEnglish = language.equals("en");
                if (atBothWidths) {
                    look(tab, name, isEnglish);
                } else {
                    Looks.at(tab, name, isEnglish ? DESK : PHONE, !isEnglish);
                }
            }
        }
        assertThat(tab.complaints()).allMatch(complaint -> complaint.contains("404"));
        assertThat(tab.requests()).allMatch(address -> address.startsWith(server.address() + "/"));
    }

    /** On a desk and on a phone, one of them light and the other dark; in the second language the other way round. */
    private static void look(Tab tab, String name, boolean isFirstLanguage) throws IOException {
        for (int width : List.of(DESK, PHONE)) {
            Looks.at(tab, name, width, (width == PHONE) == isFirstLanguage);
        }
        tab.look(DESK, false);
    }

    /** Holds the request for the Deployment, which comes after the ConfigMap, until the restore was stopped; the server never gets it. */
    private void holdDeployments(CountDownLatch isStopped) {
        proxy.inject(request -> {
            if (!request.method().equals("POST") || !request.path().endsWith("/deployments")) {
                return Fault.NONE;
            }
            try {
                var _ = isStopped.await(2, TimeUnit.MINUTES);
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
            }
            return Fault.breakBefore();
        });
    }

    /** Does what a kubelet would do for the Pods in the namespace. */
    private void reportPodsReady(int count) {
        String pods = "/api/v1/namespaces/shop/pods";
        Wait.until(
                Duration.ofMinutes(1),
                () -> cluster.api().get(pods).path("items").size() == count,
                () -> new LabException("no Pods in shop"));
        ObjectNode ready = Json.object();
        ready.putObject("status")
                .put("phase", "Running")
                .putArray("conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", "True");
        cluster.api()
                .get(pods)
                .path("items")
                .forEach(pod -> cluster.api()
                        .patch(pods + "/" + pod.at("/metadata/name").asText() + "/status", ready));
    }

    /** A changed object is reverted from the plan that only found it different, and a namespace can be copied. */
    @Test
    void aPlanLeadsToRevertingAndToAnotherNamespace() throws Exception {
        Tab tab = signedIn();
        tab.open(server.address() + "/restore?namespace=shop&kinds=configmaps&names=features&lang=en");
        tab.awaitFinished();
        tab.click("Create plan");
        tab.awaitFinished();
        assertThat(tab.heading()).isEqualTo("Nothing is missing, but 1 object differs");
        tab.click("Plan to revert the object");
        tab.awaitFinished();
        assertThat(tab.heading()).isEqualTo("Plan: change 1");

        tab.click("Change selection");
        tab.awaitFinished();
        assertThat(tab.run("document.querySelector('[name=extent]:checked').value")
                        .asText())
                .isEqualTo("revert");
        tab.run("document.querySelector('[name=into]').value = 'shop-copy'");
        tab.click("Create plan");
        tab.awaitFinished();
        assertThat(tab.text()).contains("Namespace shop \u2192 shop-copy", "ConfigMap shop-copy/features");
    }

    /** The rows of the table of steps. */
    private static List<String> steps(Tab tab) {
        return tab.run("[...document.querySelectorAll('main tbody tr')].map(row => row.innerText.replace(/\\s+/g, '"
                        + " '))")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    /**
     * A restore goes on without its page, is seen by others, stopped halfway, continued, and undone in both parts, so that the cluster is as
     * before.
     */
    @Test
    void aNamespaceIsRestoredAndUndoneByClicksAlone() throws Exception {
        Tab tab = signedIn();
        tab.click("Restore");
        tab.awaitFinished();
        tab.run("document.getElementById('ns.shop').click()");
        tab.click("Create plan");
        tab.awaitFinished();
        assertThat(tab.heading()).isEqualTo("Plan: create 2");
        assertThat(tab.text()).contains("Deployment shop/web", "ConfigMap shop/settings");
        look(tab, "plan-en", true);
        tab.click("Continue to confirm");
        assertThat(tab.text()).contains("Source: the backup of", "What starts", "Deployment shop/web (0 \u2192 3)");
        look(tab, "confirm-en", true);
        var isStopped = new CountDownLatch(1);
        holdDeployments(isStopped);
        tab.click("In production: create 2");
        assertThat(tab.heading()).isEqualTo("Restore in progress");
        tab.await("1 of 2 objects");
        assertThat(steps(tab))
                .containsExactly("Service accounts, RBAC, Secrets, ConfigMaps done 1", "Workloads running 0 / 1");
        look(tab, "progress-en", true);
        Tab other = signedIn();
        other.open(tab.run("location.href").asText() + "?lang=pt-BR");
        assertThat(other.heading()).isEqualTo("Restauração em andamento");
        look(other, "progress-pt-BR", false);
        other.run("document.querySelector('nav a[href=\"/backups\"]').focus()");

        tab.click("Stop and keep changes");
        tab.awaitFinished();
        proxy.heal();
        isStopped.countDown();
        assertThat(tab.heading()).isEqualTo("Stopped after 1 of 2 objects");
        assertThat(tab.text()).contains("either fully restored or not changed");
        assertThat(Files.readString(log))
                .contains("\"action\":\"restore-confirmed\"", "\"action\":\"restore-stopped\"");
        assertThat(steps(tab))
                .containsExactly("Service accounts, RBAC, Secrets, ConfigMaps done 1", "Workloads waiting 0 / 1");
        look(tab, "stopped-en", true);
        assertThat(cluster.kubectl("get", "-n", "shop", "deploy,cm", "-o", "name")
                        .orFail())
                .contains("settings")
                .doesNotContain("web");
        other.awaitFinished();
        assertThat(other.heading()).isEqualTo("Parou depois de 1 de 2 objetos");
        assertThat(other.run("document.activeElement.innerText").asText())
                .as("the keyboard stays where it was when the page is replaced")
                .isEqualTo("Backups");
        assertThat(other.run("new Promise(done => setTimeout(() =>"
                                + " done(document.querySelector('p[role=status]').textContent), 200))")
                        .asText())
                .as("what a screen reader says")
                .isEqualTo("Parou depois de 1 de 2 objetos");
        tab.click("Resume");
        tab.await("Ready Pods: 0 of 3.");
        look(tab, "starting-en", true);
        reportPodsReady(3);
        tab.awaitFinished();
        assertThat(tab.text()).contains("Ready Pods: 3 of 3.");
        assertThat(tab.heading()).isEqualTo("Completed: 2 objects");
        look(tab, "report-en", true);
        assertThat(cluster.kubectl("get", "-n", "shop", "deploy/web", "cm/settings", "-o", "name")
                        .orFail())
                .contains("web", "settings");
        String report = tab.run("location.href").asText();
        tab.click("Plan undo");
        tab.awaitFinished();
        assertThat(tab.heading()).isEqualTo("Plan: delete 2");
        tab.click("Continue to confirm");
        tab.run("document.querySelector('#confirm').value = '2'");
        tab.click("In production: delete 2");
        tab.awaitFinished();
        assertThat(tab.heading()).isEqualTo("Completed: 2 objects");
        assertThat(cluster.kubectl("get", "-n", "shop", "deploy,cm", "-o", "name")
                        .orFail())
                .doesNotContain("web", "settings");

        tab.open(report);
        assertThat(tab.heading()).isEqualTo("This restore was undone");
        assertThat(tab.text()).doesNotContain("Plan undo", "Ready Pods");
        look(tab, "undone-en", true);
        tab.click("View the undo report");
        assertThat(tab.text()).contains("Undo of restore", "Plan undo");
        tab.click("Restore");
        tab.awaitFinished();
        assertThat(tab.text().lines()).containsOnlyOnce("undone");
    }

    /** Whatever is wrong with a form, the cluster and the backups stay as they are, and the page says why. */
    @Test
    void whatIsRefusedChangesNothing() throws Exception {
        var otherLinks = new CopyOnWriteArrayList<String>();
        try (PageServer reader = PageServer.start(0, sample.served(), (name, link) -> otherLinks.add(link));
                var browser = new BrowserSession(server.address());
                var onlooker = new BrowserSession(reader.address())) {
            browser.get(links.getLast());
            onlooker.get(otherLinks.getLast());
            String page = browser.get("/restore").body();
            String key = "key=" + BrowserSession.formKey(page);
            String from = page.replaceFirst("(?s).*?value=\"(backup:[0-9a-f]+)\".*", "$1");
            assertThat(browser.post("/restore", key + "&from=" + from).body())
                    .contains("choose at least one namespace");
            assertThat(browser.post("/restore", key + "&ns.shop=1&into=shop&from=" + from)
                            .body())
                    .contains("the target namespace is the original");
            assertThat(browser.post("/restore", key + "&namespace=sho*&into=copy&from=" + from)
                            .body())
                    .contains("select exactly one namespace");
            String plan = browser.post("/restore", key + "&ns.shop=1&from=" + from)
                    .headers()
                    .firstValue("Location")
                    .orElseThrow();
            String shown = browser.get(plan).body();
            assertThat(shown).contains("Plan: create 2");
            assertThat(browser.post(plan + "/confirm", "key=guess").statusCode())
                    .isEqualTo(403);
            // A server that only shows can plan, and says how to go on.
            String otherKey = "key=" + BrowserSession.formKey(onlooker.get(plan).body());
            assertThat(onlooker.get(plan + "/confirm").body())
                    .contains("jangada serve --allow-changes", "jangada restore resume")
                    .doesNotContain("In production: create 2");
            assertThat(onlooker.post(plan + "/confirm", otherKey).statusCode()).isEqualTo(403);
            // Whoever takes something out gets another plan, and the old one is not applied by a page that still shows
            // it.
            String entries = shown.replaceFirst("(?s).*name=\"shown\" value=\"([0-9 ]+)\".*", "$1");
            String selection = "&shown=" + entries.replace(" ", "+") + "&entry." + entries.split(" ")[0] + "=1";
            assertThat(onlooker.post(plan + "/select", otherKey + selection).statusCode())
                    .isEqualTo(303);
            assertThat(browser.get(plan).body())
                    .as("what a reader selects is a plan of its own")
                    .contains("Plan: create 2");
            String smaller = browser.post(plan + "/select", key + selection)
                    .headers()
                    .firstValue("Location")
                    .orElseThrow();
            assertThat(browser.get(smaller).body()).contains("Plan: create 1");
            HttpResponse<String> outdated = browser.post(plan + "/confirm", key);
            assertThat(outdated.statusCode()).isEqualTo(409);
            assertThat(outdated.body()).contains("this plan was replaced or removed");

            String removal = browser.get("/backups/remove").body();
            assertThat(onlooker.post("/backups/remove", otherKey).statusCode()).isEqualTo(403);
            assertThat(onlooker.post(from.replace("backup:", "/backups/") + "/verify", otherKey)
                            .statusCode())
                    .isEqualTo(403);
            HttpResponse<String> changed = browser.post("/backups/remove", key + "&plan=of-yesterday");
            assertThat(changed.statusCode()).isEqualTo(409);
            assertThat(changed.body()).contains("the backups have changed");
            assertThat(browser.get("/backups/remove").body()).isEqualTo(removal);
        }
        assertThat(cluster.kubectl("get", "-n", "shop", "deploy,cm", "-o", "name")
                        .orFail())
                .doesNotContain("web", "settings");
    }

    @Test
    void withoutARecorderTheChangesSayHowToStartIt() throws Exception {
        Tab tab = signedIn();
        tab.click("Changes");
        tab.awaitFinished();
        assertThat(tab.text()).contains("No changes are recorded yet", "jangada schedule install --continuous");
        Looks.at(tab, "no-changes-en", DESK, false);
    }

    @Test
    void aRecoveryIsFollowedStepByStep() throws Exception {
        Tab tab = signedIn();
        for (String language : List.of("en", "pt-BR")) {
            tab.open(server.address() + "/hosts/recovery?lang=" + language);
            look(tab, "recovery-" + language, language.equals("en"));
        }
        tab.open(server.address() + "/hosts/recovery?lang=en");
        assertThat(tab.text())
                .contains("recovery was interrupted", "Step 5 of 6: Upload the new data", "No old data is deleted");
        assertThat(tab.run("document.querySelector('tr.now').innerText").asText())
                .contains("5 Upload the new data", "done", "interrupted");
    }

    @Test
    void aPageSaysThatItsServerIsGone() throws Exception {
        var otherLinks = new CopyOnWriteArrayList<String>();
        Tab tab = browser.open();
        try (PageServer other = PageServer.start(0, sample.served(), (_, link) -> otherLinks.add(link))) {
            tab.open(otherLinks.getLast());
            tab.await("Overview");
            tab.open(other.address() + "/hosts/recovery");
            assertThat(tab.text()).doesNotContain("No response");
        }

        tab.await("No response from the Jangada server since");
        assertThat(tab.text()).contains("recovery was interrupted");
        look(tab, "offline-en", true);
    }

    /** A number that was typed wrongly deletes nothing. */
    @Test
    void deletionsNeedTheirNumber() throws Exception {
        cluster.kubectl("create", "-n", "shop", "configmap", "new").orFail();
        try (var browser = new BrowserSession(server.address())) {
            browser.get(links.getLast());
            String page = browser.get("/restore").body();
            String key = "key=" + BrowserSession.formKey(page);
            String from = page.replaceFirst("(?s).*?value=\"(backup:[0-9a-f]+)\".*", "$1");
            String plan = browser.post(
                            "/restore", key + "&ns.shop=1&kinds=configmaps&names=new&extent=prune&from=" + from)
                    .headers()
                    .firstValue("Location")
                    .orElseThrow();
            assertThat(browser.get(plan).body()).contains("Plan: delete 1");
            for (String typed : List.of("", "&confirm=", "&confirm=2", "&confirm=yes")) {
                HttpResponse<String> answer = browser.post(plan + "/confirm", key + typed);
                assertThat(answer.statusCode()).as(typed).isEqualTo(409);
                assertThat(answer.body()).contains("Nothing was changed: you typed");
            }
            cluster.kubectl("get", "-n", "shop", "configmap", "new").orFail();
        } finally {
            cluster.kubectl("delete", "-n", "shop", "configmap", "new").orFail();
        }
    }

    /** As a person does who misses something: found in the backup, and shown to be gone. */
    @Test
    void whatIsGoneFromTheClusterIsFoundInItsBackup() {
        Tab tab = signedIn();
        tab.click("Objects");
        tab.run("document.querySelector('#name').value = 'web'");
        tab.click("Search");
        tab.awaitFinished();
        assertThat(tab.text()).contains("1 object, 1 missing from the cluster");
        tab.click("Deployment web");
        tab.awaitFinished();
        assertThat(tab.text()).contains("registry.example.com/shop/web:4.81", "missing");
        tab.click("History");
        tab.awaitFinished();
        assertThat(tab.heading()).isEqualTo("History of Deployment web");
        tab.click("Compare");
        tab.click("Compare");
        tab.awaitFinished();
        assertThat(tab.text()).contains("ConfigMap shop/features", "data.checkout", "Deployment shop/web");
    }

    @Test
    void twoBrowsersLookAtTheSameTimeAndOneSignsOut() {
        Tab one = signedIn();
        Tab other = signedIn();
        one.click("Backups");
        other.click("Backups");
        one.click("Sign out");
        assertThat(one.text()).contains("Use the sign-in link").doesNotContain("production");
        other.click("Overview");
        assertThat(other.text()).contains("production");
    }

    @Test
    void theKeyboardIsEnough() {
        Tab tab = signedIn();
        tab.await("Check again");
        tab.press("Tab");
        assertThat(tab.run("document.activeElement.innerText").asText()).isEqualTo("Skip to content");
        tab.press("Enter", "Tab");
        assertThat(tab.run("document.querySelector('main').contains(document.activeElement)")
                        .asBoolean())
                .isTrue();
        tab.loading(() -> tab.press("Enter"));
        assertThat(tab.heading()).isEqualTo("A recovery or repair was interrupted");
    }
}
