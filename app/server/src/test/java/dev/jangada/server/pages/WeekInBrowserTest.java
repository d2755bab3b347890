package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.operations.schedule.PauseSchedule;
import dev.jangada.server.browser.Chromium;
import dev.jangada.server.browser.Tab;
import dev.jangada.server.data.ServedCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A tagged backup, a deleted namespace and a paused schedule, in a real browser. */
@Standalone
@Timeout(400)
class WeekInBrowserTest {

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
            var _ = new PauseSchedule(served.cluster()).pause(Duration.ofHours(6));
            try (PageServer server = PageServer.start(0, served, (_, link) -> links.add(link));
                    Chromium browser = Chromium.start(folder.resolve("profile"))) {
                Tab tab = browser.open();
                tab.open(links.getLast());
                Looks.inBothLanguages(tab, server.address() + "/backups/create?", "create-with-tag");
                backUp(tab, server, "before-upgrade");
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
                assertThat(tab.complaints()).isEmpty();
            }
        }
    }

    private static void backUp(Tab tab, PageServer server, String tag) {
        tab.open(server.address() + "/backups/create?lang=en");
        tab.awaitFinished();
        tab.run("document.querySelector('[name=tag]').value = '" + tag + "'");
        tab.loading(() -> tab.run("document.querySelector('[name=tag]').form.submit()"));
        tab.await("was created");
    }
}
