package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.changes.Point;
import dev.jangada.backup.changes.Window;
import dev.jangada.backup.format.Backup;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.VolumeBackup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The first guarantee for one repository: what it lists restores what was promised, unless a fault has damaged it. */
final class Ledger {
    /** How many moments are restored in one step, besides the oldest and the newest. */
    private static final int SAMPLED_MOMENTS = 1;

    final FakeDisk disk;

    /** The listed backups by their original IDs, and the listed moments, both in the order in which they were made. */
    final SequencedMap<Id, Promise> backups = new LinkedHashMap<>();

    final SequencedMap<Point, Promise> moments = new LinkedHashMap<>();

    /** What is listed, and cannot be restored because of a fault. */
    final Set<Promise> damaged = Collections.newSetFromMap(new IdentityHashMap<>());

    private final Set<Promise> restored = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Map<Id, Map<String, String>> knownVolumes = new HashMap<>();
    private final Set<Id> misdated;
    private int losses;

    /** @param misdated the backups that were made with a wrong clock */
    Ledger(FakeDisk disk, Set<Id> misdated) {
        this.misdated = misdated;
        this.disk = disk;
    }

    Restorer open(Machine machine) {
        if (losses != disk.losses()) {
            losses = disk.losses();
            restored.clear();
            knownVolumes.clear();
        }
        return new Restorer(machine.observer(disk), knownVolumes);
    }

    /** The true time of a listed backup. */
    Instant madeAt(Backup backup) {
        return Objects.requireNonNull(backups.get(backup.original())).truth().time();
    }

    /** Takes the backups that are no longer listed out of this ledger. */
    List<Promise> dropUnlistedBackups(List<Backup> listed) {
        Set<Id> ids = listed.stream().map(Backup::original).collect(Collectors.toSet());
        return drop(backups, id -> !ids.contains(id));
    }

    List<Promise> dropUnlistedMoments(List<Window> windows) {
        return drop(moments, moment -> window(windows, moment).isEmpty());
    }

    private <K> List<Promise> drop(Map<K, Promise> promises, Predicate<K> isGone) {
        List<Promise> gone = List.copyOf(promises.keySet()).stream()
                .filter(isGone)
                .map(promises::remove)
                .toList();
        gone.forEach(damaged::remove);
        gone.forEach(restored::remove);
        return gone;
    }

    static Optional<Window> window(List<Window> windows, Point moment) {
        return windows.stream()
                .filter(window -> window.first().timeline().equals(moment.timeline())
                        && window.first().revision() <= moment.revision()
                        && moment.revision() <= window.last().revision()
                        && !moment.time().isBefore(window.first().time())
                        && !moment.time().isAfter(window.last().time()))
                .findFirst();
    }

    /**
     * Restores what is listed.
     *
     * @param mayBeDamaged which promises a fault can have broken in this step
     * @return those that have become damaged
     */
    List<Promise> restoreAll(
            Restorer restorer,
            List<Backup> listed,
            List<Window> windows,
            Predicate<Promise> mayBeDamaged,
            Random random) {
        var lost = new ArrayList<Promise>();
        for (Backup backup : listed) {
            Promise promise = Objects.requireNonNull(backups.get(backup.original()));
            judge(promise, mayBeDamaged, lost, () -> {
                if (!restored.contains(promise)) {
                    restorer.compare(backup, promise.truth());
                    restored.add(promise);
                }
                return otherVolumes(restorer, promise, new AsOf.OfBackup(backup));
            });
        }
        List<Point> points = List.copyOf(moments.keySet());

        Set<Integer> sample = random.ints(SAMPLED_MOMENTS, 0, Math.max(1, points.size()))
                .boxed()
                .collect(Collectors.toSet());
        for (int i = 0; i < points.size(); i++) {
            Point point = points.get(i);
            Promise promise = Objects.requireNonNull(moments.get(point));
            boolean isRead = i == 0
                    || i == points.size() - 1
                    || sample.contains(i)
                    || mayBeDamaged.test(promise)
                    || damaged.contains(promise);
            judge(promise, mayBeDamaged, lost, () -> {
                if (isRead && !restored.contains(promise)) {
                    restorer.compare(point, window(windows, point).orElseThrow(), promise.truth());
                    restored.add(promise);
                }
                return otherVolumes(restorer, promise, new AsOf.Time(point.time()));
            });
        }
        return lost;
    }

    /** Names the backups, moments and volume backups that exist now and restore what was promised. It changes nothing in this ledger. */
    List<String> restorable(Machine machine) {
        var names = new ArrayList<String>();
        try (var restorer = new Restorer(machine.observer(disk), new HashMap<>())) {
            for (Backup backup : restorer.backups()) {
                Promise promise = backups.get(backup.original());
                if (promise != null) {
                    restorer.compare(backup, promise.truth());
                    assertThat(otherVolumes(restorer, promise, new AsOf.OfBackup(backup)))
                            .as(promise.name())
                            .isEmpty();
                    names.add(promise.name());
                }
            }
            List<Window> windows = restorer.log().windows();
            moments.forEach((point, promise) -> window(windows, point).ifPresent(window -> {
                restorer.compare(point, window, promise.truth());
                assertThat(otherVolumes(restorer, promise, new AsOf.Time(point.time())))
                        .as(promise.name())
                        .isEmpty();
                names.add(promise.name());
            }));
            // Volume backups that a command makes have other times in each attempt.
            restorer.volumes().all().stream()
                    .filter(volume -> volume.origin()
                            .backup()
                            .filter(backups::containsKey)
                            .isPresent())
                    .forEach(volume -> names.add(volume.name() + " of " + volume.time() + " with "
                            + restorer.files(volume).hashCode()));
        }
        return names;
    }

    /** Forgets that moments were restored, because their changes or their backups were removed. */
    void rereadMoments() {
        moments.values().forEach(restored::remove);
    }

    private List<String> otherVolumes(Restorer restorer, Promise promise, AsOf asOf) {
        // A limit of the guarantee: data that is not a backup's own is found by its date, even if that is wrong.
        boolean isMisdated = asOf instanceof AsOf.OfBackup(Backup own) && misdated.contains(own.original());
        promise.volumes()
                .keySet()
                .removeIf(volume -> restorer.find(volume, asOf)
                        .filter(found -> !(asOf instanceof AsOf.OfBackup(Backup backup)
                                && found.origin().belongsTo(backup)))
                        .flatMap(found -> found.origin().backup())
                        .filter(other -> isMisdated || misdated.contains(other))
                        .isPresent());
        return promise.volumes().entrySet().stream()
                .filter(volume -> !restorer.files(volume.getKey(), asOf).equals(Optional.of(volume.getValue())))
                .map(volume -> volume.getKey() + " has the data of "
                        + restorer.find(volume.getKey(), asOf).map(VolumeBackup::time))
                .toList();
    }

    private void judge(
            Promise promise, Predicate<Promise> mayBeDamaged, List<Promise> lost, Supplier<List<String>> restore) {
        List<String> failures;
        try {
            failures = restore.get();
        } catch (Problem problem) {
            failures = List.of(problem.in(Locale.ENGLISH));
        }
        if (failures.isEmpty()) {
            damaged.remove(promise);
        } else if (!damaged.contains(promise)) {
            assertThat(mayBeDamaged.test(promise))
                    .as(
                            "guarantee 1: %s in %s restores what it did, but: %s",
                            promise.name(), disk.path.getFileName(), failures)
                    .isTrue();
            damaged.add(promise);
            lost.add(promise);
        }
    }
}
