package dev.jangada.restore;

import dev.jangada.kube.model.order.Wave;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How far each step of a restore has come, as plan and journal say, whichever process runs it. What was read of the journal is remembered, so
 * it costs little to look again and again.
 */
public final class RestoreSteps {

    private final RestoreFolder folder;
    private final PlanHeader header;
    private final Map<Wave, BitSet> waves = new EnumMap<>(Wave.class);
    private final BitSet deletions = new BitSet();
    private final RestoreProgress progress = RestoreProgress.none();
    private long end;

    /**
     * A step: a wave of objects that are created or changed, or all deletions.
     *
     * @param wave empty for the deletions
     * @param all how many objects it has to deal with
     * @param done how many are as the plan wants them
     * @param failed how many could not be restored
     */
    public record Step(Optional<Wave> wave, int all, int done, int failed) {

        /** Whether it has dealt with an object. */
        public boolean hasBegun() {
            return done + failed > 0;
        }

        /** Whether it has dealt with all objects. */
        public boolean isOver() {
            return done + failed == all;
        }
    }

    /**
     * Reads the plan of a restore.
     *
     * @throws dev.jangada.problem.Problem if it cannot be read
     */
    public RestoreSteps(RestoreFolder folder) {
        this.folder = folder;
        Plan plan = Plan.open(folder.plan());
        this.header = plan.header();
        plan.entries((entry, number) -> {
            if (entry.action() == Action.DELETE) {
                deletions.set(number);
            } else if (entry.action().writes()) {
                waves.computeIfAbsent(wave(entry), _ -> new BitSet()).set(number);
            }
        });
    }

    private Wave wave(PlanEntry entry) {
        return header.webhookConvertedKinds().contains(entry.kind().groupKind().canonical())
                ? Wave.LATE
                : Wave.of(entry.kind().groupKind());
    }

    public PlanHeader header() {
        return header;
    }

    /** When the restore began to write; empty if it still saves what it will overwrite. */
    public synchronized Optional<Instant> began() {
        return progress.began();
    }

    /**
     * The steps that have something to do, in their order, as the journal has them now.
     *
     * @throws dev.jangada.problem.Problem if the journal cannot be read
     */
    public synchronized List<Step> look() {
        end = progress.follow(folder.journal(), end);
        var steps = new ArrayList<Step>();
        waves.forEach((wave, entries) -> steps.add(step(Optional.of(wave), entries)));
        if (!deletions.isEmpty()) {
            steps.add(step(Optional.empty(), deletions));
        }
        return steps;
    }

    private Step step(Optional<Wave> wave, BitSet entries) {
        int done = Stream.of(Outcome.CREATED, Outcome.CHANGED, Outcome.DELETED, Outcome.SAME)
                .mapToInt(outcome -> progress.count(entries, outcome))
                .sum();
        return new Step(wave, entries.cardinality(), done, progress.count(entries, Outcome.FAILED));
    }
}
