package dev.jangada.operations.drill;

import static dev.jangada.operations.drill.StoredBackups.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.Evidence.Verdict;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.operations.source.SourceName.StoredBackup;
import dev.jangada.problem.Remark;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.Snapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("drills")
class DrillScheduleTest {

    private static final Instant START = Instant.parse("2026-01-05T04:30:00Z");
    private static final Duration WEEK = Duration.ofDays(7);

    private static Instant day(int number) {
        return START.plus(Duration.ofDays(number));
    }

    private static void drill(StoredBackups stored, Backup backup, Instant begun, Verdict verdict) {
        var _ = new EvidenceStore(stored.repository())
                .add(Evidence.of(
                        Evidence.Kind.DRILL,
                        backup,
                        begun,
                        Duration.ofSeconds(48),
                        verdict,
                        "jangada test",
                        Map.of(),
                        List.of()));
    }

    private static DrillSchedule schedule(StoredBackups stored) {
        return new DrillSchedule(stored.repository(), CLUSTER);
    }

    private static boolean isDue(StoredBackups stored, Instant now) {
        return schedule(stored).dueAt(WEEK, false, false, now).equals(now);
    }

    @Test
    void aFailedCheckIsRepeatedOnlyByDrillsThatHaveACheck(@TempDir Path directory) {
        try (StoredBackups stored = StoredBackups.in(directory)) {
            Backup backup = stored.backUp(day(0));
            drill(stored, backup, day(0), Verdict.OK);
            var failed = new DrillRecord.Check("command", DrillRecord.State.FAILED, new Remark("check-failed", "", ""));
            var _ = new EvidenceStore(stored.repository())
                    .add(
                            Evidence.of(
                                    Evidence.Kind.DRILL,
                                    backup,
                                    day(1),
                                    Duration.ZERO,
                                    Verdict.FAILED,
                                    "jangada test",
                                    Map.of(),
                                    List.of()),
                            new DrillRecord(
                                    backup.sourceName(),
                                    backup.time(),
                                    Duration.ZERO,
                                    Optional.empty(),
                                    Optional.empty(),
                                    List.of(failed),
                                    List.of(),
                                    Map.of(),
                                    List.of()));

            assertThat(schedule(stored).dueAt(WEEK, true, false, day(1))).isEqualTo(day(2).minus(Duration.ofHours(2)));
            assertThat(schedule(stored).dueAt(WEEK, false, false, day(1))).isEqualTo(day(7).minus(Duration.ofHours(2)));
        }
    }

    @Test
    void drillsAreWeeklyAndDailyUntilOnePasses(@TempDir Path directory) {
        try (StoredBackups stored = StoredBackups.in(directory)) {
            Backup backup = stored.backUp(day(0));
            assertThat(isDue(stored, day(0))).isTrue();
            drill(stored, backup, day(0).plusSeconds(600), Verdict.OK);
            assertThat(isDue(stored, day(6))).isFalse();
            assertThat(isDue(stored, day(7)))
                    .as("although the last one began later in its night")
                    .isTrue();
            assertThat(isDue(stored, day(-1)))
                    .as("the last one had a wrong clock")
                    .isTrue();

            drill(stored, backup, day(7), Verdict.INCOMPLETE);
            assertThat(isDue(stored, day(7).plusSeconds(3600))).isFalse();
            assertThat(isDue(stored, day(8))).isTrue();

            drill(stored, backup, day(8), Verdict.OK);
            drill(stored, stored.backUp(day(9)), day(9), Verdict.FAILED);
            assertThat(isDue(stored, day(10)))
                    .as("a failure by hand does not wait a week for its end")
                    .isTrue();
        }
    }

    @Test
    void everyFourthDrillTakesAnOlderBackupThatADrillCanUse(@TempDir Path directory) {
        var random = new Random(Long.getLong("jangada.seed", 1));
        try (StoredBackups stored = StoredBackups.in(directory)) {
            var _ = stored.backUp(day(-2));
            var drillable = new ArrayList<Backup>();
            var olderWeeks = new ArrayList<Integer>();
            for (int week = 0; week < 12; week++) {
                drillable.add(drillable(stored, day(7 * week)));
                StoredBackup choice = schedule(stored).choose(random);
                Backup chosen = drillable.getLast();
                if (!choice.equals(StoredBackup.LATEST)) {
                    olderWeeks.add(week);
                    assertThat(drillable.subList(0, week - 1))
                            .extracting(backup -> backup.id().toString())
                            .contains(choice.id());
                    chosen = drillable.stream()
                            .filter(backup -> backup.id().toString().equals(choice.id()))
                            .findFirst()
                            .orElseThrow();
                }
                drill(stored, chosen, day(7 * week).plusSeconds(60), Verdict.OK);
            }
            assertThat(olderWeeks).containsExactly(3, 7, 11);
        }
    }

    /** The choice reads only the paths of a snapshot and the version in its manifest. */
    private static Backup drillable(StoredBackups stored, Instant time) {
        Backup plain = stored.backUp(time);
        Snapshot old = plain.snapshot();
        try (var writer = stored.repository().write();
                var manifest = stored.repository().tree(plain.tree()).read("manifest.json")) {
            writer.root().file("manifest.json", NodeAttributes.of(0600, time), manifest.readAllBytes());
            var written = writer.finish(tree -> new Snapshot(
                    time.plusSeconds(1),
                    tree,
                    Optional.empty(),
                    List.of(Backup.ETCD_PATH, Backup.HOSTS_PATH, Backup.OBJECTS_PATH),
                    CLUSTER,
                    old.user(),
                    old.tags(),
                    old.program()));
            return Backup.of(written.id(), written.snapshot()).orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
