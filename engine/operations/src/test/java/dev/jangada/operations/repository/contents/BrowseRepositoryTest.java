package dev.jangada.operations.repository.contents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.operations.BackupRequests;
import dev.jangada.operations.repository.contents.VolumeInventory.State;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.lock.LockTiming;
import dev.jangada.repository.write.DirectoryWriter;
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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("objects")
class BrowseRepositoryTest {

    private static final String CLUSTER = "cais";
    private static final String TOOL = "jangada test";
    private static final Instant MONDAY = Instant.parse("2026-01-05T04:30:00Z");
    private static final Instant TUESDAY = MONDAY.plus(Duration.ofDays(1));
    private static final Remark WHY = new Remark("failed", "It failed.", "Falhou.");

    private Path directory;
    private Repository repository;

    @BeforeEach
    void createRepository(@TempDir Path temporary) {
        directory = temporary;
        RepositoryOptions options = RepositoryOptions.defaults()
                .withLocks(new LockTiming(Duration.ofMinutes(5), Duration.ofMinutes(30), Duration.ofMillis(1)));
        repository = Repository.init(new LocalBackend(directory.resolve("repository")), "senha".toCharArray(), options)
                .repository();
    }

    @AfterEach
    void closeRepository() {
        repository.close();
    }

    @Test
    void aVerifiedBackupWhoseVolumesFailedIsPartial() {
        Backup good = backUp(MONDAY);
        run(good, List.of("db"), List.of(), List.of());
        Backup failed = backUp(TUESDAY);
        run(failed, List.of(), List.of("db"), List.of());
        record(Evidence.Kind.VERIFY, good, Evidence.Verdict.OK);
        record(Evidence.Kind.VERIFY, failed, Evidence.Verdict.OK);

        assertThat(listing().inspect(good)).isEqualTo(new BackupCondition(BackupState.VERIFIED, List.of()));
        assertThat(listing().condition(failed))
                .isEqualTo(new BackupCondition(BackupState.PARTIAL, List.of(Flaw.VOLUMES_FAILED)));
    }

    @Test
    void aBackupWhoseVolumeDataIsDamagedOrGoneIsPartial() {
        Backup backup = backUp(MONDAY);
        run(backup, List.of("db"), List.of(), List.of());
        Repository volumes = repository.nested().orElseThrow();
        volumes.forget(volumes.snapshots().all((_, _) -> {}).keySet());

        assertThat(listing().inspect(backup).flaws()).containsExactly(Flaw.VOLUMES_MISSING);
        assertThat(states(MONDAY, "db")).containsExactly(Map.entry("db", State.LOST));

        record(Evidence.Kind.VOLUMES, backup, Evidence.Verdict.FAILED);
        assertThat(listing().condition(backup))
                .isEqualTo(new BackupCondition(BackupState.PARTIAL, List.of(Flaw.VOLUMES_DAMAGED)));
    }

    @Test
    void withoutTheRecordOfSnapshotsABackupWithoutAVolumeRunIsPartial() throws IOException {
        Backup backup = backUp(MONDAY);
        run(backup, List.of("db"), List.of(), List.of());
        Backup withoutRun = backUp(TUESDAY);
        assertThat(listing().inspect(withoutRun).flaws()).isEmpty();

        Files.move(directory.resolve("repository/record"), directory.resolve("lost"));

        assertThat(listing().inspect(backup).flaws()).isEmpty();
        assertThat(listing().inspect(withoutRun))
                .isEqualTo(new BackupCondition(BackupState.PARTIAL, List.of(Flaw.VOLUMES_UNKNOWN)));
    }

    @Test
    void everyPvcHasAStateAndTheWorstComeFirst() {
        run(backUp(MONDAY), List.of("db", "removed", "uploads"), List.of(), List.of("cache"));
        run(backUp(TUESDAY), List.of("uploads"), List.of("db"), List.of("cache"));

        assertThat(states(TUESDAY, "cache", "db", "new", "uploads"))
                .containsExactly(
                        Map.entry("db", State.FAILED),
                        Map.entry("new", State.NO_BACKUP),
                        Map.entry("cache", State.SKIPPED),
                        Map.entry("removed", State.DELETED),
                        Map.entry("uploads", State.BACKED_UP));
        assertThat(states(TUESDAY.plusSeconds(1), "uploads")).containsEntry("uploads", State.OLD);
    }

    @Test
    void aRunThatReachedNoVolumeFailsThemAll() {
        run(backUp(MONDAY), List.of("db"), List.of(), List.of("cache"));
        var _ = new VolumeStore(repository)
                .runs()
                .add(new VolumeRun(
                        Origin.of(backUp(TUESDAY), TOOL),
                        TUESDAY,
                        TUESDAY,
                        false,
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.of(WHY)));

        assertThat(states(MONDAY, "cache", "db"))
                .containsExactly(Map.entry("db", State.FAILED), Map.entry("cache", State.SKIPPED));
    }

    @Test
    void noPvcCountsAsDeletedWhileTheClusterIsDown() {
        run(backUp(MONDAY), List.of("db"), List.of(), List.of());

        VolumeInventory inventory = VolumeInventory.read(
                listing(),
                CLUSTER,
                () -> {
                    throw new Problem(ExitCode.FAILED, BrowseMessage.FLAW_GAPS);
                },
                (_, time) -> MONDAY.isAfter(time));

        assertThat(inventory.clusterUnknown()).isPresent();
        assertThat(inventory.volumes())
                .extracting(VolumeInventory.Volume::state)
                .containsExactly(State.BACKED_UP);
    }

    private BackupListing listing() {
        return new BackupListing(new Backups(repository), Optional.of(CLUSTER));
    }

    private Map<String, State> states(Instant oldest, String... claims) {
        var live = new FakeSource("live:cais");
        for (String name : claims) {
            live.add("""
        {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"%s","namespace":"shop"}}""".formatted(name));
        }
        var states = new LinkedHashMap<String, State>();
        VolumeInventory.read(listing(), CLUSTER, () -> live, (_, time) -> oldest.isAfter(time))
                .volumes()
                .forEach(volume -> states.put(volume.name().name(), volume.state()));
        return states;
    }

    private Backup backUp(Instant time) {
        var objects = new FakeSource("live:cais").add("""
        {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"settings","namespace":"shop"}}""");
        return new Backups(repository)
                .create(BackupRequests.withClock(
                        BackupRequests.of(
                                CLUSTER, Optional.empty(), Optional.of(objects), TOOL, directory.resolve("tmp")),
                        Clock.fixed(time, ZoneOffset.UTC)))
                .backup();
    }

    private void record(Evidence.Kind kind, Backup backup, Evidence.Verdict verdict) {
        var _ = new EvidenceStore(repository)
                .add(Evidence.of(kind, backup, backup.time(), Duration.ZERO, verdict, TOOL, Map.of(), List.of()));
    }

    private void run(Backup backup, List<String> stored, List<String> failed, List<String> skipped) {
        var _ = new VolumeStore(repository)
                .runs()
                .add(new VolumeRun(
                        Origin.of(backup, TOOL),
                        backup.time(),
                        backup.time(),
                        false,
                        stored.stream().map(name -> store(backup, name)).toList(),
                        missing(failed),
                        missing(skipped),
                        Optional.empty()));
    }

    private static List<VolumeRun.Missing> missing(List<String> names) {
        return names.stream()
                .map(name -> new VolumeRun.Missing(new VolumeName("shop", name), WHY))
                .toList();
    }

    private VolumeRun.Stored store(Backup backup, String name) {
        NodeAttributes attributes = NodeAttributes.of(0755, backup.time());
        try (VolumeWriter writer = new VolumeStore(repository).write(Origin.of(backup, TOOL), Optional.empty())) {
            try (DirectoryWriter data = writer.root().directory(VolumeContent.DATA, attributes)) {
                data.file("file", attributes, new byte[1]);
            }
            var summary = new VolumeSummary(
                    new VolumeName("shop", name),
                    VolumeMethod.FILES,
                    Consistency.LIVE,
                    false,
                    backup.time(),
                    backup.time(),
                    1,
                    1);
            return writer.finish(VolumeRecord.withoutClaim(summary, "node1", List.of(), List.of()));
        }
    }
}
