package dev.jangada.backup.protection;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.repository.Repository;
import dev.jangada.repository.versions.Renewal;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;

/**
 * The status document with the last renewal of a repository's object locks.
 *
 * @param renewal the last one that succeeded
 * @param failure the code of the problem, if a later one has failed
 */
public record LockRecord(Optional<Renewal> renewal, Optional<String> failure) {

    private static final String FILE = "locks.json";
    private static final LockRecord NONE = new LockRecord(Optional.empty(), Optional.empty());

    /** Reads the document. One that is missing, not authentic or malformed says nothing. */
    public static LockRecord read(Repository repository) {
        try {
            JsonNode json =
                    Json.mapper().readTree(repository.status().load(FILE).orElse("{}"));
            return new LockRecord(
                    json.optional("until")
                            .map(until -> new Renewal(
                                    Instant.parse(json.path("checkedAt").asText()),
                                    Instant.parse(until.asText()),
                                    json.path("files").asLong(),
                                    json.path("renewed").asLong(),
                                    json.path("hidden").asLong())),
                    json.optional("failure").map(JsonNode::asText));
        } catch (IOException | DateTimeException malformed) {
            return NONE;
        }
    }

    public void save(Repository repository) {
        repository.status().save(FILE, json().toString());
    }

    public ObjectNode json() {
        ObjectNode json = Json.object().put("formatVersion", 1);
        renewal.ifPresent(last -> json.put("checkedAt", last.checkedAt().toString())
                .put("until", last.until().toString())
                .put("files", last.files())
                .put("renewed", last.renewed())
                .put("hidden", last.hidden()));
        failure.ifPresent(code -> json.put("failure", code));
        return json;
    }
}
