package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.model.WrongAnswers.Mistake;
import dev.jangada.operations.model.WrongAnswers.Question;
import dev.jangada.operations.repository.RepairRepository;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.problem.Problem;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.RescuedRepositories;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.versions.Renewal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The sixth guarantee, systematically. Each command that deletes runs once with true answers, which tells what it asks the storage and what it
 * keeps. It then runs again from the same state for each question and each way in which the answer can be wrong.
 */
@Tag("gate")
@Tag("retention")
@Tag("long")
class WrongAnswersTest extends SimulatedLives {

    /** Questions about single files are too many, and alike: so many of each subject are tried, evenly spread. */
    private static final int MAX_LOADS = 6;

    private static final int SAMPLE = 6;

    /** What is special about the repositories or the machine, and the commands for which that matters. */
    enum Setting {
        USUAL("schedule run|backup .*|repository (repair|migrate)|fold"),
        /** With a pin on the backup that the rules would remove. */
        PINNED("backup forget"),
        /** As in a Pod, with a snapshot that has vanished and must still be there to put back. */
        WITHOUT_STATE_AFTER_A_LOSS("backup .*|repository repair|fold"),
        /** As an earlier release has left them. */
        WITHOUT_RECORD("backup .*|repository migrate|fold"),
        /** With the volume data in its second directory. */
        MIGRATED("backup (forget|prune)"),
        /** Migrated too, with files whose versions are about to expire, and whose locks must be renewed. */
        LOCKED_BUCKET("backup prune|repository protect");

        final String commands;

        Setting(String commands) {
            this.commands = commands;
        }
    }

    private static Map<String, Function<Cluster, ?>> commands(Simulation life) {
        var commands = new LinkedHashMap<String, Function<Cluster, ?>>();
        commands.put(
                "backup forget",
                cluster -> Commands.forget(cluster, ForgetBackups.Request.byPolicy(RetentionPolicy.NONE)));
        var named = ForgetBackups.Request.byIds(
                        List.of(life.model.first.backups.firstEntry().getKey().toString()))
                .withForce(true);
        commands.put("backup forget ID", cluster -> Commands.forget(cluster, named));
        commands.put("backup prune", Commands::prune);
        commands.put("repository repair", Commands::repair);
        commands.put("repository migrate", Commands::migrate);
        commands.put("repository protect", Commands::protect);
        commands.put("fold", cluster -> new FakeRecorder(life.cluster).catchUp(cluster, true));
        commands.put("schedule run", Commands::scheduleRun);
        return commands;
    }

    @Test
    void aSampleOfWrongAnswersLosesNothing() {
        check(FIRST_SEED, List.of(Setting.USUAL), 1, SAMPLE);
    }

    /** {@code -Djangada.model.episodes=REGEX} selects settings and commands, such as {@code USUAL.*prune}. */
    @Test
    @Tag("nightly")
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void noWrongAnswerLosesAnything() {
        check(newSeed(), List.of(Setting.values()), 2, Integer.getInteger("jangada.model.sample", Integer.MAX_VALUE));
    }

    /** A rescue deletes nothing, but its user would give up the bucket after a result that looks complete. */
    @Test
    void aRescueThatSucceedsHasAllSnapshots() {
        liveAll(
                1,
                _ -> live(FIRST_SEED, FIRST_SEED, life -> {
                    FakeDisk disk = life.machine.disk;
                    var _ = new FakeBucket(disk, life.time);
                    Map<Path, FakeDisk> earlier = Map.of(disk.path, disk);
                    var truthful = new WrongAnswers(_ -> Optional.empty(), earlier);
                    Optional<Set<Id>> all = rescued(life, truthful);
                    assertThat(all.orElseThrow()).isNotEmpty();
                    truthful.asked()
                            .forEach((wrong, mistakes) -> mistakes.forEach(mistake -> assertThat(rescued(
                                            life,
                                            new WrongAnswers(
                                                    question ->
                                                            Optional.of(mistake).filter(_ -> question.equals(wrong)),
                                                    earlier)))
                                    .as("guarantee 6: a rescue with %s %s", mistake, wrong)
                                    .isIn(all, Optional.empty())));
                }));
    }

    /** Empty if the rescue fails. */
    private static Optional<Set<Id>> rescued(Simulation life, WrongAnswers answers) {
        Backend bucket = FakeBucket.around(new FakeBackend(life.machine.disk, "", life.time, () -> {}, false, answers));
        try (var rescued = RescuedRepositories.open(
                bucket, Machine.PASSPHRASE.toCharArray(), RepositoryOptions.defaults(), Optional.empty(), () -> {})) {
            return Optional.of(RepairRepository.parts(rescued.parts().getFirst().repository()).stream()
                    .flatMap(part -> part.snapshots().ids().stream())
                    .collect(Collectors.toSet()));
        } catch (Problem refusal) {
            return Optional.empty();
        }
    }

    /** @param shares how many equal lives divide the questions of a setting, so that all cores work until the end */
    private void check(long seed, List<Setting> settings, int shares, int sample) {
        liveAll(
                settings.size() * shares,
                number -> live(seed, seed, life -> {
                    Setting setting = settings.get(number / shares);
                    var trial = new Trial(life, setting);
                    Predicate<Question> isOwn =
                            question -> Math.floorMod(question.toString().hashCode(), shares) == number % shares;
                    var failures = new ArrayList<String>();
                    commands(life).forEach((name, command) -> {
                        String title = setting + " " + name;
                        if (name.matches(setting.commands)
                                && title.matches(System.getProperty("jangada.model.episodes", ".*"))) {
                            failures.addAll(trial.run(title, command, isOwn, sample));
                        }
                    });
                    assertThat(failures)
                            .as("guarantee 6: a wrong answer loses nothing")
                            .isEmpty();
                }));
    }

    /** One state with backups, moments and volume data in both repositories, some of which the rules are about to remove. */
    private static final class Trial {

        private final Simulation life;
        private final Setting setting;
        private final List<Ledger> ledgers;
        private final Map<Path, FakeDisk> earlier = new HashMap<>();
        private final List<LockModel> locks = new ArrayList<>();
        private final List<Runnable> reset = new ArrayList<>();

        Trial(Simulation life, Setting setting) {
            this.life = life;
            this.setting = setting;
            CopyModel copy = CopyModel.switchOn(life);
            this.ledgers = List.of(life.model.first, copy.ledger);
            life.choices.keepLast = 3;
            copy.rules.keepLast = 3;
            if (setting == Setting.MIGRATED || setting == Setting.LOCKED_BUCKET) {
                Action.MIGRATE.run(life);
            }
            if (setting == Setting.LOCKED_BUCKET) {
                ledgers.forEach(ledger -> locks.add(new LockModel(life, ledger.disk)));
                life.longNights(7);
            }
            life.choices.pruneDays = 30;
            life.nights(2);
            ledgers.forEach(ledger -> earlier.put(ledger.disk.path, ledger.disk.copy()));
            life.night();
            if (setting == Setting.PINNED) {
                Id oldest = life.model.first.backups.firstEntry().getKey();
                life.expectSuccess("backup pin", Model.Effect.ADDS, cluster -> Commands.pin(cluster, oldest, true));
            }
            life.time.pass(Duration.ofDays(setting == Setting.LOCKED_BUCKET ? Simulation.LONG_PERIOD_DAYS : 1));
            life.cluster.work();
            life.record();
            life.choices.keepLast = 2;
            life.choices.pruneDays = 1;
            copy.rules.keepLast = 2;
            FakeDisk disk = life.machine.disk;
            if (setting == Setting.WITHOUT_STATE_AFTER_A_LOSS) {
                disk.remove(Handle.of(
                                FileKind.SNAPSHOT,
                                life.model.first.backups.lastEntry().getKey().toString())
                        .path());
                // The copy must not hide that its data was deleted.
                life.choices.copies = () -> "";
            } else if (setting == Setting.WITHOUT_RECORD) {
                ledgers.forEach(ledger -> ledger.disk.files().keySet().stream()
                        .filter(name -> name.contains("record/") || name.matches("status/(volume)?record.json"))
                        .forEach(ledger.disk::remove));
            }
            Map<Path, byte[]> home = setting == Setting.WITHOUT_STATE_AFTER_A_LOSS || setting == Setting.WITHOUT_RECORD
                    ? Map.of()
                    : Folders.read(life.machine.home());
            reset.add(() -> Folders.restore(life.machine.home(), home));
            for (Ledger ledger : ledgers) {
                FakeDisk saved = ledger.disk.copy();
                reset.add(() -> ledger.disk.setBackTo(saved));
                ledger.disk.bucket.ifPresent(bucket -> reset.add(bucket.saveState()));
            }
        }

        /** Returns the failures. */
        List<String> run(String title, Function<Cluster, ?> command, Predicate<Question> isOwn, int sample) {
            var truthful = new WrongAnswers(_ -> Optional.empty(), earlier);
            Set<String> kept = whatIsKept(command, truthful);
            assertThat(kept).as("what %s keeps", title).hasSizeGreaterThan(ledgers.size());
            var cases = new ArrayList<Map.Entry<Question, Mistake>>();
            Map<Question, Collection<Mistake>> asked = truthful.asked();
            Map<WrongAnswers.Subject, Long> counts =
                    asked.keySet().stream().collect(Collectors.groupingBy(Question::subject, Collectors.counting()));
            asked.forEach((question, mistakes) -> {
                long step = question.subject().call().equals("load")
                        ? Math.ceilDiv(counts.getOrDefault(question.subject(), 1L), MAX_LOADS)
                        : 1;
                if (question.number() % step == 0 && isOwn.test(question)) {
                    mistakes.forEach(mistake -> cases.add(Map.entry(question, mistake)));
                }
            });
            System.out.println(title + ": " + asked.size() + " questions, " + cases.size() + " wrong answers");
            Collections.shuffle(cases, life.random);
            var failures = new ArrayList<String>();
            for (Map.Entry<Question, Mistake> wrong : cases.subList(0, Math.min(sample, cases.size()))) {
                var answers = new WrongAnswers(
                        question -> Optional.of(wrong.getValue()).filter(_ -> question.equals(wrong.getKey())),
                        earlier);
                try {
                    var lost = new TreeSet<>(kept);
                    lost.removeAll(whatIsKept(command, answers));
                    assertThat(lost).as("what is lost").isEmpty();
                } catch (AssertionError | RuntimeException e) {
                    failures.add(title + ", " + wrong + ": " + e);
                    System.out.println(failures.getLast());
                }
                life.counts.merge(title, answers.given(), Integer::sum);
            }
            return failures;
        }

        /** Runs a command, and then with true answers what would delete the data that it has left unprotected. */
        private Set<String> whatIsKept(Function<Cluster, ?> command, WrongAnswers answers) {
            reset.forEach(Runnable::run);
            life.machine.answers = () -> answers;
            Optional<?> result = tryTo(command);
            life.machine.answers = WrongAnswers::none;
            if (result.orElse(null) instanceof Renewal renewal) {
                assertThat(locks.getFirst().protectedUntil())
                        .as("the end of the first lock")
                        .isAfterOrEqualTo(renewal.until());
            }
            if (setting == Setting.WITHOUT_STATE_AFTER_A_LOSS) {
                tryTo(Commands::prune);
                tryTo(Commands::repair);
            }
            tryTo(Commands::prune);
            var kept = new HashSet<String>();
            ledgers.forEach(ledger -> ledger.restorable(life.machine)
                    .forEach(name -> kept.add(name + " in " + ledger.disk.path.getFileName())));
            return kept;
        }

        /** A command may refuse to work, but only with a message for the user. */
        private Optional<?> tryTo(Function<Cluster, ?> command) {
            try {
                return life.machine.run(command);
            } catch (Problem refusal) {
                return Optional.empty();
            }
        }
    }
}
