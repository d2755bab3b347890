package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.Backups;
import dev.jangada.lab.Lab;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.server.browser.Chromium;
import dev.jangada.server.browser.Tab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A backup whose snapshot file was deleted from the storage. */
@Tag("release")
@Tag("web-ui")
@Lab
@Timeout(300)
class VanishedInBrowserTest {

    private final List<String> links = new CopyOnWriteArrayList<>();

    @Test
    void thePagesNameTheLossAndItsRepair(@TempDir Path folder, @TempDir Path profile) throws Exception {
        SampleCluster sample = SampleCluster.lost(
                Files.createDirectory(folder.resolve("a_path_that_is_too_wide_for_the_screen_of_a_phone")));
        String brief = sample.backUpOther("production");
        try (Repository repository = sample.repository()) {
            Id id = new Backups(repository).find(brief, Optional.empty()).id();
            Files.delete(Path.of(repository.location(), "snapshots", id.toString()));
        }

        try (PageServer server = PageServer.start(0, sample.served(), (_, link) -> links.add(link));
                Chromium browser = Chromium.start(profile)) {
            Tab tab = browser.open();
            tab.open(links.getLast());
            tab.await("jangada repository repair --accept-losses");
            Looks.inBothLanguages(tab, server.address() + "/?", "overview-with-loss");

            Looks.inBothLanguages(tab, server.address() + "/backups?", "backups-with-loss");
            assertThat(tab.heading()).isEqualTo("No backups are left");
            assertThat(tab.text()).contains("Data has vanished", "backup " + brief, "jangada repository repair");
            assertThat(tab.complaints()).isEmpty();
        }
    }
}
