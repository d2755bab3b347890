package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.operations.model.Model.Effect;
import dev.jangada.operations.repository.RepairRepository;
import dev.jangada.operations.schedule.ScheduledRun;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.format.Id;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What happens to a copy in the settings. */
record CopyEpisodes(Simulation life, CopyModel copy) {
    private List<Episode> all() {
        return List.of(
                new Episode("COPY_KEEPS_LESS", _ -> keepsLess()),
                new Episode("COPY_KEEPS_MORE", _ -> keepsMore()),
                new Episode("COPY_VANISHES", _ -> vanishes()),
                new Episode(
                        "FAILED_WORKLOAD_IN_COPY",
                        _ -> Episode.failedWorkload(
                                life,
                                good -> assertThat(copy.ledger.backups)
                                        .as(
                                                "guarantee 3: a copy keeps the last backup from which a failed workload started")
                                        .containsKey(good))),
                new Episode("HEALED_FROM_COPY", _ -> healed()),
                new Episode("SET_BACK_IN_A_POD", _ -> setBackInAPod()),
                new Episode("APPEND_ONLY_COPY", _ -> appendOnly()),
                new Episode("HOLD_IN_NEW_REPOSITORY", _ -> holdInNewRepository()));
    }

    Episode named(String name) {
        return all().stream()
                .filter(story -> story.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void keepsLess() {
        life.choices.keepLast = 5;
        life.choices.keepChangesDays = 4;
        copy.rules.keepLast = 1;
        copy.rules.keepChangesDays = 1;
        life.nights(2);
        life.hasKills = false;
        life.night();
        assertThat(copy.ledger.backups)
                .as("guarantee 3: the copy applies its own rules")
                .hasSizeLessThan(life.model.first.backups.size());

        // The first of these runs removes the snapshot of the change log that the night has replaced.
        updateCopies();
        int writes = copy.ledger.disk.writes();
        updateCopies();
        assertThat(copy.ledger.disk.writes())
                .as("guarantee 3: nothing that has expired returns")
                .isEqualTo(writes);
        life.choices.keepLast = 2;
    }

    private void updateCopies() {
        life.expectSuccess(
                "schedule run --copies",
                Effect.ADDS,
                cluster -> new ScheduledRun(cluster, Locale.ENGLISH, Optional.empty())
                                .runRest(
                                        new ScheduledRun.Rest(Optional.empty(), false, true),
                                        ScheduledRun.Listener.NONE)
                                .exitCode()
                        == ExitCode.DONE);
    }

    private void keepsMore() {
        life.choices.keepLast = 1;
        life.choices.keepChangesDays = 1;
        copy.rules.keepLast = 5;
        copy.rules.keepChangesDays = 4;
        life.nights(3);
        life.hasKills = false;
        life.night();
        assertThat(life.model.first.backups.keySet().containsAll(copy.ledger.backups.keySet()))
                .as("guarantee 3: removals are not copied")
                .isFalse();
        life.choices.keepLast = 2;
    }

    private void vanishes() {
        life.hasKills = false;
        FakeDisk disk = copy.ledger.disk;
        disk.files().keySet().forEach(disk::remove);
        life.hasOtherAlarm = true;
        life.nights(2);
        assertThat(disk.files())
                .as("guarantee 4: a copy that has vanished is not created again")
                .isEmpty();
        assertThat(life.alarms.status().protection().layers(State.FAILING))
                .as("guarantee 4: the table")
                .containsExactly(Layer.SECOND_COPY);
        assertThat(life.machine.monitor.problems())
                .as("guarantee 4: notifications")
                .containsOnlyKeys("copy");
        copy.replace();
        life.hasOtherAlarm = false;
    }

    /** All volume data and all packs of backups, changes and records are lost or damaged, and the file of a backup too. */
    private void healed() {
        life.hasKills = false;
        life.choices.hasCache = false;
        life.night();
        FakeDisk disk = life.machine.disk;
        Id backup = life.model.first.backups.lastEntry().getKey();
        disk.files().forEach((name, file) -> {
            if (FakeDisk.isVolumeData(name)) {
                disk.remove(name);
            }
        });
        List<String> packs = disk.files().entrySet().stream()
                .filter(file -> file.getValue().handle.kind() == FileKind.PACK)
                .map(Map.Entry::getKey)
                .toList();
        packs.forEach(name -> {
            if (life.oneIn(2)) {
                disk.remove(name);
            } else {
                disk.flipBit(name, 20);
            }
        });
        disk.flipBit(Handle.of(FileKind.SNAPSHOT, backup.toString()).path(), 20);
        Set<Id> backups = Set.copyOf(life.model.first.backups.keySet());

        assertThat(life.machine.run(Commands::check)).contains(false);
        assertThat(life.machine.run(cluster -> {
                    try (Repository repository = cluster.repository().open()) {
                        return RepairRepository.run(cluster, repository, false).isWhole();
                    }
                }))
                .as("guarantee 5: the copy heals everything")
                .contains(true);

        // Every backup and moment must be listed and restore what it did.
        life.check(Effect.ADDS);
        assertThat(life.model.first.backups).containsOnlyKeys(backups);
        Action.PRUNE.run(life);
        Action.CHECK.run(life);
    }

    /** Only the copy can show what the first repository has had. */
    private void setBackInAPod() {
        life.hasKills = false;
        copy.rules.keepLast = 3;
        life.night();
        FakeDisk earlier = life.machine.disk.copy();
        life.night();
        Id newest = life.model.first.backups.lastEntry().getKey();
        life.machine.disk.setBackTo(earlier);
        Folders.restore(life.machine.home().resolve(".local/state/jangada/records"), Map.of());
        life.faults.add(Fault.SET_BACK);
        life.model.damage = Model.Damage.UNNOTICED;
        life.check(Effect.DAMAGES);

        life.night();
        assertThat(life.step("repository repair", Effect.ADDS, Commands::repair))
                .as("guarantee 6: the copy has what was lost")
                .isTrue();
        assertThat(life.model.first.backups).containsKey(newest);
        life.model.damage = Model.Damage.NONE;
        life.endFaults();
    }

    private void appendOnly() {
        life.hasKills = false;
        FakeDisk disk = copy.ledger.disk;
        Set<String> before = disk.files().keySet();
        disk.isAppendOnly = true;
        life.nights(2);
        assertThat(life.alarms.status().findings())
                .extracting(StatusFinding::type)
                .as("guarantee 2: no warning either")
                .doesNotContain(FindingType.RUN_WARNED);
        assertThat(disk.files().keySet().stream().filter(name -> name.startsWith("recent/")))
                .as("no files pile up")
                .isSubsetOf(before);
        disk.isAppendOnly = false;
    }

    /** The backups of a new repository are numbered from 1 again, so the copy's own holds are those of the old one. */
    private void holdInNewRepository() {
        life.hasKills = false;
        copy.rules.keepLast = 1;
        copy.rules.keepChangesDays = 1;
        life.model.replaceFirst();
        MoveEpisodes.giveUpFormerRepository(life);
        Fault.DELETED_OBJECTS.prepare(life);
        life.faults.add(Fault.DELETED_OBJECTS);
        var _ = Fault.DELETED_OBJECTS.begin(life);
        life.nights(3);
        life.cluster.scaleShop(FakeCluster.MANY_CONFIG_MAPS);
        life.endFaults();
    }
}
