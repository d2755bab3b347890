package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.server.browser.Chromium;
import dev.jangada.server.browser.Tab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A user signs in, finds a cluster in the overview, enters it and returns. */
@Tag("release")
@Tag("web-ui")
@Tag("lab")
@Timeout(300)
class FleetInBrowserTest {

    @Test
    void fromTheOverviewIntoAClusterAndBack(@TempDir Path home) throws Exception {
        var fleet = new SampleFleet(home);
        fleet.withBackups("recife");
        fleet.reporting(Duration.ofHours(5), false, List.of("natal", "olinda-production-eu-central-1-payments"));
        fleet.reporting(Duration.ofHours(7), true, List.of("salvador"));
        fleet.reporting(Duration.ofDays(4), false, List.of("fortaleza"));
        fleet.withoutStatus("maceio");
        Files.writeString(fleet.directory("aracaju").resolve("jangada.yaml"), "repositry: {}");
        try (PageServer server = fleet.serve("eva:HASH:monitor\n", Optional.empty());
                Chromium browser = Chromium.start(home.resolve("profile"))) {
            Tab tab = browser.open();
            tab.open(server.address() + "/");
            tab.run("document.querySelector('#user').value = 'eva'");
            tab.run("document.querySelector('#password').value = '" + SampleFleet.PASSWORD + "'");
            tab.click("Sign in");
            tab.await("4 of 7 clusters");
            tab.awaitFinished();
            tab.run("document.querySelector('details').open = true");
            assertThat(tab.text())
                    .contains("2 of 3 PVCs", "Second copy", "jangada hosts list")
                    .containsPattern("offsite[\\s\\S]*backups \\d+ \\w+, volumes \\d+ \\w+, changes");
            Looks.at(tab, "fleet-protection", Looks.PHONE, true);
            Looks.inBothLanguages(tab, server.address() + "/?", "fleet");
            tab.open(server.address() + "/?lang=pt-BR");
            Looks.at(tab, "fleet-pt-BR", Looks.DESK, false);
            tab.click("English");

            tab.run("document.querySelector('#name').value = 'REC'");
            tab.click("Filter");
            assertThat(tab.text()).doesNotContain("natal");
            tab.click("recife");
            int before = tab.requests().size();
            // The script updates the page until the checks have finished.
            tab.awaitFinished();
            Looks.at(tab, "fleet-cluster", Looks.DESK, false);
            assertThat(tab.run("document.querySelector('nav').innerText").asText())
                    .contains("Backups")
                    .doesNotContain("Restore");
            tab.click("Backups");
            tab.awaitFinished();
            tab.open(server.address() + "/clusters/recife/compare");
            assertThat(tab.heading()).isEqualTo("Permission required");
            Looks.at(tab, "fleet-denied", Looks.PHONE, true);
            assertThat(tab.requests().stream().skip(before))
                    .isNotEmpty()
                    .allMatch(address -> address.startsWith(server.address() + "/clusters/recife/"));

            tab.click("All clusters");
            tab.await("4 of 7 clusters");
            assertThat(tab.complaints()).allMatch(complaint -> complaint.matches(".*status of 40[13].*"));
        }
    }
}
