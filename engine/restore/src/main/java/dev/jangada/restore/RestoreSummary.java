package dev.jangada.restore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.journal.Journal;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * The totals of a restore, for lists of many. They are read from the plan's header and, if the restore has ended, from the first and the
 * last line of its journal.
 *
 * @param counts the number of entries with each outcome
 * @param began when the restore began; empty if it is only planned
 * @param ended when the restore ended; empty if it was interrupted or is running
 */
public record RestoreSummary(
        RestoreFolder folder, Plan plan, Map<Outcome, Long> counts, Optional<Instant> began, Optional<Instant> ended) {

    public RestoreSummary {
        counts = Map.copyOf(counts);
    }

    /**
     * Reads the totals of a restore.
     *
     * @throws dev.jangada.problem.Problem if plan or journal cannot be read
     */
    public static RestoreSummary of(RestoreFolder folder) {
        Plan plan = Plan.open(folder.plan());
        Optional<JsonNode> last =
                Journal.last(folder.journal()).filter(line -> line.has("ended") && line.has("counts"));
        Optional<Instant> began = last.flatMap(_ -> Journal.first(folder.journal()))
                .filter(line -> line.has("began"))
                .map(line -> Instant.parse(line.path("began").asText()));
        if (began.isEmpty()) {
            // It was interrupted, is running, or never began.
            return of(folder, plan, RestoreProgress.of(folder.journal()));
        }
        JsonNode end = last.orElseThrow();
        var counts = new EnumMap<Outcome, Long>(Outcome.class);
        for (Outcome outcome : Outcome.values()) {
            long count = end.path("counts").path(outcome.storedCode()).asLong();
            if (count > 0) {
                counts.put(outcome, count);
            }
        }
        return new RestoreSummary(
                folder,
                plan,
                counts,
                began,
                Optional.of(Instant.parse(end.path("ended").asText())));
    }

    static RestoreSummary of(RestoreFolder folder, Plan plan, RestoreProgress state) {
        return new RestoreSummary(folder, plan, state.counts(), state.began(), state.ended());
    }

    /** The number of entries with an outcome. */
    public long count(Outcome outcome) {
        return counts.getOrDefault(outcome, 0L);
    }

    /** The number of failures in the {@link RestoreReport}: entries that failed, and objects that the plan already says cannot be restored. */
    public long failed() {
        return count(Outcome.FAILED) + plan.header().count(Action.CANNOT);
    }

    /** Whether everything was restored as planned, and nothing was missing in the plan. */
    public boolean complete() {
        return ended.isPresent() && failed() == 0 && plan.header().isWhole();
    }
}
