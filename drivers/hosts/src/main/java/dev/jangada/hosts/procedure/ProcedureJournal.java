package dev.jangada.hosts.procedure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.journal.Journal;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.model.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The journal of a procedure on the workstation. Each run or abort begins and ends with a line without a step. */
public final class ProcedureJournal {

    static final String RUN = "run";
    static final String ABORT = "abort";

    private final Journal file;
    private final ProcedureListener listener;

    ProcedureJournal(Journal file, ProcedureListener listener) {
        this.file = file;
        this.listener = listener;
    }

    void append(String event) {
        file.appendAndSync(newLine().put("event", event));
    }

    void append(StepKind type, Optional<String> host, String event) {
        ObjectNode line = newLine().put("step", type.code()).put("event", event);
        host.ifPresent(name -> line.put("host", name));
        file.appendAndSync(line);
        listener.journalled(line);
    }

    private static ObjectNode newLine() {
        return Json.object().put("time", Instant.now().toString());
    }

    static List<JsonNode> read(JournalFolder folder) {
        var lines = new ArrayList<JsonNode>();
        Journal.read(folder.journal(), line -> lines.add(line.document()));
        return lines;
    }

    /** Whether the procedure has locked a host. */
    static boolean hasLocked(JournalFolder folder) {
        return read(folder).stream()
                .anyMatch(line -> line.path("step").asText().equals(LockStep.CODE)
                        && line.path("event").asText().equals("end"));
    }

    /** Whether this workstation has begun to unlock the hosts, at the end of the procedure or of its abort. */
    static boolean hasUnlocked(JournalFolder folder) {
        return read(folder).stream()
                .anyMatch(line -> line.path("step").asText().equals(LockStep.UNLOCK_CODE)
                        || (line.path("step").asText().equals(LockStep.CODE)
                                && line.path("event").asText().equals("undo")));
    }

    /**
     * How long each step took, by its code, in the order in which the steps ran. A step begins where the previous one ended, so the times add
     * up to the total, without the pauses between runs.
     */
    public static Map<String, Duration> stepTimes(JournalFolder folder) {
        var times = new LinkedHashMap<String, Duration>();
        Instant previous = null;
        for (JsonNode line : read(folder)) {
            Instant time = Instant.parse(line.path("time").asText());
            if (line.path("step").isTextual()) {
                times.merge(
                        line.path("step").asText(),
                        previous == null ? Duration.ZERO : Duration.between(previous, time),
                        Duration::plus);
            }
            previous = time;
        }
        return times;
    }
}
