package dev.jangada.backup.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.evidence.DrillRecord.Check;
import dev.jangada.backup.evidence.DrillRecord.State;
import dev.jangada.backup.evidence.DrillRecord.Step;
import dev.jangada.problem.Remark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads and writes the file {@code drill.json}. */
final class DrillDocument {

    private static final int FORMAT = 1;
    private static final ObjectMapper JSON = new ObjectMapper();

    private DrillDocument() {}

    static byte[] write(DrillRecord drill) {
        ObjectNode json = JSON.createObjectNode()
                .put("formatVersion", FORMAT)
                .put("source", drill.source())
                .put("asOf", drill.asOf().toString())
                .put("seconds", seconds(drill.took()));
        drill.servers()
                .ifPresent(servers -> json.putObject("servers")
                        .put("host", servers.host())
                        .put("etcdVersion", servers.etcdVersion())
                        .put("kubernetesVersion", servers.kubernetesVersion())
                        .put("flagsFrom", servers.flagsFrom()));
        drill.notRun().ifPresent(why -> put(json.putObject("couldNotRun"), why));
        ArrayNode checks = json.putArray("checks");
        drill.checks()
                .forEach(check -> put(
                        checks.addObject()
                                .put("check", check.name())
                                .put("state", check.state().code()),
                        check.text()));
        ArrayNode steps = json.putArray("steps");
        drill.steps().forEach(step -> put(steps.addObject().put("seconds", seconds(step.took())), step.name()));
        new TreeMap<>(drill.numbers()).forEach(json.putObject("numbers")::put);
        return json.toPrettyString().getBytes(StandardCharsets.UTF_8);
    }

    private static void put(ObjectNode json, Remark text) {
        text.write(json::put);
    }

    /**
     * Reads the file.
     *
     * @param workloads from the tags of its snapshot
     * @throws IOException if the file is damaged or has a newer format; the message names the cause
     */
    static DrillRecord read(byte[] bytes, List<DrilledWorkload> workloads) throws IOException {
        JsonNode json = JSON.readTree(bytes);
        int format = json.path("formatVersion").asInt(0);
        if (format != FORMAT) {
            throw new IOException("formatVersion " + format);
        }
        try {
            return new DrillRecord(
                    json.path("source").asText(),
                    Instant.parse(json.path("asOf").asText()),
                    took(json),
                    Optional.ofNullable(json.get("servers")).map(DrillDocument::servers),
                    Optional.ofNullable(json.get("couldNotRun")).map(DrillDocument::text),
                    json.path("checks").valueStream().map(DrillDocument::check).toList(),
                    json.path("steps").valueStream().map(DrillDocument::step).toList(),
                    json.path("numbers")
                            .propertyStream()
                            .collect(Collectors.toMap(
                                    Map.Entry::getKey,
                                    number -> number.getValue().asLong())),
                    workloads);
        } catch (DateTimeException e) {
            throw new IOException(e);
        }
    }

    /** A state of a later release is shown as not checked. */
    private static Check check(JsonNode json) {
        State state = Arrays.stream(State.values())
                .filter(known -> known.code().equals(json.path("state").asText()))
                .findFirst()
                .orElse(State.NOT_CHECKED);
        return new Check(json.path("check").asText(), state, text(json));
    }

    private static Step step(JsonNode json) {
        return new Step(text(json), took(json));
    }

    private static DrillRecord.Servers servers(JsonNode json) {
        return new DrillRecord.Servers(
                json.path("host").asText(),
                json.path("etcdVersion").asText(),
                json.path("kubernetesVersion").asText(),
                json.path("flagsFrom").asText());
    }

    private static double seconds(Duration took) {
        return took.toMillis() / 1000.0;
    }

    private static Duration took(JsonNode json) {
        return Duration.ofMillis(Math.round(json.path("seconds").asDouble() * 1000));
    }

    private static Remark text(JsonNode json) {
        return Remark.read(field -> json.path(field).asText());
    }
}
