package dev.jangada.operations.repository;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.repository.copy.CopiedSnapshot;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.write.SnapshotWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which backups a copy gets, and how they are found there. */
@Tag("gate")
@Tag("repository")
class CopyBackupsTest {
    private final StoredNights first;
    private final StoredNights second;

    CopyBackupsTest(@TempDir Path directory, @TempDir Path other) {
        this.first = new StoredNights(directory, "");
        this.second = new StoredNights(other, "");
    }

    @AfterEach
    void close() {
        first.close();
        second.close();
    }

    private CopyBackups.Result copy() {
        return new CopyBackups(first.cluster(), first.repository(), CopyTarget.of(second.repository()), Locale.ENGLISH)
                .run(CopyBackups.Request.ALL, CopyBackups.Listener.NONE);
    }

    private Id backUp(int night, String name, String uid) {
        Instant time = StoredNights.night(night);
        ObjectNode manifest =
                Json.object().put("formatVersion", 1).put("cluster", name).put("clusterUid", uid);
        manifest.put("startedAt", time.toString()).put("asOf", time.toString()).putArray("kinds");
        List<String> tags = List.of(Backup.TAG, Backup.COMPLETE);
        try (SnapshotWriter snapshot = first.repository().write()) {
            snapshot.root().file(BackupLayout.MANIFEST, BackupLayout.file(time), Json.bytes(manifest));
            snapshot.root().file(BackupLayout.KINDS, BackupLayout.file(time), Json.bytes(manifest));
            return snapshot.finish(tree -> new Snapshot(
                            time, tree, Optional.empty(), List.of(Backup.OBJECTS_PATH), name, "", tags, ""))
                    .id();
        }
    }

    @Test
    void theBackupsUnderAFormerNameAreCopiedButNotThoseOfOthers() {
        Id renamed = backUp(0, "former", "one");
        backUp(1, "neighbour", "two");
        backUp(2, "parallel", "one");
        Id current = backUp(3, StoredNights.CLUSTER, "one");
        backUp(4, "parallel", "one");

        assertThat(copy().backups()).extracting(CopiedSnapshot::source).containsExactlyInAnyOrder(renamed, current);

        assertThat(second.catalog().backups(Optional.empty()))
                .extracting(Backup::original)
                .containsExactly(renamed, current);
    }

    @Test
    void originalIdsFindBackupsAndVolumeBackups() {
        Backup old = first.backUpWith(0, "data");
        first.backUpWith(1, "data");
        first.backUpWith(2, "data");
        copy();

        Backup found = new Backups(second.repository()).find(old.id().brief(), Optional.empty());
        assertThat(found.original()).isEqualTo(old.id()).isNotEqualTo(found.id());

        var request =
                ForgetBackups.Request.byIds(List.of(first.volume("data@1").id().brief()));
        var _ = ForgetBackups.plan(second.cluster(), second.repository(), request)
                .run();
        assertThat(second.volumes()).containsExactly("data@0", "data@2");
    }
}
