package dev.jangada.backup.schedule;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The file with the status of the last scheduled run. {@code jangada status}, the next run and other programs read it.
 *
 * @param path the path of the file
 */
public record RunStatusFile(Path path) {

    private static final int FORMAT = 1;
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * The status file of a cluster.
     *
     * @param state Jangada's state directory
     */
    public static RunStatusFile in(Path state, String cluster) {
        return new RunStatusFile(folder(state).resolve(UnitFiles.name(cluster) + ".json"));
    }

    /** The status file of a cluster's scheduled volume backups. No cluster's own file has its name, because {@code @} is escaped. */
    public static RunStatusFile ofVolumes(Path state, String cluster) {
        return new RunStatusFile(folder(state).resolve(UnitFiles.name(cluster) + "@volumes.json"));
    }

    /** The status file of the volume backups that have a shorter interval than the calendar. */
    public static RunStatusFile ofApplications(Path state, String cluster) {
        return new RunStatusFile(folder(state).resolve(UnitFiles.name(cluster) + "@applications.json"));
    }

    /** The status file of a cluster's scheduled drills. */
    public static RunStatusFile ofDrills(Path state, String cluster) {
        return new RunStatusFile(folder(state).resolve(UnitFiles.name(cluster) + "@drill.json"));
    }

    /** The status file of the scheduled updates of one of a cluster's copies. */
    public static RunStatusFile ofCopy(Path state, String cluster, String copy) {
        return new RunStatusFile(folder(state).resolve(UnitFiles.name(cluster) + "@copy-" + copy + ".json"));
    }

    /** The lock of the part that has this status file. */
    public Path lock() {
        return path.resolveSibling(String.valueOf(path.getFileName()).replaceFirst("\\.json$", ".lock"));
    }

    /** The directory for the files of scheduled runs, below Jangada's state directory. */
    public static Path folder(Path state) {
        return state.resolve("schedule");
    }

    /**
     * Writes the file atomically with mode 0600.
     *
     * @throws Problem if it cannot be written
     */
    public void write(RunStatus status) {
        ScheduleOutput.writePrivate(path, bytes(json(status)));
    }

    private static byte[] bytes(ObjectNode json) {
        try {
            return JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static ObjectNode json(RunStatus status) {
        ObjectNode json = JSON.createObjectNode()
                .put("formatVersion", FORMAT)
                .put("cluster", status.cluster())
                .put("tool", status.tool())
                .put("begunAt", status.begun().toString())
                .put("endedAt", status.ended().toString())
                .put("exitCode", status.exitCode().code());
        ArrayNode steps = json.putArray("steps");
        status.steps().forEach(result -> steps.add(json(result)));
        ObjectNode lastOk = json.putObject("lastOk");
        new TreeMap<>(status.lastOk()).forEach((step, time) -> lastOk.put(step.word(), time.toString()));
        ObjectNode lastBackup = json.putObject("lastBackup");
        new TreeMap<>(status.lastBackup()).forEach(lastBackup::put);
        status.headroom().ifPresent(margins -> {
            ArrayNode certificates = json.putArray("certificates");
            margins.certificates()
                    .forEach(certificate -> certificates
                            .addObject()
                            .put("name", certificate.name())
                            .put("ends", certificate.ends().toString()));
            ArrayNode databases = json.putArray("databases");
            margins.databases().forEach(database -> {
                ObjectNode one = databases
                        .addObject()
                        .put("endpoint", database.endpoint())
                        .put("size", database.size())
                        .put("inUse", database.inUse());
                database.quota().ifPresent(quota -> one.put("quota", quota));
            });
        });
        return json;
    }

    private static ObjectNode json(StepResult result) {
        ObjectNode json = JSON.createObjectNode()
                .put("step", result.step().word())
                .put("outcome", result.outcome().word())
                .put("begunAt", result.begun().toString())
                .put("seconds", result.took().toMillis() / 1000.0)
                .put("exitCode", result.exitCode().code());
        result.failure().ifPresent(failure -> json.set("failure", json(failure)));
        if (!result.warnings().isEmpty()) {
            ArrayNode warnings = json.putArray("warnings");
            result.warnings().forEach(warning -> warnings.add(json(warning)));
        }
        ObjectNode numbers = json.putObject("numbers");
        new TreeMap<>(result.numbers()).forEach(numbers::put);
        return json;
    }

    private static ObjectNode json(Remark said) {
        return JSON.createObjectNode().put("code", said.code()).put("sentence", said.english());
    }

    /**
     * Reads the file.
     *
     * @return empty if there is no file yet
     * @throws Problem if it cannot be read, is damaged, or has a newer format
     */
    public Optional<RunStatus> read() {
        byte[] content;
        try {
            content = Files.readAllBytes(path);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, ScheduleMessage.CANNOT_READ, path, FileFailure.reason(e));
        }
        try {
            JsonNode json = JSON.readTree(content);
            int format = json.path("formatVersion").asInt(0);
            if (format > FORMAT) {
                throw new Problem(ExitCode.CORRUPT, ScheduleMessage.NEWER_STATUS_FILE, path, format, FORMAT);
            }
            if (format != FORMAT) {
                throw new IOException("formatVersion " + format);
            }
            return Optional.of(status(json));
        } catch (IOException | DateTimeException e) {
            // The user can only move the file away, so the parser's message does not help.
            throw new Problem(e, ExitCode.CORRUPT, ScheduleMessage.BAD_STATUS_FILE, path);
        }
    }

    private static RunStatus status(JsonNode json) throws IOException {
        var steps = new ArrayList<StepResult>();
        for (JsonNode step : json.path("steps")) {
            steps.add(result(step));
        }
        var lastOk = new EnumMap<Step, Instant>(Step.class);
        for (var entry : json.path("lastOk").properties()) {
            Step.of(entry.getKey())
                    .ifPresent(step ->
                            lastOk.put(step, Instant.parse(entry.getValue().asText())));
        }
        return new RunStatus(
                json.path("cluster").asText(),
                json.path("tool").asText(),
                Instant.parse(json.path("begunAt").asText()),
                Instant.parse(json.path("endedAt").asText()),
                steps,
                lastOk,
                numbers(json.path("lastBackup")),
                json.has("certificates") ? Optional.of(margins(json)) : Optional.empty());
    }

    private static StepResult result(JsonNode json) throws IOException {
        JsonNode failure = json.path("failure");
        var warnings = new ArrayList<Remark>();
        json.path("warnings").forEach(warning -> warnings.add(said(warning)));
        int exitCode = json.path("exitCode").asInt(-1);
        return new StepResult(
                Step.of(json.path("step").asText()).orElseThrow(() -> new IOException("step")),
                StepResult.Outcome.of(json.path("outcome").asText()).orElseThrow(() -> new IOException("outcome")),
                Instant.parse(json.path("begunAt").asText()),
                Duration.ofMillis(Math.round(json.path("seconds").asDouble() * 1000)),
                exitCode(exitCode),
                failure.isObject() ? Optional.of(said(failure)) : Optional.empty(),
                warnings,
                numbers(json.path("numbers")));
    }

    private static Remark said(JsonNode json) {
        return Remark.untranslated(
                json.path("code").asText(), json.path("sentence").asText());
    }

    private static ExitCode exitCode(int number) throws IOException {
        for (ExitCode code : ExitCode.values()) {
            if (code.code() == number) {
                return code;
            }
        }
        throw new IOException("exitCode " + number);
    }

    private static Map<String, Long> numbers(JsonNode json) {
        var numbers = new TreeMap<String, Long>();
        json.properties()
                .forEach(
                        number -> numbers.put(number.getKey(), number.getValue().asLong()));
        return numbers;
    }

    private static Headroom margins(JsonNode json) {
        List<Headroom.Certificate> certificates = new ArrayList<>();
        json.path("certificates")
                .forEach(one -> certificates.add(new Headroom.Certificate(
                        one.path("name").asText(),
                        Instant.parse(one.path("ends").asText()))));
        List<Headroom.Database> databases = new ArrayList<>();
        json.path("databases")
                .forEach(one -> databases.add(new Headroom.Database(
                        one.path("endpoint").asText(),
                        one.path("size").asLong(),
                        one.path("inUse").asLong(),
                        one.has("quota") ? OptionalLong.of(one.path("quota").asLong()) : OptionalLong.empty())));
        return new Headroom(certificates, databases);
    }
}
