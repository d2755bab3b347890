package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.repository.Repository;
import dev.jangada.server.browser.Chromium;
import dev.jangada.server.browser.Tab;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The timeline of changes in a real browser, from the hint on the overview to the restored objects. */
@Tag("release")
@Tag("web-ui")
@Standalone
@Timeout(400)
class ChangesInBrowserTest {

    private final List<String> links = new CopyOnWriteArrayList<>();

    @Test
    void leadsFromAnIncidentToItsRestore(@TempDir Path folder) throws Exception {
        try (ControlPlane cluster = ControlPlane.start()) {
            SampleCluster sample = SampleCluster.of(folder, cluster.kubeconfig());
            CreatedBackup backup = sample.backUpWithEtcd(cluster);
            cluster.kubectl("create", "namespace", "shop").orFail();
            cluster.kubectl("create", "-n", "shop", "configmap", "settings", "--from-literal=currency=BRL")
                    .orFail();
            cluster.kubectl("create", "-n", "shop", "secret", "generic", "db", "--from-literal=password=caju")
                    .orFail();
            cluster.kubectl("delete", "namespace", "shop", "--wait=false").orFail();
            try (Repository repository = sample.repository()) {
                var changes = new SampleChanges(repository, folder.resolve("spool"));
                changes.earlierDays(backup.backup().time());
                changes.record(cluster, backup, "/registry/namespaces/shop");
            }
            try (PageServer server = PageServer.start(0, sample.changeable(), (_, link) -> links.add(link));
                    Chromium browser = Chromium.start(folder.resolve("profile"))) {
                Tab tab = browser.open();
                tab.open(links.getLast());
                tab.await("Namespace shop was deleted");
                Looks.inBothLanguages(tab, server.address() + "/?", "overview-incident");
                assertThat(tab.text()).containsOnlyOnce("Namespace shop").contains("What is protected");
                Looks.inBothLanguages(tab, server.address() + "/changes?", "changes");
                assertThat(tab.heading()).startsWith("2 mass deletions");
                assertThat(tab.text())
                        .contains("with 1 gap", "secrets (1)", "12 objects were deleted", "cannot be restored")
                        .containsPattern("jangada restore --from backup:@\\d+ -n shop");

                selectsMoments(tab, server);
                browsesAndCompares(tab, server);
                restores(tab, server);
                assertThat(cluster.api()
                                .get("/api/v1/namespaces/shop/configmaps/settings")
                                .at("/data/currency")
                                .asText())
                        .isEqualTo("BRL");
                open(tab, server.address() + "/");
                assertThat(tab.text()).doesNotContain("Namespace shop was deleted");
                assertThat(tab.complaints()).isEmpty();
            }
        }
    }

    @Test
    void theListOfNamespacesOffersTheMomentBeforeADeletion(@TempDir Path folder) throws Exception {
        try (ControlPlane cluster = ControlPlane.start()) {
            SampleCluster sample = SampleCluster.of(folder, cluster.kubeconfig());
            cluster.kubectl("create", "namespace", "shop").orFail();
            CreatedBackup backup = sample.backUpWithEtcd(cluster);
            cluster.kubectl("create", "-n", "shop", "deployment", "newer", "--image=web")
                    .orFail();
            cluster.kubectl("delete", "namespace", "shop").orFail();
            try (Repository repository = sample.repository()) {
                new SampleChanges(repository, folder.resolve("spool"))
                        .record(cluster, backup, "/registry/namespaces/shop");
            }
            try (PageServer server = PageServer.start(0, sample.served(), (_, link) -> links.add(link));
                    Chromium browser = Chromium.start(folder.resolve("profile"))) {
                Tab tab = browser.open();
                tab.open(links.getLast());
                tab.await("What is protected");
                open(tab, server.address() + "/namespaces/shop");
                assertThat(tab.text()).contains("newer Deployment").containsPattern("--from backup:\\w+@\\d+ -n shop");
                open(tab, server.address() + "/namespaces");
                tab.click("Restore it");
                tab.awaitFinished();
                assertThat(tab.run("document.querySelector('[name=from]:checked').value")
                                .asText())
                        .contains("@");
                String chosen = "document.querySelector('[name=from]:checked').value";
                String beforeDeletion = tab.run(chosen).asText();
                open(tab, server.address() + "/restore");
                assertThat(tab.run(chosen).asText()).isEqualTo(beforeDeletion);

                open(tab, server.address() + "/changes");
                assertThat(tab.run("document.querySelector('.recorded tbody tr td:last-child a').href")
                                .asText())
                        .as("just before the namespace was deleted")
                        .contains("at=" + beforeDeletion.substring(beforeDeletion.indexOf('@') + 1) + "&");
            }
        }
    }

    private static void selectsMoments(Tab tab, PageServer server) throws Exception {
        // With the keyboard: the day of the older incident, and from there the revision that began it.
        tab.run("document.querySelector('.days a:has(.mark.warn)').focus()");
        tab.loading(() -> tab.press("Enter"));
        tab.awaitFinished();
        assertThat(tab.run("document.querySelectorAll('.slot[aria-current] .mark.warn').length")
                        .asInt())
                .isEqualTo(3);
        String heading = tab.run("document.querySelector('#moment').innerText").asText();
        long lastGood = Long.parseLong(heading.substring(heading.lastIndexOf(' ') + 1));
        open(tab, server.address() + "/changes?at=" + (lastGood + 1));
        assertThat(tab.run("document.querySelector('.recorded tbody tr').innerText")
                        .asText())
                .contains("deleted", SampleCluster.MARKUP + "0");

        tab.loading(() -> tab.run("document.querySelector('.days a.hole').click()"));
        tab.awaitFinished();
        Looks.at(tab, "changes-gap", Looks.DESK, true);
        tab.run("document.querySelector('#at').value = '" + Instant.EPOCH + "'");
        tab.click("Select");
        tab.awaitFinished();
        assertThat(tab.text()).contains("was not recorded. Select a recorded one");
        open(tab, server.address() + "/changes?at=soon");
        assertThat(tab.text()).contains("\"soon\" is not a time");
    }

    private static void browsesAndCompares(Tab tab, PageServer server) {
        open(tab, server.address() + "/changes");
        tab.click("shop/settings");
        tab.awaitFinished();
        assertThat(tab.text()).contains("currency: BRL").containsPattern("Cluster, .*:\\d\\d:\\d\\d, revision");
        open(tab, server.address() + "/changes");
        tab.click("Browse objects");
        tab.awaitFinished();
        assertThat(tab.text()).contains("ConfigMap settings", "Secret db");
        open(tab, server.address() + "/changes");
        tab.click("Compare with now");
        tab.awaitFinished();
        assertThat(tab.text()).contains("ConfigMap shop/settings", "Secret shop/db");
    }

    private void restores(Tab tab, PageServer server) throws Exception {
        open(tab, server.address() + "/");
        tab.click("Plan a restore");
        tab.awaitFinished();
        Looks.at(tab, "restore-moment", Looks.PHONE, false);
        tab.loading(() -> tab.run("document.querySelector('main button.main').click()"));
        tab.awaitFinished();
        assertThat(tab.text()).contains("the recorded state of");
        String plan = tab.run("location.pathname").asText();
        try (var session = new BrowserSession(server.address())) {
            session.get(links.getLast());
            String key = BrowserSession.formKey(session.get(plan).body());
            assertThat(session.post(plan + "/confirm", "key=" + key).statusCode())
                    .isEqualTo(303);
            // Returns when the restore has ended.
            session.get(plan);
        }
    }

    private static void open(Tab tab, String address) {
        tab.open(address);
        tab.awaitFinished();
    }
}
