package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.changes.Point;
import dev.jangada.backup.format.Backup;
import dev.jangada.problem.ExitCode;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.VolumeBackup;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The seventh guarantee, systematically. A night runs once to find the stored files that it reads. It then runs again from the same state for
 * each of them, while every read of that file fails.
 */
@Tag("gate")
@Tag("retention")
@Tag("long")
class UnreadableFilesTest extends SimulatedLives {

    /** What the machine that makes the backups remembers. */
    enum Setting {
        /** It has its cache and its state directory. */
        SERVER,
        /** It begins with neither. */
        POD
    }

    @Test
    void theNextBackupSurvivesOneFileOfSomeDirectories() {
        check(FIRST_SEED, List.of(Setting.POD), 2, "POD (repository/(data|index|volumes/data)|offsite/data)", 1);
    }

    /** {@code -Djangada.model.episodes=REGEX} selects settings and directories, such as {@code POD offsite/volumes/.*}. */
    @Test
    @Tag("nightly")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void theNextBackupSurvivesEachFile() {
        check(
                newSeed(),
                List.of(Setting.values()),
                1,
                System.getProperty("jangada.model.episodes", ".*"),
                Integer.getInteger("jangada.model.sample", Integer.MAX_VALUE));
    }

    /** @param shares how many equal lives divide the directories of a setting */
    private void check(long seed, List<Setting> settings, int shares, String directories, int filesOfEach) {
        var tried = new AtomicInteger();
        liveAll(
                settings.size() * shares,
                number -> live(seed, seed, life -> {
                    var trial = new Trial(life, settings.get(number / shares));
                    List<Map.Entry<String, List<StoredFile>>> chosen = trial.filesRead().entrySet().stream()
                            .filter(entry -> (trial.setting + " " + entry.getKey()).matches(directories))
                            .toList();

                    var failures = new ArrayList<String>();
                    for (int i = number % shares; i < chosen.size(); i += shares) {
                        for (StoredFile file : chosen.get(i).getValue().stream()
                                .limit(filesOfEach)
                                .toList()) {
                            tried.incrementAndGet();
                            life.counts.merge(chosen.get(i).getKey(), 1, Integer::sum);
                            try {
                                trial.run(file);
                            } catch (AssertionError | RuntimeException e) {
                                failures.add(trial.setting + " " + file + ": " + e);
                                System.out.println(failures.getLast());
                            }
                        }
                    }
                    assertThat(failures)
                            .as("guarantee 7: no old file stops a new backup")
                            .isEmpty();
                }));
        assertThat(tried).hasPositiveValue();
    }

    private record StoredFile(FakeDisk disk, String name) {

        String directory() {
            return toString().replaceFirst("(/[0-9a-f]{2})?/[0-9a-f-]{16,}$|/[a-z]+\\.json$", "");
        }

        /** Whether the repository cannot be opened without it. */
        boolean isEssential() {
            return name.equals("config") || name.startsWith("keys/");
        }

        /** Whether a migration has left it for old releases. It is only read to tell a copy from that directory. */
        boolean isUnused() {
            return name.equals("volumes/config")
                    && disk.find("volume-data/config").isPresent();
        }

        @Override
        public String toString() {
            return disk.path.getFileName() + "/" + name;
        }
    }

    /** One state with backups, moments and volume data in both repositories, on a day when all steps are due. */
    private static final class Trial {

        private final Simulation life;
        private final Machine machine;
        private final Setting setting;
        private final FakeDisk copy;
        private final List<Runnable> reset = new ArrayList<>();

        Trial(Simulation life, Setting setting) {
            this.life = life;
            this.machine = life.machine;
            this.setting = setting;
            this.copy = CopyModel.switchOn(life).ledger.disk;
            life.choices.hasCache = setting == Setting.SERVER;
            life.choices.periodDays = life.choices.pruneDays;
            life.nights(2);
            life.time.pass(Duration.ofDays(life.choices.periodDays));
            life.cluster.work();
            Map<Path, byte[]> home = setting == Setting.POD ? Map.of() : Folders.read(machine.home());
            reset.add(() -> Folders.restore(machine.home(), home));
            for (FakeDisk disk : List.of(machine.disk, copy)) {
                FakeDisk saved = disk.copy();
                reset.add(() -> disk.setBackTo(saved));
                reset.add(disk::makeReadable);
            }
        }

        /** The files that were stored before the night and that it reads, by their directories. */
        SortedMap<String, List<StoredFile>> filesRead() {
            var files = new ArrayList<StoredFile>();
            for (FakeDisk disk : List.of(machine.disk, copy)) {
                disk.files().keySet().forEach(name -> files.add(new StoredFile(disk, name)));
                disk.loaded.clear();
            }
            record();
            assertThat(machine.run(Commands::scheduleRun).orElseThrow().exitCode())
                    .isEqualTo(ExitCode.DONE);
            return files.stream()
                    .filter(file -> file.disk.loaded.contains(file.name))
                    .collect(Collectors.groupingBy(StoredFile::directory, TreeMap::new, Collectors.toList()));
        }

        private Point record() {
            life.time.pass(Duration.ofSeconds(1));
            return machine.run(cluster -> new FakeRecorder(life.cluster).catchUp(cluster, true))
                    .flatMap(Function.identity())
                    .orElseThrow();
        }

        void run(StoredFile file) {
            reset.forEach(Runnable::run);
            machine.monitor.takeMessages();
            file.disk.failReadsOf(file.name);
            Instant start = life.time.now();

            boolean isRead = true;
            if (file.isEssential() && file.disk.equals(machine.disk)) {
                assertThat(machine.run(Commands::scheduleRun).orElseThrow().exitCode())
                        .isNotEqualTo(ExitCode.DONE);
            } else {
                record();
                isRead = runReads(file);
                checkBackup(machine.disk, start, Optional.of(record()));
                if (!file.isEssential()) {
                    checkBackup(copy, start, Optional.empty());
                }
            }
            life.time.pass(Duration.ofSeconds(1));
            isRead |= runReads(file);

            assertThat(machine.monitor.takeMessages().stream().filter(message -> !message.endsWith(" ok")))
                    .as("the notifications of two runs")
                    .hasSize(isRead && !file.isUnused() ? 1 : 0);
            if (file.isEssential()) {
                assertThat(machine.monitor.lastMessage().path("text").asText())
                        .contains("Input/output error", "jangada repository init");
            }
        }

        /** Makes a scheduled run, and returns whether it has asked for a file. Only the recorder reads some, which warns by itself. */
        private boolean runReads(StoredFile file) {
            file.disk.loaded.clear();
            machine.run(Commands::scheduleRun);
            return file.disk.loaded.contains(file.name);
        }

        /** Restores the newest backup with its volumes, as a new machine does. */
        private void checkBackup(FakeDisk disk, Instant start, Optional<Point> moment) {
            Truth truth = life.truth();
            Folders.restore(machine.folder.resolve("observer"), Map.of());
            try (var restorer = new Restorer(machine.observer(disk), new HashMap<>())) {
                Backup newest = restorer.backups().getLast();
                assertThat(newest.time())
                        .as("the newest backup in %s", disk.path.getFileName())
                        .isAfter(start);
                restorer.compare(newest, truth);
                truth.volumes().forEach((volume, files) -> {
                    VolumeBackup own =
                            restorer.find(volume, new AsOf.OfBackup(newest)).orElseThrow();
                    assertThat(own.origin().belongsTo(newest))
                            .as("%s is backed up", volume)
                            .isTrue();
                    assertThat(restorer.files(own)).as(volume).isEqualTo(files);
                });
                moment.ifPresent(point -> restorer.compare(
                        point, Ledger.window(restorer.log().windows(), point).orElseThrow(), truth));
            }
        }
    }
}
