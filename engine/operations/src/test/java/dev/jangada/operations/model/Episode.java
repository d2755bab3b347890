package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.OverallStatus;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.model.Model.Effect;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.operations.retention.holds.Holds;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeHolds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Some nights with a story. Each begins and ends with a healthy cluster, everything switched on, and no alarm. */
record Episode(String name, Consumer<Simulation> story) {

    /** Each attempt of a migration gets at least so many storage calls further than the last. */
    private static final int MIN_CALLS_TO_KILL = 20;

    /** Longer than any of the rules keeps something. */
    private static final Duration MAX_TIME_TO_EXPIRE = Duration.ofDays(45);

    /** One of each kind. */
    static List<Episode> all() {
        var all = new ArrayList<Episode>();
        Stream.of(Fault.values()).forEach(fault -> all.add(new Episode(fault.name(), life -> withFault(life, fault))));
        all.add(new Episode("CHURN", Episode::churn));
        all.add(new Episode("SWITCHED_OFF", Episode::switchedOff));
        all.add(new Episode("EXCLUDED_PATHS", Episode::excludedPaths));
        all.add(new Episode("MACHINE_OFF", Episode::machineOff));
        all.add(new Episode("COPIES", Episode::copies));
        all.add(new Episode("COPY_IS_FIRST", Episode::copyIsFirst));
        all.add(new Episode("PINS", Episode::pins));
        all.add(new Episode("DELETED_NAMESPACE", Episode::deletedNamespace));
        all.add(new Episode("FAILED_WORKLOAD", life -> failedWorkload(life, _ -> {})));
        all.add(new Episode("MIGRATION", Episode::migration));
        all.add(new Episode("REPLACED_REPOSITORY", Episode::replacedRepository));
        return all;
    }

    void play(Simulation life) {
        life.note(name, "begins");
        life.choices.hasCache = life.oneIn(2);
        life.hasKills = true;
        story.accept(life);
        life.hasKills = false;
        life.night();
        life.cluster.scaleShop(FakeCluster.CONFIG_MAPS);
    }

    private static void withFault(Simulation life, Fault main) {
        var faults = new LinkedHashSet<>(List.of(main));
        while (life.oneIn(4)) {
            faults.add(life.anyOf(Fault.COMPANIONS));
        }
        main.prepare(life);
        life.faults.addAll(faults);
        life.note("faults", faults);
        List<Fault.Repair> repairs =
                faults.stream().map(fault -> fault.begin(life)).toList();
        // Enough for the rules to remove what is not held, and for a dead recorder to look like one that was removed.
        life.nights(4);
        if (main.destroysFiles()) {
            awaitDamageReport(life);
        }
        life.hasKills = false;
        var accepted = new TreeSet<String>();
        repairs.forEach(repair -> repair.run(accepted));
        life.note("repair", accepted);
        if (!accepted.isEmpty()) {
            accept(life, accepted);
        }
        life.endFaults();
        if (main.destroysFiles()) {
            life.faults.add(Fault.DAMAGED_FILE);
            repairRepository(life, main);
            life.endFaults();
        }
        removeBackupsOfTheFuture(life);
        if (life.alarms.status().has(FindingType.COPY_FAILED)) {
            // Only a copy that succeeds ends this.
            Action.COPY.run(life);
        }
    }

    private static void awaitDamageReport(Simulation life) {
        life.hasKills = false;
        Instant limit = life.time.now().plus(Simulation.SCRUB_PERIOD);
        while (life.model.damage == Model.Damage.UNNOTICED && !life.model.first.damaged.isEmpty()) {
            assertThat(life.time.now())
                    .as("guarantee 5: damage is found and told in time")
                    .isBefore(limit);
            life.longNights(1);
        }
    }

    /** Follows the page about a damaged repository, which must end with an intact one. */
    static void repairRepository(Simulation life, Fault fault) {
        life.step("repository check", Effect.ADDS, Commands::check);
        boolean isRepaired = life.step("repository repair", Effect.ADDS, Commands::repair);
        if (fault == Fault.VANISHED_SNAPSHOTS) {
            life.model.checkIsBack();
            assertThat(isRepaired || life.model.hasLostRecord)
                    .as("guarantee 6: the repair puts back what has vanished")
                    .isTrue();
        }
        if (!isRepaired) {
            assertThat(life.step("repository repair --accept-losses", Effect.ADDS, Commands::acceptLosses))
                    .as("guarantee 6: a loss can be accepted")
                    .isTrue();
        }
        Action.CREATE.run(life);
        acceptHoldsWithoutCopy(life);
        Ledger ledger = life.model.first;
        List<Id> damaged = ledger.backups.entrySet().stream()
                .filter(backup -> ledger.damaged.contains(backup.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        if (!damaged.isEmpty()) {
            Action.forget(life, damaged, true);
        }
        removeDamagedVolumesOfTheFuture(life);
        Action.PRUNE.run(life);
        // Damaged changes are reported until they expire.
        Instant limit = life.time.now().plus(MAX_TIME_TO_EXPIRE);
        while (!life.step("repository check", Effect.ADDS, Commands::check)) {
            assertThat(life.time.now())
                    .as("guarantee 5: the documented repair ends the damage")
                    .isBefore(limit);
            life.longNights(1);
        }
        assertThat(ledger.damaged.stream().map(Promise::name))
                .as("guarantee 1: the check says intact")
                .isEmpty();
        life.model.damage = Model.Damage.NONE;
    }

    /** Without the held copy, only the user can tell that the data of a volume is back. */
    private static void acceptHoldsWithoutCopy(Simulation life) {
        List<String> subjects;
        try (Restorer restorer = life.model.first.open(life.machine)) {
            var holds = new VolumeHolds(restorer.volumes().all(), List.of());
            subjects = holds.all().stream()
                    .filter(hold -> hold.needsAttention()
                            && catchThrowable(() ->
                                            restorer.files(holds.copy(hold).orElseThrow()))
                                    != null)
                    .map(Hold::subject)
                    .toList();
        }
        if (!subjects.isEmpty()) {
            assertThat(subjects)
                    .as("guarantee 2: only a disk that was unmounted is held")
                    .containsExactly(FakeCluster.DATA_VOLUMES.getFirst());
            life.step(
                    "backup create --accept",
                    Effect.BACKS_UP_VOLUMES,
                    cluster -> Commands.create(cluster, CreateBackup.Request.DEFAULT.withAccepted(subjects)));
        }
    }

    /** Other damaged volume backups expire soon. */
    private static void removeDamagedVolumesOfTheFuture(Simulation life) {
        try (Restorer restorer = life.model.first.open(life.machine)) {
            OpenDamage damage = OpenDamage.read(restorer.repository);
            List<Id> future = restorer.volumes().all().stream()
                    .filter(volume -> volume.time().isAfter(life.time.now().plus(Duration.ofDays(1))))
                    .map(VolumeBackup::id)
                    .filter(id -> damage.has(LossKind.VOLUME_BACKUP, id))
                    .toList();
            if (!future.isEmpty()) {
                Action.forget(life, future, true);
            }
        }
    }

    /** Status lists them until the user removes them, even after their dates have passed. */
    private static void removeBackupsOfTheFuture(Simulation life) {
        try (Restorer restorer = life.model.first.open(life.machine)) {
            List<Id> future = restorer.backups().stream()
                    .filter(backup -> backup.time()
                            .isAfter(life.model.first.madeAt(backup).plus(Duration.ofDays(1))))
                    .map(Backup::id)
                    .toList();
            if (!future.isEmpty()) {
                Action.forget(life, future, true);
            }
        }
    }

    private static void accept(Simulation life, Set<String> subjects) {
        // Another fault may have kept the change from being seen, and an unconfirmed cluster's volumes are not read.
        var first = new CreateBackup.Request(
                CreateBackup.Request.DEFAULT.inputs(), List.of(), subjects.contains("cluster"), false);
        life.step("backup create", Effect.BACKS_UP_VOLUMES, cluster -> Commands.create(cluster, first));
        life.endFaults();
        life.model.lastGood.accepted(subjects);
        var request = new CreateBackup.Request(
                        CreateBackup.Request.DEFAULT.inputs(), List.of(), subjects.contains("cluster"), false)
                .withAccepted(subjects.size() > 1 ? List.of(Holds.ALL) : List.copyOf(subjects));
        life.expectSuccess(
                "backup create --accept", Effect.BACKS_UP_VOLUMES, cluster -> Commands.create(cluster, request));
    }

    /** Namespaces with PVCs come and go for long enough that their data must expire. One of them is very large. */
    private static void churn(Simulation life) {
        int period = life.choices.periodDays;
        life.choices.periodDays = 1;
        for (int size : List.of(3, life.oneIn(4) ? 120 : 10)) {
            String namespace = "job-" + life.random.nextInt(1_000_000);
            life.cluster.createNamespace(namespace, size);
            life.night();
            life.cluster.deleteNamespace(namespace);
        }
        life.longNights(7);
        life.hasKills = false;
        life.longNights(1);
        life.model.checkSize(life.time.now());
        life.choices.periodDays = period;
    }

    /** A tagged backup outlasts the rules for a month, and then for as long as it is pinned. The ledger restores it every night. */
    private static void pins(Simulation life) {
        life.hasKills = false;
        var request = new CreateBackup.Request(
                CreateBackup.Request.DEFAULT.inputs(), List.of("before-upgrade"), false, false);
        life.expectSuccess(
                "backup create --tag", Effect.BACKS_UP_VOLUMES, cluster -> Commands.create(cluster, request));
        Id tagged = life.model.first.backups.lastEntry().getKey();
        life.tagged.add(tagged);
        life.longNights(4);
        assertThat(life.model.first.backups)
                .as("guarantee 2: a tagged backup stays")
                .containsKey(tagged);
        life.tagged.remove(tagged);
        life.expectSuccess("backup pin", Effect.ADDS, cluster -> Commands.pin(cluster, tagged, true));
        life.hasKills = true;
        life.longNights(3);
        life.hasKills = false;
        assertThat(life.model.first.backups)
                .as("guarantee 2: a pinned backup stays")
                .containsKey(tagged);
        life.expectSuccess("backup unpin", Effect.ADDS, cluster -> Commands.pin(cluster, tagged, false));
    }

    /** The last backup that has a deleted namespace outlasts the rules. {@link #churn} shows that it goes in the end. */
    private static void deletedNamespace(Simulation life) {
        int period = life.choices.periodDays;
        life.choices.periodDays = 2;
        life.hasKills = false;
        String namespace = "wiki-" + life.random.nextInt(1_000_000);
        life.cluster.createNamespace(namespace, 2);
        life.night();
        Id last = life.model.first.backups.lastEntry().getKey();
        life.cluster.deleteNamespace(namespace);
        life.hasKills = true;
        life.nights(4);
        assertThat(life.model.first.backups)
                .as("guarantee 2: the last backup of a deleted namespace stays")
                .containsKey(last);
        life.choices.periodDays = period;
    }

    /**
     * The last backup from which a workload started outlasts the rules, before its failure is found and for as long as that lasts.
     *
     * @param whileFailed makes further checks with that backup
     */
    static void failedWorkload(Simulation life, Consumer<Id> whileFailed) {
        life.hasKills = false;
        life.night();
        Id good = drill(life, DrilledWorkload.State.PASSED);
        life.longNights(2);
        var _ = drill(life, DrilledWorkload.State.FAILED);
        life.hasOtherAlarm = true;
        life.longNights(8);
        assertThat(life.machine.monitor.problems())
                .as("guarantee 4: a failed workload is notified")
                .containsKey("drill-failed");
        assertThat(life.model.first.backups)
                .as("guarantee 2: the last backup from which a failed workload started stays")
                .containsKey(good);
        assertThat(life.step(
                        "backup forget ID",
                        Effect.ADDS,
                        cluster -> Commands.forget(cluster, ForgetBackups.Request.byIds(List.of(good.toString())))))
                .as("guarantee 2: it is not removed without --force")
                .isFalse();
        whileFailed.accept(good);
        var _ = drill(life, DrilledWorkload.State.PASSED);
        life.hasOtherAlarm = false;
    }

    /** Since an upgrade, a workload needs another Pod to start. That raises no alarm, and keeps no backup for ever. */
    static void restoredWorkload(Simulation life) {
        life.hasKills = false;
        life.night();
        Id started = drill(life, DrilledWorkload.State.PASSED);
        life.longNights(2);
        var _ = drill(life, DrilledWorkload.State.RESTORED);
        life.night();
        assertThat(life.model.first.backups).containsKey(started);
        for (int turn = 0; turn < 3; turn++) {
            life.longNights(3);
            var _ = drill(life, DrilledWorkload.State.RESTORED);
        }
        assertThat(life.model.first.backups)
                .as("guarantee 2: the backup of its last start expires")
                .doesNotContainKey(started);
    }

    /** Stores the result of a drill of the newest backup. It is a stand-in: no drill runs. */
    private static Id drill(Simulation life, DrilledWorkload.State state) {
        Id newest = life.model.first.backups.lastEntry().getKey();
        life.time.pass(Duration.ofMinutes(1));
        life.expectSuccess("backup drill", Effect.ADDS, cluster -> Commands.storeDrill(cluster, newest, state));
        return newest;
    }

    /** What the user switches off raises no alarm, and its last copy stays. */
    private static void switchedOff(Simulation life) {
        boolean withoutEtcd = life.oneIn(2);
        life.isRecorderRunning = false;
        life.hasKills = false;
        life.expectSuccess("schedule remove --continuous", Effect.ADDS, Commands::switchRecorderOff);
        life.hasKills = true;
        life.model.isRecorderOn = false;
        life.choices.hasEtcd = !withoutEtcd;
        life.choices.hasVolumes = withoutEtcd;
        // Without volumes, because a PVC on a node that is no host is a gap.
        life.choices.hosts = withoutEtcd ? FakeCluster.HOSTS : FakeCluster.HOSTS.subList(0, 1);
        life.note("switch off", withoutEtcd ? "etcd" : "volumes and a host");
        life.nights(4);
        life.choices.hasEtcd = true;
        life.choices.hasVolumes = true;
        life.choices.hosts = FakeCluster.HOSTS;
        life.isRecorderRunning = true;
    }

    /** Backups with and without some files replace each other, and each restores what it was asked to store. */
    private static void excludedPaths(Simulation life) {
        life.choices.hasExclusions = true;
        life.nights(2);
        life.choices.hasExclusions = false;
    }

    private static void machineOff(Simulation life) {
        life.pause(Duration.ofDays(life.random.nextInt(10, 60)));
        life.cluster.work();
        life.cluster.keys().compact();
        assertThat(life.alarms.status().verdict())
                .as("guarantee 4: status after missed runs")
                .isNotEqualTo(OverallStatus.OK);
        life.nights(2);
    }

    /** Backups and moments expire in the first repository between two copies. */
    private static void copies(Simulation life) {
        life.hasKills = false;
        life.choices.keepChangesDays = 1;
        for (int i = 0; i < 2; i++) {
            Action.COPY.run(life);
            life.nights(2);
        }
        Action.COPY.run(life);
    }

    /** A copy with tighter rules is the first repository under another address. */
    private static void copyIsFirst(Simulation life) {
        String address = life.machine.folder.resolve("mounted").toString();
        life.machine.copyDisks.put(address, life.machine.disk);
        Supplier<String> others = life.choices.copies;
        life.choices.copies = () -> Stream.of(
                        others.get(),
                        "{name: %s-nas, url: %s, retention: {keepLast: 1, keepChanges: 1d}}"
                                .formatted(CopyModel.NAME, address))
                .filter(copy -> !copy.isEmpty())
                .collect(Collectors.joining(", "));
        int keepLast = life.choices.keepLast;
        life.choices.keepLast = 5;
        life.hasOtherAlarm = true;
        life.hasKills = false;
        life.nights(2);
        assertThat(life.alarms.status().protection().layers(State.FAILING))
                .as("guarantee 3: the first repository is no copy of itself")
                .containsExactly(Layer.SECOND_COPY);
        life.hasOtherAlarm = false;
        life.choices.keepLast = keepLast;
        life.choices.copies = others;
    }

    /** The volume data gets a key of its own in attempts that are killed later and later. The second repository keeps the shared key. */
    private static void migration(Simulation life) {
        Action.COPY.run(life);
        life.hasKills = false;
        int call = 0;
        do {
            call += life.random.nextInt(MIN_CALLS_TO_KILL, 3 * MIN_CALLS_TO_KILL);
            life.machine.killNextAt(call);
            Action.MIGRATE.run(life);
        } while (life.machine.wasKilled());
        life.night();
        Action.CHECK.run(life);
        Action.COPY.run(life);
    }

    private static void replacedRepository(Simulation life) {
        life.model.replaceFirst();
        assertThat(life.alarms.status().verdict())
                .as("guarantee 4: status of a replaced repository")
                .isNotEqualTo(OverallStatus.OK);
        MoveEpisodes.giveUpFormerRepository(life);
    }
}
