package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.Backups;
import dev.jangada.lab.Lab;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.write.DirectoryWriter;
import dev.jangada.server.browser.Chromium;
import dev.jangada.server.browser.Tab;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeContent;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRecord;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import dev.jangada.volumes.store.VolumeWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A volume that was backed up empty, as after its disk was not mounted. */
@Tag("release")
@Tag("web-ui")
@Lab
@Timeout(300)
class HoldsInBrowserTest {

    private static final VolumeName DATABASE = new VolumeName("shop", "db");
    private static final int FULL_BYTES = 20_000_000;

    private final List<String> links = new CopyOnWriteArrayList<>();

    @Test
    void thePagesLeadToTheLastGoodCopy(@TempDir Path folder, @TempDir Path profile) throws Exception {
        SampleCluster sample = SampleCluster.lost(folder);
        Files.writeString(folder.resolve("jangada.yaml"), "volumes: true\n", StandardOpenOption.APPEND);
        String good = backUp(sample, FULL_BYTES);
        String empty = backUp(sample, 0);

        try (PageServer server = PageServer.start(0, sample.served(), (name, link) -> links.add(link));
                Chromium browser = Chromium.start(profile)) {
            Tab tab = browser.open();
            tab.open(links.getLast());
            tab.await("1 hold keeps 20");
            Looks.inBothLanguages(tab, server.address() + "/backups?", "backups-with-hold");
            assertThat(tab.heading()).contains("partial");
            assertThat(tab.text())
                    .contains(
                            "less than a tenth",
                            "jangada backup create --accept shop/db",
                            "Why kept: last, within 48h; daily; weekly; ");

            Looks.inBothLanguages(tab, server.address() + "/backups/remove?", "remove-with-hold");
            assertThat(tab.text()).contains("shop/db, 2 backups", "held: less than a tenth");
            Looks.inBothLanguages(tab, server.address() + "/backups/" + empty + "?", "backup-with-reasons");
            assertThat(tab.text()).contains("Why it is kept", "newest with all objects");

            Looks.inBothLanguages(tab, server.address() + "/volumes?", "volumes-with-hold");
            assertThat(tab.heading()).startsWith("0 of 1 volume");
            tab.click("shop/db");
            tab.await("jangada volumes restore db -n shop --from backup:" + good);
            tab.run("{ const field = document.querySelector('#from'); field.value = 'backup:" + empty
                    + "'; field.dispatchEvent(new Event('change', {bubbles: true})); }");
            tab.await("jangada volumes restore db -n shop --from backup:" + empty);
            assertThat(tab.run("document.querySelector('#ways a.button').href").asText())
                    .contains("/backups/" + empty + "/files");
            assertThat(tab.complaints()).isEmpty();
        }
    }

    /** Stores a backup with the volume, and returns its ID. */
    private static String backUp(SampleCluster sample, int bytes) {
        String id = sample.backUpOther("production");
        try (Repository repository = sample.repository()) {
            Origin origin = Origin.of(new Backups(repository).find(id, Optional.empty()), "jangada test");
            var store = new VolumeStore(repository);
            Instant now = Instant.now();
            NodeAttributes attributes = NodeAttributes.of(0644, now);
            VolumeRun.Stored stored;
            try (VolumeWriter writer =
                    store.write(origin, store.catalog(Optional.empty()).previous(DATABASE))) {
                try (DirectoryWriter data = writer.root().directory(VolumeContent.DATA, attributes)) {
                    data.file("base", attributes, new byte[bytes]);
                }
                var summary =
                        new VolumeSummary(DATABASE, VolumeMethod.FILES, Consistency.LIVE, false, now, now, 1, bytes);
                stored = writer.finish(VolumeRecord.withoutClaim(summary, "node1", List.of(), List.of()));
            }
            store.runs()
                    .add(new VolumeRun(
                            origin, now, now, false, List.of(stored), List.of(), List.of(), Optional.empty()));
        }
        return id;
    }
}
