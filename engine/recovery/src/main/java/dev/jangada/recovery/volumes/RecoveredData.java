package dev.jangada.recovery.volumes;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The data that a recovery from a backup brings back, and how old it is.
 *
 * @param objects the time of the etcd data
 * @param volumes all bound PVCs
 * @param dumps the database dumps, which a recovery does not load
 * @param replaceCommands for each StorageClass whose volumes were not looked at, the command that replaces those that are lost
 */
public record RecoveredData(Instant objects, List<Volume> volumes, List<Dump> dumps, List<String> replaceCommands) {

    /**
     * One PVC.
     *
     * @param host the host of its directory; empty if there is none
     * @param files the backup of its files; for {@link VolumeAction#NO_BACKUP}, a later one
     */
    public record Volume(String pvc, String host, VolumeAction action, Optional<StoredFiles> files) {}

    /**
     * The backup of a volume.
     *
     * @param consistency as {@code jangada volumes list} shows it
     * @param command the command that overwrites the volume with it
     */
    public record StoredFiles(Instant time, long bytes, String consistency, String command) {}

    /**
     * A database dump.
     *
     * @param command prints it
     * @param loads whether the command also loads it into its database
     */
    public record Dump(String name, Instant time, String command, boolean loads) {}

    public RecoveredData {
        volumes = List.copyOf(volumes);
        dumps = List.copyOf(dumps);
        replaceCommands = List.copyOf(replaceCommands);
    }

    /** The volumes with one action. */
    public List<Volume> volumes(VolumeAction action) {
        return volumes.stream().filter(volume -> volume.action() == action).toList();
    }

    /** The field {@code data} of plans and reports. */
    public ObjectNode toJson() {
        ObjectNode root = Json.object().put("objectsTime", objects.toString());
        ArrayNode volumeArray = root.putArray("volumes");
        for (Volume volume : volumes) {
            ObjectNode node = volumeArray
                    .addObject()
                    .put("pvc", volume.pvc())
                    .put("action", volume.action().code());
            if (!volume.host().isEmpty()) {
                node.put("host", volume.host());
            }
            volume.files()
                    .ifPresent(files -> node.put("time", files.time().toString())
                            .put("bytes", files.bytes())
                            .put("consistency", files.consistency()));
        }
        ArrayNode dumpArray = root.putArray("dumps");
        dumps.forEach(dump -> dumpArray
                .addObject()
                .put("name", dump.name())
                .put("time", dump.time().toString())
                .put("command", dump.command())
                .put("loads", dump.loads()));
        replaceCommands.forEach(root.putArray("replaceCommands")::add);
        return root;
    }
}
