package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.jangada.backup.changes.Point;
import dev.jangada.backup.changes.Window;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.UidTag;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.documents.MoveNotice;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.AsOf;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The independent record of what was stored, which both repositories are compared with after each step. */
final class Model {

    /** What a step may do to the repository. */
    enum Effect {
        /** It removes nothing. */
        ADDS,
        /** It stores a backup with the data of every PVC that can be read, and removes nothing. */
        BACKS_UP_VOLUMES,
        APPLIES_RULES,
        /** Both of these. */
        BACKS_UP_AND_APPLIES_RULES,
        /** It removes the backups that the user has named. */
        REMOVES_NAMED,
        /** A fault destroys files. */
        DAMAGES
    }

    /** Whether files are damaged or lost, and whether Jangada has said so. */
    enum Damage {
        NONE,
        UNNOTICED,
        REPORTED
    }

    /** What a forget leaves, and the updates of one more night. */
    private static final int MAX_RECORD_FILES = 50;

    private static final Set<FileKind> REREAD =
            Set.of(FileKind.PACK, FileKind.INDEX, FileKind.SNAPSHOT, FileKind.RECORD, FileKind.VOLUME_RECORD);

    /** The names of the files that a hundred checkpoints have replaced, and the updates. */
    private static final int MAX_RECORD_OVERHEAD_BYTES = 100_000;

    Ledger first;
    Ledger second;
    LastGoodCopies lastGood = new LastGoodCopies();
    Damage damage = Damage.NONE;
    boolean isRecorderOn;

    /** The backups that the user is removing. */
    final Set<Id> named = new HashSet<>();

    /** The backups that unfinished operations read from. */
    final Set<Id> inUse = new HashSet<>();

    final Set<Id> misdated = new HashSet<>();
    private final VolumeTruth volumeTruth = new VolumeTruth();

    /** The promises of backups that are gone, for those that return. */
    private final Map<Id, Promise> formerBackups = new HashMap<>();

    private Set<Id> expectedBackups = Set.of();
    private Map<Point, Promise> expectedMoments = Map.of();

    /** Whether files of the record have vanished with the snapshots. Only the user can say that nothing else has. */
    boolean hasLostRecord;

    private final Machine machine;
    private final Random random;
    private final RetentionBounds bounds;

    Model(Machine machine, Random random) {
        this.machine = machine;
        this.random = random;
        this.bounds = new RetentionBounds(machine.choices);
        this.first = new Ledger(machine.disk, misdated);
        this.second = new Ledger(machine.secondDisk, misdated);
    }

    /** Puts an empty repository in the place of the first one. */
    void replaceFirst() {
        machine.disk = machine.newRepository("repository");
        first = new Ledger(machine.disk, misdated);
        lastGood = new LastGoodCopies();
        damage = Damage.NONE;
    }

    void replaceSecond() {
        machine.secondDisk = machine.newRepository("second");
        second = new Ledger(machine.secondDisk, misdated);
    }

    /**
     * Records what a step has added, and checks the first two guarantees.
     *
     * @param moment what the recorder has stored in this step
     */
    void check(Truth now, Effect effect, Optional<Point> moment) {
        try (Restorer restorer = first.open(machine)) {
            List<Backup> listed = restorer.backups();
            List<Window> windows = restorer.log().windows();
            listed.stream()
                    .map(Backup::original)
                    .filter(formerBackups::containsKey)
                    .forEach(id -> first.backups.put(id, formerBackups.remove(id)));
            var added = new ArrayList<Promise>();
            var fresh = new ArrayList<>(listed);
            fresh.removeIf(backup -> first.backups.containsKey(backup.original()));
            // A run repeats a backup that shares damage, and reads the volumes only after the last one.
            while (fresh.size() > 1 && damage != Damage.NONE) {
                added.add(addBackup(restorer, fresh.removeFirst(), now, Effect.ADDS));
            }
            volumeTruth.add(restorer.volumes(), now);
            fresh.forEach(backup -> added.add(addBackup(restorer, backup, now, effect)));
            moment.filter(_ -> now.isGood("clock"))
                    .ifPresent(point -> addMoment(restorer, windows, point, now).ifPresent(added::add));
            checkRemovals(listed, windows, now, effect);
            // New data may inherit damage only until that is known. What it restores from earlier backups may be
            // damaged for longer.
            Predicate<Promise> mayBeDamaged =
                    promise -> effect == Effect.DAMAGES || (damage == Damage.UNNOTICED && added.contains(promise));
            List<Promise> lost = first.restoreAll(restorer, listed, windows, mayBeDamaged, random);
            if (!lost.isEmpty()) {
                checkVerificationFails(listed, lost);
            }

            lastGood.check(first, restorer, now, machine.choices.hosts, effect == Effect.DAMAGES);
        }
    }

    /** Checks the seventh guarantee: a run has made a backup that can be restored. Its volumes may still share damage that nothing has read. */
    void checkBackupSince(Instant start) {
        try (Restorer restorer = first.open(machine)) {
            Backup newest = restorer.backups().stream()
                    .max(Comparator.comparing(first::madeAt).thenComparing(Backup::time))
                    .orElseThrow();
            assertThat(first.madeAt(newest)).as("guarantee 7: a backup is made").isAfter(start);
            assertThatCode(() -> restorer.compare(
                            newest,
                            Objects.requireNonNull(first.backups.get(newest.original()))
                                    .truth()))
                    .as("guarantee 7: the new backup can be restored")
                    .doesNotThrowAnyException();
        }
    }

    private Promise addBackup(Restorer restorer, Backup backup, Truth now, Effect effect) {
        String name = backup.sourceName() + " of " + now.time().truncatedTo(ChronoUnit.SECONDS);
        var promise = new Promise(name, now, restoredVolumes(restorer, now, new AsOf.OfBackup(backup)));
        Set<String> own = restorer.volumes().all().stream()
                .filter(volume -> volume.dumps() == 0 && volume.origin().belongsTo(backup))
                .map(volume -> volume.name().toString())
                .collect(Collectors.toCollection(TreeSet::new));
        if (effect == Effect.BACKS_UP_VOLUMES || effect == Effect.BACKS_UP_AND_APPLIES_RULES) {
            // The volumes of another cluster are not read until the user has confirmed it.
            boolean isUnconfirmed = now.suspect().contains("cluster")
                    && !UidTag.of(backup).orElseThrow().isConfirmed();
            assertThat(own)
                    .as("guarantee 1: the volumes of %s", name)
                    .isEqualTo(isUnconfirmed ? Set.of() : now.readableVolumes());
        }
        own.removeIf(volume -> damage == Damage.UNNOTICED && !promise.volumes().containsKey(volume));
        own.forEach(volume -> assertThat(Objects.equals(
                        promise.volumes().get(volume), now.volumes().get(volume)))
                .as("guarantee 1 and 5: %s restores the files that %s had", name, volume)
                .isTrue());
        first.backups.put(backup.original(), promise);
        if (now.suspect().contains("clock")) {
            misdated.add(backup.original());
        }
        lastGood.add(backup.original(), promise, own);
        return promise;
    }

    private Optional<Promise> addMoment(Restorer restorer, List<Window> windows, Point point, Truth now) {
        boolean isListed = Ledger.window(windows, point).isPresent();
        assertThat(isListed || damage != Damage.NONE)
                .as("guarantee 1: the recorded moment %s is listed", point)
                .isTrue();
        var promise = new Promise(
                "the moment " + point.time(), now, restoredVolumes(restorer, now, new AsOf.Time(point.time())));
        // A moment needs older files, which may have been damaged before it was recorded.
        if (isListed && damage == Damage.NONE) {
            first.moments.put(point, promise);
            return Optional.of(promise);
        }
        return Optional.empty();
    }

    private Map<String, Map<String, String>> restoredVolumes(Restorer restorer, Truth now, AsOf asOf) {
        var volumes = new TreeMap<String, Map<String, String>>();
        for (String volume : now.volumes().keySet()) {
            try {
                Optional<Map<String, String>> restored = restorer.files(volume, asOf);
                // A limit of the guarantee: with a wrong clock, it is only promised that the choice stays the same.
                if (volumeTruth.isDatedRight(volume, restorer.volumes(), now)) {
                    assertThat(restored)
                            .as("guarantee 1: %s restores the last data of %s", asOf, volume)
                            .isEqualTo(volumeTruth.last(volume, restorer.volumes()));
                }
                // Newer data that a fault has taken may return, or be in a copy.
                if (damage == Damage.NONE || volumeTruth.isLastListed(volume, restorer.volumes())) {
                    restored.ifPresent(files -> volumes.put(volume, files));
                }
            } catch (Problem problem) {
                assertThat(damage)
                        .as("guarantee 1: %s", problem.in(Locale.ENGLISH))
                        .isNotEqualTo(Damage.NONE);
            }
        }
        return volumes;
    }

    private void checkRemovals(List<Backup> listed, List<Window> windows, Truth now, Effect effect) {
        Set<Id> before = Set.copyOf(first.backups.keySet());
        Set<Promise> damaged = Collections.newSetFromMap(new IdentityHashMap<>());
        damaged.addAll(first.damaged);
        var promises = new HashMap<>(first.backups);
        List<Promise> backups = first.dropUnlistedBackups(listed);
        promises.keySet().removeAll(first.backups.keySet());
        formerBackups.putAll(promises);
        List<Promise> moments = first.dropUnlistedMoments(windows).stream()
                .filter(moment -> !damaged.contains(moment))
                // Until the next fold, changes that had expired can stand in for a vanished base. checkIsBack requires
                // the moment again.
                .filter(moment -> effect != Effect.ADDS || !expectedMoments.containsValue(moment))
                .toList();
        if (!backups.isEmpty() || !moments.isEmpty() || effect == Effect.DAMAGES) {
            first.rereadMoments();
        }
        assertThat(first.backups.keySet())
                .as("guarantee 2: the source of an unfinished operation stays")
                .containsAll(inUse);
        switch (effect) {
            case ADDS, BACKS_UP_VOLUMES ->
                assertThat(Stream.concat(backups.stream(), moments.stream()).map(Promise::name))
                        .as("guarantee 1: this step removes nothing")
                        .isEmpty();
            case APPLIES_RULES, BACKS_UP_AND_APPLIES_RULES -> {
                bounds.checkRemovedBackups(
                        backups.stream()
                                .filter(backup -> !damaged.contains(backup))
                                .toList(),
                        first.backups.values(),
                        now.time());
                bounds.checkRemovedMoments(
                        moments, first.moments.values(), now.time(), isRecorderOn && damage == Damage.NONE);
            }
            case REMOVES_NAMED ->
                before.stream().filter(id -> !first.backups.containsKey(id)).forEach(id -> {
                    assertThat(named)
                            .as("guarantee 1: only named backups are removed")
                            .contains(id);
                    lastGood.removed(id);
                });
            case DAMAGES -> {}
        }
    }

    /** Verifies on a copy of the disk, so that Jangada still has to find the damage by itself. */
    private void checkVerificationFails(List<Backup> listed, List<Promise> lost) {
        for (Backup backup : listed) {
            if (lost.contains(first.backups.get(backup.original()))) {
                assertThat(isIntact(cluster -> Commands.verify(cluster, backup.id())))
                        .as(
                                "guarantee 1: %s cannot be restored, but verification says intact",
                                Objects.requireNonNull(first.backups.get(backup.original()))
                                        .name())
                        .isFalse();
            }
        }
        assertThat(isIntact(Commands::check))
                .as(
                        "guarantee 1: %s cannot be restored, but the check says intact",
                        lost.getFirst().name())
                .isFalse();
    }

    private boolean isIntact(Predicate<Cluster> verification) {
        try {
            return verification.test(machine.observer(first.disk.copy()));
        } catch (Problem problem) {
            return false;
        }
    }

    /**
     * Checks the third guarantee after a copy.
     *
     * @param isFinished whether it ran to its end, so that the second repository must have everything that is intact
     */
    void checkCopy(boolean isFinished) {
        try (Restorer restorer = second.open(machine)) {
            List<Backup> listed = restorer.backups();
            List<Window> windows = restorer.log().windows();
            assertThat(Stream.concat(
                                    second.dropUnlistedBackups(listed).stream(),
                                    second.dropUnlistedMoments(windows).stream())
                            .map(Promise::name))
                    .as("guarantee 3: a copy removes nothing")
                    .isEmpty();
            listed.forEach(backup -> second.backups.computeIfAbsent(backup.original(), first.backups::get));
            // A copy that is killed may have moments whose backups an earlier one has brought.
            first.moments.forEach((point, promise) -> {
                if (isFinished
                        && damage == Damage.NONE
                        && Ledger.window(windows, point).isPresent()) {
                    second.moments.put(point, promise);
                }
            });
            if (isFinished) {
                assertThat(first.backups.entrySet().stream()
                                .filter(backup -> !first.damaged.contains(backup.getValue())
                                        && !second.backups.containsKey(backup.getKey()))
                                .map(backup -> backup.getValue().name()))
                        .as("guarantee 3: every intact backup is copied")
                        .isEmpty();
                assertThat(first.moments.keySet().stream()
                                .filter(point -> damage == Damage.NONE && !second.moments.containsKey(point)))
                        .as("guarantee 3: every moment is copied")
                        .isEmpty();
            }
            second.restoreAll(restorer, listed, windows, first.damaged::contains, random);
        }
    }

    /** Notes what the repository has, before a fault from which all of it must return. */
    void expectBack() {
        expectedBackups = Set.copyOf(first.backups.keySet());
        expectedMoments = new LinkedHashMap<>(first.moments);
    }

    /** Checks the sixth guarantee after a repair: nothing of what had vanished was deleted meanwhile. */
    void checkIsBack() {
        try (Restorer restorer = first.open(machine)) {
            List<Window> windows = restorer.log().windows();
            assertThat(first.backups.keySet())
                    .as("guarantee 6: vanished backups return")
                    .containsAll(expectedBackups);
            assertThat(expectedMoments.keySet())
                    .as("guarantee 6: vanished moments return")
                    .allMatch(point -> Ledger.window(windows, point).isPresent());
            first.moments.putAll(expectedMoments);
            expectedMoments = Map.of();
            first.rereadMoments();
            var _ = first.restoreAll(restorer, restorer.backups(), windows, _ -> true, random);
            assertThat(first.damaged.stream().map(Promise::name))
                    .as("guarantee 6: what returns has all its data")
                    .isEmpty();
        }
    }

    /** Checks that the records take no more space than the snapshots that exist, and a fixed amount. */
    void checkRecordSize() {
        Map<FileKind, IntSummaryStatistics> sizes = first.disk.files().values().stream()
                .collect(Collectors.groupingBy(
                        file -> file.handle.kind(), Collectors.summarizingInt(file -> file.bytes.length)));
        long snapshots = Objects.requireNonNull(sizes.get(FileKind.SNAPSHOT)).getSum();
        for (FileKind kind : List.of(FileKind.RECORD, FileKind.VOLUME_RECORD)) {
            IntSummaryStatistics record = sizes.getOrDefault(kind, new IntSummaryStatistics());
            assertThat(record.getCount())
                    .as("guarantee 6: the number of files in %s is bounded", kind)
                    .isLessThan(MAX_RECORD_FILES);
            assertThat(record.getSum())
                    .as("guarantee 6: the size of %s is bounded", kind)
                    .isLessThan(snapshots + MAX_RECORD_OVERHEAD_BYTES);
        }
    }

    /** Checks that ordinary churn has not filled the repository. */
    void checkSize(Instant now) {
        try (Restorer restorer = first.open(machine)) {
            bounds.checkSize(first, restorer.volumes().all(), now);
        }
    }

    /** Checks the fifth guarantee: Jangada has read every pack, index file, snapshot and file of the record since a time. */
    void checkReadSince(Instant limit) {
        // A limit of the guarantee: a migration reads its packs before it writes the config file that puts them to use.
        String target = Handle.OWN_KEY_DIRECTORY + "/";
        boolean isTargetUsed = first.disk.files().containsKey(target + "config");
        assertThat(first.disk.files().entrySet().stream()
                        .filter(file -> isTargetUsed || !file.getKey().startsWith(target))
                        .filter(file -> REREAD.contains(file.getValue().handle.kind())
                                && file.getValue().read.isBefore(limit)
                                && !MoveNotice.isAny(file.getValue().bytes))
                        .map(file -> file.getKey() + " at " + file.getValue().read))
                .as("guarantee 5: all files were read since %s", limit)
                .isEmpty();
    }
}
