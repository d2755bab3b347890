package dev.jangada.cli.status;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.status.RecorderStatus;
import dev.jangada.backup.status.WalStatus;
import dev.jangada.kube.model.Json;
import java.time.Instant;
import java.util.List;

/** The recorded changes in the JSON of a status. */
final class RecorderJson {

    private RecorderJson() {}

    static ArrayNode of(List<WalStatus.Database> databases) {
        ArrayNode array = Json.mapper().createArrayNode();
        for (WalStatus.Database database : databases) {
            ObjectNode json = array.addObject()
                    .put("volume", database.volume())
                    .put("restorable", database.restorableUpTo().isPresent());
            database.storedUpTo().ifPresent(time -> json.put("storedUpTo", time.toString()));
            database.noGapSince().ifPresent(time -> json.put("noGapSince", time.toString()));
        }
        return array;
    }

    static ObjectNode of(RecorderStatus recorder, Instant now) {
        ObjectNode json = Json.object()
                .put("storedUpTo", recorder.storedUpTo().time().toString())
                .put("revision", recorder.storedUpTo().revision())
                .put("timeline", recorder.storedUpTo().timeline())
                .put("behind", recorder.isBehind(now))
                .put("restorable", recorder.withoutBackupSince().isEmpty());
        recorder.restorableFrom().ifPresent(from -> json.put("restorableFrom", from.toString()));
        ArrayNode gaps = json.putArray("gaps");
        recorder.gaps()
                .forEach(gap -> gaps.addObject()
                        .put("from", gap.from().toString())
                        .put("until", gap.until().toString())
                        .put("reason", gap.reason()));
        recorder.proof().ifPresent(proof -> json.set("lastCheck", StatusJson.done(proof)));
        return json;
    }
}
