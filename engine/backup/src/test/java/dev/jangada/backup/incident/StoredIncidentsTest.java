package dev.jangada.backup.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.changes.ChangeGap;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.RepositoryOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stored log has the incidents of the live stream, also across restarts, gaps and damage. */
@Tag("gate")
@Tag("continuous-backup")
class StoredIncidentsTest {

    private final Path folder;
    private final Repository repository;
    private final ChangeWriter writer;
    private final String timeline;
    private final List<Incident> alarms = new ArrayList<>();
    private final LogScanner scanner = new LogScanner(Exclusions.NONE);
    private final Script etcd = new Script(this::record);
    private IncidentAlarm alarm;

    StoredIncidentsTest(@TempDir Path folder) {
        this.folder = folder;
        repository = Repository.init(
                        new RepositoryLocation.Directory(folder.resolve("repository")).connect(),
                        "caju".toCharArray(),
                        RepositoryOptions.defaults())
                .repository();
        writer = ChangeWriter.open(repository, "lab", folder.resolve("spool"), ChangeWriter.DEFAULT_SPOOL_BYTES);
        timeline = writer.begin("1", Script.FIRST_REVISION, Script.START);
        alarm = new IncidentAlarm(timeline, Exclusions.NONE, alarms::add);
    }

    @AfterEach
    void close() {
        repository.close();
    }

    private void record(Change change) {
        writer.append(List.of(change));
        alarm.accept(change);
    }

    private ChangeLog log() {
        writer.flush();
        return ChangeLog.open(repository, "lab");
    }

    private void restart() {
        alarm = new IncidentAlarm(timeline, Exclusions.NONE, alarms::add);
        alarm.resume(log());
    }

    private void accident(String namespace) {
        etcd.delete("secrets/" + namespace + "/s", 10);
        etcd.pass(600);
    }

    @Test
    void aRestartNeitherLosesNorSplitsAnIncident() {
        accident("earlier");
        long good = etcd.revision;
        etcd.mark("namespaces/shop");
        etcd.pass(2);
        restart();
        etcd.pass(8);
        assertThat(alarms).hasSize(2);
        assertThat(scanner.scan(log(), Instant.EPOCH).incidents().getFirst().isOngoing())
                .isTrue();

        etcd.pass(120);
        restart();
        etcd.delete("secrets/shop/s", 60);
        etcd.delete("namespaces/shop");
        etcd.pass(60);

        assertThat(alarms)
                .hasSize(2)
                .last()
                .extracting(Incident::lastGoodRevision)
                .isEqualTo(good);
        LogSummary continued = scanner.scan(log(), Instant.EPOCH);
        assertThat(continued.incidents().reversed())
                .extracting(Incident::id)
                .isEqualTo(alarms.stream().map(Incident::id).toList());
        assertThat(continued.incidents().getFirst().objects()).isEqualTo(60);
        assertThat(continued.changesBetween(Script.START, etcd.now)).isEqualTo(72);
        assertThat(continued.isRestorable(alarms.getLast())).isFalse();
        assertThat(new LogScanner(Exclusions.NONE).scan(log(), Instant.EPOCH).incidents())
                .isEqualTo(continued.incidents());
    }

    @Test
    void aScanContinuesAfterGapsAndDamage() throws IOException {
        accident("a");
        writer.flush();
        List<Path> intact = recentFiles();
        accident("damaged");
        writer.flush();
        Path damaged = recentFiles().stream()
                .filter(file -> !intact.contains(file))
                .findFirst()
                .orElseThrow();
        etcd.pass(600);
        etcd.pass(600);
        accident("b");
        Instant lost = etcd.now;
        etcd.revision += 100;
        etcd.now = lost.plusSeconds(3600);
        writer.skipTo(etcd.revision, etcd.now, ChangeGap.COMPACTED);
        accident("c");
        Files.delete(damaged);
        Files.write(damaged, new byte[100]);

        LogSummary all = scanner.scan(log(), Instant.EPOCH);
        assertThat(all.incidents()).flatExtracting(Incident::namespaces).containsExactly("c", "b", "a");
        assertThat(all.damage()).hasSize(1);
        assertThat(all.gaps()).containsExactly(new LogSummary.Period(lost, lost.plusSeconds(3600)));
        LogSummary late = new LogScanner(Exclusions.NONE).scan(log(), lost.plusSeconds(3000));
        assertThat(late.incidents()).flatExtracting(Incident::namespaces).containsExactly("c");
        assertThat(late.damage()).isEmpty();
    }

    private List<Path> recentFiles() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("repository").resolve("recent"))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    @Test
    void aRevisionOfTwoTimelinesIsNamedByItsTime() {
        etcd.pass(1);
        accident("a");
        Incident incident = alarms.getFirst();
        assertThat(incident.source(log().timelines())).isEqualTo("backup:@1001");

        var _ = writer.begin("1", Script.FIRST_REVISION, etcd.now);
        etcd.revision = Script.FIRST_REVISION;
        etcd.pass(1);
        assertThat(incident.source(log().timelines())).isEqualTo("backup:@2026-12-24T14:00:00.999Z");
    }

    @Test
    void anIncidentThatWasReadLateSaysSo() {
        accident("live");
        // The mark is older than the time of its change, which is when the recorder was started again.
        etcd.delay = Duration.ofMillis(239_500);
        long good = etcd.revision;
        etcd.put("namespaces/shop", "{\"metadata\":{\"deletionTimestamp\":\"" + etcd.now.minusSeconds(200) + "\"}}");
        etcd.delay = Duration.ZERO;
        etcd.pass(10);

        List<Incident> stored = scanner.scan(log(), Instant.EPOCH).incidents();

        assertThat(stored.getFirst().lastGoodRevision()).isEqualTo(good);
        assertThat(stored.getFirst().remarks())
                .isEqualTo(alarms.getLast().remarks())
                .containsExactly(LocalizedMessage.of(IncidentMessage.APPROXIMATE_START, 240L));
        assertThat(stored.getLast().remarks()).isEmpty();
    }
}
