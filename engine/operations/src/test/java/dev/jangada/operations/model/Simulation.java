package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.changes.Point;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.model.Model.Effect;
import dev.jangada.operations.schedule.ScheduledRun;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** One seeded life of a cluster. Each method that runs a command is a step, after which the guarantees are checked. */
final class Simulation implements AutoCloseable {
    /** The period in which all data is read again. */
    static final Duration SCRUB_PERIOD = Duration.ofDays(30);

    /** Less than the week after which a pause looks like a jump of the clock. */
    static final int LONG_PERIOD_DAYS = 6;

    private static final int HISTORY_LINES = 45;
    private static final int KILL_ONE_IN = 12;

    final Random random;
    final FakeTime time = new FakeTime();
    final FakeCluster cluster;
    final Machine machine;
    final UserChoices choices;
    final Model model;
    final Alarms alarms;

    /** The faults that last, those of which the user must have heard, and the subjects that they spoil. */
    final List<Fault> faults = new ArrayList<>();

    final Set<String> suspect = new TreeSet<>();

    /** How often each kind of step was taken. */
    final Map<String, Integer> counts = new TreeMap<>();

    boolean isRecorderRunning = true;
    /** Further checks after each scheduled run; its result is empty if it was killed. */
    Consumer<Optional<ScheduledRun.Result>> afterRun = _ -> {};

    /** Whether processes are killed now and then. Repairs are not, because the user would repeat them. */
    boolean hasKills;

    /** Tagged backups that the user does not remove by ID. Jangada would permit that, unless they are pinned explicitly. */
    final Set<Id> tagged = new HashSet<>();

    /** Whether a copy in the settings or a drill has failed, which fails no other step. */
    boolean hasOtherAlarm;

    /** What the disk held before a fault that goes back to it. */
    FakeDisk earlierDisk;

    private final Set<Fault> heard = EnumSet.noneOf(Fault.class);
    private final Deque<String> history = new ArrayDeque<>();
    private final Map<String, Integer> calls = new HashMap<>();
    private int goodRunsInARow;

    Simulation(long seed, Path folder) {
        random = new Random(seed);
        cluster = new FakeCluster(random, time);
        machine = new Machine(folder, time, cluster, seed % 2 == 0);
        choices = machine.choices;
        earlierDisk = machine.disk;
        // Its own generator, so that what the checks sample does not change what happens next.
        model = new Model(machine, new Random(seed));
        alarms = new Alarms(machine);
    }

    void note(String what, Object details) {
        counts.merge(what, 1, Integer::sum);
        history.add(time.now().truncatedTo(ChronoUnit.MINUTES) + " " + what + " " + details);
        if (Boolean.getBoolean("jangada.model.trace")) {
            System.out.println(history.getLast());
        }
        if (history.size() > HISTORY_LINES) {
            history.removeFirst();
        }
    }

    String history() {
        return String.join("\n", history);
    }

    Duration age() {
        return Duration.between(FakeTime.START, time.now());
    }

    boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    <T> T anyOf(Collection<T> values) {
        return List.copyOf(values).get(random.nextInt(values.size()));
    }

    /** Lets the time pass until the next scheduled run, and runs it. */
    void night() {
        Duration period = Duration.ofDays(choices.periodDays);
        if (oneIn(3)) {
            pass(period.dividedBy(2));
            Action.anyOf(this);
            period = period.dividedBy(2);
        }
        pass(period);
        scheduledRun();
    }

    void nights(int count) {
        for (int i = 0; i < count; i++) {
            night();
        }
    }

    /** Lets much time pass with few runs. */
    void longNights(int count) {
        int period = choices.periodDays;
        choices.periodDays = LONG_PERIOD_DAYS;
        nights(count);
        choices.periodDays = period;
    }

    /** Lets time pass without scheduled runs. A run reads at most half of the data, or less after a kill, so catching up takes three. */
    void pause(Duration duration) {
        time.pass(duration);
        goodRunsInARow = -1;
    }

    private void pass(Duration duration) {
        time.pass(duration);
        cluster.work();
        record();
    }

    /** Lets the recorder catch up. systemd starts one again that was killed. */
    void record() {
        if (isRecorderRunning) {
            record(!oneIn(3));
        } else if (oneIn(2)) {
            cluster.keys().compact();
        }
    }

    void record(boolean folds) {
        Function<Cluster, Optional<Point>> recorder = process -> new FakeRecorder(cluster).catchUp(process, folds);
        Optional<Point> moment = attempt("record", recorder).flatMap(Function.identity());
        while (machine.wasKilled()) {
            check(Effect.ADDS);
            moment = attempt("record", recorder).flatMap(Function.identity());
        }
        model.isRecorderOn |= moment.isPresent();
        model.check(truth(), Effect.ADDS, moment);
        if (moment.isPresent()) {
            cluster.keys().compact();
        }
    }

    void scheduledRun() {
        machine.monitor.takePings();
        machine.monitor.takeResolutions();
        Instant start = time.now();
        Optional<ScheduledRun.Result> run = attempt("schedule run", Commands::scheduleRun);
        assertThat(run.isPresent() || machine.wasKilled())
                .as("a scheduled run reports its failures in its result")
                .isTrue();
        boolean isDone =
                run.filter(result -> result.exitCode() == ExitCode.DONE).isPresent();
        boolean hasVolumes = choices.hasVolumes
                && run.isPresent()
                && (isDone || faults.stream().allMatch(Fault::leavesRepositoryAlone));
        check(hasVolumes ? Effect.BACKS_UP_AND_APPLIES_RULES : Effect.APPLIES_RULES);
        afterRun.accept(run);
        if (run.isEmpty() && goodRunsInARow < 0) {
            // A kill halves the next share, so catching up after a pause takes one run more.
            goodRunsInARow--;
        } else {
            goodRunsInARow = isDone ? goodRunsInARow + 1 : Math.min(0, goodRunsInARow);
        }
        if (run.isEmpty()) {
            assertThat(machine.monitor.takePings())
                    .as("guarantee 4: no success ping from a run that is killed")
                    .noneMatch(FakeMonitor.Ping::isSuccess);
            return;
        }
        if (faults.stream().anyMatch(Fault::destroysFiles)) {
            model.checkBackupSince(start);
        }
        faults.stream().filter(fault -> fault.mustBeHeard(this)).forEach(heard::add);
        heard.removeIf(fault -> !fault.mustBeHeard(this));
        alarms.checkAfterRun(run.get(), List.copyOf(heard), faults.isEmpty() && !hasOtherAlarm);
        if (model.damage == Model.Damage.UNNOTICED && machine.monitor.problems().containsKey("damage")) {
            model.damage = Model.Damage.REPORTED;
        }
        if (goodRunsInARow >= 2 && faults.isEmpty()) {
            model.checkRecordSize();
            model.checkReadSince(time.now().minus(SCRUB_PERIOD).minus(Duration.ofDays(2L * choices.periodDays)));
        }
    }

    /** Ends the faults, which the user has repaired. */
    void endFaults() {
        faults.clear();
        heard.clear();
        suspect.clear();
    }

    /**
     * Runs a command and checks the guarantees.
     *
     * @return whether it has reported success
     */
    boolean step(String name, Effect effect, Predicate<Cluster> command) {
        boolean isDone = attempt(name, command::test).orElse(false);
        check(effect == Effect.BACKS_UP_VOLUMES && !isDone ? Effect.ADDS : effect);
        return isDone;
    }

    /** As {@link #step}, for a command that succeeds unless there is a fault. */
    boolean expectSuccess(String name, Effect effect, Predicate<Cluster> command) {
        boolean isDone = step(name, effect, command);
        assertThat(isDone || machine.wasKilled() || !faults.isEmpty())
                .as("%s succeeds without a fault", name)
                .isTrue();
        return isDone;
    }

    void check(Effect effect) {
        model.check(truth(), effect, Optional.empty());
        if (!heard.isEmpty() && heard.stream().allMatch(fault -> fault.mustBeHeard(this))) {
            assertThat(machine.monitor.problems())
                    .as("guarantee 4: the alarm about %s lasts", heard)
                    .isNotEmpty();
        }
    }

    Truth truth() {
        return Truth.of(cluster, choices, time.now(), suspect);
    }

    /** Returns the result of a command; empty if it has failed or was killed. */
    private <T> Optional<T> attempt(String name, Function<Cluster, T> command) {
        double share = random.nextDouble();
        if (oneIn(KILL_ONE_IN) && hasKills) {
            machine.killNextAt(1 + (int) (share * calls.getOrDefault(name, 100)));
        }
        try {
            Optional<T> result = machine.run(command);
            if (machine.wasKilled()) {
                note("kill", name + " at call " + (1 + (int) (share * calls.getOrDefault(name, 100))));
            } else {
                calls.put(name, machine.calls());
                note(
                        name,
                        result.orElseThrow() instanceof ScheduledRun.Result run
                                ? run.exitCode() + " "
                                        + machine.monitor.problems().keySet()
                                : result.get());
            }
            return result;
        } catch (Problem problem) {
            note(name, "fails: " + problem.in(Locale.ENGLISH));
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        machine.close();
    }
}
