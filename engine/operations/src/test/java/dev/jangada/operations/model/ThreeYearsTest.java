package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.problem.ExitCode;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a scheduled run costs after three years, against its second month: with volumes, recorded changes, a copy, and object lock in both
 * repositories. The operations are real; cluster, storage and time are the stand-ins of {@link ModelTest}.
 */
@Tag("nightly")
@Tag("retention")
@Tag("long")
class ThreeYearsTest {
    /** Whole weeks, and long enough to contain a renewal of all locks. */
    private static final int MEASURED_NIGHTS = 28;

    private static final Duration LIFE = Duration.ofDays(3 * 365);

    /** Audit records are kept for 13 months. Of the time before them, only the monthly backups remain, so it needs few runs. */
    private static final int LAST_NIGHTS = 400;

    @TempDir(factory = SimulatedLives.InMemory.class)
    Path folder;

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void requestsGrowNoFasterThanTheSnapshotsThatAreKept() throws IOException {
        try (var life = new Simulation(2, folder)) {
            List<FakeBucket> buckets = configure(life);
            nights(life, 30);
            Map<String, Long> early = measure(life, buckets);
            life.note("second month", early);
            life.choices.periodDays = Simulation.LONG_PERIOD_DAYS;
            nights(life, (int) (LIFE.minus(life.age()).toDays() - LAST_NIGHTS) / Simulation.LONG_PERIOD_DAYS);
            life.choices.periodDays = 1;
            nights(life, LAST_NIGHTS - MEASURED_NIGHTS);
            Map<String, Long> late = measure(life, buckets);

            ToDoubleFunction<String> growth =
                    name -> late.getOrDefault(name, 0L) / (double) early.getOrDefault(name, 0L);
            late.forEach((name, value) -> System.out.printf(
                    "| %s | %d | %d | %.1f |%n",
                    name, early.getOrDefault(name, 0L), value, growth.applyAsDouble(name)));
            assertThat(growth.applyAsDouble("requests"))
                    .isLessThanOrEqualTo(growth.applyAsDouble("kept: restorable snapshots"));
        }
    }

    private static List<FakeBucket> configure(Simulation life) {
        life.choices.hasCache = true;
        life.choices.keepDaily = 7;
        life.choices.keepWeekly = 4;
        life.choices.keepMonthly = 36;
        life.choices.keepChangesDays = 7;
        life.choices.pruneDays = 7;
        FakeDisk copy = life.machine.newRepository("offsite");
        life.machine.copyDisks.put(copy.path.toString(), copy);
        life.choices.copies =
                () -> "{name: offsite, url: %s, retention: {%s}}".formatted(copy.path, life.choices.retention());
        return Stream.of(life.machine.disk, copy)
                .map(disk -> new LockModel(life, disk).bucket)
                .toList();
    }

    private static void nights(Simulation life, int count) {
        for (int night = 0; night < count; night++) {
            day(life);
            run(life);
            life.note("calls", life.machine.calls());
        }
    }

    private static void day(Simulation life) {
        life.time.pass(Duration.ofDays(life.choices.periodDays));
        life.cluster.work();
        var _ = life.machine.run(process -> new FakeRecorder(life.cluster).catchUp(process, true));
        life.cluster.keys().compact();
    }

    private static void run(Simulation life) {
        assertThat(life.machine.run(Commands::scheduleRun).orElseThrow().exitCode())
                .as("on day %d: %s", life.age().toDays(), life.machine.monitor.problems())
                .isEqualTo(ExitCode.DONE);
    }

    /** The means for one night, and what the first repository keeps after them. */
    private static Map<String, Long> measure(Simulation life, List<FakeBucket> buckets) {
        var figures = new TreeMap<String, Long>();
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        var system = (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        for (int night = 0; night < MEASURED_NIGHTS; night++) {
            day(life);
            buckets.forEach(bucket -> bucket.requests.clear());
            long begun = system.getProcessCpuTime();
            long allocated = threads.getTotalThreadAllocatedBytes();
            run(life);
            figures.merge("processor ms", (system.getProcessCpuTime() - begun) / 1_000_000, Long::sum);
            figures.merge("allocated MB", (threads.getTotalThreadAllocatedBytes() - allocated) / 1_000_000, Long::sum);
            buckets.forEach(bucket -> bucket.requests.forEach((name, count) -> {
                figures.merge("requests", count, Long::sum);
                figures.merge("requests: " + name, count, Long::sum);
            }));
        }
        figures.replaceAll((_, sum) -> sum / MEASURED_NIGHTS);
        try (Restorer restorer = life.model.first.open(life.machine)) {
            figures.put(
                    "kept: restorable snapshots",
                    (long) restorer.backups().size() + restorer.volumes().all().size());
        }
        life.machine
                .disk
                .files()
                .values()
                .forEach(file -> figures.merge("kept: files " + file.handle.kind(), 1L, Long::sum));
        return figures;
    }
}
