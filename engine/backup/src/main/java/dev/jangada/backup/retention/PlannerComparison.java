package dev.jangada.backup.retention;

import dev.jangada.problem.Problem;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** Requires equal results of the old and the new planner in every test, and prints how many were compared. It goes with the old planner. */
public final class PlannerComparison {
    /** Only tests enable assertions. */
    public static final boolean IS_ON = PlannerComparison.class.desiredAssertionStatus();

    private static final Map<String, Integer> COUNTS = new ConcurrentSkipListMap<>();

    static {
        if (IS_ON) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> System.err.println("Planners compared: " + COUNTS)));
        }
    }

    private PlannerComparison() {}

    /** Counts a comparison, and fails if the results differ. */
    public static void requireEqual(String what, Object old, Object current) {
        COUNTS.merge(what, 1, Integer::sum);
        if (!old.equals(current)) {
            COUNTS.merge("DIFFERENT: " + what, 1, Integer::sum);
            throw new AssertionError(what + ": the old planner has " + old + ", the new one " + current);
        }
    }

    /** Compares two removals by ID: their refusals, or else what they remove. */
    public static void requireEqualById(String what, Supplier<RetentionPlan> old, Supplier<RetentionPlan> current) {
        Object expected = outcome(old);
        requireEqual(what + (expected instanceof String ? ", refused" : ", allowed"), expected, outcome(current));
    }

    private static Object outcome(Supplier<RetentionPlan> plan) {
        try {
            return plan.get().snapshotsToRemove();
        } catch (Problem refusal) {
            return refusal.exitCode() + " " + refusal.code() + " " + refusal.getMessage();
        }
    }
}
