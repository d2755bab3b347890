package dev.jangada.cli.repository;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.verify.VanishedSnapshots;

/** The JSON of the snapshots that have vanished from a repository. */
final class VanishedJson {

    private VanishedJson() {}

    static void put(ObjectNode json, VanishedSnapshots vanished) {
        ArrayNode backups = json.putArray("backups");
        vanished.backups()
                .forEach(backup -> backups.addObject()
                        .put("id", backup.id().toString())
                        .put("cluster", backup.cluster())
                        .put("time", backup.time().toString()));
        vanished.volumes().forEach(json.putArray("volumes")::add);
        json.put("otherSnapshots", vanished.outer().vanished().size() - backups.size())
                .put("recordLost", vanished.isRecordLost());
    }
}
