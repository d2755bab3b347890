package dev.jangada.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.backup.retention.RetentionCandidate;
import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPlan;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.problem.Problem;
import dev.jangada.problem.ResticDuration;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.Snapshot;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups that were made where the clock was wrong never push out a good one. */
@Tag("release")
@Tag("backup")
@Tag("lab")
class MisdatedBackupsTest {

    private static final RetentionPolicy TWO = RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 2);

    private final Instant now = Instant.now();
    private Repository repository;

    @BeforeEach
    void init(@TempDir Path directory) {
        repository = PlainRepository.init(directory);
    }

    @AfterEach
    void close() {
        repository.close();
    }

    @SuppressWarnings("NullAway.Init") // the method above fills the field in
    MisdatedBackupsTest() {}

    private Backup backup(Instant time) {
        try (var writer = repository.write()) {
            writer.root().file("manifest.json", NodeAttributes.of(0600, time), new byte[] {'{', '}'});
            var written = writer.finish(tree -> new Snapshot(
                    time,
                    tree,
                    Optional.empty(),
                    List.of("/objects"),
                    "production",
                    "ana",
                    List.of("jangada", "complete"),
                    "jangada"));
            return Backup.of(written.id(), written.snapshot()).orElseThrow();
        }
    }

    private static List<String> removed(RetentionPlan plan) {
        return plan.removed().stream().map(RetentionCandidate::id).toList();
    }

    @Test
    void theyStayAndTakeNoPlaceOfARule() {
        Backup old = backup(now.minus(Duration.ofDays(3)));
        backup(now.minus(Duration.ofDays(2)));
        backup(now.minus(Duration.ofDays(1)));
        Backup ahead = backup(Instant.parse("2098-01-01T03:00:00Z"));
        backup(Instant.parse("2099-01-01T03:00:00Z"));
        RetentionPlan plan = new BackupForgetter(repository).plan(TWO, Optional.of("production"), now);
        assertThat(removed(plan)).containsExactly(old.id().toString());
        assertThat(plan.kept().getFirst().reasons()).containsExactly(KeepReason.Safety.MISDATED);
        RetentionPlan byName = new BackupForgetter(repository).plan(List.of(ahead), false, now);
        assertThat(removed(byName)).containsExactly(ahead.id().toString());
    }

    @Test
    void noneIsLatestAndThatIsSaid() {
        Backup ahead = backup(now.plus(Duration.ofHours(1)));
        var backups = new Backups(repository);
        assertThatThrownBy(() -> backups.find("latest", Optional.empty()))
                .isInstanceOf(Problem.class)
                .hasMessageContainingAll("date in the future", ahead.id().brief());
        Backup good = backup(now.minus(Duration.ofDays(1)));
        List<String> warnings = new ArrayList<>();
        assertThat(backups.find("latest", Optional.empty(), warning -> warnings.add(warning.code())))
                .isEqualTo(good);
        assertThat(warnings).containsExactly("latest-not-misdated");
    }

    /** The store got them at their dates, so it is the clock of who asks that is wrong: nothing changes but that it is told. */
    @Test
    void whoseOwnClockIsBehindStillHasTheNewestAndForgetsNoMore() {
        Instant behind = now.minus(Duration.ofDays(40));
        Backup older = backup(now.minus(Duration.ofDays(2)));
        Backup newest = backup(now.minus(Duration.ofDays(1)));
        List<String> warnings = new ArrayList<>();
        assertThat(new Backups(repository, Clock.fixed(behind, ZoneOffset.UTC))
                        .find("latest", Optional.empty(), warning -> warnings.add(warning.code())))
                .isEqualTo(newest);
        assertThat(warnings).containsExactly("clock-behind");
        var forgetting = new BackupForgetter(repository);
        assertThat(removed(
                        forgetting.plan(RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1), Optional.empty(), behind)))
                .isEmpty();
        assertThatThrownBy(() -> forgetting.plan(List.of(newest), false, behind))
                .hasMessageContaining("that has all objects");
        assertThat(removed(forgetting.plan(List.of(older), false, behind))).hasSize(1);
    }

    /** The first run after a start can come before the clock is set: its backup is the oldest of all when it is. */
    @Test
    void whatARunHasJustMadeStays() {
        Backup made = backup(Instant.parse("1970-01-01T00:10:00Z"));
        Backup other = backup(now.minus(Duration.ofDays(3)));
        backup(now.minus(Duration.ofDays(2)));
        backup(now.minus(Duration.ofDays(1)));
        var forgetting = new BackupForgetter(repository);
        assertThat(removed(forgetting.plan(TWO, Optional.empty(), now, Set.of(made.id()), Set.of())))
                .containsExactly(other.id().toString());
        assertThat(removed(forgetting.plan(TWO, Optional.empty(), now)))
                .containsExactly(other.id().toString(), made.id().toString());
    }

    /** Ages count from the newest backup; one of a clock that is ahead would make all others too old. */
    @Test
    void aClockThatIsAheadMakesNoneOld() {
        backup(now.minus(Duration.ofDays(2)));
        backup(now.minus(Duration.ofDays(1)));
        Instant ahead = now.plus(Duration.ofDays(400));
        backup(ahead);
        RetentionPolicy young = RetentionPolicy.NONE.keepWithin(RetentionPeriod.LAST, ResticDuration.parse("14d"));
        assertThat(removed(new BackupForgetter(repository).plan(young, Optional.empty(), ahead)))
                .isEmpty();
    }

    /** Between plan and deed a person answers a question, or a run waits for a lock. */
    @Test
    void nothingGoesForTheSakeOfABackupThatSomebodyRemovedMeanwhile() {
        Backup older = backup(now.minus(Duration.ofDays(2)));
        Backup newer = backup(now.minus(Duration.ofDays(1)));
        var forgetting = new BackupForgetter(repository);
        RetentionPlan plan =
                forgetting.plan(RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1), Optional.of("production"), now);
        assertThat(removed(plan)).containsExactly(older.id().toString());
        var _ = repository.forget(List.of(newer.id()));
        assertThatThrownBy(() -> forgetting.execute(plan))
                .isInstanceOf(Problem.class)
                .hasMessageContaining(newer.id().brief());
        assertThat(new Backups(repository).list(Optional.empty())).containsExactly(older);
    }
}
