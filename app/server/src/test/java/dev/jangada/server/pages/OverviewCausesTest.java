package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The overview shows the diagnosis of {@code status}. */
@Tag("gate")
@Tag("web-ui")
@Timeout(120)
class OverviewCausesTest {
    @Test
    void aCauseReplacesTheFindingThatSaysTheSame(@TempDir Path folder) throws Exception {
        SampleCluster sample = SampleCluster.lost(folder);
        Files.writeString(folder.resolve("jangada.yaml"), """
                cluster: {name: production}
                hosts: [{name: node1, address: 127.0.0.1, port: %d, roles: [control-plane]}]
                """.formatted(SampleCluster.closedPort()));
        var links = new CopyOnWriteArrayList<String>();
        try (PageServer server = PageServer.start(0, sample.changeable(), (_, link) -> links.add(link));
                var browser = new BrowserSession(server.address())) {
            browser.get(links.getLast());
            Wait.until(
                    Duration.ofMinutes(1),
                    () -> get(browser, "/metrics").contains("code=\"host-unreachable\"} 1")
                            && get(browser, "/").contains("What to do next"),
                    () -> new IllegalStateException("the status does not finish"));

            assertThat(browser.get("/").body())
                    .contains(
                            "<h3>node1 cannot be reached over SSH</h3>",
                            "jangada recover run --from backup:latest</code>")
                    .containsOnlyOnce("Cannot connect to host node1");
        }
    }

    private static String get(BrowserSession browser, String path) {
        try {
            return browser.get(path).body();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
