package dev.jangada.cli.fleet;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.fleet.MemberStatus;
import dev.jangada.operations.fleet.Overview;
import dev.jangada.operations.fleet.document.StatusDocument;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The JSON of {@code status --fleet}. Unknown values are null. */
public final class OverviewJson {
    private OverviewJson() {}

    public static ObjectNode of(Overview overview) {
        ObjectNode json = Json.object()
                .put("formatVersion", 1)
                .put("verdict", overview.health().code());
        ArrayNode clusters = json.putArray("clusters");
        overview.clusters().forEach(row -> add(clusters.addObject(), row));
        ArrayNode skipped = json.putArray("skipped");
        overview.skipped().forEach(warning -> skipped.add(warning.toString()));
        return json;
    }

    private static void add(ObjectNode json, MemberStatus row) {
        json.put("cluster", row.name())
                .put("verdict", row.health().code())
                .put("authenticated", row.isAuthenticated())
                .put("lastRun", text(row.document().flatMap(StatusDocument::lastStart)))
                .put("lastGoodBackup", text(row.lastGoodBackup()))
                .put("lastVerifiedBackup", text(row.lastVerifiedBackup()))
                .put("lastPassedDrill", text(row.lastPassedDrill()))
                .put("failedDrill", text(row.failedDrill()))
                .put(
                        "recorderLagSeconds",
                        row.recorderLag().map(Duration::toSeconds).orElse(null))
                .put("certificateExpiry", text(row.certificateExpiry()))
                .put("kubernetesVersion", text(row.kubernetesVersion()))
                .put("jangadaVersion", text(row.jangadaVersion()));
        json.put("lastIncident", text(row.document().flatMap(StatusDocument::incident)))
                .set("protection", row.protection().json());
        ArrayNode reported = json.putArray("statusFindings");
        row.document()
                .flatMap(StatusDocument::verdict)
                .ifPresent(verdict -> verdict.findings()
                        .forEach(finding -> reported.addObject()
                                .put("severity", finding.severity())
                                .put("area", finding.area())
                                .put("code", finding.code())));
        ArrayNode findings = json.putArray("findings");
        row.findings()
                .forEach(finding -> findings.addObject()
                        .put("severity", finding.health().code())
                        .put("code", finding.sentence().code())
                        .put("sentence", finding.sentence().toString()));
    }

    private static @Nullable String text(Optional<?> value) {
        return value.map(Object::toString).orElse(null);
    }
}
