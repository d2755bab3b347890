package dev.jangada.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.Pin;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.source.SelectionArguments;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Backups as JSON. */
final class BackupJson {

    private static final int FORMAT = 1;

    private BackupJson() {}

    /** A backup as JSON, without its manifest. */
    static ObjectNode of(Backup backup) {
        ObjectNode json = Json.object()
                .put("id", backup.id().toString())
                .put("original", backup.original().toString())
                .put("time", backup.time().toString())
                .put("cluster", backup.cluster())
                .put("complete", backup.complete())
                .put("holds", backup.holds().word())
                .put("etcd", backup.withEtcd())
                .put("hosts", backup.withHosts());
        backup.tags().forEach(json.putArray("tags")::add);
        return json;
    }

    static void addPin(ObjectNode json, Optional<Pin> pin) {
        json.put("pinned", pin.isPresent());
        pin.flatMap(Pin::until).ifPresent(end -> json.put("pinnedUntil", end.toString()));
    }

    /** Adds the reasons to keep something: in English, and in the same order as stable codes. */
    static void addReasons(ObjectNode json, List<KeepReason> reasons) {
        var words = json.putArray("keepReasons");
        var codes = json.putArray("keepReasonCodes");
        for (KeepReason reason : reasons) {
            words.add(reason.in(Locale.ENGLISH));
            codes.add(reason.code());
        }
    }

    static ObjectNode document() {
        return Json.object().put("formatVersion", FORMAT);
    }

    static ObjectNode created(CreatedBackup created) {
        ObjectNode json = document();
        json.setAll(of(created.backup()));
        addPin(json, Pin.initial(created.backup()));
        BackupManifest manifest = created.manifest();
        SelectionArguments.of(manifest.selection()).forEach(json.putArray("selection")::add);
        json.put("objects", manifest.objects()).put("bytes", manifest.bytes());
        manifest.etcd().ifPresent(etcd -> json.put("revision", etcd.revision()).put("etcdBytes", etcd.size()));
        json.put("newBlobs", created.written().newBlobs())
                .put("newBytes", created.written().newBytes())
                .put("storedBytes", created.written().storedBytes())
                .put("seconds", created.took().toMillis() / 1000.0);
        problems(json, manifest);
        return json;
    }

    static void problems(ObjectNode json, BackupManifest manifest) {
        var gaps = json.putArray("gaps");
        manifest.gaps()
                .forEach(gap -> gaps.addObject()
                        .put("what", gap.name())
                        .put("why", gap.problem().getMessage()));
        var warnings = json.putArray("warnings");
        manifest.warnings().forEach(warning -> warnings.add(warning.getMessage()));
    }
}
