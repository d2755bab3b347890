package dev.jangada.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.journal.Journal;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** Records each result of a restore in its journal, and reports it to the listener. Safe for use by several threads. */
public final class JournalWriter implements AutoCloseable {

    /** The field that marks the result of an entry that needs a second request. */
    static final String UNFINISHED = "unfinished";

    private final RestoreProgress progress;
    private final Journal journal;
    private final RestoreListener listener;
    private final Runnable checkpoint;

    private JournalWriter(RestoreProgress progress, Journal journal, RestoreListener listener, Runnable checkpoint) {
        this.checkpoint = checkpoint;
        this.progress = progress;
        this.journal = journal;
        this.listener = listener;
    }

    /**
     * Begins a run of a restore, the first one or one that continues.
     *
     * @param file the journal
     * @param now asks the target for the time; only called by the first run
     * @param checkpoint lets other machines see the journal; see {@link #checkpoint}
     * @throws Problem if the journal cannot be read or written, or the target does not answer
     */
    public static JournalWriter begin(
            Path file, Supplier<Optional<RestoreStart>> now, RestoreListener listener, Runnable checkpoint) {
        RestoreProgress progress = RestoreProgress.of(file);
        Instant began = Instant.now();
        Optional<RestoreStart> start = progress.began().isEmpty() ? now.get() : Optional.empty();
        Journal journal = Journal.open(file);
        ObjectNode line = Json.object().put("began", began.toString());
        start.ifPresent(known -> line.set("target", known.toJson()));
        journal.appendAndSync(line);
        progress.beginRun(began, start);
        return new JournalWriter(progress, journal, listener, checkpoint);
    }

    /** What has been done until now, by this run and earlier ones. */
    public RestoreProgress progress() {
        return progress;
    }

    /** Precedes changes that another machine must know of if this one is lost. Each step of an entry with volume data ends with it. */
    public void checkpoint() {
        checkpoint.run();
    }

    /** Tells the listener what the restore waits for. */
    public void reportWait(Reason reason) {
        listener.onWait(reason);
    }

    public void writeResult(EntryResult result) {
        journal.append(result.toJson());
        progress.setOutcome(result.entry(), result.outcome());
        listener.onResult(result.outcome());
    }

    /**
     * Records that an object was created and needs a second request, and waits until that is on the disk: after the second request the
     * object may no longer show that Jangada has created it.
     */
    public void writeUnfinished(EntryResult result) {
        journal.appendAndSync(result.toJson().put(UNFINISHED, true));
        progress.setUnfinished(result);
    }

    /** Records a step of an entry with volume data, and waits until that is on the disk. */
    public void writeDataStep(int entry, DataStep step, JsonNode value) {
        journal.appendAndSync(
                Json.object().put("data", entry).put("step", step.storedCode()).set("value", value));
        progress.setDataStep(entry, step.storedCode(), value);
        checkpoint.run();
    }

    /** Records that an object's owner references were set after all owners existed. */
    public void writeOwnersSet(int entry) {
        journal.append(Json.object().put("owned", entry));
        progress.setOwnersSet(entry);
    }

    /** Records that the run came to its end, with the totals that lists of restores show. */
    public void writeEnd() {
        ObjectNode line = Json.object().put("ended", Instant.now().toString());
        ObjectNode counts = line.putObject("counts");
        progress.counts().forEach((outcome, count) -> counts.put(outcome.storedCode(), count));
        journal.append(line);
    }

    @Override
    public void close() {
        journal.close();
    }
}
