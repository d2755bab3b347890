package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.Standalone;
import dev.jangada.server.browser.Chromium;
import dev.jangada.server.browser.Tab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The causes of an outage and an unfinished repair, in a real browser. */
@Tag("release")
@Tag("web-ui")
@Standalone
@Timeout(300)
class RepairInBrowserTest {

    @Test
    void showsTheCausesAndThenTheStepsOfAnInterruptedRepair(@TempDir Path folder) throws Exception {
        SampleCluster sample = SampleCluster.lost(folder);
        Files.writeString(folder.resolve("jangada.yaml"), """
            cluster: {name: production}
            hosts: [{name: node1, address: 127.0.0.1, port: %d, roles: [control-plane]}]
            """.formatted(SampleCluster.closedPort()));
        var links = new CopyOnWriteArrayList<String>();
        try (Chromium browser = Chromium.start(folder.resolve("profile"))) {
            Tab tab = browser.open();
            try (PageServer server = PageServer.start(0, sample.served(), (_, link) -> links.add(link))) {
                tab.open(links.getLast());
                tab.await("cannot be reached over SSH");
                Looks.inBothLanguages(tab, server.address() + "/?", "causes");
                // Markers outside of their list would stand under the symbol of the cause.
                assertThat(tab.run("parseFloat(getComputedStyle(document.querySelector('.todo ul')).paddingLeft)")
                                .asDouble())
                        .isPositive();
            }

            SampleWork.repair(folder.resolve(Path.of(".local", "state", "jangada")), "127.0.0.1");
            try (PageServer server = PageServer.start(0, sample.served(), (_, link) -> links.add(link))) {
                tab.open(links.getLast());
                tab.await("View steps");
                Looks.inBothLanguages(tab, server.address() + "/hosts?", "repair-note");
                assertThat(tab.run("document.querySelector('#recovery-note').innerText")
                                .asText())
                        .isEqualTo("The repair was interrupted");
                assertThat(tab.text()).contains("Resume or abort it");
                Looks.inBothLanguages(tab, server.address() + "/hosts/recovery?", "repair");
                assertThat(tab.heading()).isEqualTo("The repair was interrupted");
                assertThat(tab.run("document.querySelector('tr.now').innerText").asText())
                        .contains("restart etcd", "done", "failed", "interrupted");
                assertThat(tab.text()).contains("Step 3 of 6", "node1, node2: restart kube-apiserver");
            }
        }
    }
}
