package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.volumes.store.AsOf;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Coincidences that random lives reach only once in decades. */
final class RareEpisodes {

    private RareEpisodes() {}

    /** Each is for a new cluster. */
    static List<Episode> all() {
        return List.of(
                new Episode("END_OF_HOLD_VANISHES", RareEpisodes::endOfHoldVanishes),
                new Episode("UNCHANGED_VOLUME_IS_ARCHIVED", RareEpisodes::unchangedVolumeIsArchived),
                new Episode("HELD_COPY_IS_DAMAGED", RareEpisodes::heldCopyIsDamaged),
                new Episode("BASE_IS_RECORDED_LATE", RareEpisodes::baseIsRecordedLate),
                new Episode("BAD_SECTOR_AFTER_FAST_CLOCK", RareEpisodes::badSectorAfterFastClock));
    }

    /** The backups that have ended a hold vanish, while older ones that have it remain. The alarm must not return. */
    private static void endOfHoldVanishes(Simulation life) {
        life.hasKills = false;
        life.choices.keepLast = 10;
        FakeVolume old = life.cluster.volume(FakeCluster.DATA_VOLUMES.getLast());
        Fault.RECREATED_PVC.prepare(life);
        life.faults.add(Fault.RECREATED_PVC);
        var _ = Fault.RECREATED_PVC.begin(life);
        life.night();
        FakeDisk disk = life.machine.disk;
        Set<String> withHold = disk.files().keySet();
        FakeVolume created = life.cluster.volume(old.name);
        old.disk.files().forEach((name, file) -> created.disk.write(name, file.text(), file.modified()));
        life.endFaults();
        Action.CREATE.run(life);

        life.cluster.fill(created, "file");
        life.faults.add(Fault.VANISHED_SNAPSHOTS);
        disk.files().forEach((name, file) -> {
            if (file.handle.kind() == FileKind.SNAPSHOT && !withHold.contains(name)) {
                disk.remove(name);
            }
        });
        life.model.expectBack();
        var _ = Fault.damaged(life);
        life.nights(2);
        repair(life, Fault.VANISHED_SNAPSHOTS);
    }

    /** The last backup is too young for the rule, and directories are cached, so the next one could take over its whole tree. */
    private static void unchangedVolumeIsArchived(Simulation life) {
        life.hasKills = false;
        life.time.pass(Duration.ofHours(1));
        FakeDisk disk = life.machine.disk;
        List<String> older = volumePacks(disk, pack -> !pack.treePack());
        Action.CREATE.run(life);
        life.faults.add(Fault.ARCHIVED_PACKS);
        older.forEach(disk::archive);
        var _ = Fault.damaged(life);
        // Every listing shows it.
        life.model.damage = Model.Damage.REPORTED;
        Action.CREATE.run(life);
        disk.makeReadable();
        repair(life, Fault.ARCHIVED_PACKS);
    }

    /** A volume is emptied, and its last backup is damaged. The one before it has the same files. */
    private static void heldCopyIsDamaged(Simulation life) {
        life.hasKills = false;
        FakeDisk disk = life.machine.disk;
        List<String> older = volumePacks(disk, _ -> true);
        Action.CREATE.run(life);
        life.faults.addAll(List.of(Fault.LOST_FILE, Fault.UNMOUNTED_DISK));
        volumePacks(disk, _ -> true).stream()
                .filter(pack -> !older.contains(pack))
                .forEach(disk::remove);
        var _ = Fault.damaged(life);
        Fault.Repair mount = Fault.UNMOUNTED_DISK.begin(life);
        life.nights(4);
        assertThat(life.model.lastGood.has(FakeCluster.DATA_VOLUMES.getFirst())).isTrue();
        mount.run(new HashSet<>());
        repair(life, Fault.LOST_FILE);
        Action.COPY.run(life);
    }

    /** The recorder sees the revision of a backup days later. Once older changes have expired, the moments begin at that backup. */
    private static void baseIsRecordedLate(Simulation life) {
        life.hasKills = false;
        life.choices.keepLast = 1;
        life.cluster.work();
        Action.CREATE.run(life);
        life.pause(Duration.ofDays(Simulation.LONG_PERIOD_DAYS));
        for (boolean folds : List.of(false, true)) {
            life.cluster.work();
            life.record(folds);
            life.scheduledRun();
        }
        try (Restorer restorer = life.model.first.open(life.machine)) {
            var first =
                    new AsOf.Time(restorer.log().windows().getFirst().first().time());
            assertThat(restorer.find(FakeCluster.DATA_VOLUMES.getFirst(), first))
                    .as("guarantee 1: the first moment has its volume data")
                    .isPresent();
        }
    }

    /** All later snapshots of the change log have the date of that clock. The one with unreadable changes must still expire. */
    private static void badSectorAfterFastClock(Simulation life) {
        life.hasKills = false;
        life.faults.add(Fault.CLOCK_AHEAD);
        life.suspect.add("clock");
        life.time.setError(Duration.ofDays(400));
        life.cluster.work();
        life.record(true);
        life.time.setError(Duration.ZERO);
        life.endFaults();
        life.nights(2);
        FakeDisk disk = life.machine.disk;
        Set<String> older = disk.files().keySet();
        life.cluster.work();
        life.record(true);

        life.faults.add(Fault.UNREADABLE_FILE);
        disk.files().forEach((name, file) -> {
            if (file.handle.kind() == FileKind.PACK && !older.contains(name)) {
                disk.failReadsOf(name);
            }
        });
        var _ = Fault.damaged(life);
        life.cluster.work();
        life.record(true);
        repair(life, Fault.UNREADABLE_FILE);
    }

    private static List<String> volumePacks(FakeDisk disk, Predicate<Handle> wanted) {
        return disk.files().entrySet().stream()
                .filter(file -> FakeDisk.isVolumeData(file.getKey())
                        && file.getValue().handle.kind() == FileKind.PACK
                        && wanted.test(file.getValue().handle))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static void repair(Simulation life, Fault fault) {
        life.endFaults();
        life.faults.add(Fault.DAMAGED_FILE);
        Episode.repairRepository(life, fault);
        life.endFaults();
    }
}
