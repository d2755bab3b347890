package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.volumes.store.VolumeBackup;
import java.util.List;

/** The story of a database that is too busy for a consistent copy on some nights, and is dumped then. */
final class DumpedDatabase {

    /** Lets each copy tell whether the database was busy. */
    private static final String BUSY_FILE = "busy";

    private DumpedDatabase() {}

    static void play(Simulation life) {
        FakeVolume volume = life.cluster.volume(FakeCluster.DATA_VOLUMES.getLast());
        life.cluster.startMysql(volume);
        volume.disk.write(FakeVolume.MYSQL_FILE, "tables", life.time.now());
        life.choices.keepWeekly = 2;
        life.hasKills = true;
        for (int night = 0; night < 10; night++) {
            volume.isBusy = night % 4 != 2;
            volume.disk.write(BUSY_FILE, Boolean.toString(volume.isBusy), life.time.now());
            life.night();
            var _ = checkDumps(life, life.model.first);
        }
        life.hasKills = false;
        life.night();
        Action.COPY.run(life);
        assertThat(checkDumps(life, life.model.second))
                .as("guarantee 3: dumps are copied")
                .isPositive();

        volume.isBusy = false;
        volume.disk.delete(List.of(FakeVolume.MYSQL_FILE, BUSY_FILE)::contains);
        life.longNights(9);
        assertThat(checkDumps(life, life.model.first))
                .as("guarantee 2: old dumps expire")
                .isZero();
    }

    /** Returns the number of dumps. */
    private static long checkDumps(Simulation life, Ledger ledger) {
        try (Restorer restorer = ledger.open(life.machine)) {
            List<VolumeBackup> all = restorer.volumes().all();
            for (VolumeBackup files : all) {
                if (files.hasFiles() && restorer.files(files).containsValue("true")) {
                    assertThat(all.stream()
                                    .filter(dump ->
                                            !dump.hasFiles() && dump.origin().equals(files.origin()))
                                    .map(restorer::dump))
                            .as("guarantee 1: the live copy of %s has the dump of its night", files.time())
                            .singleElement()
                            .asString()
                            .contains(restorer.files(files).values());
                }
            }
            return all.stream().filter(backup -> !backup.hasFiles()).count();
        }
    }
}
