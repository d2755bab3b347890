package dev.jangada.cli.evidence;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.kube.model.Json;
import java.util.Optional;
import java.util.TreeMap;

/** The report of a drill as JSON; its messages are English. */
public final class DrillJson {

    private DrillJson() {}

    /**
     * The document for a report.
     *
     * @param evidence its audit record, if it was stored
     */
    public static ObjectNode of(DrillRecord drill, Optional<EvidenceEntry> evidence) {
        ObjectNode json = Json.object()
                .put("formatVersion", 1)
                .put("verdict", drill.verdict().code())
                .put("source", drill.source())
                .put("asOf", drill.asOf().toString())
                .put("seconds", drill.took().toMillis() / 1000.0);
        drill.servers()
                .ifPresent(servers -> json.put("host", servers.host())
                        .put("etcdVersion", servers.etcdVersion())
                        .put("kubernetesVersion", servers.kubernetesVersion())
                        .put("flagsFrom", servers.flagsFrom()));
        drill.notRun()
                .ifPresent(why ->
                        json.putObject("couldNotRun").put("code", why.code()).put("why", why.english()));
        new TreeMap<>(drill.numbers()).forEach(json.putObject("numbers")::put);
        ArrayNode checks = json.putArray("checks");
        drill.checks()
                .forEach(check -> checks.addObject()
                        .put("check", check.name())
                        .put("state", check.state().code())
                        .put("code", check.text().code())
                        .put("message", check.text().english()));
        ArrayNode steps = json.putArray("steps");
        drill.steps()
                .forEach(step -> steps.addObject()
                        .put("step", step.name().code())
                        .put("seconds", step.took().toMillis() / 1000.0));
        drill.workloads().forEach(workload -> {
            ObjectNode one = json.withArrayProperty("workloads")
                    .addObject()
                    .put("name", workload.name())
                    .put("state", workload.state().code());
            workload.restore().ifPresent(took -> one.put("restoreSeconds", took.toMillis() / 1000.0));
            workload.rows().ifPresent(rows -> one.put("rows", rows));
        });
        evidence.ifPresent(entry -> json.set("evidence", EvidenceFormat.json(entry)));
        return json;
    }
}
