package dev.jangada.backup.changes;

import static dev.jangada.backup.changes.Recording.CLUSTER;
import static dev.jangada.backup.changes.Recording.timeOf;
import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.BackupForgetter;
import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPlan;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.problem.Problem;
import dev.jangada.problem.ResticDuration;
import dev.jangada.repository.Repository;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.prune.PruneOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retention and copies keep recorded changes restorable. */
@Tag("gate")
@Tag("continuous-backup")
class ChangeExpiryTest {

    private static final long MINUTES_PER_DAY = 1440;
    private static final RetentionPolicy KEEP_ONE = RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1);
    private static final RetentionPolicy TWO_DAYS = KEEP_ONE.keepChanges(ResticDuration.parse("2d"));

    private final Path root;
    private final Recording recording;
    private final BackupForgetter forgetter;

    ChangeExpiryTest(@TempDir Path root) {
        this.root = root;
        this.recording = new Recording(root);
        this.forgetter = new BackupForgetter(recording.repository);
    }

    private RetentionPlan forget(RetentionPolicy policy, long minutes) {
        RetentionPlan plan = forgetter.plan(policy, Optional.of(CLUSTER), timeOf(minutes));
        assertThat(forgetter.execute(plan)).isEmpty();
        return plan;
    }

    private List<Long> backupRevisions() {
        var backups = new Backups(recording.repository);
        return backups.list(Optional.empty()).stream()
                .map(backup -> backups.manifest(backup).etcd().orElseThrow().revision())
                .toList();
    }

    @Test
    void theWindowMovesWithTheNightsAndAlwaysStartsAtABackup() {
        for (long day = 0; day <= 4; day++) {
            recording.backup(day * MINUTES_PER_DAY + 200);
            recording.backup(day * MINUTES_PER_DAY + 300);
            recording.files(day * MINUTES_PER_DAY + 310).fold();
            forget(TWO_DAYS, day * MINUTES_PER_DAY + 320);
        }
        recording.repository.prune(PruneOptions.DEFAULT, plan -> true);

        long first = 2 * MINUTES_PER_DAY + 200;
        long last = 4 * MINUTES_PER_DAY + 310;
        assertThat(backupRevisions())
                .containsExactly(
                        first, 3 * MINUTES_PER_DAY + 200, 4 * MINUTES_PER_DAY + 200, 4 * MINUTES_PER_DAY + 300);
        assertThat(recording.log().windows()).singleElement().satisfies(window -> {
            assertThat(window.first().revision()).isEqualTo(first);
            assertThat(window.last().revision()).isEqualTo(last);
        });
        assertThat(recording.log().at(timeOf(first - 1))).isEmpty();
        assertThat(recording.log().catalog().folded().segmentOf(recording.timeline, MINUTES_PER_DAY))
                .isEmpty();
        assertThat(recording.read(first, last)).isEqualTo(Recording.history(first, last));
        assertThat(recording.repository.check(PackSelection.all()).isIntact()).isTrue();

        assertThat(forget(TWO_DAYS, last).expiresChanges()).isFalse();
        assertThat(ChangesSnapshot.newestFirst(recording.repository.snapshots().all(), CLUSTER))
                .hasSize(3);
        assertThat(forget(TWO_DAYS, 1000 * MINUTES_PER_DAY).isEmpty())
                .as("with a clock that is ahead")
                .isTrue();
    }

    @Test
    void expiredChangesDoNotReturnFromFilesThatWereNotDeleted() {
        recording.backup(1);
        recording.files(5).fold();
        recording.files(8);
        recording.backup(9, timeOf(3 * MINUTES_PER_DAY), Recording.ETCD);
        RecorderSwitch.switchOff(recording.log());

        assertThat(forget(KEEP_ONE, 3 * MINUTES_PER_DAY).isEmpty())
                .as("without an age for changes")
                .isTrue();
        assertThat(forget(TWO_DAYS, 3 * MINUTES_PER_DAY).expiresChanges()).isTrue();

        assertThat(backupRevisions()).containsExactly(9L);
        assertThat(recording.log().timelines()).isEmpty();
        assertThat(recording.fold()).isEqualTo(new FoldResult(0, 2, List.of()));
        assertThat(recording.log().timelines()).isEmpty();

        recording.writer.confirm(timeOf(3 * MINUTES_PER_DAY));
        recording.files(10).fold();
        assertThat(recording.read(8, 10)).isEqualTo(Recording.history(8, 10));
    }

    @Test
    void theLastMomentsOfADeadRecorderStayWithOneBackupUntilItIsSwitchedOff() {
        recording.backup(1);
        Backup base = recording.backup(5);
        recording.files(8).fold();
        for (long day = 3; day <= 6; day++) {
            recording.backup(100 + day, timeOf(day * MINUTES_PER_DAY), Recording.ETCD);
            forget(TWO_DAYS, day * MINUTES_PER_DAY);
        }

        assertThat(backupRevisions()).containsExactly(5L, 106L);
        assertThat(recording.log().windows())
                .singleElement()
                .satisfies(window -> assertThat(window.base().backup()).isEqualTo(base));
        assertThat(recording.read(5, 8)).isEqualTo(Recording.history(5, 8));
        ChangeExpiry plan = ChangeExpiry.plan(recording.repository, CLUSTER, timeOf(MINUTES_PER_DAY));
        assertThat(plan.held()).contains(base.id());
        assertThat(plan.cuts()).isEmpty();

        RecorderSwitch.switchOff(recording.log());
        forget(TWO_DAYS, 6 * MINUTES_PER_DAY);

        assertThat(backupRevisions()).containsExactly(106L);
        assertThat(recording.log().timelines()).isEmpty();
        assertThat(recording.log().expiredUpTo()).contains(new Point(recording.timeline, 8, timeOf(8)));
    }

    @Test
    void aRecorderThatDiedBeforeItsBackupKeepsTheMomentsBeforeTheGap() {
        Backup base = recording.backup(1);
        recording.files(4);
        recording.writer.skipTo(20, timeOf(20), ChangeGap.COMPACTED);
        recording.files(22).fold();
        recording.backup(100, timeOf(9 * MINUTES_PER_DAY), Recording.ETCD);

        forget(TWO_DAYS, 9 * MINUTES_PER_DAY);

        assertThat(recording.log().base(new Point(recording.timeline, 4, timeOf(4))))
                .contains(new BaseBackup(base, 1));
        assertThat(recording.read(1, 4)).isEqualTo(Recording.history(1, 4));
    }

    @Test
    void theBackupAtWhichChangesStartIsRemovedByNameOnlyWithForce() {
        Backup first = recording.backup(1);
        Backup second = recording.backup(2);
        recording.backup(3);
        recording.files(5);

        assertThatThrownBy(() -> forgetter.plan(List.of(first), false, timeOf(5)))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo("base-stays"));
        assertThat(forgetter.plan(List.of(first), true, timeOf(5)).removed()).hasSize(1);
        assertThat(forgetter.plan(List.of(second), false, timeOf(5)).removed()).hasSize(1);
    }

    @Test
    void aCopyOnlyAddsChangesAndOnlyTheTargetExpiresThem() {
        var warnings = new ArrayList<Problem>();
        try (Repository target = PlainRepository.init(root.resolve("second"))) {
            Runnable copy = () -> ChangeLogCopy.copy(recording.repository, target, CLUSTER, warnings::add);
            recording.files(5).fold();
            recording.files(8);
            copy.run();

            recording.backup(8);
            recording.files(12).fold();
            ChangeExpiry.plan(recording.repository, CLUSTER, timeOf(10)).applyCuts(recording.repository);
            assertThat(recording.log().at(3)).isEmpty();
            recording.files(14);
            copy.run();

            ChangeLog copied = ChangeLog.open(target, CLUSTER);
            assertThat(copied.live().orElseThrow().spans()).containsExactly(new Span(0, 14, timeOf(0), timeOf(14)));
            assertThat(Recording.all(copied.read(recording.timeline, 0, 14, ChangeFilter.ALL)))
                    .isEqualTo(Recording.history(0, 14));
            assertThat(copied.at(timeOf(7))).contains(new Point(recording.timeline, 7, timeOf(7)));

            Set<Id> snapshots = target.snapshots().all().keySet();
            copy.run();
            assertThat(target.snapshots().all()).containsOnlyKeys(snapshots);

            RecorderSwitch.switchOff(copied);
            ChangeExpiry.plan(target, CLUSTER, timeOf(100)).applyCuts(target);
            recording.files(18).fold();
            copy.run();

            copied = ChangeLog.open(target, CLUSTER);
            assertThat(copied.live().orElseThrow().spans()).containsExactly(new Span(14, 18, timeOf(14), timeOf(18)));
            assertThat(Recording.all(copied.read(recording.timeline, 14, 18, ChangeFilter.ALL)))
                    .isEqualTo(Recording.history(14, 18));

            RecorderSwitch.switchOff(recording.log());
            ChangeExpiry.plan(recording.repository, CLUSTER, timeOf(100)).applyCuts(recording.repository);
            copy.run();
            assertThat(ChangeLog.open(target, CLUSTER).at(16)).hasSize(1);
            assertThat(warnings).isEmpty();
            assertThat(target.check(PackSelection.all()).isIntact()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"target was ahead", "source was behind", "source has expired"})
    void theChangesOfAReplacedRepositoryDoNotStopACopy(String situation) {
        var warnings = new ArrayList<Problem>();
        try (Repository target = PlainRepository.init(root.resolve("second"))) {
            ChangeWriter earlier = ChangeWriter.open(target, CLUSTER, root.resolve("earlier"), 0);
            var _ = earlier.begin(Recording.ETCD, 0, timeOf(-20));
            earlier.confirm(
                    situation.equals("target was ahead") ? Instant.now().plus(Duration.ofDays(400)) : timeOf(-10));
            earlier.flush();
            recording.files(3).fold();
            if (situation.equals("source was behind")) {
                var _ = recording.writer.begin(Recording.ETCD, 3, timeOf(-100));
                recording.writer.flush();
            } else if (situation.equals("source has expired")) {
                var _ = ChangeExpiry.plan(recording.repository, CLUSTER, timeOf(100))
                        .applyCuts(recording.repository);
                assertThat(recording.log().timelines()).isEmpty();
            }

            ChangeLogCopy.copy(recording.repository, target, CLUSTER, warnings::add);

            assertThat(warnings).isEmpty();
        }
    }

    @Test
    void aCopyKeepsTheChangesThatTheSourceHasLost() {
        var warnings = new ArrayList<Problem>();
        try (Repository target = PlainRepository.init(root.resolve("second"))) {
            recording.files(3).fold();
            ChangeLogCopy.copy(recording.repository, target, CLUSTER, warnings::add);
            Recording.record(ChangeWriter.open(target, CLUSTER, root.resolve("lost"), 0), 9);

            for (long last : new long[] {6, 12}) {
                recording.files(last).fold();
                long end = Math.max(last, 9);

                assertThat(ChangeLogCopy.copy(recording.repository, target, CLUSTER, warnings::add))
                        .contains(new Point(recording.timeline, end, timeOf(end)));
                assertThat(Recording.all(
                                ChangeLog.open(target, CLUSTER).read(recording.timeline, 0, end, ChangeFilter.ALL)))
                        .isEqualTo(Recording.history(0, end));
            }
            assertThat(warnings).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {4, 9})
    void aCopyNeverJoinsTwoHistories(long lastOfTheTarget) {
        var warnings = new ArrayList<Problem>();
        try (Repository target = PlainRepository.init(root.resolve("second"))) {
            recording.files(3);
            ChangeLogCopy.copy(recording.repository, target, CLUSTER, warnings::add);
            ChangeWriter other = ChangeWriter.open(target, CLUSTER, root.resolve("failover"), 0);
            for (long revision = 4; revision <= lastOfTheTarget; revision++) {
                other.append(List.of(Recording.put(revision, 0, "/registry/configmaps/other/c", new byte[1], 0)));
            }
            other.flush();
            recording.files(6).fold();

            assertThat(ChangeLogCopy.copy(recording.repository, target, CLUSTER, warnings::add))
                    .isEmpty();
            assertThat(warnings)
                    .singleElement()
                    .satisfies(hasProblem(ChangesMessage.CHANGES_NOT_COPIED, CLUSTER, target.location()));
        }
    }

    @Test
    void aCopyHasTheRecentChangesAndNeverHidesThoseOfTheTarget() {
        var warnings = new ArrayList<Problem>();
        try (Repository target = PlainRepository.init(root.resolve("second"))) {
            for (long last : new long[] {6, 12}) {
                recording.files(last - 3).fold();
                recording.files(last);

                assertThat(ChangeLogCopy.copy(recording.repository, target, CLUSTER, warnings::add))
                        .contains(new Point(recording.timeline, last, timeOf(last)));
                assertThat(Recording.all(
                                ChangeLog.open(target, CLUSTER).read(recording.timeline, 0, last, ChangeFilter.ALL)))
                        .isEqualTo(Recording.history(0, last));
                assertThat(target.recent().list()).hasSize(1);
            }
            assertThat(warnings).isEmpty();

            ChangeWriter running = ChangeWriter.open(target, CLUSTER, root.resolve("failover"), 0);
            Recording.record(running, 15);
            running.confirm(Instant.now());
            running.flush();
            assertThat(ChangeLogCopy.copy(recording.repository, target, CLUSTER, warnings::add))
                    .isEmpty();
            assertThat(warnings)
                    .singleElement()
                    .satisfies(hasProblem(ChangesMessage.CHANGES_NOT_COPIED, CLUSTER, target.location()));
        }
    }
}
