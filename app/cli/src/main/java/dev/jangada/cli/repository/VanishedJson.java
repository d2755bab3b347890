package dev.jangada.cli.repository;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.Pin;
import dev.jangada.backup.verify.LostBackup;
import dev.jangada.backup.verify.VanishedSnapshots;
import java.util.List;

/** The JSON of the snapshots that have vanished from a repository. */
final class VanishedJson {

    private VanishedJson() {}

    static void put(ObjectNode json, VanishedSnapshots vanished) {
        List<LostBackup> backups = vanished.backups();
        put(json.putArray("backups"), backups);
        put(json.putArray("pins"), vanished.pins());
        put(json.putArray("rewritten"), vanished.rewritten());
        vanished.volumes().forEach(json.putArray("volumes")::add);
        vanished.rewrittenVolumes().forEach(json.putArray("rewrittenVolumes")::add);
        json.put("otherSnapshots", vanished.outer().vanished().size() - backups.size())
                .put("recordLost", vanished.isRecordLost());
        vanished.outer().formerLocation().ifPresent(location -> json.put("formerLocation", location));
    }

    private static void put(ArrayNode array, List<LostBackup> backups) {
        for (LostBackup lost : backups) {
            Backup backup = lost.backup();
            ObjectNode json = array.addObject()
                    .put("id", lost.hasId() ? backup.id().toString() : "")
                    .put("cluster", backup.cluster())
                    .put("time", backup.time().toString())
                    .put("pinned", lost.pin().isPresent());
            lost.pin().flatMap(Pin::until).ifPresent(end -> json.put("pinnedUntil", end.toString()));
            backup.tags().forEach(json.putArray("tags")::add);
            lost.successor().ifPresent(id -> json.put("successor", id.toString()));
        }
    }
}
