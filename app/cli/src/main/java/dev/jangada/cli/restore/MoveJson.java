package dev.jangada.cli.restore;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.operations.move.Move;
import dev.jangada.operations.move.MovePlan;
import dev.jangada.operations.restore.ReadinessResult;
import dev.jangada.restore.RestoreReport;
import dev.jangada.volumes.restore.LaterWrites;
import java.util.List;
import java.util.Locale;

/** Collects the JSON document of a move, which is printed when the command ends. */
final class MoveJson {

    private final ObjectNode json = Json.object().put("formatVersion", 1);

    void addPlan(MovePlan plan) {
        ArrayNode volumes = json.putArray("volumes");
        plan.volumes()
                .forEach(volume -> volumes.addObject()
                        .put("pvc", volume.pvc().path())
                        .put("bytes", volume.bytes())
                        .put("measured", volume.isMeasured())
                        .put("storageClass", volume.storageClass())
                        .put("newStorageClass", volume.newClass())
                        .put("node", volume.node()));
        plan.workloads().stream().map(ObjectKey::toString).forEach(json.putArray("workloads")::add);
        ArrayNode warnings = json.putArray("warnings");
        plan.warnings().forEach(warning -> add(warnings, warning.code(), warning.toString()));
        plan.ofStopping()
                .forEach(each ->
                        add(warnings, each.type().code(), each.sentence(Locale.ENGLISH) + ": " + each.object()));
        plan.objects().stream()
                .flatMap(objects -> objects.header().notes().stream())
                .filter(note -> !MovePlanText.NOT_OF_A_MOVE.contains(note.message()))
                .forEach(note -> add(warnings, note.code(), note.in(Locale.ENGLISH)));
        ArrayNode obstacles = json.putArray("obstacles");
        plan.obstacles().forEach(obstacle -> add(obstacles, obstacle.code(), obstacle.toString()));
    }

    void addWrites(List<LaterWrites> writes) {
        ArrayNode volumes = json.putArray("laterWrites");
        for (LaterWrites volume : writes) {
            ObjectNode entry = volumes.addObject().put("pvc", volume.name().toString());
            volume.files()
                    .ifPresent(files -> files.examples()
                            .forEach(entry.put("files", files.count()).putArray("examples")::add));
        }
    }

    void addFailures(List<RestoreReport.Failure> failures) {
        failures.forEach(failure -> add(
                json.withArrayProperty("failures"),
                failure.reason().code(),
                failure.object() + ": " + failure.reason().in(Locale.ENGLISH)));
    }

    void addReadiness(ReadinessResult readiness) {
        json.put("ready", readiness.isReady());
    }

    /** The document, with the state that the move has now. */
    ObjectNode of(Move move) {
        move.request().namespaces().forEach(json.putArray("namespaces")::add);
        json.put("source", move.sourceName()).put("target", move.targetName());
        move.phase().ifPresent(phase -> json.put("phase", phase.code()));
        move.downtime().ifPresent(time -> json.put("downtimeSeconds", RestoreText.seconds(time)));
        return json;
    }

    private static void add(ArrayNode list, String code, String message) {
        list.addObject().put("code", code).put("message", message);
    }
}
