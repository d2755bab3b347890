package dev.jangada.operations.fleet.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Timestamps;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/** The JSON that both status documents share. Anybody who can write to the storage may have written it, so values are bounded. */
final class DocumentJson {
    private static final int FORMAT_VERSION = 1;
    private static final int MAX_TEXT_LENGTH = 256;
    private static final Instant LATEST_TIME = Instant.parse("9999-12-31T23:59:59Z");
    private static final ObjectMapper JSON = new ObjectMapper();

    private DocumentJson() {}

    static ObjectNode begin(String cluster, Instant written, String tool) {
        return JSON.createObjectNode()
                .put("formatVersion", FORMAT_VERSION)
                .put("cluster", cluster)
                .put("writtenAt", written.toString())
                .put("tool", tool);
    }

    static void put(ObjectNode json, String field, Optional<?> value) {
        value.ifPresent(known -> json.put(field, known.toString()));
    }

    static <T> T parse(String text, String file, Function<JsonNode, T> reader) {
        try {
            JsonNode json = JSON.readTree(text);
            if (json.path("formatVersion").asInt() > FORMAT_VERSION) {
                throw new Problem(ExitCode.FAILED, DocumentMessage.STATUS_NEWER, file);
            }
            return reader.apply(json);
        } catch (IOException | DateTimeException | IllegalArgumentException e) {
            throw new Problem(e, ExitCode.CORRUPT, DocumentMessage.STATUS_DAMAGED, file);
        }
    }

    static String text(JsonNode value) {
        if (!value.isTextual() || value.asText().length() > MAX_TEXT_LENGTH) {
            throw new IllegalArgumentException("not a short text");
        }
        return value.asText();
    }

    static Instant time(JsonNode value) {
        Instant time = Timestamps.parse(text(value));
        if (time.isBefore(Instant.EPOCH) || time.isAfter(LATEST_TIME)) {
            throw new IllegalArgumentException("not a plausible time");
        }
        return time;
    }
}
