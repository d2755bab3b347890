package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.SchedulePause;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.operations.schedule.PauseSchedule;
import dev.jangada.operations.schedule.ScheduledRun;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulation of {@link ModelTest} in a bucket with object lock. See docs/design/model-test.md. */
@Tag("gate")
@Tag("retention")
@Tag("long")
class LockModelTest {

    /** An even seed gives the storage a clock of its own. */
    private static final long SEED = 2 * Long.getLong("jangada.seed", 1);

    @TempDir(factory = SimulatedLives.InMemory.class)
    Path folder;

    private void live(long seed, BiConsumer<Simulation, LockModel> story) throws IOException {
        try (var life = new Simulation(seed, Files.createTempDirectory(folder, "life"))) {
            try {
                life.night();
                var locks = new LockModel(life, life.machine.disk);
                life.afterRun = run -> {
                    locks.check(parts(run), parts(run).size() > 1);
                    run.flatMap(ScheduledRun.Result::status)
                            .flatMap(status ->
                                    status.protection().row(Layer.OBJECT_LOCK).last())
                            .ifPresent(until -> assertThat(until)
                                    .as("the date in the table")
                                    .isBeforeOrEqualTo(locks.protectedUntil()));
                };
                story.accept(life, locks);
                System.out.println(
                        "Seed " + seed + " has lived for " + life.age().toDays() + " days: " + life.counts);
            } catch (AssertionError | RuntimeException e) {
                System.out.println("-Djangada.seed=" + seed / 2 + " fails after:\n" + life.history());
                throw e;
            }
        }
    }

    /** Adds a copy with its own retention, in another bucket. */
    private static void lockedCopy(Simulation life) {
        Consumer<Optional<ScheduledRun.Result>> first = life.afterRun;
        var copy = new LockModel(life, CopyModel.switchOn(life).ledger.disk);
        life.afterRun = life.afterRun.andThen(first).andThen(run -> {
            copy.check(
                    run.stream()
                            .flatMap(result -> result.copies().values().stream())
                            .toList(),
                    true);
            run.flatMap(ScheduledRun.Result::status)
                    .ifPresent(status -> assertThat(status.protection()
                                    .copies()
                                    .getFirst()
                                    .protectedUntil()
                                    .orElseThrow())
                            .as("the date of the copy in the table")
                            .isAfter(life.time.now())
                            .isBeforeOrEqualTo(copy.protectedUntil()));
        });
    }

    private static List<RunStatus> parts(Optional<ScheduledRun.Result> run) {
        return run.stream().flatMap(result -> result.parts().values().stream()).toList();
    }

    private static void years(Simulation life, int days) {
        life.night();
        life.hasKills = true;
        while (life.age().toDays() < days) {
            life.choices.changeRetention(life.random);
            life.choices.keepWeekly = 10;
            life.longNights(3);
            life.nights(life.random.nextInt(2));
        }
        assertThat(life.counts).containsKeys("bucket pruned", "bucket rescued");
    }

    @Test
    void keptBackupsStayLockedAndTheBucketStaysBounded() throws IOException {
        live(SEED, (life, _) -> {
            life.night();
            // Early enough for the versions in the old directory to expire.
            Action.MIGRATE.run(life);
            years(life, 55);
        });
    }

    @Test
    @Tag("nightly")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void alsoForYears() throws IOException {
        long seed = 2 * SimulatedLives.newSeed();
        for (int i = 1; i <= Integer.getInteger("jangada.model.lives", 3); i++) {
            live(seed + 2L * i, (life, _) -> {
                lockedCopy(life);
                years(life, Integer.getInteger("jangada.model.days", 2 * 366));
            });
        }
    }

    @Test
    void locksThatAreNotRenewedAreReportedBeforeTheyEnd() throws IOException {
        live(SEED, (life, locks) -> {
            life.night();
            Instant until = row(life).last().orElseThrow();
            assertThat(row(life).state()).isEqualTo(State.ON);

            life.time.pass(Duration.ofDays(23));
            assertThat(life.alarms.status().has(FindingType.LOCKS_END)).isTrue();
            List<FakeDisk.File> packs = life.machine.disk.list("", FileKind.PACK);
            locks.bucket.refusesLocks = true;
            ScheduledRun.Result refused =
                    life.machine.run(Commands::scheduleRun).orElseThrow();
            assertThat(parts(Optional.of(refused)).getFirst().steps().stream()
                            .map(step -> step.step().word() + " " + step.outcome()))
                    .containsExactly("create OK", "verify OK", "forget OK", "prune FAILED", "protect INCOMPLETE");
            assertThat(life.machine.disk.list("", FileKind.PACK))
                    .as("no pack goes before its successor is locked")
                    .containsAll(packs);
            assertThat(life.machine.monitor.problems()).containsKey("backups");
            assertThat(List.of(row(life), life.machine.fleetRow().protection().row(Layer.OBJECT_LOCK)))
                    .allSatisfy(row -> {
                        assertThat(row.state()).isEqualTo(State.FAILING);
                        assertThat(row.last()).contains(until);
                        assertThat(row.count().orElseThrow().covered())
                                .isEqualTo(row.count().orElseThrow().total() - 1);
                    });

            life.time.pass(Duration.ofDays(15));
            assertThat(row(life).loss(life.time.now()).code()).isEqualTo("not-protected");

            // The locks are renewed by the server's clock, even if no backup can be made.
            locks.bucket.refusesLocks = false;
            life.time.setError(Duration.ofDays(4000));
            life.machine.disk.freeBytes.set(Long.MIN_VALUE / 2);
            ScheduledRun.Result failed = life.machine.run(Commands::scheduleRun).orElseThrow();
            assertThat(failed.exitCode()).isEqualTo(ExitCode.FAILED);
            locks.check(parts(Optional.of(failed)), false);
            assertThat(row(life).state()).isEqualTo(State.ON);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPausedRunRenewsTheLocksOfACopyAndPings(boolean copyOnly) throws IOException {
        live(SEED, (life, _) -> {
            var copy = new LockModel(life, CopyModel.switchOn(life).ledger.disk);
            life.night();
            life.choices.copyOnly = copyOnly;
            Instant lastBackup = life.time.now();
            for (int pause = 0; pause < 2; pause++) {
                var _ = life.machine.run(cluster -> new PauseSchedule(cluster).pause(SchedulePause.MAX_LENGTH));
                life.time.pass(Duration.ofDays(6));
                var _ = life.machine.run(process -> new FakeRecorder(life.cluster).catchUp(process, true));
                life.machine.monitor.takePings();

                assertThat(life.machine
                                .run(Commands::scheduleRun)
                                .orElseThrow()
                                .copies()
                                .values())
                        .flatExtracting(RunStatus::steps)
                        .extracting(StepResult::step)
                        .containsExactly(Step.PROTECT);

                assertThat(life.machine.monitor.takePings())
                        .as("%s", life.machine.monitor.problems())
                        .singleElement()
                        .matches(FakeMonitor.Ping::isSuccess);
                assertThat(copy.protectedUntil()).isAfter(life.time.now().plus(LockModel.PERIOD));
                assertThat(life.machine.run(
                                cluster -> new PauseSchedule(cluster).maxAge().isExceeded(lastBackup, life.time.now())))
                        .as("too old for the web UI")
                        .contains(false);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPausedRunThatCannotRenewTheLocksOfACopyFails(boolean copyOnly) throws IOException {
        live(SEED, (life, _) -> {
            FakeDisk copy = CopyModel.switchOn(life).ledger.disk;
            var _ = new LockModel(life, copy);
            life.night();
            life.choices.copyOnly = copyOnly;
            var _ = life.machine.run(cluster -> new PauseSchedule(cluster).pause(SchedulePause.MAX_LENGTH));
            copy.files().keySet().forEach(copy::remove);
            life.machine.monitor.takePings();

            ScheduledRun.Result run = life.machine.run(Commands::scheduleRun).orElseThrow();

            assertThat(run.exitCode()).isNotEqualTo(ExitCode.DONE);
            assertThat(run.status().orElseThrow().findings())
                    .extracting(StatusFinding::type)
                    .containsAnyOf(FindingType.COPY_FAILED, FindingType.COPY_NOT_UPDATED);
            assertThat(life.machine.monitor.takePings()).singleElement().matches(ping -> !ping.isSuccess());
        });
    }

    @Test
    void aPruneAfterTheDeletionOfAllSnapshotsLeavesWhatARescueNeeds() throws IOException {
        live(SEED, (life, locks) -> {
            FakeDisk disk = life.machine.disk;
            List<String> snapshots = disk.files().keySet().stream()
                    .filter(path -> path.contains("snapshots/"))
                    .toList();
            List<String> packs = disk.files().keySet().stream()
                    .filter(path -> path.contains("data/"))
                    .toList();
            snapshots.forEach(disk::remove);
            assertThat(life.alarms.status().has(FindingType.FILES_HIDDEN)).isTrue();

            assertThatThrownBy(() -> life.machine.run(Commands::prune))
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("snapshots-vanished"));
            assertThat(disk.files()).containsKeys(packs.toArray(String[]::new));
            var _ = life.machine.run(Commands::acceptLosses);

            for (int i = 0; i < 2; i++) {
                life.time.pass(Duration.ofDays(40));
                var _ = life.machine.run(Commands::prune);
            }

            assertThat(disk.files()).doesNotContainKeys(packs.toArray(String[]::new));
            assertThat(locks.bucket.all().entrySet().stream()
                            .filter(file -> file.getValue().getFirst().file.isPresent())
                            .map(Map.Entry::getKey))
                    .containsAll(snapshots)
                    .containsAll(packs);
        });
    }

    @Test
    void deletedFilesStayLockedUntilTheUserDecides() throws IOException {
        live(SEED, (life, locks) -> {
            FakeDisk disk = life.machine.disk;
            List<String> deleted = disk.files().keySet().stream()
                    .filter(path -> path.matches(".*(snapshots|data|index)/.*"))
                    .toList();
            deleted.forEach(disk::remove);
            life.time.pass(Duration.ofDays(25));

            var _ = life.machine.run(Commands::protect);

            Instant later = life.time.now().plus(LockModel.PERIOD);
            Map<String, List<FakeBucket.Stored>> versions = locks.bucket.all();
            assertThat(deleted)
                    .allMatch(path -> Objects.requireNonNull(versions.get(path))
                            .getFirst()
                            .isLockedAt(later));
        });
    }

    private static Protection.Row row(Simulation life) {
        return life.alarms.status().protection().row(Layer.OBJECT_LOCK);
    }
}
