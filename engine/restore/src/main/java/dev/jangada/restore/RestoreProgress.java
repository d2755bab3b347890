package dev.jangada.restore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.journal.Journal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What a restore has done so far, as its journal says: a few bits for each entry of the plan. If an entry was tried again, the last result
 * counts. Safe for use by several threads.
 */
public final class RestoreProgress {

    private final BitSet ownersSet = new BitSet();
    /** Entries that need a second request, with the uid of the object that was created. There are only a few at a time. */
    private final Map<Integer, String> unfinished = new HashMap<>();

    private final Map<Outcome, BitSet> outcomes = new EnumMap<>(Outcome.class);
    private final Map<String, JsonNode> dataSteps = new HashMap<>();
    private Optional<Instant> began = Optional.empty();
    private Optional<Instant> ended = Optional.empty();
    private Optional<RestoreStart> start = Optional.empty();

    private RestoreProgress() {
        for (Outcome outcome : Outcome.values()) {
            outcomes.put(outcome, new BitSet());
        }
    }

    /**
     * Reads a journal; without one nothing is done yet.
     *
     * @throws dev.jangada.problem.Problem if it cannot be read
     */
    public static RestoreProgress of(Path journal) {
        var progress = new RestoreProgress();
        var _ = progress.follow(journal, 0);
        return progress;
    }

    /** Nothing is done yet. */
    static RestoreProgress none() {
        return new RestoreProgress();
    }

    /**
     * Adds what was written to a journal since it was last read.
     *
     * @param from where that ended, in bytes; 0 at first
     * @return where it ends now
     */
    long follow(Path journal, long from) {
        return Journal.read(journal, from, line -> add(line.document()));
    }

    private void add(JsonNode line) {
        if (line.has("began")) {
            beginRun(
                    Instant.parse(line.path("began").asText()),
                    Optional.of(line.path("target")).filter(JsonNode::isObject).map(RestoreStart::of));
        } else if (line.has("ended")) {
            ended = Optional.of(Instant.parse(line.path("ended").asText()));
        } else if (line.has("owned")) {
            setOwnersSet(line.path("owned").asInt());
        } else if (line.has("data")) {
            setDataStep(line.path("data").asInt(), line.path("step").asText(), line.path("value"));
        } else if (line.has("entry")) {
            EntryResult result = EntryResult.of(line);
            setOutcome(result.entry(), result.outcome());
            if (line.has(JournalWriter.UNFINISHED)) {
                setUnfinished(result);
            }
        }
    }

    /** Reads every result in a journal; an entry that was tried again has several. */
    static void results(Path journal, Consumer<EntryResult> consumer) {
        Journal.read(journal, line -> {
            if (line.document().has("entry")) {
                consumer.accept(EntryResult.of(line.document()));
            }
        });
    }

    /** Of several runs the first decides when the restore began. */
    void beginRun(Instant now, Optional<RestoreStart> byTarget) {
        if (began.isEmpty()) {
            began = Optional.of(now);
            start = byTarget;
        }
        ended = Optional.empty();
    }

    synchronized void setOutcome(int entry, Outcome outcome) {
        unfinished.remove(entry);
        outcomes.forEach((each, set) -> set.set(entry, each == outcome));
    }

    synchronized void setUnfinished(EntryResult result) {
        setOutcome(result.entry(), result.outcome());
        unfinished.put(result.entry(), result.uid());
    }

    synchronized void setDataStep(int entry, String step, JsonNode value) {
        dataSteps.put(entry + " " + step, value);
    }

    /** The value of a step of an entry with volume data; empty if no run has reached the step, or a null has taken it back. */
    public synchronized Optional<JsonNode> dataStep(int entry, DataStep step) {
        return Optional.ofNullable(dataSteps.get(entry + " " + step.storedCode()))
                .filter(value -> !value.isNull());
    }

    synchronized void setOwnersSet(int entry) {
        ownersSet.set(entry);
    }

    /** Whether an object was created for an entry that still needs a second request. */
    public synchronized boolean isUnfinished(int entry, String uid) {
        return uid.equals(unfinished.get(entry));
    }

    /** Whether nothing is left to do for an entry. */
    public synchronized boolean isDone(int entry) {
        return !unfinished.containsKey(entry)
                && outcomes.entrySet().stream()
                        .anyMatch(each -> each.getKey() != Outcome.FAILED
                                && each.getValue().get(entry));
    }

    /** Whether an object's owner references were set after all owners existed. */
    public synchronized boolean hasOwnersSet(int entry) {
        return ownersSet.get(entry);
    }

    /** Whether an entry has come to an outcome. */
    public synchronized boolean has(int entry, Outcome outcome) {
        return Objects.requireNonNull(outcomes.get(outcome)).get(entry);
    }

    /** How many of some entries have come to an outcome. */
    synchronized int count(BitSet entries, Outcome outcome) {
        var found = (BitSet) entries.clone();
        found.and(Objects.requireNonNull(outcomes.get(outcome)));
        return found.cardinality();
    }

    /** The number of entries with each outcome. */
    synchronized Map<Outcome, Long> counts() {
        var counts = new EnumMap<Outcome, Long>(Outcome.class);
        outcomes.forEach((outcome, set) -> {
            if (!set.isEmpty()) {
                counts.put(outcome, (long) set.cardinality());
            }
        });
        return counts;
    }

    /** When the restore began, by the clock of this machine; empty if it has not begun. */
    public Optional<Instant> began() {
        return began;
    }

    /** When the restore ended; empty if it was interrupted or is running. */
    Optional<Instant> ended() {
        return ended;
    }

    /** When the restore began, by the target's clock; empty if it has not begun or the target's time is unknown. */
    public Optional<RestoreStart> start() {
        return start;
    }
}
