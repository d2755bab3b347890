package dev.jangada.operations.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.evidence.DrilledWorkload.State;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.backup.format.Backup;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which workloads drills take, and what their results mean. */
@Tag("gate")
@Tag("drills")
class WorkloadRotationTest {

    private static final Instant START = Instant.parse("2026-01-05T04:30:00Z");
    private static final List<String> ALL =
            List.of("a/db.statefulset", "a/web.deployment", "b/db.statefulset", "b/files.pod");

    private static Instant day(int number) {
        return START.plus(Duration.ofDays(number));
    }

    /** Stores a drill, and returns the history as the repository has it. */
    private static DrillHistory drill(StoredBackups stored, Backup backup, int day, Map<Integer, State> results) {
        List<DrilledWorkload> workloads = results.entrySet().stream()
                .map(each -> new DrilledWorkload(
                        ALL.get(each.getKey()),
                        each.getValue(),
                        Optional.of(Duration.ofSeconds(day)),
                        OptionalLong.of(7)))
                .toList();
        var store = new EvidenceStore(stored.repository());
        EvidenceEntry entry = StoredDrills.add(stored.repository(), backup, day(day), workloads);
        assertThat(store.readDrill(entry).workloads()).containsExactlyInAnyOrderElementsOf(workloads);
        return new DrillHistory(store.list(Optional.empty()));
    }

    @Test
    void onlyTheWorkloadThatFailedClearsItsFailure(@TempDir Path directory) {
        try (StoredBackups stored = StoredBackups.in(directory)) {
            Backup old = stored.backUp(day(0));
            var _ = drill(stored, old, 1, Map.of(0, State.PASSED));
            var _ = drill(stored, stored.backUp(day(2)), 2, Map.of(0, State.FAILED, 1, State.FAILED));
            assertThat(new DrillSchedule(stored.repository(), StoredBackups.CLUSTER)
                            .dueAt(Duration.ofDays(7), false, false, day(4)))
                    .as("drills without workloads are not repeated for it")
                    .isAfter(day(7));
            assertThat(drill(stored, old, 3, Map.of(0, State.PASSED, 1, State.PASSED))
                            .workloads())
                    .allMatch(WorkloadRecord::hasFailed);
            Backup newer = stored.backUp(day(4));
            assertThat(drill(stored, newer, 4, Map.of()).failed()).isPresent();

            DrillHistory history = drill(stored, newer, 5, Map.of(0, State.NOT_CHECKED, 1, State.GONE));
            assertThat(history.failed()).isPresent();
            assertThat(history.workloads())
                    .containsExactly(new WorkloadRecord(
                            ALL.getFirst(),
                            State.FAILED,
                            day(5),
                            Optional.of(
                                    new WorkloadRecord.Start(day(1), Evidence.Subject.of(old), OptionalLong.of(7), "")),
                            Optional.of(Duration.ofSeconds(1)),
                            false));

            assertThat(drill(stored, newer, 6, Map.of(0, State.STARTED)).failed())
                    .isEmpty();
        }
    }

    @Test
    void restoredFilesEndAFailureAndKeepTheirTime(@TempDir Path directory) {
        try (StoredBackups stored = StoredBackups.in(directory)) {
            Backup backup = stored.backUp(day(0));
            var _ = drill(stored, backup, 1, Map.of(1, State.FAILED));

            DrillHistory history = drill(stored, backup, 2, Map.of(1, State.RESTORED));

            assertThat(history.failed()).isEmpty();
            assertThat(history.workloads())
                    .containsExactly(new WorkloadRecord(
                            ALL.get(1),
                            State.RESTORED,
                            day(2),
                            Optional.empty(),
                            Optional.of(Duration.ofSeconds(2)),
                            false));
        }
    }

    @Test
    void aMissedStartIsRememberedAndDecidedOnTheNextDay(@TempDir Path directory) {
        try (StoredBackups stored = StoredBackups.in(directory)) {
            Backup backup = stored.backUp(day(0));
            BiFunction<Integer, State, DrillSchedule> after = (day, state) -> {
                var result = new DrilledWorkload(
                        ALL.get(1),
                        state,
                        Optional.of(Duration.ZERO),
                        5_000_000_000L,
                        OptionalLong.empty(),
                        "0a1b",
                        state == State.RESTORED);
                EvidenceEntry entry = StoredDrills.add(stored.repository(), backup, day(day), List.of(result));
                assertThat(entry.workloads()).containsExactly(result);
                return new DrillSchedule(stored.repository(), StoredBackups.CLUSTER);
            };
            Duration week = Duration.ofDays(7);

            assertThat(after.apply(1, State.PASSED).dueAt(week, false, true, day(2)))
                    .isAfter(day(7));
            DrillSchedule missed = after.apply(8, State.RESTORED);
            assertThat(missed.dueAt(week, false, true, day(9))).isEqualTo(day(9));
            assertThat(WorkloadChoice.ALL.inTurn(ALL, missed.workloads())).startsWith(ALL.get(1));
            assertThat(after.apply(9, State.NOT_CHECKED).workloads())
                    .singleElement()
                    .matches(record -> record.hasMissed()
                            && record.lastStart().orElseThrow().spec().equals("0a1b"));
            assertThat(after.apply(10, State.PASSED).workloads()).noneMatch(WorkloadRecord::hasMissed);
        }
    }

    @Test
    void thoseThatHaveWaitedLongestAlternateWithThoseThatHaveFailed(@TempDir Path directory) {
        try (StoredBackups stored = StoredBackups.in(directory)) {
            Backup backup = stored.backUp(day(0));
            assertThat(WorkloadChoice.ALL.inTurn(
                            ALL,
                            drill(stored, backup, 1, Map.of(0, State.PASSED)).workloads()))
                    .containsExactly(ALL.get(1), ALL.get(2), ALL.get(3), ALL.get(0));
            assertThat(WorkloadChoice.ALL.inTurn(
                            ALL,
                            drill(stored, backup, 2, Map.of(1, State.FAILED, 2, State.FAILED))
                                    .workloads()))
                    .containsExactly(ALL.get(1), ALL.get(3), ALL.get(2), ALL.get(0));
        }
    }

    @Test
    void aNameMayLackItsKindOrBeANamespace() {
        assertThat(WorkloadChoice.parse(List.of("a/db", "b")).inTurn(ALL, List.of()))
                .containsExactly(ALL.get(0), ALL.get(2), ALL.get(3));
        assertThat(WorkloadChoice.parse(List.of("All"))).isEqualTo(WorkloadChoice.ALL);
        assertThat(WorkloadChoice.parse(List.of("a/db")).insistsOn("a/db-12.statefulset"))
                .isTrue();
        assertThat(WorkloadChoice.parse(List.of("a")).insistsOn("a/db.statefulset"))
                .isFalse();
        WorkloadChoice.parse(List.of("a/gone"))
                .requireKnown(
                        ALL,
                        List.of(new WorkloadRecord(
                                "a/gone.pod", State.FAILED, START, Optional.empty(), Optional.empty(), false)));
        assertThatThrownBy(() -> WorkloadChoice.parse(List.of("a/d")).requireKnown(ALL, List.of()))
                .isInstanceOfSatisfying(
                        Problem.class,
                        problem -> assertThat(problem.message()).isEqualTo(DrillOperationMessage.UNKNOWN_WORKLOAD));
    }
}
