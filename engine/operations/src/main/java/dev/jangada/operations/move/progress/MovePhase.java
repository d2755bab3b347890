package dev.jangada.operations.move.progress;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.stream.Stream;

/** How far a move has come. The journal has each phase before its first change, so it says which side may run. */
public enum MovePhase {
    /** The source runs, and the target does not. */
    COPYING("copying"),
    /** The same, and the target has a complete copy. */
    PREPARED("prepared"),
    /** The source is being stopped, or its last changes are copied. The target has never been started on them. */
    SWITCHING("switching"),
    /** The source is stopped, and the target may have newer data. Nothing is copied any more. */
    STARTING("starting"),
    /** The target has been ready. */
    MOVED("moved"),
    /** The target is being stopped; the source starts only after that. */
    RETURNING("returning"),
    /** The source runs again. */
    RETURNED("returned");

    private final String code;

    MovePhase(String code) {
        this.code = code;
    }

    /** The stable code in the journal and in JSON output. */
    public String code() {
        return code;
    }

    /** Whether the move leaves the source's workloads alone. */
    public boolean isSourceRunning() {
        return this == COPYING || this == PREPARED || this == RETURNED;
    }

    /** The phase that a line of the journal enters, if any. */
    public static Optional<MovePhase> of(JsonNode line) {
        String code = line.path("phase").asText();
        return Stream.of(values()).filter(phase -> phase.code.equals(code)).findFirst();
    }
}
