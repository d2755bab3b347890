package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.backup.schedule.StepResult.Outcome;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.repository.CheckRepository;
import dev.jangada.operations.schedule.ScheduledRun;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.PackSelection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The volumes and the copies of scheduled runs, for a few nights on the fakes of the model test. */
@Tag("gate")
@Tag("retention")
@Tag("long")
class ScheduledPartsTest {
    private static final int LARGE_BYTES = 200_000;

    @TempDir(factory = SimulatedLives.InMemory.class)
    Path folder;

    private Simulation life;
    private Machine machine;

    @BeforeEach
    void start() {
        life = new Simulation(2, folder);
        machine = life.machine;
        life.choices.hasEtcd = false;
    }

    @AfterEach
    void stop() throws IOException {
        life.close();
    }

    private ScheduledRun.Result night() {
        return night(() -> {});
    }

    private ScheduledRun.Result night(Runnable afterBackup) {
        life.time.pass(Duration.ofDays(1));
        life.cluster.work();
        machine.monitor.takePings();
        return machine.run(cluster -> new ScheduledRun(cluster, Locale.ENGLISH, Optional.empty())
                        .run(new ScheduledRun.Listener() {
                            @Override
                            public void onEnded(ScheduledRun.Part part, RunStatus status, Optional<Instant> nextDrill) {
                                if (part == ScheduledRun.Part.BACKUP) {
                                    afterBackup.run();
                                }
                            }
                        }))
                .orElseThrow();
    }

    private void writeLargeFile(int size) {
        var bytes = new byte[size];
        life.random.nextBytes(bytes);
        life.cluster
                .volume(FakeCluster.DATA_VOLUMES.getFirst())
                .disk
                .write("large", Base64.getEncoder().encodeToString(bytes), life.time.now());
    }

    /** @param freeBytes with some, the large volume becomes a gap; with none, the record of the run does not fit either */
    @ParameterizedTest
    @ValueSource(ints = {LARGE_BYTES / 4, 0})
    void volumesThatFindTheDiskFullPruneAndAreStored(int freeBytes) {
        life.choices.keepLast = 1;
        life.choices.pruneDays = 30;
        for (int i = 0; i < 3; i++) {
            writeLargeFile(LARGE_BYTES);
            night();
        }
        writeLargeFile(LARGE_BYTES);

        ScheduledRun.Result run = night(() -> machine.disk.freeBytes.set(freeBytes));

        StepResult create = Objects.requireNonNull(run.parts().get(ScheduledRun.Part.VOLUMES))
                .result(Step.CREATE)
                .orElseThrow();
        assertThat(create.outcome()).isEqualTo(Outcome.OK);
        assertThat(create.warnings()).extracting(Remark::code).contains("made-room");
        assertThat(machine.monitor.problems()).isEmpty();
        assertThat(machine.run(Commands::check)).contains(true);
    }

    private FakeDisk addCopy(String settings) {
        FakeDisk disk = machine.newRepository(CopyModel.NAME);
        machine.copyDisks.put(disk.path.toString(), disk);
        setCopy(disk, settings);
        return disk;
    }

    private void setCopy(FakeDisk disk, String settings) {
        life.choices.copies = () -> "{name: %s, url: %s, %s}".formatted(CopyModel.NAME, disk.path, settings);
    }

    private static List<String> packs(FakeDisk disk, boolean ofVolumes) {
        return disk.files().entrySet().stream()
                .filter(file -> file.getValue().handle.kind() == FileKind.PACK)
                .map(Map.Entry::getKey)
                .filter(name -> FakeDisk.isVolumeData(name) == ofVolumes)
                .toList();
    }

    /** Hits every blob, because the next update heals those that the first repository has too. */
    private static void damage(FakeDisk disk, String pack) {
        for (int position = 20; position < disk.find(pack).orElseThrow().bytes.length; position += 30) {
            disk.flipBit(pack, position);
        }
    }

    private void checkCopy() {
        assertThat(machine.run(cluster -> {
                    Cluster ofCopy =
                            cluster.withRepository(cluster.settings().copies().getFirst());
                    try (Repository repository = ofCopy.repository().openUncached()) {
                        return new CheckRepository(ofCopy, repository)
                                .run(PackSelection.all(), CheckProgress.NONE)
                                .isIntact();
                    }
                }))
                .contains(false);
    }

    private void assertCopyFails(ScheduledRun.Result run) {
        assertThat(run.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
        assertThat(machine.monitor.takePings()).isNotEmpty().noneMatch(FakeMonitor.Ping::isSuccess);
        assertThat(life.alarms.status().protection().layers(State.FAILING)).containsExactly(Layer.SECOND_COPY);
        assertThat(machine.monitor.problems()).containsOnlyKeys("copy");
        assertThat(machine.monitor.problems().get("copy")).contains("-r " + CopyModel.NAME);
    }

    private void assertAllIsWell(ScheduledRun.Result run) {
        assertThat(run.exitCode()).isEqualTo(ExitCode.DONE);
        assertThat(machine.monitor.problems()).isEmpty();
        assertThat(life.alarms.status().protection().layers(State.FAILING)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "verify: never, "})
    void aCopyWithKnownDamageIsFailingUntilItsRetentionHasRemovedIt(String verify) {
        life.choices.keepLast = 1;
        life.choices.pruneDays = 1;
        life.choices.hasVolumes = false;
        FakeDisk copy = addCopy(verify + "retention: {keepLast: 30}");
        night();
        List<String> first = packs(copy, false);
        night();
        first.forEach(name -> damage(copy, name));
        checkCopy();

        assertCopyFails(night());
        assertCopyFails(night());

        setCopy(copy, verify + "retention: {keepLast: 1}");
        assertThat(Objects.requireNonNull(night().copies().get(CopyModel.NAME)).steps())
                .extracting(StepResult::step, StepResult::outcome)
                .contains(tuple(Step.FORGET, Outcome.OK), tuple(Step.PRUNE, Outcome.OK));
        assertAllIsWell(night());
    }

    @Test
    void scheduledRunsFindDamageInVolumeDataThatOnlyTheCopyHas() {
        life.choices.keepLast = 1;
        FakeDisk copy = addCopy("retention: {keepLast: 30}");
        writeLargeFile(1000);
        night();
        List<String> first = packs(copy, true);
        writeLargeFile(1000);
        assertAllIsWell(night());
        first.forEach(name -> damage(copy, name));
        life.choices.periodDays = Simulation.LONG_PERIOD_DAYS;

        Instant end = life.time.now().plus(Simulation.SCRUB_PERIOD);
        ScheduledRun.Result run;
        do {
            life.time.pass(Duration.ofDays(Simulation.LONG_PERIOD_DAYS - 1));
            run = night();
        } while (run.exitCode() == ExitCode.DONE && life.time.now().isBefore(end));

        assertCopyFails(run);
    }

    private static void damageRecord(FakeDisk disk) {
        disk.files().keySet().stream()
                .filter(name -> name.contains("record/index/"))
                .forEach(name -> disk.flipBit(name, 20));
    }

    private void assertIntactOnANewMachine(FakeDisk disk) {
        assertThat(Commands.check(machine.observer(disk.copy()))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDamagedRecordIsReportedAndThenRepairedByTheRuns(boolean isOfAppendOnlyCopy) {
        life.choices.keepLast = 30;
        FakeDisk copy = addCopy("verify: always");
        copy.isAppendOnly = true;
        night();
        FakeDisk disk = isOfAppendOnlyCopy ? copy : machine.disk;
        damageRecord(disk);

        assertThat(night().exitCode()).isEqualTo(ExitCode.INCOMPLETE);
        assertThat(machine.monitor.problems().toString()).contains("record/index/");

        assertAllIsWell(night());
        assertIntactOnANewMachine(disk);
    }

    @Test
    void aRepairEndsTheAlarmAboutTheRecordOfAnAppendOnlyCopy() {
        FakeDisk copy = addCopy("verify: never");
        copy.isAppendOnly = true;
        night();
        damageRecord(copy);
        checkCopy();

        assertThat(machine.run(cluster -> Commands.repair(
                        cluster.withRepository(cluster.settings().copies().getFirst()))))
                .contains(true);

        assertIntactOnANewMachine(copy);
        assertAllIsWell(night());
    }

    @Test
    void aCopyIsNotReadIfThatIsSwitchedOff() {
        FakeDisk copy = addCopy("verify: never");
        night();
        life.time.pass(Duration.ofHours(1));

        ScheduledRun.Result run = night();

        assertAllIsWell(run);
        assertThat(Objects.requireNonNull(run.copies().get(CopyModel.NAME))
                        .result(Step.VERIFY)
                        .map(StepResult::outcome))
                .contains(Outcome.SKIPPED);
        assertThat(copy.files().keySet()).noneMatch(name -> name.contains("scrub"));
    }
}
