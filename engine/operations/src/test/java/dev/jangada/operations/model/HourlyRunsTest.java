package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.operations.repository.CheckRepository;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What a run costs after many hourly ones, counted as a bucket would. The runs are real, and what the earlier ones have left is generated.
 * Cluster, storage and time are the stand-ins of {@link ModelTest}.
 */
@Tag("gate")
@Tag("retention")
@Tag("long")
class HourlyRunsTest {

    private static final int THIRTEEN_MONTHS_HOURS = 9500;
    private static final int MAX_REQUESTS = 1000;

    /** A listing then has two pages. */
    private static final int FEW_HOURS = 1100;

    /** Most index files exist just before the weekly prune. */
    private static final int HOURS_SINCE_PRUNE = 156;

    enum Setup {
        MACHINE,
        /** Without a state directory, and with an empty cache. Every step is due in every run. */
        POD,
        OBJECT_LOCK,
        COPY,
        VOLUMES,
        POD_WITH_LOCKED_COPY;

        boolean isPod() {
            return this == POD || this == POD_WITH_LOCKED_COPY;
        }
    }

    @TempDir(factory = SimulatedLives.InMemory.class)
    Path folder;

    private Simulation life;
    private Machine machine;
    private Setup setup = Setup.MACHINE;
    private final List<FakeDisk> disks = new ArrayList<>();

    @BeforeEach
    void start() {
        life = new Simulation(2, folder);
        machine = life.machine;
        life.choices.hasCache = true;
        life.choices.pruneDays = 7;
        disks.add(machine.disk);
    }

    @AfterEach
    void stop() throws IOException {
        life.close();
    }

    /** {@code -Djangada.model.episodes=REGEX} selects some. */
    static Stream<Setup> setups() {
        return Stream.of(Setup.values())
                .filter(one -> one.name().matches(System.getProperty("jangada.model.episodes", ".*")));
    }

    @ParameterizedTest
    @MethodSource("setups")
    @Tag("nightly")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aQuietRunAfterThirteenMonthsNeedsAtMostAThousandRequests(Setup tested) {
        age(tested, THIRTEEN_MONTHS_HOURS, HOURS_SINCE_PRUNE);

        for (int hour = 0; hour < 2; hour++) {
            long all = sum(countedRun());

            if (setup == Setup.POD_WITH_LOCKED_COPY) {
                // It prunes two repositories in every run.
                assertThat(disks).allMatch(disk -> sum(disk.bucket.orElseThrow().requests) <= MAX_REQUESTS);
            } else {
                assertThat(all).isLessThanOrEqualTo(MAX_REQUESTS);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"MACHINE,20", "POD_WITH_LOCKED_COPY,120"})
    void aQuietRunNeitherReadsNorKeepsListingAllFiles(Setup tested, long maxPages) {
        age(tested, FEW_HOURS, 60);

        Map<String, Long> requests = countedRun();

        assertThat(sum(requests)).isLessThan(FEW_HOURS);
        assertThat(requests.get("list SNAPSHOT")).isLessThan(maxPages);
        assertThat(requests.getOrDefault("load SNAPSHOT", 0L)).isLessThan(30);
        assertThat(requests.getOrDefault("load INDEX", 0L)).isLessThan(60);
    }

    @Test
    void filesThatARunSkipsAreReadInTheirTurn() {
        life.choices.pruneDays = 60;
        age(Setup.MACHINE, 150, 60);
        Instant begun = life.time.now();
        Set<String> old = machine.disk.files().keySet();

        for (int week = 0; week < 4; week++) {
            assertThat(run(Duration.ofDays(Simulation.LONG_PERIOD_DAYS))).isEqualTo(ExitCode.DONE);
        }

        Set<FileKind> kinds = Set.of(FileKind.SNAPSHOT, FileKind.INDEX, FileKind.PACK, FileKind.RECORD);
        assertThat(machine.disk.files().entrySet())
                .filteredOn(file -> old.contains(file.getKey())
                        && kinds.contains(file.getValue().handle.kind()))
                .hasSizeGreaterThan(400)
                .allMatch(file -> file.getValue().read.isAfter(begun));
    }

    @ParameterizedTest
    @EnumSource(names = {"SNAPSHOT", "INDEX"})
    void aCheckFindsDamageThatRunsSkipAndTheyThenKeepReportingIt(FileKind kind) {
        age(Setup.MACHINE, 150, 60);
        machine.disk.flipBit(oldest(file -> file.handle.kind() == kind), 20);

        assertThat(machine.run(cluster -> {
                    try (Repository repository = cluster.repository().open()) {
                        return new CheckRepository(cluster, repository)
                                .run(PackSelection.none(), CheckProgress.NONE)
                                .isIntact();
                    }
                }))
                .contains(false);
        for (int hour = 0; hour < 2; hour++) {
            assertThat(run(Duration.ofHours(1))).isEqualTo(ExitCode.INCOMPLETE);
        }

        assertThat(machine.run(Commands::repair)).contains(true);
        assertThat(run(Duration.ofHours(1))).isEqualTo(ExitCode.DONE);
        assertThat(machine.monitor.problems()).isEmpty();
    }

    /** The earliest are those of real runs, which may expire. */
    private String oldest(Predicate<FakeDisk.File> wanted) {
        return machine.disk.files().values().stream()
                .filter(wanted)
                .skip(20)
                .findFirst()
                .orElseThrow()
                .handle
                .path();
    }

    /** Makes the state after so many hourly runs. */
    private void age(Setup wanted, int hours, int hoursSincePrune) {
        configure(wanted);
        assertThat(run(Duration.ofHours(1))).isEqualTo(ExitCode.DONE);
        List<Snapshot> audited = HourlyHistory.auditRecords(
                in(machine.disk, first -> first.snapshots().all()));
        Map<Id, Snapshot> records = new HashMap<>(history(machine.disk, "").addAuditRecords(audited, hours));
        records.values().removeIf(snapshot -> !snapshot.tags().contains("evidence=verify"));
        for (FakeDisk copy : disks.subList(1, disks.size())) {
            in(machine.disk, first -> {
                history(copy, "").addCopies(records, first.blobs());
                return true;
            });
        }
        for (FakeDisk disk : disks) {
            in(disk, repository -> {
                repository.record().tidy(repository.snapshots().ids(), true);
                return true;
            });
        }
        if (!setup.isPod()) {
            addUnprunedFiles(hoursSincePrune);
        }
        if (machine.protectFor.isPresent()) {
            for (FakeDisk disk : disks) {
                int lockedHours =
                        Math.min(hours / 10, (int) LockModel.PERIOD.plusDays(7).toHours());
                Map.of(FileKind.SNAPSHOT, 2, FileKind.INDEX, 3, FileKind.PACK, 6, FileKind.RECORD, 4)
                        .forEach((kind, each) -> history(disk, "").addDeletedFiles(kind, each * lockedHours));
            }
        }
        // This run locks the generated files, and fills the cache.
        assertThat(run(Duration.ofHours(1)))
                .as("%s", machine.monitor.problems())
                .isEqualTo(ExitCode.DONE);
    }

    private void configure(Setup wanted) {
        setup = wanted;
        life.choices.hasVolumes = setup == Setup.VOLUMES;
        if (setup == Setup.COPY || setup == Setup.POD_WITH_LOCKED_COPY) {
            FakeDisk copy = machine.newRepository(CopyModel.NAME);
            machine.copyDisks.put(copy.path.toString(), copy);
            life.choices.copies = () -> "{name: %s, url: %s, retention: {%s}}"
                    .formatted(CopyModel.NAME, copy.path, life.choices.retention());
            disks.add(copy);
        }
        for (FakeDisk disk : disks) {
            if (setup == Setup.OBJECT_LOCK || setup == Setup.POD_WITH_LOCKED_COPY) {
                var _ = new LockModel(life, disk);
            } else {
                var _ = new FakeBucket(disk, life.time);
            }
        }
    }

    /** Adds as many index files for each hour as a real run does. */
    private void addUnprunedFiles(int hours) {
        Map<FakeDisk, Set<String>> before = new HashMap<>();
        disks.forEach(disk -> before.put(disk, disk.files().keySet()));
        assertThat(run(Duration.ofHours(1)))
                .as("%s", machine.monitor.problems())
                .isEqualTo(ExitCode.DONE);
        before.forEach((disk, old) -> disk.files().forEach((name, file) -> {
            if (file.handle.kind() == FileKind.INDEX && !old.contains(name)) {
                history(disk, name.replace(file.handle.path(), "")).addIndexFiles(hours);
            }
        }));
    }

    private HourlyHistory history(FakeDisk disk, String directory) {
        return HourlyHistory.in(
                new FakeBackend(disk, directory, life.time, () -> {}, false),
                Machine.PASSPHRASE.toCharArray(),
                life.random);
    }

    private <T> T in(FakeDisk disk, Function<Repository, T> work) {
        try (Repository repository = machine.observer(disk).repository().open()) {
            return work.apply(repository);
        }
    }

    private ExitCode run(Duration after) {
        life.time.pass(after);
        life.cluster.work();
        if (setup.isPod()) {
            Folders.restore(machine.home(), Map.of());
        }
        return machine.run(Commands::scheduleRun).orElseThrow().exitCode();
    }

    private Map<String, Long> countedRun() {
        var system = (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        List<FakeBucket> buckets =
                disks.stream().map(disk -> disk.bucket.orElseThrow()).toList();
        buckets.forEach(bucket -> bucket.requests.clear());
        long begun = system.getProcessCpuTime();

        assertThat(run(Duration.ofHours(1)))
                .as("%s", machine.monitor.problems())
                .isEqualTo(ExitCode.DONE);

        long millis = (system.getProcessCpuTime() - begun) / 1_000_000;
        var requests = new TreeMap<String, Long>();
        buckets.forEach(bucket -> bucket.requests.forEach((name, count) -> requests.merge(name, count, Long::sum)));
        System.out.printf(
                "%s: %d snapshot files, %d index files, %s requests, %d ms: %s%n",
                setup,
                count(FileKind.SNAPSHOT),
                count(FileKind.INDEX),
                buckets.stream().map(bucket -> sum(bucket.requests)).toList(),
                millis,
                requests);
        return requests;
    }

    private long count(FileKind kind) {
        return disks.stream()
                .flatMap(disk -> disk.files().values().stream())
                .filter(file -> file.handle.kind() == kind)
                .count();
    }

    private static long sum(Map<String, Long> requests) {
        return requests.values().stream().mapToLong(Long::longValue).sum();
    }
}
