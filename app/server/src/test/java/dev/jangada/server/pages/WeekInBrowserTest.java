package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.operations.schedule.PauseSchedule;
import dev.jangada.server.browser.Chromium;
import dev.jangada.server.browser.Tab;
import dev.jangada.server.data.ServedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A tagged backup, a deleted namespace and a paused schedule, in a real browser. */
@Tag("release")
@Tag("web-ui")
@Standalone
@Timeout(400)
class WeekInBrowserTest {

    private static final String SHOP = """
            ---
            {apiVersion: v1, kind: Secret,
             metadata: {name: sh.helm.release.v1.store.v4, labels: {owner: helm, name: store, version: "4", status: deployed}}}
            ---
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: uploads},
             spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None}}
            ---
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
             template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web, env: [{name: DB_HOST, value: db.shop}]}],
              volumes: [{name: data, persistentVolumeClaim: {claimName: uploads}}]}}}}
            """;

    private final List<String> links = new CopyOnWriteArrayList<>();

    @Test
    void aDeletedNamespaceLeadsToTheBackupThatHasIt(@TempDir Path folder) throws Exception {
        try (ControlPlane cluster = ControlPlane.start()) {
            SampleCluster sample = SampleCluster.of(folder, cluster.kubeconfig());
            Files.writeString(
                    folder.resolve("jangada.yaml"),
                    "drill: {every: 7d, local: true, etcdBinary: %s, apiServerBinary: %s}\n"
                            .formatted(Parts.path("etcd"), Parts.path("kube-apiserver")),
                    StandardOpenOption.APPEND);
            ServedCluster served = sample.changeable();
            cluster.kubectl("create", "namespace", "shop").orFail();
            cluster.kubectl("create", "-n", "shop", "configmap", "settings").orFail();
            cluster.kubectl(
                            "create",
                            "-n",
                            "shop",
                            "-f",
                            Files.writeString(folder.resolve("shop.yaml"), SHOP).toString())
                    .orFail();
            var _ = new PauseSchedule(served.cluster()).pause(Duration.ofHours(6));
            try (PageServer server = PageServer.start(0, served, (_, link) -> links.add(link));
                    Chromium browser = Chromium.start(folder.resolve("profile"))) {
                Tab tab = browser.open();
                tab.open(links.getLast());
                Looks.inBothLanguages(tab, server.address() + "/backups/create?", "create-with-tag");
                backUp(tab, server, "before-upgrade");
                copiesFromThePageOfTheNamespace(tab, server);
                cluster.kubectl("delete", "namespace", "shop").orFail();
                backUp(tab, server, "");
                cluster.kubectl("create", "namespace", "wiki").orFail();

                Looks.inBothLanguages(tab, server.address() + "/?", "overview-week");
                assertThat(tab.text()).contains("shop", "paused until");
                Looks.inBothLanguages(tab, server.address() + "/namespaces?", "namespaces");
                assertThat(tab.text()).containsPattern("shop\\s+deleted").containsPattern("wiki\\s+not backed up yet");
                Looks.inBothLanguages(tab, server.address() + "/backups?", "backups-pinned");
                assertThat(tab.text()).contains("before-upgrade", "pinned until");
                Looks.inBothLanguages(tab, server.address() + "/drills?", "drills-start");
                assertThat(tab.text()).contains("Start a drill");
                Looks.inBothLanguages(tab, server.address() + "/restore?", "restore-deleted");
                assertThat(tab.text()).contains("Namespace shop was deleted.", "before-upgrade", "Helm release");

                Looks.inBothLanguages(tab, server.address() + "/namespaces/shop?", "namespace-deleted");
                assertThat(tab.heading()).isEqualTo("Namespace shop was deleted");
                assertThat(tab.text()).containsPattern("uploads\\s+its data has no backup");
                tab.click("Dismiss the deletion");
                tab.await("was created");
                tab.open(server.address() + "/namespaces");
                tab.await("wiki");
                assertThat(tab.text()).doesNotContain("shop");
                assertThat(tab.complaints()).isEmpty();
            }
        }
    }

    private static void copiesFromThePageOfTheNamespace(Tab tab, PageServer server) throws IOException {
        tab.open(server.address() + "/namespaces");
        tab.await("shop");
        tab.click("shop");
        tab.await("Helm releases");
        Looks.inBothLanguages(tab, server.address() + "/namespaces/shop?", "namespace");
        assertThat(tab.heading()).as("its volume has no backup").contains("needs attention");
        assertThat(tab.text())
                .containsPattern("store\\s+revision 4, deployed\\s+objects backed up")
                .containsPattern("web Deployment\\s+objects backed up\\s+uploads\\s+no drill yet");
        tab.click("Plan a copy");
        tab.await("Target namespace");
        tab.loading(() -> tab.run("document.querySelector('[name=into]').form.submit()"));
        tab.await("service:shop=shop-copy");
        assertThat(tab.text()).contains("--stopped", "--volumes provision").doesNotContain("name Services");
    }

    private static void backUp(Tab tab, PageServer server, String tag) {
        tab.open(server.address() + "/backups/create?lang=en");
        tab.awaitFinished();
        tab.run("document.querySelector('[name=tag]').value = '" + tag + "'");
        tab.loading(() -> tab.run("document.querySelector('[name=tag]').form.submit()"));
        tab.await("was created");
    }
}
