package dev.jangada.operations.fleet.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.protection.CopyLag;
import dev.jangada.backup.protection.CopyRow;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.protection.Protection.Row;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.kube.model.Platform;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The findings and the protection of a status, as a {@link StatusDocument} has them: codes, times and numbers, but no names except those of copies. */
public record ReportedVerdict(List<Finding> findings, Protection protection) {
    public ReportedVerdict {
        findings = List.copyOf(findings);
    }

    /** A finding in the words of {@code status -o json}, so that the types of a newer version keep their meaning. */
    public record Finding(String code, String severity, String area, boolean isUnknown) {}

    /** The part of a status that is reported. */
    public static ReportedVerdict of(ClusterStatus status) {
        return new ReportedVerdict(
                status.findings().stream()
                        .map(one -> new Finding(
                                one.code(), one.severityWord(), one.area().word(), one.isUnknown()))
                        .distinct()
                        .toList(),
                status.protection()
                        .with(Layer.OBJECTS, row -> row.omitted().isPresent() ? row.omitting(Row.SOME) : row));
    }

    /** This verdict after a check of only the repository, perhaps on another machine. What it cannot know stays. */
    public ReportedVerdict refreshed(ClusterStatus status) {
        ReportedVerdict fresh = of(status);
        Stream<Finding> kept = findings.stream()
                .filter(one -> !one.area().equals(StatusFinding.Area.BACKUPS.word())
                        || one.code().equals(FindingType.NOTIFICATIONS_UNSENT.code())
                        || FindingType.of(one.code())
                                .filter(type -> !status.checked().contains(type))
                                .isPresent());
        Protection table = fresh.protection.with(Layer.NOTIFICATIONS, _ -> protection.row(Layer.NOTIFICATIONS));
        if (!status.checked().contains(FindingType.COPY_NOT_UPDATED)
                && !protection.copies().isEmpty()) {
            table = new Protection(table.rows(), protection.copies())
                    .with(Layer.SECOND_COPY, _ -> protection.row(Layer.SECOND_COPY));
        }
        for (Layer counted : List.of(Layer.HOST_FILES, Layer.VOLUMES)) {
            // Only the running cluster shows hosts and PVCs that no backup has tried.
            table = table.with(
                    counted,
                    row -> protection
                            .row(counted)
                            .count()
                            .filter(old -> old.total()
                                    > row.count().map(Protection.Count::total).orElse(0L))
                            .map(old -> row.with(new Protection.Count(
                                    row.count().map(Protection.Count::covered).orElse(0L), old.total())))
                            .orElse(row));
        }
        return new ReportedVerdict(
                Stream.concat(kept, fresh.findings.stream()).distinct().toList(), table);
    }

    void addTo(ObjectNode json) {
        ArrayNode list = json.putArray("findings");
        findings.forEach(one -> list.addObject()
                .put("code", one.code())
                .put("severity", one.severity())
                .put("area", one.area())
                .put("unknown", one.isUnknown()));
        json.set("protection", protection.json());
    }

    static Optional<ReportedVerdict> in(JsonNode json) {
        return json.optional("protection")
                .map(rows -> new ReportedVerdict(
                        json.path("findings")
                                .valueStream()
                                .map(one -> new Finding(
                                        DocumentJson.text(one.path("code")),
                                        DocumentJson.text(one.path("severity")),
                                        DocumentJson.text(one.path("area")),
                                        one.path("unknown").asBoolean()))
                                .toList(),
                        new Protection(
                                Stream.of(Layer.values())
                                        .filter(layer -> !layer.isOptional() || rows.has(layer.code()))
                                        .map(layer -> row(layer, rows.path(layer.code())))
                                        .toList(),
                                rows.path(Layer.SECOND_COPY.code())
                                        .path("copies")
                                        .valueStream()
                                        .map(ReportedVerdict::copy)
                                        .toList())));
    }

    private static CopyRow copy(JsonNode json) {
        return new CopyRow(
                DocumentJson.text(json.path("name")),
                state(json),
                CopyLag.of(kind -> json.optional(kind).map(DocumentJson::time)),
                json.optional("until").map(DocumentJson::time));
    }

    private static State state(JsonNode json) {
        return Stream.of(State.values())
                .filter(one -> one.code().equals(json.path("state").asText()))
                .findFirst()
                .orElse(State.UNKNOWN);
    }

    private static Row row(Layer layer, JsonNode json) {
        return new Row(
                layer,
                state(json),
                json.optional(layer.timeField()).map(DocumentJson::time),
                json.optional("total")
                        .map(total -> new Protection.Count(json.path("covered").asLong(), total.asLong())),
                json.optional("selection").map(_ -> Row.SOME),
                Stream.of(Layer.values())
                        .filter(one -> one.code().equals(json.path("needs").asText()))
                        .findFirst(),
                Stream.of(Platform.values())
                        .filter(one -> one.code().equals(json.path("platform").asText()))
                        .findFirst());
    }
}
