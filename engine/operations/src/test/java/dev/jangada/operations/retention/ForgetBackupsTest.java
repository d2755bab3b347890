package dev.jangada.operations.retention;

import static dev.jangada.operations.repository.catalog.StoredNights.names;
import static dev.jangada.operations.repository.catalog.StoredNights.night;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.RecorderSwitch;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.holds.HoldReason;
import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.operations.retention.ForgetBackups.Request;
import dev.jangada.operations.retention.ForgetBackups.Scope;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.ResticDuration;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.messages.RepositoryMessage;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("retention")
class ForgetBackupsTest {
    private static final RetentionPolicy KEEP_ONE = RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1);

    /** A night that only a wrong clock has reached. */
    private static final int FUTURE = 50_000;

    private final StoredNights stored;

    ForgetBackupsTest(@TempDir Path directory) {
        this.stored = new StoredNights(directory, "");
    }

    @AfterEach
    void close() {
        stored.close();
    }

    private ForgetBackups plan(Request request) {
        return ForgetBackups.plan(stored.cluster(), stored.repository(), request);
    }

    private ForgetBackups.Result forget(Request request) {
        ForgetBackups.Result result = plan(request).run();
        assertThat(stored.missing().names()).as("missing afterwards").isEmpty();
        return result;
    }

    private static Request named(Id id) {
        return Request.byIds(List.of(id.toString()));
    }

    /** Leaves room for locks, which the removal of any snapshot makes. */
    private void fillDisk() {
        stored.beforeCall((name, argument) -> {
            if (name.startsWith("save") && argument instanceof Handle file && file.kind() != FileKind.LOCK) {
                throw new Problem(ExitCode.FAILED, RepositoryMessage.DISK_FULL, "repository");
            }
        });
    }

    @Test
    void aKeptBackupKeepsTheEarlierDataThatItRestores() {
        stored.backUpWith(0, "db", "wiki", "old");
        stored.backUpWith(1, "db", "!wiki");
        stored.backUp(2, "keep");
        // Long enough for deleted PVCs to expire.
        stored.backUpWith(100, "db");
        stored.backUpWith(101, "db");

        forget(Request.byPolicy(KEEP_ONE.keepTagged(Set.of("keep"))));

        assertThat(stored.volumes()).containsExactly("wiki@0", "db@1", "db@101");
        assertThat(plan(Request.byPolicy(KEEP_ONE.keepTagged(Set.of("keep"))))
                        .volumes()
                        .isEmpty())
                .isTrue();
    }

    @Test
    void keptMomentsKeepTheirVolumeDataUntilTheyExpire() {
        for (int night = 0; night <= 5; night++) {
            stored.backUpWith(night, "db");
        }
        stored.recordUpTo(5);

        ForgetBackups.Result result = forget(Request.byPolicy(KEEP_ONE.keepChanges(ResticDuration.parse("2d"))));

        assertThat(result.changesSince()).contains(night(3));
        assertThat(stored.volumes())
                .as("the first moment is before the volume backup of its night")
                .containsExactly("db@2", "db@3", "db@4", "db@5");
        assertThat(forget(Request.byPolicy(KEEP_ONE)).changesSince()).isEmpty();
        assertThat(stored.volumes()).hasSize(4);
    }

    @Test
    void dataThatExpiredWhileTheRecorderWasStoppedIsNotMissingWhenItCatchesUp() {
        stored.backUpWith(0, "db");
        stored.backUpWith(1, "db");
        stored.recordUpTo(1);
        // The record of this run stays for the last data of a deleted PVC.
        stored.backUpWith(2, "db", "old");
        stored.backUpWith(3, "db");
        forget(Request.byPolicy(KEEP_ONE));
        assertThat(stored.volumes()).contains("old@2").doesNotContain("db@2");

        stored.catchUp(1, 3);

        assertThat(stored.missing().names()).isEmpty();
    }

    @Test
    void theLastMomentOfAStoppedRecorderIsListedAsHeld() {
        stored.backUp(0);
        Backup base = stored.backUp(1);
        stored.recordUpTo(1);
        stored.backUp(40);

        List<Hold> holds =
                Objects.requireNonNull(plan(Request.byPolicy(KEEP_ONE)).holds().get(StoredNights.CLUSTER));

        assertThat(holds)
                .singleElement()
                .satisfies(hold -> assertThat(
                                hold.describe(words -> String.join(" ", words)).toString())
                        .contains(
                                "the recorder has stored no changes",
                                base.sourceName() + "@2",
                                "jangada schedule remove --continuous"));
        RecorderSwitch.switchOff(ChangeLog.open(stored.repository(), StoredNights.CLUSTER));
        assertThat(plan(Request.byPolicy(KEEP_ONE)).holds().get(StoredNights.CLUSTER))
                .isEmpty();
    }

    @Test
    void aRevisionWhoseBackupWasRemovedGetsAnotherName() {
        stored.backUp(0);
        Backup base = stored.backUp(1);
        stored.backUp(3);
        stored.recordUpTo(3);
        forget(named(base.id()));
        var name = new SourceName.StoredBackup(base.id().brief());

        assertThatThrownBy(() -> stored.cluster().sources().open(name.atRevision(3)))
                .hasMessageEndingWith("backup:@3");
        assertThatThrownBy(() -> stored.cluster().sources().open(name.atRevision(99)))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo("backup-not-found"));
    }

    @Test
    void aNamedBackupLeavesTheDataThatOthersRestore() {
        Backup first = stored.backUpWith(0, "db", "wiki");
        stored.backUpWith(1, "db", "!wiki");
        stored.backUpWith(2, "db", "wiki");

        ForgetBackups plan = plan(named(first.id()).withForce(true));
        assertThat(names(plan.sparedVolumes())).containsExactly("wiki@0");
        assertThat(plan.sparedVolumes()).allMatch(plan::isNeeded);
        forget(named(first.id()).withForce(true));

        assertThat(stored.volumes()).containsExactly("wiki@0", "db@1", "db@2", "wiki@2");
    }

    @Test
    void aPvcDoesNotCountAsDeletedBecauseTheDataOfOneRunWasRemoved() {
        for (int night = 0; night <= 5; night++) {
            stored.backUpWith(night, "db");
        }
        stored.recordUpTo(5);
        forget(named(stored.volume("db@2").id()).withForce(true));

        forget(Request.byPolicy(KEEP_ONE.keepChanges(ResticDuration.parse("2d"))));

        assertThat(stored.volumes()).containsExactly("db@1", "db@3", "db@4", "db@5");
    }

    @Test
    void aNamedVolumeBackupIsNotMissingAfterwardsButALostOneStillIs() {
        stored.backUpWith(0, "db", "wiki");
        stored.backUpWith(1, "db", "wiki");
        stored.backUp(2);
        stored.backUpWith(3, "db", "wiki");

        forget(named(stored.volume("db@1").id()));
        assertThat(stored.volumes()).hasSize(5).doesNotContain("db@1");

        stored.lose("wiki@1");
        stored.lose("db@0");
        plan(named(stored.volume("db@3").id()).withForce(true)).run();
        assertThat(stored.missing().names()).containsExactly("shop/db", "shop/wiki");
        assertThat(stored.missing().count()).isEqualTo(2);
    }

    @Test
    void anExpiredVolumeIsNotMissingWhenItsNameReturns() {
        stored.backUpWith(0, "db", "old");
        stored.backUpWith(100, "!db");
        forget(Request.byPolicy(KEEP_ONE));
        assertThat(stored.volumes()).containsExactly("db@0");

        stored.backUpWith(101, "!db", "!old");

        assertThat(stored.missing().isEmpty()).isTrue();
    }

    @Test
    void aKillAtAnyRemovalLeavesNothingListedWithoutItsData() {
        stored.backUpWith(0, "db", "wiki", "old");
        stored.backUpWith(1, "db", "wiki");
        stored.backUpWith(100, "db", "!wiki");
        stored.backUpWith(101, "db", "!wiki");
        int kills = 0;
        for (boolean isDone = false; !isDone; ) {
            var removals = new AtomicInteger();
            stored.beforeCall((name, argument) -> {
                if (name.startsWith("remove")
                        && argument instanceof Handle file
                        && file.kind() == FileKind.SNAPSHOT
                        && removals.incrementAndGet() > 1) {
                    throw new CancellationException();
                }
            });
            try {
                plan(Request.byPolicy(KEEP_ONE)).run();
                isDone = true;
            } catch (CancellationException killed) {
                kills++;
            }
            assertThat(stored.missing().names()).isEmpty();
            assertThat(kills).isLessThan(20);
        }
        assertThat(kills).isGreaterThan(5);
        assertThat(stored.volumes()).containsExactly("wiki@1", "db@101");
    }

    @Test
    void aLockedVolumeRepositoryStopsOnlyWhatRemovesVolumes() {
        Backup first = stored.backUpWith(0, "db");
        stored.backUpWith(1, "db");
        try (var _ = stored.repository().nested().orElseThrow().locks().lockShared()) {
            assertThatThrownBy(() -> plan(named(first.id())).run()).isInstanceOf(Problem.class);
            assertThat(stored.catalog().backups(Optional.empty()))
                    .as("so that the command can be repeated")
                    .contains(first);

            forget(Request.scheduled(KEEP_ONE, Scope.WITHOUT_VOLUMES, Set.of()));
            assertThat(stored.catalog().backups(Optional.empty())).hasSize(1);
        }
        forget(Request.scheduled(KEEP_ONE, Scope.ONLY_VOLUMES, Set.of()));
        assertThat(stored.volumes()).containsExactly("db@1");
    }

    @Test
    void aFullDiskDoesNotStopTheRemovalOfVolumeBackups() {
        stored.backUpWith(-2, "db");
        for (int night = -1; night <= 3; night++) {
            stored.backUpWith(night, "db");
        }
        stored.recordUpTo(3);
        fillDisk();

        assertThatThrownBy(() -> plan(Request.byPolicy(KEEP_ONE.keepChanges(ResticDuration.parse("1d"))))
                        .run())
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo("disk-full"));

        assertThat(stored.volumes()).doesNotContain("db@-2").contains("db@3");
        assertThat(stored.missing().isEmpty()).isTrue();
    }

    @Test
    void holdsAreListedWithTheirSize() {
        stored.backUpWith(0, "db");
        stored.backUpWith(1, "-db");
        stored.backUpWith(2, "-db");

        assertThat(plan(Request.byPolicy(KEEP_ONE)).holds().get(StoredNights.CLUSTER))
                .extracting(Hold::subject, Hold::reason, Hold::bytes)
                .containsExactly(tuple("shop/db", HoldReason.SHRUNK, 1000L));
        forget(Request.byPolicy(KEEP_ONE));
        assertThat(stored.volumes()).contains("db@0", "db@2");
    }

    @Test
    void theCommandNeedsIdsOrRules() {
        stored.backUp(0);
        assertThatThrownBy(() -> plan(Request.byPolicy(RetentionPolicy.NONE)))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo("forget-what"));
    }

    @Test
    void removedDataOfTheFutureIsNotMissedWhenItsDateComes() {
        stored.backUpWith(0, "db");
        Backup misdated = stored.backUpWith(FUTURE, "db");
        stored.backUpWith(FUTURE + 2, "db");

        forget(named(misdated.id()));
        stored.backUp(FUTURE + 1);

        assertThat(stored.volumes()).containsExactly("db@0", "db@" + (FUTURE + 2));
        assertThat(stored.missing().names()).isEmpty();
    }

    @Test
    void lostDataOfTheFutureIsNotMissedWhenItsDateComes() {
        loseDataOfTheFuture();

        forget(Request.byPolicy(KEEP_ONE));
        assertThat(plan(Request.byPolicy(KEEP_ONE)).volumes().shortenedRuns())
                .as("the record is replaced only once")
                .isEmpty();
        stored.backUp(FUTURE + 1);

        assertThat(stored.volumes()).containsExactly("db@1", "wiki@1", "wiki@" + FUTURE);
        assertThat(stored.missing().names()).isEmpty();
    }

    @Test
    void lostDataOfTheFutureStaysMissingForABackupThatUsedIt() {
        Backup withoutVolumes = stored.backUp(FUTURE + 1);
        loseDataOfTheFuture();

        plan(Request.byPolicy(KEEP_ONE)).run();

        assertThat(stored.missing().backups()).containsExactly(withoutVolumes.id());
    }

    /** Leaves the run of a removed backup with one of its two volumes. */
    private void loseDataOfTheFuture() {
        Backup misdated = stored.backUpWith(FUTURE, "db", "wiki");
        stored.backUpWith(1, "db", "wiki");
        forget(named(misdated.id()));
        stored.lose("db@" + FUTURE);
    }

    @Test
    void aPvcWhoseNewestDataWasRemovedDoesNotCountAsDeleted() {
        Backup first = stored.backUpWith(0, "db", "wiki");
        Backup removed = stored.backUpWith(1, "db", "wiki");
        forget(named(removed.id()).withForce(true));
        Backup withoutVolumes = stored.backUp(2);
        assertThat(stored.volumes()).containsExactlyInAnyOrder("db@0", "wiki@0");

        stored.lose("wiki@0");

        assertThat(stored.missing().backups()).containsExactly(first.id(), withoutVolumes.id());
    }
}
