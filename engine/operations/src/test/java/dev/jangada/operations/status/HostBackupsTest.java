package dev.jangada.operations.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.repair.diagnosis.HostBackup;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.write.DirectoryWriter;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.repository.write.WrittenSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("status")
final class HostBackupsTest {
    @Test
    void aRepairGetsTheFilesOfAnEarlierBackupIfTheNewestIsDamaged(@TempDir Path directory) throws IOException {
        try (var nights = new StoredNights(directory, "")) {
            Backup intact = backUpHost(nights);
            nights.damageManifest(nights.backUp(1));

            var backups =
                    new HostBackups(() -> Optional.of(nights.repository()), _ -> Optional.of(StoredNights.CLUSTER));

            assertThat(backups.last("node1")).map(HostBackup::name).contains(intact.sourceName());
        }
    }

    private static Backup backUpHost(StoredNights nights) {
        Instant time = StoredNights.night(0);
        ObjectNode manifest = Json.object().put("formatVersion", 1).put("cluster", StoredNights.CLUSTER);
        manifest.put("startedAt", time.toString()).put("asOf", time.toString()).putArray("kinds");
        manifest.putArray("hosts")
                .addObject()
                .put("name", "node1")
                .put("address", "node1.test")
                .putArray("roles")
                .add("etcd");
        try (SnapshotWriter snapshot = nights.repository().write()) {
            snapshot.root().file(BackupLayout.MANIFEST, BackupLayout.file(time), Json.bytes(manifest));
            snapshot.root().file(BackupLayout.KINDS, BackupLayout.file(time), Json.bytes(manifest));
            try (DirectoryWriter hosts = snapshot.root().directory("hosts", BackupLayout.directory())) {
                hosts.directory("node1", BackupLayout.directory()).close();
            }
            WrittenSnapshot written = snapshot.finish(tree -> new Snapshot(
                    time,
                    tree,
                    Optional.empty(),
                    List.of(Backup.HOSTS_PATH),
                    StoredNights.CLUSTER,
                    "",
                    List.of(Backup.TAG, Backup.COMPLETE),
                    ""));
            return new Backup(written.id(), written.snapshot());
        }
    }
}
