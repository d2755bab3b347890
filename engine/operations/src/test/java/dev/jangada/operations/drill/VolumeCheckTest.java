package dev.jangada.operations.drill;

import static dev.jangada.operations.drill.StoredBackups.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.format.Backup;
import dev.jangada.drill.report.Check;
import dev.jangada.drill.report.CheckResult;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.write.DirectoryWriter;
import dev.jangada.volumes.database.DatabaseMessage;
import dev.jangada.volumes.plan.PlanMessage;
import dev.jangada.volumes.store.AsOf;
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
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("drills")
class VolumeCheckTest {

    private static final Instant TIME = Instant.parse("2026-01-05T04:30:00Z");
    private static final int FILES = 500;
    private static final int FILE_BYTES = 4000;

    private final Random random = new Random(Long.getLong("jangada.seed", 1));

    private static List<String> results(StoredBackups stored, Backup backup) {
        return results(stored.repository(), new AsOf.OfBackup(backup));
    }

    private static List<String> results(Repository repository, AsOf asOf) {
        return VolumeCheck.run(repository, CLUSTER, asOf, _ -> "check", () -> {}).stream()
                .map((CheckResult result) ->
                        result.state().code() + " " + result.message().code())
                .toList();
    }

    @Test
    void aBoundedSampleIsReadAndDamageIsAFinding(@TempDir Path directory) throws IOException {
        try (StoredBackups stored = StoredBackups.in(directory)) {
            Backup backup = stored.backUp(TIME);
            assertThat(results(stored, backup)).containsExactly("not-checked no-volume-data");

            writeVolume(stored, backup);
            assertThat(results(stored, backup)).containsExactly("passed volumes-sampled");
            assertThat(VolumeSample.read(stored.repository(), CLUSTER, new AsOf.OfBackup(backup), random)
                            .bytes())
                    .isBetween(10L * FILE_BYTES, (long) FILES * FILE_BYTES / 4);

            Path pack;
            try (Stream<Path> files = Files.walk(directory.resolve("repository/volumes/data"))) {
                pack = files.filter(Files::isRegularFile)
                        .max(Comparator.comparingLong(file -> file.toFile().length()))
                        .orElseThrow();
            }
            var zeros = new byte[(int) Files.size(pack)];
            Files.delete(pack);
            Files.write(pack, zeros);
            assertThat(results(stored, backup)).containsExactly("failed volumes-damaged");

            Repository volumes = stored.repository().nested().orElseThrow();
            volumes.forget(volumes.snapshots().all((_, _) -> {}).keySet());
            assertThat(results(stored, backup)).containsExactly("failed volumes-missing");
            assertThat(results(stored.repository(), new AsOf.Time(TIME.plusSeconds(60))))
                    .containsExactly("failed volumes-missing");
        }
    }

    @Test
    void withoutTheRecordOfSnapshotsOlderDataDoesNotPass(@TempDir Path directory) throws IOException {
        try (StoredBackups stored = StoredBackups.in(directory)) {
            Backup first = stored.backUp(TIME);
            writeVolume(stored, first);
            Backup withoutRun = stored.backUp(TIME.plusSeconds(86_400));
            Files.move(directory.resolve("repository/record"), directory.resolve("lost"));

            assertThat(results(stored, first)).containsExactly("passed volumes-sampled");
            assertThat(results(stored, withoutRun)).containsExactly("failed volumes-unknown");
            assertThat(results(stored.repository(), new AsOf.Time(withoutRun.time())))
                    .containsExactly("failed volumes-unknown");
        }
    }

    @Test
    void dataWithAKeyOfItsOwnIsReadToo(@TempDir Path directory) {
        try (StoredBackups stored = StoredBackups.in(directory)) {
            var _ = stored.repository().nestedRepository().access();
            Backup backup = stored.backUp(TIME);
            writeVolume(stored, backup);

            assertThat(results(stored, backup)).containsExactly("passed volumes-sampled");
        }
    }

    @Test
    void failedVolumesAndOlderDataAreNamed(@TempDir Path directory) {
        try (StoredBackups stored = StoredBackups.in(directory)) {
            writeVolume(stored, stored.backUp(TIME));
            Instant later = TIME.plusSeconds(86_400);
            Backup backup = stored.backUp(later);
            assertThat(results(stored, backup)).containsExactly("passed volumes-sampled", "not-checked volumes-older");

            var why = new Remark("failed", "It failed.", "Falhou.");
            var gap = new VolumeRun.Missing(new VolumeName("shop", "db"), why);
            var _ = new VolumeStore(stored.repository())
                    .runs()
                    .add(new VolumeRun(
                            Origin.of(backup, "jangada test"),
                            later,
                            later,
                            false,
                            List.of(),
                            List.of(gap),
                            List.of(),
                            Optional.of(why)));
            assertThat(results(stored, backup))
                    .contains("not-checked volumes-not-backed-up", "not-checked volume-run-failed");
        }
    }

    @Test
    void aDatabaseWhoseDumpDidNotRunIsNotChecked(@TempDir Path directory) {
        try (StoredBackups stored = StoredBackups.in(directory)) {
            Backup backup = stored.backUp(TIME);
            List<VolumeRun.Missing> skipped = List.of(
                    new VolumeRun.Missing(
                            new VolumeName("shop", "cache"),
                            Remark.of(LocalizedMessage.of(PlanMessage.EXCLUDED_BY_SETTINGS))),
                    new VolumeRun.Missing(
                            new VolumeName("shop", "db.statefulset"),
                            Remark.of(LocalizedMessage.of(DatabaseMessage.DUMP_NOT_ALLOWED, "shop/db-0"))));
            var _ = new VolumeStore(stored.repository())
                    .runs()
                    .add(new VolumeRun(
                            Origin.of(backup, "jangada test"),
                            TIME,
                            TIME,
                            false,
                            List.of(),
                            List.of(),
                            skipped,
                            Optional.empty()));

            assertThat(VolumeCheck.run(stored.repository(), CLUSTER, new AsOf.OfBackup(backup), _ -> "check", () -> {})
                            .getFirst())
                    .isEqualTo(CheckResult.notChecked(
                            Check.VOLUMES,
                            DrillOperationMessage.DUMPS_NOT_RUN,
                            "shop/db.statefulset",
                            0,
                            skipped.getLast().reason().localized()));
        }
    }

    private void writeVolume(StoredBackups stored, Backup backup) {
        VolumeRun.Stored volume;
        NodeAttributes attributes = NodeAttributes.of(0755, TIME);
        try (VolumeWriter writer =
                new VolumeStore(stored.repository()).write(Origin.of(backup, "jangada test"), Optional.empty())) {
            try (DirectoryWriter data = writer.root().directory(VolumeContent.DATA, attributes)) {
                for (int i = 0; i < FILES; i++) {
                    var content = new byte[FILE_BYTES];
                    random.nextBytes(content);
                    data.file("%04d.pdf".formatted(i), attributes, content);
                }
            }
            var summary = new VolumeSummary(
                    new VolumeName("shop", "uploads"),
                    VolumeMethod.FILES,
                    Consistency.LIVE,
                    false,
                    TIME,
                    TIME,
                    FILES,
                    (long) FILES * FILE_BYTES);
            volume = writer.finish(VolumeRecord.withoutClaim(summary, "node1", List.of(), List.of()));
        }
        var _ = new VolumeStore(stored.repository())
                .runs()
                .add(new VolumeRun(
                        Origin.of(backup, "jangada test"),
                        TIME,
                        TIME,
                        false,
                        List.of(volume),
                        List.of(),
                        List.of(),
                        Optional.empty()));
    }
}
