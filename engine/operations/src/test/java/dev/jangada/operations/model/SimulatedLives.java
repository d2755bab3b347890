package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.concurrent.Workers;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** Runs simulated lives for the model tests, and prints the history of one that fails. */
abstract class SimulatedLives {

    static final long FIRST_SEED = Long.getLong("jangada.seed", 1);

    /** Long runs would otherwise repeat the same lives for ever. */
    static long newSeed() {
        long seed = Long.getLong("jangada.seed", new Random().nextLong(1, 1_000_000_000));
        System.out.println("This run has -Djangada.seed=" + seed);
        return seed;
    }

    @TempDir(factory = InMemory.class)
    Path folder;

    volatile boolean hasFailed;

    static List<Episode> shuffled(Random random) {
        List<Episode> episodes = Episode.all();
        Collections.shuffle(episodes, random);
        return episodes;
    }

    /** What a life has done, and how it has failed. */
    record Outcome(Duration age, Map<String, Integer> counts, Optional<String> failure) {}

    /** Lives run side by side, because a volume backup spends most of its time waiting. */
    static void liveAll(int lives, IntFunction<Outcome> life) {
        var outcomes = new ArrayList<Outcome>();
        Workers.inOrder(IntStream.range(0, lives).boxed().toList(), 3, life::apply, outcomes::add);
        var counts = new TreeMap<String, Integer>();
        outcomes.forEach(outcome -> outcome.counts().forEach((step, count) -> counts.merge(step, count, Integer::sum)));
        System.out.println("Simulated days: "
                + outcomes.stream().mapToLong(outcome -> outcome.age().toDays()).sum() + ", " + counts);
        assertThat(outcomes.stream().flatMap(outcome -> outcome.failure().stream()))
                .as("failed lives; their histories are in the output")
                .isEmpty();
    }

    /** @param property the value of {@code jangada.seed} that repeats this life */
    Outcome live(long seed, long property, Consumer<Simulation> story) {
        try (var life = new Simulation(seed, Files.createTempDirectory(folder, "life"))) {
            try {
                life.nights(2);
                story.accept(life);
                System.out.println(
                        "Seed " + seed + " has lived for " + life.age().toDays() + " days.");
                return new Outcome(life.age(), life.counts, Optional.empty());
            } catch (AssertionError | RuntimeException e) {
                var trace = new StringWriter();
                e.printStackTrace(new PrintWriter(trace));
                String fails = "-Djangada.seed=" + property + " fails";
                String reason = e instanceof AssertionError ? String.valueOf(e.getMessage()) : trace.toString();
                hasFailed = true;
                System.out.println(fails + " after:\n" + life.history() + "\nSo far: " + life.counts + "\nNotified: "
                        + life.machine.monitor.problems().toString().replace('\n', ' ') + "\n" + reason);
                return new Outcome(
                        life.age(),
                        life.counts,
                        Optional.of(fails + ": "
                                + reason.strip().lines().findFirst().orElse("")));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Jangada syncs each of its state files, which would take most of the time on a disk. */
    static final class InMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            Path memory = Path.of("/dev/shm");
            return Files.isWritable(memory)
                    ? Files.createTempDirectory(memory, "jangada-model")
                    : Files.createTempDirectory("jangada-model");
        }
    }
}
