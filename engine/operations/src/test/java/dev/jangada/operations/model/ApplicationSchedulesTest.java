package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.operations.schedule.ScheduledRun;
import dev.jangada.operations.schedule.ScheduledRun.Part;
import dev.jangada.operations.source.ClusterStateSource;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.operations.status.ExpectedProtection;
import dev.jangada.operations.status.MissedIntervals;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.MissedInterval;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Volumes with intervals and retention rules of their own, on the fakes of the model test. */
@Tag("gate")
@Tag("retention")
@Tag("long")
class ApplicationSchedulesTest {

    private static final String ORDERS = "shop/orders";
    private static final String PHOTOS = "shop/photos";
    private static final String WEEKLY_PHOTOS = "{name: media, pvcs: [shop/photos], every: 7d}";

    @TempDir(factory = SimulatedLives.InMemory.class)
    Path folder;

    private Simulation life;
    private Machine machine;
    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void start() {
        life = new Simulation(2, folder);
        machine = life.machine;
        life.choices.hasEtcd = false;
        life.choices.hasCache = true;
        life.choices.keepLast = 1;
        life.choices.keepDaily = 14;
        life.choices.keepWeekly = 0;
        life.choices.keepWithinDays = 1;
        life.choices.pruneDays = 7;
    }

    @AfterEach
    void stop() throws IOException {
        life.close();
    }

    private static String orders(String keys) {
        return "{name: orders, pvcs: [shop/orders], " + keys + "}";
    }

    /** The timer fires after some time, in which the database has changed. */
    private ScheduledRun.Result after(Duration time) {
        life.time.pass(time);
        life.cluster.volume(ORDERS).disk.write("rows", life.time.now().toString(), life.time.now());
        ScheduledRun.Result result = machine.run(Commands::scheduleRun).orElseThrow();
        result.parts().values().stream()
                .flatMap(part -> part.steps().stream())
                .map(StepResult::warnings)
                .forEach(some -> some.stream().map(Remark::english).forEach(warnings::add));
        return result;
    }

    private void days(int count, int runsPerDay) {
        for (int run = 0; run < count * runsPerDay; run++) {
            assertThat(after(Duration.ofDays(1).dividedBy(runsPerDay)).exitCode())
                    .as("%s", machine.monitor.problems())
                    .isEqualTo(ExitCode.DONE);
        }
    }

    private <T> T read(FakeDisk disk, BiFunction<Cluster, Repository, T> reader) {
        Cluster observer = machine.observer(disk);
        try (Repository repository = observer.repository().open()) {
            return reader.apply(observer, repository);
        }
    }

    private List<VolumeBackup> history(FakeDisk disk, String volume) {
        return read(
                disk,
                (_, repository) ->
                        new VolumeStore(repository).catalog(Optional.empty()).history(name(volume)));
    }

    private List<Instant> times(String volume) {
        return history(machine.disk, volume).stream().map(VolumeBackup::time).toList();
    }

    private List<Backup> backups() {
        return read(machine.disk, (_, repository) -> new Backups(repository).list(Optional.empty()));
    }

    private static VolumeName name(String volume) {
        return VolumeName.parse(volume).orElseThrow();
    }

    private Instant restoredTime(String source, String volume) {
        return read(
                machine.disk,
                (cluster, repository) -> SourceVolumes.find(cluster.moments(), repository, SourceName.parse(source))
                        .require(name(volume), warning -> warnings.add(warning.getMessage()))
                        .time());
    }

    private void assertIntact() {
        assertThat(machine.monitor.problems()).isEmpty();
        assertThat(machine.run(Commands::check)).contains(true);
    }

    @Test
    void eachVolumeHasItsInterval() {
        life.choices.keepWithinDays = 30;
        life.choices.applications = orders("every: 8h") + ", " + WEEKLY_PHOTOS;

        days(9, 3);

        assertThat(times(ORDERS)).hasSize(27);
        assertThat(times(FakeCluster.CACHE_VOLUME)).hasSize(10);
        assertThat(times(PHOTOS)).hasSize(2);
        assertThat(Duration.between(times(PHOTOS).getFirst(), times(PHOTOS).getLast())
                        .plusMinutes(1)
                        .toDays())
                .isBetween(6L, 7L);
        assertThat(machine.monitor.takeMessages()).isEmpty();
        assertThat(machine.monitor.takePings()).hasSize(10);
        assertIntact();
    }

    @Test
    void aRunDoesOnlyWhatIsDue() throws IOException {
        life.choices.hasEtcd = true;
        life.choices.applications = orders("every: 10m");
        assertThat(after(Duration.ofMinutes(1)).parts()).containsKeys(Part.APPLICATIONS, Part.BACKUP, Part.VOLUMES);

        assertThat(after(Duration.ofMinutes(5)).parts()).isEmpty();
        assertThat(machine.calls()).isZero();

        assertThat(after(Duration.ofMinutes(5)).parts()).containsOnlyKeys(Part.APPLICATIONS);
        assertThat(machine.calls()).isLessThanOrEqualTo(300);
        assertThat(backups().getLast())
                .matches(Backup::isOfApplication)
                .matches(backup -> !backup.withEtcd() && !backup.withHosts());
        assertThat(Files.readString(folder.resolve("metrics/jangada-volumes.prom")))
                .contains("volume=\"shop/orders\"} " + times(ORDERS).getLast().getEpochSecond());
    }

    /** As the Pod of a CronJob. */
    @Test
    void aMachineWithoutStateAsksTheRepositoryWhatIsDue() {
        life.choices.applications = orders("every: 10m");
        after(Duration.ofMinutes(1));
        Folders.restore(machine.home(), Map.of());

        assertThat(after(Duration.ofMinutes(5)).parts()).doesNotContainKey(Part.BACKUP);
        assertThat(times(ORDERS)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup:latest", "backup:@now"})
    void theNewestDataOfEachVolumeIsTheLatest(String source) {
        life.choices.applications = orders("every: 1h");
        after(Duration.ofMinutes(1));
        String nightly = backups().getLast().sourceName();
        after(Duration.ofHours(1));
        after(Duration.ofHours(1));
        warnings.clear();

        assertThat(restoredTime(source, ORDERS)).isEqualTo(times(ORDERS).getLast());
        assertThat(restoredTime(source, PHOTOS)).isEqualTo(times(PHOTOS).getLast());
        assertThat(restoredTime(nightly, ORDERS)).isEqualTo(times(ORDERS).getFirst());
        assertThat(warnings).isEmpty();
    }

    @Test
    void theNewestObjectsOfASelectedNamespaceAreItsLatest() {
        life.cluster.createNamespace("blog", 1);
        after(Duration.ofMinutes(1));
        machine.run(cluster -> Commands.create(cluster.withNamespaces(List.of("shop")), CreateBackup.Request.DEFAULT));
        List<Backup> all = backups();

        assertThat(latestOf("shop")).isEqualTo(all.getLast());
        assertThat(latestOf("blog")).isEqualTo(all.getFirst());
        assertThat(latestOf("shop", "blog")).isEqualTo(all.getFirst());
        assertThat(latestOf("*")).isEqualTo(all.getFirst());
        assertThat(restoredTime("backup:latest", ORDERS))
                .isEqualTo(times(ORDERS).get(1));
    }

    private Backup latestOf(String... namespaces) {
        Cluster cluster = machine.reader().withNamespaces(List.of(namespaces));
        try (ObjectSource source = cluster.sources().open(SourceName.StoredBackup.LATEST)) {
            return source.as(ClusterStateSource.class)
                    .flatMap(ClusterStateSource::origin)
                    .orElseThrow()
                    .backup();
        }
    }

    /** The list of volumes, which the pages show, must agree with the status. */
    private List<String> overdue() {
        return read(machine.disk, (cluster, repository) -> {
            var expected = new ExpectedProtection(cluster, Machine.NAME, life.time);
            List<String> missed = expected.volumes(repository).orElseThrow().intervals().stream()
                    .filter(interval -> interval.isMissed(life.time.now()))
                    .map(interval -> interval.volume())
                    .toList();
            BiPredicate<VolumeName, Instant> isOld = expected.overdueVolumes(repository);
            VolumeCatalog stored = new VolumeStore(repository).catalog(Optional.empty());
            assertThat(Stream.of(ORDERS, "shop/photos")
                            .filter(volume -> stored.history(name(volume)).stream()
                                    .map(VolumeBackup::time)
                                    .max(Comparator.naturalOrder())
                                    .filter(time -> isOld.test(name(volume), time))
                                    .isPresent()))
                    .containsExactlyElementsOf(missed);
            return missed;
        });
    }

    @Test
    void aMissedIntervalIsNotifiedAndStaysInTheMonthlyReport() {
        life.choices.applications = orders("every: 1h") + ", " + WEEKLY_PHOTOS;
        after(Duration.ofMinutes(1));
        life.time.pass(Duration.ofMinutes(90));
        assertThat(overdue()).isEmpty();
        life.cluster.unreachableHosts.add("node1");

        assertThat(after(Duration.ofHours(1)).exitCode()).isNotEqualTo(ExitCode.DONE);

        assertThat(overdue()).containsExactly(ORDERS);
        assertThat(machine.monitor.problems().get("volumes")).contains("The interval of shop/orders is 1");
        life.cluster.unreachableHosts.clear();
        assertThat(after(Duration.ofMinutes(1)).exitCode()).isEqualTo(ExitCode.DONE);
        List<Instant> around = times(ORDERS);

        life.choices.applications = orders("every: 12h, retention: {keepLast: 1}");
        days(9, 2);

        assertThat(times(ORDERS)).doesNotContainAnyElementsOf(around);
        List<MissedInterval> reported = read(
                machine.disk,
                (cluster, repository) -> new MissedIntervals(cluster, Machine.NAME, repository)
                        .between(FakeTime.START, life.time.now()));
        assertThat(reported)
                .contains(new MissedInterval(ORDERS, Duration.ofHours(1), around.getFirst(), around.getLast()));
        assertIntact();
    }

    @Test
    void neitherADeletedNamespaceNorARemovedRuleIsOverdue() {
        life.cluster.createNamespace("blog", 1);
        life.choices.applications = "{name: blog, namespaces: [blog], every: 30m}, " + orders("every: 1h");
        after(Duration.ofMinutes(1));
        life.cluster.deleteNamespace("blog");
        after(Duration.ofMinutes(30));
        life.choices.applications = "{name: blog, namespaces: [blog], every: 30m}";

        life.time.pass(Duration.ofHours(5));

        assertThat(overdue()).isEmpty();
    }

    @Test
    void aShorterRetentionRemovesNothingForSevenDaysAndSparesPinnedBackups() {
        FakeDisk copy = machine.newRepository(CopyModel.NAME);
        machine.copyDisks.put(copy.path.toString(), copy);
        life.choices.copies = () -> "{name: %s, url: %s}".formatted(CopyModel.NAME, copy.path);
        days(2, 1);
        Backup pinned = backups().getFirst();
        machine.run(cluster -> Commands.pin(cluster, pinned.id(), true));
        life.choices.applications = orders("retention: {keepLast: 2}");

        days(6, 1);
        assertThat(times(ORDERS)).hasSize(8);
        assertThat(warnings.getLast())
                .contains("The retention rules of shop/orders have changed", "remove 5 volume backups");

        days(3, 1);
        assertThat(times(ORDERS)).hasSize(3).startsWith(restoredTime(pinned.sourceName(), ORDERS));
        assertThat(times(PHOTOS)).hasSize(11);
        assertThat(history(copy, ORDERS)).extracting(VolumeBackup::time).isEqualTo(times(ORDERS));
        assertIntact();
    }

    @Test
    void aLongerRetentionOutlivesTheBackupsOfTheCluster() {
        life.choices.keepDaily = 2;
        life.choices.applications = orders("retention: {keepDaily: 6}");

        days(10, 1);

        assertThat(times(ORDERS)).hasSize(6);
        assertThat(times(PHOTOS)).hasSize(2);
        assertIntact();
    }

    /** As on a machine with other settings, or if an intruder has written the rules. */
    @Test
    void storedRulesThatTheSettingsDoNotHaveOnlyKeepMore() {
        life.choices.applications = orders("retention: {keepLast: 1}");
        days(7, 1);
        life.time.pass(Duration.ofDays(2));
        machine.run(cluster -> Commands.create(cluster, CreateBackup.Request.DEFAULT));
        Function<Cluster, Boolean> forget =
                cluster -> Commands.forget(cluster, ForgetBackups.Request.byPolicy(RetentionPolicy.NONE));

        life.choices.applications = "";
        machine.run(forget);
        assertThat(times(ORDERS)).hasSize(8);

        life.choices.applications = orders("retention: {keepLast: 1}");
        machine.run(forget);
        assertThat(times(ORDERS)).hasSize(1);
    }

    @Test
    void theBackupOfAnApplicationGoesWithItsVolumeData() {
        life.choices.applications = orders("every: 8h, retention: {keepLast: 4}");

        days(10, 3);

        // A night removes the backups, whose volume data follows in its next step.
        assertThat(times(ORDERS)).hasSizeBetween(4, 7);
        assertThat(backups()).filteredOn(Backup::isOfApplication).hasSameSizeAs(times(ORDERS));
        assertIntact();
    }

    @Test
    void threeWeeksWithChangingRulesAndMissedRuns() {
        live(21);
    }

    @Test
    @Tag("nightly")
    void threeYearsWithChangingRulesAndMissedRuns() {
        live(3 * 365);
    }

    /** What is older than two days is thinned out to the same backups, whatever its interval was. So only those days have every run. */
    @Test
    @Tag("nightly")
    void aRunStaysCheapAfterAYearAtFiveMinutes() {
        life.choices.keepWithinDays = 2;
        life.choices.keepWeekly = 52;
        life.choices.applications = orders("every: 12h");
        days(363, 2);
        life.choices.applications = orders("every: 5m");
        days(2, 24 * 12);

        var calls = new ArrayList<Integer>();
        while (calls.size() < 3) {
            if (after(Duration.ofMinutes(5)).parts().keySet().equals(Set.of(Part.APPLICATIONS))) {
                calls.add(machine.calls());
            }
        }

        System.out.println("Requests of one run: " + calls);
        assertThat(times(ORDERS)).hasSizeGreaterThan(2 * 24 * 12);
        assertThat(calls).allMatch(count -> count <= 300);
        assertIntact();
    }

    private void live(int days) {
        var random = new Random(days);
        int keepDaily = 0;
        int daysWithRule = 0;
        for (int day = 0; day < days; day++, daysWithRule++) {
            if (day == 0 || random.nextInt(12) == 0) {
                keepDaily = random.nextInt(2, 9);
                daysWithRule = 0;
            }
            // Hours are costly, so they come only once a quarter.
            int runsPerDay = day % 91 == 30 || day % 91 == 31 ? 24 : 2;
            life.choices.applications = orders(
                            "every: %dh, retention: {keepDaily: %d}".formatted(24 / runsPerDay, keepDaily))
                    + ", " + WEEKLY_PHOTOS;
            if (random.nextInt(10) == 0) {
                // The machine is off, and catches up when it starts.
                life.time.pass(Duration.ofHours(12));
                assertThat(after(Duration.ofHours(12)).exitCode()).isEqualTo(ExitCode.DONE);
            } else {
                days(1, runsPerDay);
            }
            List<Instant> kept = times(ORDERS);
            assertThat(kept.stream()
                            .map(time -> time.truncatedTo(ChronoUnit.DAYS))
                            .distinct())
                    .as("day %d", day)
                    .hasSizeGreaterThanOrEqualTo(Math.min(keepDaily, daysWithRule + 1));
            int ofHours = day % 91 >= 30 && day % 91 < 36 ? 48 : 0;
            assertThat(kept)
                    .as("day %d", day)
                    .hasSizeLessThanOrEqualTo(ofHours + (daysWithRule > 8 ? keepDaily + 6 : 30));
            assertThat(restoredTime("backup:latest", ORDERS))
                    .isEqualTo(kept.getLast())
                    .isAfter(life.time.now().minusSeconds(60));
            assertThat(restoredTime("backup:latest", PHOTOS))
                    .isAfter(life.time.now().minus(Duration.ofHours(7 * 24 + 13)));
            assertThat(machine.monitor.takeMessages()).as("day %d", day).isEmpty();
        }
        assertIntact();
    }
}
