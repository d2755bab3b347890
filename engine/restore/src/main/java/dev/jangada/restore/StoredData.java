package dev.jangada.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/**
 * The files of one volume in a volume backup.
 *
 * @param id the ID of the volume backup
 * @param time when the files were read
 * @param bytes the size of all files
 * @param consistency the code of what is known about the consistency, such as {@code unchanged} or {@code live}
 * @param withHooks whether hooks ran before and after the files were read
 */
public record StoredData(String id, Instant time, long bytes, String consistency, boolean withHooks) {

    /** This record as plans, journals and JSON output have it. */
    public ObjectNode toJson() {
        return Json.object()
                .put("id", id)
                .put("time", time.toString())
                .put("bytes", bytes)
                .put("consistency", consistency)
                .put("withHooks", withHooks);
    }

    /**
     * Reads what {@link #toJson} has written.
     *
     * @throws IllegalArgumentException if it is damaged
     */
    public static StoredData of(JsonNode json) {
        try {
            return new StoredData(
                    json.path("id").asText(),
                    Instant.parse(json.path("time").asText()),
                    json.path("bytes").asLong(),
                    json.path("consistency").asText(),
                    json.path("withHooks").asBoolean());
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
