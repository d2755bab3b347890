package dev.jangada.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * The files of one volume in a volume backup.
 *
 * @param id the ID of the volume backup
 * @param time when the files were read
 * @param bytes the size of all files
 * @param consistency the code of what is known about the consistency, such as {@code unchanged} or {@code live}
 * @param withHooks whether hooks ran before and after the files were read
 * @param replay the log that is added to the files of PostgreSQL. The time and the size then include it
 */
public record StoredData(
        String id, Instant time, long bytes, String consistency, boolean withHooks, Optional<Replay> replay) {

    /**
     * The part of a stored write-ahead log that a server replays when it starts. A server can have its two directories in two volumes.
     *
     * @param from the LSN at which the log of the backup ends
     * @param isStandby whether another server was the primary at the end
     */
    public record Replay(
            String stream,
            long from,
            long to,
            Optional<String> dataDirectory,
            Optional<String> logDirectory,
            boolean isStandby) {

        /** How much is added to this volume. */
        public long bytes() {
            return logDirectory.isPresent() ? to - from : 0;
        }

        private void addTo(ObjectNode json) {
            json.put("stream", stream).put("from", from).put("to", to).put("standby", isStandby);
            dataDirectory.ifPresent(path -> json.put("dataDirectory", path));
            logDirectory.ifPresent(path -> json.put("logDirectory", path));
        }

        private static Replay of(JsonNode json) {
            return new Replay(
                    json.path("stream").asText(),
                    json.path("from").asLong(),
                    json.path("to").asLong(),
                    json.optional("dataDirectory").map(JsonNode::asText),
                    json.optional("logDirectory").map(JsonNode::asText),
                    json.path("standby").asBoolean());
        }
    }

    /** The files as they were stored. */
    public StoredData(String id, Instant time, long bytes, String consistency, boolean withHooks) {
        this(id, time, bytes, consistency, withHooks, Optional.empty());
    }

    /** The same files with the log up to a time. */
    public StoredData with(Replay log, Instant until) {
        return new StoredData(id, until, bytes + log.bytes(), consistency, withHooks, Optional.of(log));
    }

    /** This record as plans, journals and JSON output have it. */
    public ObjectNode toJson() {
        ObjectNode json = Json.object()
                .put("id", id)
                .put("time", time.toString())
                .put("bytes", bytes)
                .put("consistency", consistency)
                .put("withHooks", withHooks);
        replay.ifPresent(log -> log.addTo(json.putObject("wal")));
        return json;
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
                    json.path("withHooks").asBoolean(),
                    json.optional("wal").map(Replay::of));
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
