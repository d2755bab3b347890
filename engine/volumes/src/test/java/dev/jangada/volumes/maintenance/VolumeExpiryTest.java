package dev.jangada.volumes.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.holds.ClockDoubt;
import dev.jangada.backup.retention.KeepList;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.backup.retention.KeepReason.Volume;
import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.problem.Remark;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Membership;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeSummary;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("volumes")
class VolumeExpiryTest {

    private static final Instant DAY_ZERO = Instant.parse("2026-03-02T04:30:00Z");
    private static final RetentionPolicy THREE_DAYS = RetentionPolicy.NONE.keep(RetentionPeriod.DAILY, 3);
    private static final Remark WHY = new Remark("why", "why", "por quê");

    private final List<VolumeBackup> volumes = new ArrayList<>();
    private final Map<VolumeRuns.Entry, Optional<VolumeRun>> runs = new LinkedHashMap<>();
    private final Set<Id> backups = new HashSet<>();

    private Consistency consistency = Consistency.LIVE;
    private boolean isUnprotected;
    private long bytes = 1;

    private static Instant day(int day) {
        return DAY_ZERO.plus(Duration.ofDays(day));
    }

    private static Id id(String text) {
        return Id.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Origin origin(int day) {
        return new Origin("production", Optional.of(id("backup " + day)), Optional.empty(), "jangada");
    }

    private VolumeRun.Stored store(String name, int day, Origin origin) {
        var summary = new VolumeSummary(
                new VolumeName("shop", name),
                name.endsWith(".pod") ? VolumeMethod.DUMP : VolumeMethod.FILES,
                consistency,
                false,
                day(day),
                day(day),
                1,
                bytes,
                Duration.ZERO,
                Optional.of("MongoDB"),
                isUnprotected,
                Membership.NONE);
        volumes.add(new VolumeBackup(id(name + day), id(name + day), id("tree"), origin, summary, 0, 0, List.of()));
        return new VolumeRun.Stored(id(name + day), summary, 0, List.of(), List.of());
    }

    private void run(int day, List<String> stored, List<String> gaps, boolean isLimited, boolean hasFailed) {
        var run = new VolumeRun(
                origin(day),
                day(day),
                day(day),
                isLimited,
                stored.stream().map(name -> store(name, day, origin(day))).toList(),
                gaps.stream()
                        .map(name -> new VolumeRun.Missing(new VolumeName("shop", name), WHY))
                        .toList(),
                List.of(),
                Optional.of(WHY).filter(_ -> hasFailed));
        runs.put(
                new VolumeRuns.Entry(
                        id("run " + day),
                        id("tree"),
                        origin(day),
                        day(day),
                        stored.size(),
                        gaps.size(),
                        0,
                        isLimited,
                        hasFailed,
                        List.of()),
                Optional.of(run));
    }

    /** A run on each day of a period, including its last. */
    private void runs(int from, int to, List<String> stored, List<String> gaps) {
        IntStream.rangeClosed(from, to).forEach(day -> run(day, stored, gaps, false, false));
    }

    private static Backup backupWithoutVolumes(int day) {
        return new Backup(
                id("tagged"),
                new Snapshot(
                        day(day).plusSeconds(60),
                        id("tree"),
                        Optional.empty(),
                        List.of(),
                        "production",
                        "",
                        List.of(Backup.TAG),
                        ""));
    }

    private VolumeExpiry expiry(int today) {
        return new VolumeExpiry(
                volumes,
                List.copyOf(runs.keySet()),
                run -> runs.getOrDefault(run, Optional.empty()),
                backups,
                TrustedTime.at(day(today)),
                _ -> false);
    }

    private List<String> kept(RetentionPolicy policy, int today) {
        return names(expiry(today)
                .keepList(policy, List.of(), ClockDoubt.of(List.of()))
                .ids());
    }

    private List<String> refusing(int today) {
        KeepList list = expiry(today).keepList(RetentionPolicy.NONE, List.of(), ClockDoubt.of(List.of()));
        return names(list.ids().stream().filter(list::refusesById).toList());
    }

    private List<String> names(Collection<String> ids) {
        return volumes.stream()
                .filter(volume -> ids.contains(volume.id().toString()))
                .map(volume -> volume.name().name()
                        + Duration.between(DAY_ZERO, volume.time()).toDays())
                .sorted()
                .toList();
    }

    @Test
    void unconfirmedImagesKeepTheConfirmedOnesBeforeThem() {
        for (int day = 0; day < 4; day++) {
            var summary = new VolumeSummary(
                    VolumeName.IMAGES, VolumeMethod.IMAGES, Consistency.UNCHANGED, false, day(day), day(day), 1, 1);
            volumes.add(new VolumeBackup(
                    id("images" + day), id("images" + day), id("tree"), origin(day), summary, 0, 0, List.of()));
            if (day < 2) {
                runs.put(
                        new VolumeRuns.Entry(
                                id("run " + day),
                                id("tree"),
                                origin(day),
                                day(day),
                                1,
                                0,
                                0,
                                false,
                                false,
                                List.of("jangada-images=" + id("tree"))),
                        Optional.empty());
            }
        }

        KeepList last = expiry(4)
                .keepList(RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1), List.of(), ClockDoubt.of(List.of()));

        assertThat(last.ids()).containsExactly(id("images3").toString());
        assertThat(expiry(4).confirmedImages(last))
                .containsExactly(new KeepList.Entry(id("images1").toString(), KeepReason.Volume.RESTORED, true));
    }

    @Test
    void eachVolumeIsCountedSeparatelyAndKeepsItsBackupsWhileLaterOnesFail() {
        runs(0, 4, List.of("a", "b"), List.of());
        runs(5, 99, List.of("a"), List.of("b"));

        assertThat(kept(THREE_DAYS, 99)).containsExactly("a97", "a98", "a99", "b2", "b3", "b4");
    }

    @Test
    void aKeptBackupWithoutVolumesKeepsTheEarlierDataThatItRestores() {
        runs(0, 9, List.of("a"), List.of());
        Backup backup = backupWithoutVolumes(1);

        assertThat(names(expiry(9)
                        .keepList(THREE_DAYS, List.of(backup), ClockDoubt.of(List.of(backup)))
                        .ids()))
                .containsExactly("a1", "a7", "a8", "a9");
    }

    @Test
    void partialBackupsDoNotReplaceCompleteOnes() {
        runs(0, 0, List.of("a"), List.of());
        runs(1, 9, List.of("a"), List.of("a"));

        assertThat(kept(THREE_DAYS, 9)).containsExactly("a0", "a7", "a8", "a9");
        assertThat(refusing(9)).containsExactly("a0");
    }

    @Test
    void liveCopiesNeverDisplaceTheLastConsistentOne() {
        consistency = Consistency.PAUSED;
        runs(0, 4, List.of("a"), List.of());
        consistency = Consistency.LIVE;
        runs(5, 104, List.of("a"), List.of());

        assertThat(kept(THREE_DAYS, 104)).containsExactly("a102", "a103", "a104", "a4");
        assertThat(refusing(104)).containsExactly("a104", "a4");

        consistency = Consistency.BACKUP_MODE;
        runs(105, 105, List.of("a"), List.of());
        assertThat(kept(THREE_DAYS, 105)).containsExactly("a103", "a104", "a105");
    }

    @Test
    void unprotectedCopiesOfADatabaseDisplaceNoConsistentOneAndAreBounded() {
        consistency = Consistency.PAUSED;
        runs(0, 4, List.of("a"), List.of());
        consistency = Consistency.LIVE;
        isUnprotected = true;
        runs(5, 104, List.of("a"), List.of());

        assertThat(kept(THREE_DAYS, 104)).containsExactly("a102", "a103", "a104", "a2", "a3", "a4");
    }

    @Test
    void aBuiltInDumpStaysAsLongAsTheFilesForWhichItMakesUp() {
        runs(0, 0, List.of("data", "db.pod"), List.of());
        runs(1, 60, List.of("other"), List.of("data"));

        assertThat(kept(THREE_DAYS, 60)).containsExactly("data0", "db.pod0", "other58", "other59", "other60");

        consistency = Consistency.PAUSED;
        runs(61, 63, List.of("data"), List.of());
        assertThat(kept(THREE_DAYS, 63)).doesNotContain("data0", "db.pod0");
    }

    @Test
    void aBackupThatIsKeptKeepsItsVolumeData() {
        runs(0, 1, List.of("a", "deleted"), List.of());
        runs(2, 50, List.of("a"), List.of());
        backups.add(id("backup 0"));

        assertThat(kept(THREE_DAYS, 50)).containsExactly("a0", "a48", "a49", "a50", "deleted0");
    }

    @Test
    void aDeletedVolumeStaysForTheLongestPeriodAfterItWasLastSeen() {
        RetentionPolicy policy = THREE_DAYS.keep(RetentionPeriod.WEEKLY, 8);
        runs(0, 0, List.of("a"), List.of());
        runs(1, 10, List.of(), List.of("a"));
        runs(11, 66, List.of(), List.of());
        assertThat(kept(policy, 66)).containsExactly("a0");

        runs(67, 67, List.of(), List.of());
        assertThat(kept(policy, 67)).isEmpty();
        assertThat(kept(policy.keep(RetentionPeriod.YEARLY, RetentionPolicy.ALL), 67))
                .containsExactly("a0");
        assertThat(kept(policy.keep(RetentionPeriod.YEARLY, 999_999_999), 67)).containsExactly("a0");
    }

    @Test
    void aDeletedVolumeStaysForThirtyDaysAtLeast() {
        runs(0, 0, List.of("a"), List.of());
        runs(1, 30, List.of(), List.of());

        assertThat(kept(RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1), 30)).containsExactly("a0");
    }

    @Test
    void onlyRunsThatListedAllVolumesProveADeletion() {
        runs(0, 0, List.of("a"), List.of());
        run(100, List.of("b"), List.of(), true, false);
        run(101, List.of(), List.of(), false, true);
        assertThat(kept(THREE_DAYS, 500)).containsExactly("a0", "b100");

        runs(102, 102, List.of(), List.of());
        assertThat(kept(THREE_DAYS, 500)).containsExactly("b100");

        runs.replaceAll((_, _) -> Optional.empty());
        assertThat(kept(THREE_DAYS, 500)).as("with damaged records").containsExactly("a0", "b100");
    }

    @Test
    void undoCopiesReplaceNothingAndExpireAfterThirtyDays() {
        runs(0, 0, List.of("a"), List.of());
        store("a", 1, Origin.undo("production", "restore", "jangada"));
        RetentionPolicy lastOne = RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1);

        assertThat(kept(lastOne, 30)).containsExactly("a0", "a1");
        assertThat(kept(lastOne, 32)).as("by the clock alone").containsExactly("a0", "a1");
        run(32, List.of(), List.of("a"), false, false);
        assertThat(kept(lastOne, 32)).containsExactly("a0");
        assertThat(kept(RetentionPolicy.NONE, 32)).containsExactly("a0", "a1");
    }

    @Test
    void aRunFromTheFutureExpiresNothing() {
        runs(0, 2, List.of("a", "b"), List.of());
        runs(900, 903, List.of("a"), List.of());

        assertThat(kept(THREE_DAYS, 3)).contains("a0", "a1", "a2", "b0", "b1", "b2");
    }

    @Test
    void dataOfAFastClockGoesWithItsBackupOnceItsDateHasPassed() {
        runs(0, 9, List.of("a"), List.of());
        var time = new TrustedTime(day(10), day(10), Map.of(volumes.get(5).id(), day(0).plus(Duration.ofDays(1))));
        var expiry = new VolumeExpiry(
                volumes,
                List.copyOf(runs.keySet()),
                run -> runs.getOrDefault(run, Optional.empty()),
                backups,
                time,
                _ -> false);

        assertThat(names(expiry.keepList(THREE_DAYS, List.of(), ClockDoubt.of(List.of()))
                        .ids()))
                .containsExactly("a7", "a8", "a9");
        backups.add(id("backup 5"));
        assertThat(names(expiry.keepList(THREE_DAYS, List.of(), ClockDoubt.of(List.of()))
                        .ids()))
                .contains("a5");
    }

    @Test
    void bothWaysOfRemovalHaveEveryReason() {
        long seed = Long.getLong("jangada.seed", 1);
        var random = new Random(seed);
        var byPolicy = new ArrayList<KeepList.Entry>();
        var byId = new ArrayList<KeepList.Entry>();
        for (int round = 0; round < 300; round++) {
            VolumeExpiry expiry = randomHistory(random);
            List<Backup> staying = List.of(backupWithoutVolumes(random.nextInt(100)));
            List<KeepList.Entry> ofPolicy =
                    expiry.keepList(THREE_DAYS, staying, ClockDoubt.of(staying)).entries();
            List<KeepList.Entry> ofIds = expiry.keepList(RetentionPolicy.NONE, staying, ClockDoubt.of(staying))
                    .entries();
            assertThat(ofIds)
                    .as("seed %d, round %d", seed, round)
                    .containsAll(ofPolicy.stream()
                            .filter(KeepList.Entry::refusesById)
                            .toList());
            byPolicy.addAll(ofPolicy);
            byId.addAll(ofIds);
        }

        // VolumeForgetter adds these two.
        Set<Volume> expected = EnumSet.complementOf(EnumSet.of(Volume.RESTORED, Volume.FOR_NEXT_BACKUP));
        for (List<KeepList.Entry> entries : List.of(byPolicy, byId)) {
            assertThat(entries.stream().map(KeepList.Entry::reason).distinct()).containsAll(expected);
            assertThat(entries.stream()
                            .filter(KeepList.Entry::refusesById)
                            .map(entry -> entry.reason().code())
                            .distinct())
                    .containsExactlyInAnyOrder(
                            "held",
                            "stores-hold",
                            "before-held",
                            "newest-complete-volume",
                            "newest-volume",
                            "last-consistent",
                            "dump");
        }
    }

    /** Runs with gaps, losses, dumps, undo copies, deleted PVCs and wrong dates. */
    private VolumeExpiry randomHistory(Random random) {
        volumes.clear();
        runs.clear();
        backups.clear();
        var names = new ArrayList<>(List.of("a", "b", "db.pod"));
        int day = 0;
        for (int count = 1 + random.nextInt(10); count > 0; count--) {
            day += 2 + random.nextInt(20);
            consistency = random.nextBoolean() ? Consistency.LIVE : Consistency.PAUSED;
            isUnprotected = random.nextInt(6) == 0;
            bytes = random.nextInt(8) == 0 ? 1 : 1000;
            names.removeIf(_ -> random.nextInt(12) == 0);
            run(
                    day,
                    names.stream().filter(_ -> random.nextInt(5) > 0).toList(),
                    names.stream().filter(_ -> random.nextInt(5) == 0).toList(),
                    random.nextInt(8) == 0,
                    false);
            if (random.nextInt(5) == 0) {
                backups.add(id("backup " + day));
            }
            if (random.nextInt(8) == 0) {
                store("a", day + 1, Origin.undo("production", "restore", "jangada"));
            }
        }
        Map<Id, Instant> savedAt = volumes.stream()
                .filter(_ -> random.nextInt(8) == 0)
                .collect(Collectors.toMap(VolumeBackup::id, _ -> DAY_ZERO));
        Instant now = day(day + random.nextInt(40) - 10);
        return new VolumeExpiry(
                volumes,
                List.copyOf(runs.keySet()),
                run -> runs.getOrDefault(run, Optional.empty()),
                backups,
                new TrustedTime(now, now, savedAt),
                _ -> false);
    }

    @Test
    void recordsOfRunsStayWithTheirDataAndForTheStatus() {
        runs(0, 3, List.of("a"), List.of());
        run(4, List.of(), List.of(), false, true);
        backups.add(id("backup 0"));

        assertThat(expiry(4).unusedRuns(List.of(volumes.get(1))))
                .extracting(VolumeRuns.Entry::time)
                .containsExactly(day(2));
    }
}
