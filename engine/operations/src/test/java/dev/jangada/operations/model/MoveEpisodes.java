package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.status.FindingType;
import dev.jangada.operations.model.Model.Effect;
import dev.jangada.repository.format.Id;
import java.util.List;
import java.util.Set;

/** The repository of the settings moves to another address. */
record MoveEpisodes(Simulation life) {

    List<Episode> all() {
        return List.of(
                new Episode("COMPLETE_MOVE", _ -> complete()), new Episode("INCOMPLETE_MOVE", _ -> incomplete()));
    }

    /** The nights after it must be without an alarm. */
    private void complete() {
        life.night();
        moveTo("complete", life.machine.disk);
        life.nights(2);
    }

    /** A night and a pin come after the last rsync. */
    private void incomplete() {
        life.hasKills = false;
        life.choices.keepLast = 3;
        life.night();
        Id pinned = life.model.first.backups.lastEntry().getKey();
        FakeDisk synced = life.machine.disk.copy();
        life.expectSuccess("backup pin", Effect.ADDS, cluster -> Commands.pin(cluster, pinned, true));
        life.night();
        Set<Id> before = Set.copyOf(life.model.first.backups.keySet());
        life.choices.keepLast = 1;

        FakeDisk former = moveTo("incomplete", synced);
        life.faults.add(Fault.SET_BACK);
        life.model.damage = Model.Damage.UNNOTICED;
        life.check(Effect.DAMAGES);
        // The checks of each night require a new backup and the alarm.
        life.hasKills = true;
        life.nights(3);
        life.hasKills = false;
        life.night();
        assertThat(life.machine.monitor.problems())
                .as("guarantee 6: what stayed behind is reported")
                .containsKey("damage");

        life.endFaults();
        life.step("backup copy", Effect.ADDS, cluster -> Commands.fetch(cluster, former.path));
        assertThat(life.model.first.backups.keySet())
                .as("guarantee 6: nothing was deleted meanwhile, and the rest is fetched")
                .containsAll(before);
        assertThat(life.alarms.status().has(FindingType.SNAPSHOTS_VANISHED))
                .as("guarantee 4: fetching ends the alarm")
                .isFalse();
        life.model.damage = Model.Damage.NONE;
        life.nights(3);
        assertThat(life.model.first.backups)
                .as("guarantee 2: the pin has moved too")
                .containsKey(pinned);
        life.expectSuccess("backup unpin", Effect.ADDS, cluster -> Commands.pin(cluster, pinned, false));
        life.choices.keepLast = 2;
    }

    /** Changes the address in the settings to one that has the files of a disk. Returns what stays at the old address. */
    private FakeDisk moveTo(String name, FakeDisk content) {
        FakeDisk disk = life.machine.disk;
        FakeDisk former = disk.copy();
        life.machine.copyDisks.put(former.path.toString(), former);
        disk.setBackTo(content.copy());
        disk.path = life.machine.folder.resolve(name);
        Folders.write(disk.path.resolve("config"), "");
        return former;
    }

    /** An empty repository has replaced the first one, whose backups the user does not want back. */
    static void giveUpFormerRepository(Simulation life) {
        assertThat(life.alarms.status().has(FindingType.SNAPSHOTS_VANISHED))
                .as("guarantee 6: the backups of the former repository are missed")
                .isTrue();
        var copies = life.choices.copies;
        life.choices.copies = () -> "";
        assertThat(life.machine.run(Commands::acceptLosses)).contains(true);
        life.choices.copies = copies;
    }
}
