package dev.jangada.cli.volumes.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.volumes.backup.VolumeJson;
import dev.jangada.kube.model.Json;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.NodeType;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeSummary;

/** Stored volume backups as JSON. */
public final class VolumeDataJson {

    private VolumeDataJson() {}

    /** The totals of a run. */
    public static ObjectNode of(VolumeRuns.Entry run) {
        return Json.object()
                .put("complete", run.isComplete())
                .put("count", run.withoutImages())
                .put("failed", run.gaps())
                .put("bytes", run.bytes());
    }

    /** A volume backup, with the same fields as in the output of {@code backup create}. */
    public static ObjectNode of(VolumeBackup volume) {
        VolumeSummary summary = volume.summary();
        ObjectNode json = Json.object()
                .put("namespace", summary.name().namespace())
                .put("name", summary.name().name())
                .put("method", summary.method().code())
                .put("consistency", summary.consistency().code())
                .put("withHooks", summary.withHooks())
                .put("id", volume.id().toString())
                .put("original", volume.original().toString())
                .put("started", summary.started().toString())
                .put("finished", summary.finished().toString())
                .put("files", summary.files())
                .put("bytes", summary.bytes());
        return VolumeJson.addProtection(json, summary);
    }

    /** A file, directory or link, without its name. */
    static ObjectNode of(Node node) {
        NodeAttributes attributes = node.attributes();
        ObjectNode json = Json.object()
                .put("type", JsonOutput.name(node.type()))
                .put("mode", "%04o".formatted(attributes.permissions()))
                .put("uid", Integer.toUnsignedLong(attributes.uid()))
                .put("gid", Integer.toUnsignedLong(attributes.gid()))
                .put("bytes", node.size())
                .put("modified", attributes.modified().toString());
        return node.type() == NodeType.SYMLINK ? json.put("linkTarget", node.linkTarget()) : json;
    }
}
