package dev.jangada.volumes.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.holds.Hold;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.format.Id;
import dev.jangada.restore.Coded;
import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The JSON of {@code volume.json} and {@code volume-run.json}. Unknown fields are ignored. */
final class RecordJson {

    private static final int FORMAT_VERSION = 1;

    /** Longer files were not written by Jangada. */
    private static final int MAX_BYTES = 64 << 20;

    private RecordJson() {}

    static byte[] write(VolumeRecord record) {
        ObjectNode json = summary(Json.object().put("format", FORMAT_VERSION), record.summary())
                .put("node", record.node())
                .put("changedFiles", record.changedFiles())
                .put("fingerprint", record.fingerprint());
        record.claim().ifPresent(claim -> json.set("persistentVolumeClaim", claim.tree()));
        record.volume().ifPresent(volume -> json.set("persistentVolume", volume.tree()));
        record.pod()
                .ifPresent(pod -> json.putObject("pod").put("name", pod.pod()).set("spec", pod.spec()));
        ArrayNode dumps = json.putArray("dumps");
        record.dumps()
                .forEach(dump -> dumps.addObject()
                        .put("file", dump.file())
                        .put("pod", dump.pod())
                        .put("container", dump.container())
                        .put("bytes", dump.bytes())
                        .put("endConfirmed", dump.isEndConfirmed()));
        warnings(json, record.warnings());
        record.excluded()
                .patterns()
                .forEach(pattern -> json.withArrayProperty("excludedPaths").add(pattern));
        record.mountPoint().ifPresent(path -> json.put("mountPoint", path));
        return Json.bytes(json);
    }

    static VolumeRecord readRecord(Id snapshot, InputStream file) {
        return read(
                snapshot,
                file,
                json -> new VolumeRecord(
                        summary(json),
                        object(json, "persistentVolumeClaim").map(KubeObject::of),
                        object(json, "persistentVolume").map(KubeObject::of),
                        json.path("node").asText(),
                        object(json, "pod")
                                .map(pod ->
                                        new PodConstraints(pod.path("name").asText(), pod.withObjectProperty("spec"))),
                        json.path("changedFiles").asLong(),
                        json.path("fingerprint").asText(),
                        list(
                                json,
                                "dumps",
                                dump -> new StoredDump(
                                        dump.required("file").asText(),
                                        dump.path("pod").asText(),
                                        dump.path("container").asText(),
                                        dump.path("bytes").asLong(),
                                        dump.path("endConfirmed").asBoolean())),
                        list(json, "warnings", RecordJson::remark),
                        ExcludedPaths.of(list(json, "excludedPaths", JsonNode::asText)),
                        Optional.ofNullable(json.path("mountPoint").textValue())));
    }

    static byte[] write(VolumeRun run) {
        ObjectNode json = Json.object()
                .put("format", FORMAT_VERSION)
                .put("started", run.started().toString())
                .put("finished", run.finished().toString())
                .put("limited", run.isLimited());
        ArrayNode stored = json.putArray("stored");
        for (VolumeRun.Stored volume : run.stored()) {
            ObjectNode entry = summary(stored.addObject(), volume.summary())
                    .put("snapshot", volume.snapshot().toString())
                    .put("addedBytes", volume.addedBytes());
            warnings(entry, volume.warnings());
            volume.images()
                    .ifPresent(images -> entry.putObject("images")
                            .put("tree", images.tree().toString())
                            .put("wanted", images.wanted()));
            volume.holds().forEach(hold -> entry.withArrayProperty("holds").add(hold.tag()));
        }
        missing(json.putArray("gaps"), run.gaps());
        missing(json.putArray("notCovered"), run.notCovered());
        run.removed().forEach(volume -> name(json.withArrayProperty("removed").addObject(), volume));
        for (VolumeRun.Interval interval : run.intervals()) {
            ObjectNode entry = name(json.withArrayProperty("intervals").addObject(), interval.name())
                    .put("seconds", interval.every().toSeconds())
                    .put("tookSeconds", interval.took().toSeconds());
            interval.newest().ifPresent(time -> entry.put("newest", time.toString()));
        }
        run.failure().ifPresent(failure -> remark(json.putObject("failure"), failure));
        run.fallback().ifPresent(reason -> remark(json.putObject("fallback"), reason));
        return Json.bytes(json);
    }

    static VolumeRun readRun(Id snapshot, Origin origin, InputStream file) {
        return read(
                snapshot,
                file,
                json -> new VolumeRun(
                        origin,
                        time(json, "started"),
                        time(json, "finished"),
                        json.path("limited").asBoolean(),
                        list(
                                json,
                                "stored",
                                volume -> new VolumeRun.Stored(
                                        Id.parse(volume.required("snapshot").asText()),
                                        summary(volume),
                                        volume.path("addedBytes").asLong(),
                                        list(volume, "warnings", RecordJson::remark),
                                        Hold.among(list(volume, "holds", JsonNode::asText)),
                                        object(volume, "images")
                                                .map(images -> new VolumeRun.Images(
                                                        Id.parse(images.required("tree")
                                                                .asText()),
                                                        images.path("wanted").asInt())))),
                        list(json, "gaps", RecordJson::missing),
                        list(json, "notCovered", RecordJson::missing),
                        object(json, "failure").map(RecordJson::remark),
                        list(json, "removed", RecordJson::name),
                        object(json, "fallback").map(RecordJson::remark),
                        list(json, "intervals", RecordJson::interval)));
    }

    private static VolumeRun.Interval interval(JsonNode json) {
        return new VolumeRun.Interval(
                name(json),
                Duration.ofSeconds(json.required("seconds").asLong()),
                Optional.ofNullable(json.path("newest").textValue()).map(Instant::parse),
                Duration.ofSeconds(json.path("tookSeconds").asLong()));
    }

    static Problem damaged(Id snapshot, Exception cause) {
        return new Problem(
                cause, ExitCode.CORRUPT, StoreMessage.BAD_RECORD, snapshot.brief(), String.valueOf(cause.getMessage()));
    }

    private static <T> T read(Id snapshot, InputStream file, Function<JsonNode, T> parse) {
        try (file) {
            JsonNode json = Json.mapper().readTree(file.readNBytes(MAX_BYTES));
            if (json.required("format").asInt() > FORMAT_VERSION) {
                throw new Problem(ExitCode.FAILED, StoreMessage.NEWER_FORMAT, snapshot.brief());
            }
            return parse.apply(json);
        } catch (IOException | IllegalArgumentException | UnsupportedOperationException | DateTimeException e) {
            throw damaged(snapshot, e);
        }
    }

    private static ObjectNode summary(ObjectNode json, VolumeSummary summary) {
        if (summary.pause().isPositive()) {
            json.put("pauseMillis", summary.pause().toMillis());
        }
        summary.database().ifPresent(product -> json.put("database", product));
        if (summary.isUnprotected()) {
            json.put("unprotected", true);
        }
        summary.membership().fields().forEach(json::put);
        return name(json, summary.name())
                .put("method", summary.method().storedCode())
                .put("consistency", summary.consistency().storedCode())
                .put("hooks", summary.withHooks())
                .put("started", summary.started().toString())
                .put("finished", summary.finished().toString())
                .put("files", summary.files())
                .put("bytes", summary.bytes());
    }

    private static VolumeSummary summary(JsonNode json) {
        return new VolumeSummary(
                name(json),
                Coded.parse(VolumeMethod.class, json.path("method").asText()),
                Consistency.parse(
                        json.path("consistency").asText(),
                        json.path("exactConsistency").asText()),
                json.path("hooks").asBoolean(),
                time(json, "started"),
                time(json, "finished"),
                json.path("files").asLong(),
                json.path("bytes").asLong(),
                Duration.ofMillis(json.path("pauseMillis").asLong()),
                Optional.ofNullable(json.path("database").textValue()),
                json.path("unprotected").asBoolean(),
                Membership.of(field -> Optional.ofNullable(json.path(field).textValue())));
    }

    private static ObjectNode name(ObjectNode json, VolumeName name) {
        return json.put("namespace", name.namespace()).put("name", name.name());
    }

    private static VolumeName name(JsonNode json) {
        return new VolumeName(
                json.required("namespace").asText(), json.required("name").asText());
    }

    private static void missing(ArrayNode json, List<VolumeRun.Missing> volumes) {
        volumes.forEach(volume -> remark(name(json.addObject(), volume.name()).putObject("reason"), volume.reason()));
    }

    private static VolumeRun.Missing missing(JsonNode json) {
        return new VolumeRun.Missing(name(json), remark(json.path("reason")));
    }

    private static void warnings(ObjectNode json, List<Remark> warnings) {
        ArrayNode array = json.putArray("warnings");
        warnings.forEach(warning -> remark(array.addObject(), warning));
    }

    private static void remark(ObjectNode json, Remark remark) {
        remark.write(json::put);
    }

    private static Remark remark(JsonNode json) {
        return Remark.read(field -> json.path(field).asText());
    }

    private static Instant time(JsonNode json, String field) {
        return Instant.parse(json.path(field).asText());
    }

    private static Optional<JsonNode> object(JsonNode json, String field) {
        return Optional.of(json.path(field)).filter(JsonNode::isObject);
    }

    private static <T> List<T> list(JsonNode json, String field, Function<JsonNode, T> parse) {
        var items = new ArrayList<T>();
        json.path(field).forEach(item -> items.add(parse.apply(item)));
        return items;
    }
}
