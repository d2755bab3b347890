package dev.jangada.operations.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.BackupForgetter;
import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.evidence.DrilledWorkload.State;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.retention.RetentionCandidate;
import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.operations.source.KnownFailures;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup that is damaged or has failed its drill is neither restored as "latest" nor recommended. */
@Tag("gate")
@Tag("drills")
class KnownFailuresTest {

    private static final SourceName LATEST = SourceName.StoredBackup.LATEST;
    private static final String DATABASE = "shop/db.statefulset";

    private static Instant day(int number) {
        return Instant.parse("2026-01-05T04:30:00Z").plus(Duration.ofDays(number));
    }

    private static void drill(StoredBackups stored, Backup backup, int day, State state) {
        var _ = StoredDrills.add(
                stored.repository(),
                backup,
                day(day),
                List.of(new DrilledWorkload(DATABASE, state, Optional.empty(), OptionalLong.empty())));
    }

    private static void assertRefused(KnownFailures failures, String... parts) {
        assertThatThrownBy(() -> failures.check(LATEST, "shop"::equals, false))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.exitCode()).isEqualTo(ExitCode.REFUSED))
                .hasMessageContainingAll(parts);
    }

    @Test
    void aFailedDrillRefusesLatestAndNamesTheLastBackupThatPassed(@TempDir Path directory) {
        try (StoredBackups stored = StoredBackups.in(directory)) {
            Backup good = stored.backUp(day(0));
            Backup failedLater = stored.backUp(day(1));
            Backup latest = stored.backUp(day(2));
            drill(stored, good, 3, State.PASSED);
            drill(stored, failedLater, 4, State.PASSED);
            drill(stored, failedLater, 5, State.FAILED);
            drill(stored, latest, 6, State.FAILED);

            var failures = new KnownFailures(stored.repository(), latest);
            assertRefused(failures, "--from " + good.sourceName() + ".", "\"latest\": --from " + latest.sourceName());
            assertThat(List.of(
                            failures.check(SourceName.parse(latest.sourceName()), "shop"::equals, false),
                            failures.check(LATEST, "shop"::equals, true),
                            failures.check(LATEST, "blog"::equals, false)))
                    .allSatisfy(warning -> assertThat(warning.orElseThrow()).hasMessageContaining("failed its drill"));

            drill(stored, latest, 7, State.PASSED);
            assertThat(new KnownFailures(stored.repository(), latest).check(LATEST, _ -> true, false))
                    .isEmpty();
        }
    }

    @Test
    void aBackupThatHasStartedAndThenFailedIsNotTheLastGoodOne(@TempDir Path directory) {
        try (StoredBackups stored = StoredBackups.in(directory)) {
            Backup unused = stored.backUp(day(0));
            Backup good = stored.backUp(day(1));
            Backup latest = stored.backUp(day(2));
            drill(stored, good, 3, State.PASSED);
            drill(stored, latest, 4, State.PASSED);
            drill(stored, latest, 5, State.FAILED);

            var history = new DrillHistory(new EvidenceStore(stored.repository()).list(Optional.empty()));
            assertThat(history.lastGood(DATABASE, List.of(unused, good, latest)))
                    .contains(good);
            assertThat(new BackupForgetter(stored.repository())
                            .plan(RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1), Optional.empty(), day(6))
                            .removed())
                    .extracting(RetentionCandidate::id)
                    .containsExactly(unused.id().toString());
        }
    }

    @Test
    void theOnlyBackupIsRefusedAsLatestIfItIsDamaged(@TempDir Path directory) {
        try (StoredBackups stored = StoredBackups.in(directory)) {
            Backup only = stored.backUp(day(0));
            var _ = new EvidenceStore(stored.repository())
                    .add(Evidence.of(
                            Evidence.Kind.VERIFY,
                            only,
                            day(1),
                            Duration.ZERO,
                            Evidence.Verdict.FAILED,
                            "test",
                            Map.of(),
                            List.of()));

            Backup latest = new Backups(stored.repository()).find(Backups.LATEST, Optional.empty());
            assertRefused(new KnownFailures(stored.repository(), latest), "is damaged", "--from " + only.sourceName());
        }
    }
}
