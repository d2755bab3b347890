package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.DrillRecord.Check;
import dev.jangada.backup.evidence.DrillRecord.State;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.lab.Lab;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.server.browser.Chromium;
import dev.jangada.server.browser.Tab;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A drill on the overview, and its report. */
@Tag("release")
@Tag("drills")
@Lab
@Timeout(300)
class DrillsInBrowserTest {

    private static final String MISSING =
            "The backup does not contain /etc/audit/" + SampleCluster.MARKUP + " from node1.";

    private final List<String> links = new CopyOnWriteArrayList<>();

    @Test
    void aFailedDrillLeadsFromTheOverviewToItsReport(@TempDir Path folder, @TempDir Path profile) throws Exception {
        SampleCluster sample = SampleCluster.lost(folder);
        String backup = sample.backUpOther("production");
        String report = storeDrill(sample);
        try (PageServer server = PageServer.start(0, sample.served(), (name, link) -> links.add(link));
                Chromium browser = Chromium.start(profile)) {
            Tab tab = browser.open();
            tab.open(links.getLast());
            tab.await("A backup failed its drill");
            Looks.inBothLanguages(tab, server.address() + "/?", "overview-with-failed-drill");
            tab.click("Drills");
            tab.await("Turn on drills");
            assertThat(tab.heading()).contains("failed the drill");
            assertThat(tab.text())
                    .as("a drill needs a host, or its two programs")
                    .contains("Data last started", "shop/db.statefulset", "1,250,300", "only started")
                    .doesNotContain("jangada backup drill");
            assertThat(tab.run("document.querySelector('thead').innerText").asText())
                    .containsIgnoringWhitespaces("Workload Drill Data last started Restore Rows");
            Looks.inBothLanguages(tab, server.address() + "/drills?", "drills");
            tab.click("Open the report");
            tab.await("Starting etcd");
            assertThat(tab.heading()).contains("failed the drill");
            assertThat(tab.text()).contains(MISSING, "node2", "backup evidence --drill " + report);
            Looks.inBothLanguages(tab, server.address() + "/backups/drills/" + report + "?", "drill");
            tab.open(server.address() + "/backups/drills/" + report + "?lang=pt-BR");
            tab.await("Falta um arquivo.");
            Looks.inBothLanguages(tab, server.address() + "/backups?", "backups-with-failed-drill");
            assertThat(tab.text()).contains("failed its drill");
            assertThat(tab.run("document.querySelector('.legend').innerText").asText())
                    .contains("failed its drill");
            Looks.inBothLanguages(tab, server.address() + "/backups/" + backup + "?", "backup-with-failed-drill");
            assertThat(tab.text()).contains("This backup failed its drill");
            tab.click("drill");
            tab.await("Starting etcd");
            assertThat(tab.complaints()).isEmpty();
        }
    }

    private static String storeDrill(SampleCluster sample) {
        try (Repository repository = sample.repository()) {
            Backup backup = new Backups(repository).list(Optional.empty()).getFirst();
            var drill = new DrillRecord(
                    backup.sourceName(),
                    backup.time(),
                    Duration.ofSeconds(48),
                    Optional.of(new DrillRecord.Servers("node2", "3.6.4", "1.34.3", "node1")),
                    Optional.empty(),
                    List.of(
                            new Check("files", State.FAILED, new Remark("file-missing", MISSING, "Falta um arquivo.")),
                            new Check(
                                    "objects",
                                    State.PASSED,
                                    new Remark(
                                            "objects-equal",
                                            "15,302 objects match the backup.",
                                            "15.302 objetos conferem com o backup.")),
                            new Check(
                                    "workloads",
                                    State.NOT_CHECKED,
                                    new Remark(
                                            "workloads", "Controllers and workloads.", "Controladores e workloads."))),
                    List.of(new DrillRecord.Step(
                            new Remark("start-etcd", "Starting etcd", "Iniciando o etcd"), Duration.ofMillis(1500))),
                    Map.of(),
                    List.of(
                            new DrilledWorkload(
                                    "shop/db.statefulset",
                                    DrilledWorkload.State.PASSED,
                                    Optional.of(Duration.ofSeconds(95)),
                                    OptionalLong.of(1_250_300)),
                            new DrilledWorkload(
                                    "shop/cache.deployment",
                                    DrilledWorkload.State.STARTED,
                                    Optional.of(Duration.ofSeconds(4)),
                                    OptionalLong.empty()),
                            new DrilledWorkload(
                                    "shop/web.deployment",
                                    DrilledWorkload.State.RESTORED,
                                    Optional.of(Duration.ofSeconds(8)),
                                    OptionalLong.empty()),
                            new DrilledWorkload(
                                    "wiki/wiki.deployment",
                                    DrilledWorkload.State.FAILED,
                                    Optional.empty(),
                                    OptionalLong.empty())));
            var evidence = Evidence.of(
                    Evidence.Kind.DRILL,
                    backup,
                    Instant.now(),
                    drill.took(),
                    drill.verdict().stored(),
                    "jangada test",
                    Map.of(),
                    List.of());
            return new EvidenceStore(repository)
                    .add(evidence, drill)
                    .entry()
                    .id()
                    .brief();
        }
    }
}
