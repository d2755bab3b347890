package dev.jangada.cli.volumes.backup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Remark;
import dev.jangada.volumes.plan.VolumePlan;
import dev.jangada.volumes.plan.VolumePlan.Copy;
import dev.jangada.volumes.plan.VolumePlan.Dump;
import dev.jangada.volumes.schedule.VolumeRule;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRun.Missing;
import dev.jangada.volumes.store.VolumeRun.Stored;
import dev.jangada.volumes.store.VolumeSummary;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The JSON output for the plan and the result of a volume backup run. */
public final class VolumeJson {
    private VolumeJson() {}

    static ObjectNode of(
            VolumePlan plan,
            Map<VolumeName, VolumeRule> rules,
            Map<VolumeName, List<LocalizedMessage>> unprotected,
            boolean isEnabled) {
        ObjectNode json = Json.object().put("formatVersion", 1).put("enabled", isEnabled);
        ArrayNode volumes = json.putArray("volumes");
        for (Dump dump : plan.dumps()) {
            add(volumes, dump.name(), VolumeMethod.DUMP, Consistency.DUMP)
                    .put("pod", dump.command().pod());
        }
        for (Copy copy : plan.copies()) {
            ObjectNode volume = add(volumes, copy.name(), copy.method(), copy.consistency())
                    .put("persistentVolume", copy.volume().name())
                    .put("type", copy.source().type())
                    .put("helperPod", copy.node().isEmpty())
                    .put("unprotected", unprotected.containsKey(copy.name()));
            Optional<VolumeRule> rule = Optional.ofNullable(rules.get(copy.name()));
            rule.flatMap(VolumeRule::every).ifPresent(every -> volume.put("intervalSeconds", every.toSeconds()));
            rule.flatMap(VolumeRule::retention).ifPresent(policy -> volume.put("retention", policy.word()));
            copy.node().ifPresent(node -> volume.put("node", node));
            copy.snapshotClass().ifPresent(name -> volume.put("snapshotClass", name));
            copy.users().stream().map(KubeObject::name).forEach(volume.putArray("pods")::add);
            copy.excludedPaths().forEach(volume.putArray("excludedPaths")::add);
            copy.hooks().stream().map(LocalizedMessage::toString).forEach(volume.putArray("hooks")::add);
            addWarnings(
                    volume,
                    Stream.concat(warnings(copy).stream(), unprotected.getOrDefault(copy.name(), List.of()).stream())
                            .map(Remark::of)
                            .toList());
        }
        return addMissing(json, plan.gaps(), plan.notCovered());
    }

    static List<LocalizedMessage> warnings(Copy copy) {
        return Stream.concat(copy.warnings().stream(), copy.hookWarnings().stream())
                .toList();
    }

    /** The value of {@code volumes} in the output of {@code backup create}. */
    public static ObjectNode of(VolumeRun run) {
        ObjectNode json = Json.object()
                .put("complete", run.isComplete())
                .put("bytes", run.bytes())
                .put("storedBytes", run.addedBytes())
                .put("seconds", Duration.between(run.started(), run.finished()).toMillis() / 1000.0);
        run.failure().ifPresent(reason -> put(json.putObject("failure"), reason));
        ArrayNode volumes = json.putArray("stored");
        for (Stored stored : run.volumes()) {
            VolumeSummary summary = stored.summary();
            ObjectNode volume = add(volumes, summary.name(), summary.method(), summary.consistency())
                    .put("withHooks", summary.withHooks())
                    .put("id", stored.snapshot().toString())
                    .put("files", summary.files())
                    .put("bytes", summary.bytes())
                    .put("storedBytes", stored.addedBytes());
            addProtection(volume, summary);
            addWarnings(volume, stored.warnings());
        }
        run.images()
                .ifPresent(images -> addWarnings(
                        json.putObject("images")
                                .put("stored", images.summary().files())
                                .put("wanted", images.images().orElseThrow().wanted())
                                .put("bytes", images.summary().bytes())
                                .put("storedBytes", images.addedBytes()),
                        images.warnings()));
        return addMissing(json, run.gaps(), run.notCovered());
    }

    /** Adds what is known about the pause and the database of a volume backup. */
    public static ObjectNode addProtection(ObjectNode json, VolumeSummary summary) {
        summary.database().ifPresent(product -> json.put("database", product));
        summary.membership().instant().ifPresent(instant -> json.put("instant", instant.toString()));
        return json.put("pauseSeconds", summary.pause().toMillis() / 1000.0)
                .put("unprotected", summary.isUnprotected());
    }

    private static ObjectNode add(ArrayNode list, VolumeName name, VolumeMethod method, Consistency consistency) {
        return add(list, name).put("method", method.code()).put("consistency", consistency.code());
    }

    private static ObjectNode add(ArrayNode list, VolumeName name) {
        return list.addObject().put("namespace", name.namespace()).put("name", name.name());
    }

    private static void addWarnings(ObjectNode volume, List<Remark> warnings) {
        ArrayNode list = volume.putArray("warnings");
        warnings.forEach(warning -> put(list.addObject(), warning));
    }

    private static ObjectNode addMissing(ObjectNode json, List<Missing> gaps, List<Missing> notCovered) {
        ArrayNode failed = json.putArray("gaps");
        gaps.forEach(each -> put(add(failed, each.name()), each.reason()));
        ArrayNode excluded = json.putArray("notCovered");
        notCovered.forEach(each -> put(add(excluded, each.name()), each.reason()));
        return json;
    }

    private static void put(ObjectNode json, Remark remark) {
        json.put("code", remark.code()).put("reason", remark.english());
    }
}
