package dev.jangada.operations.repository.catalog;

import static dev.jangada.operations.repository.catalog.StoredNights.CLUSTER;
import static dev.jangada.operations.repository.catalog.StoredNights.names;
import static dev.jangada.operations.repository.catalog.StoredNights.night;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.NumberTag;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.volumes.maintenance.MissingVolumes;
import dev.jangada.volumes.store.AsOf;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("retention")
class RepositoryCatalogTest {
    private final StoredNights stored;

    RepositoryCatalogTest(@TempDir Path directory) {
        this.stored = new StoredNights(directory, "");
    }

    @AfterEach
    void close() {
        stored.close();
    }

    @Test
    void aBackupNeedsExactlyWhatARestoreTakes() {
        stored.backUp(0);
        stored.backUpWith(1, "db", "wiki", "old");
        stored.backUp(2);
        Backup partial = stored.backUpWith(3, "db", "!wiki");
        stored.backUpWith(4, "db", "wiki");

        RepositoryCatalog catalog = stored.catalog();
        for (Backup backup : catalog.backups(Optional.empty())) {
            assertThat(catalog.point(backup).needs().volumes())
                    .containsExactlyInAnyOrderElementsOf(catalog.volumes(Optional.of(CLUSTER))
                            .find(new AsOf.OfBackup(backup))
                            .values());
        }
        assertThat(names(catalog.point(partial).needs().volumes())).containsExactly("wiki@1", "old@1", "db@3");
        assertThat(names(catalog.point(partial).lastingNeeds().volumes()))
                .as("without the deleted PVC")
                .containsExactly("wiki@1", "db@3");
        assertThat(catalog.point(partial).needs().runs())
                .isEqualTo(catalog.runs(Optional.empty()).subList(0, 2));
        assertThat(stored.missing().isEmpty()).isTrue();
    }

    @Test
    void aLossAffectsEveryBackupThatRestoresTheData() {
        Backup own = stored.backUpWith(0, "db", "wiki");
        Backup without = stored.backUp(1);
        Backup partial = stored.backUpWith(2, "db", "!wiki");
        stored.backUpWith(3, "db", "wiki");

        stored.lose("wiki@0");

        assertThat(stored.missing())
                .isEqualTo(new MissingVolumes(1, List.of("shop/wiki"), List.of(own.id(), without.id(), partial.id())));
        var _ = stored.repository().forget(List.of(own.id()));
        assertThat(stored.missing().backups()).containsExactly(without.id(), partial.id());
    }

    @Test
    void whatHadExpiredBeforeTheClockWasSetBackIsNoLoss() {
        Backup expired = stored.backUpWith(0, "db", "wiki");
        stored.backUp(5, NumberTag.SEQUENCE.of(2));
        stored.backUpWith(4, "db", "wiki");
        var _ = stored.repository().forget(List.of(expired.id()));
        stored.lose("wiki@0");
        stored.backUp(1, NumberTag.SEQUENCE.of(3));
        assertThat(stored.missing().backups()).isEmpty();

        Backup earlier = stored.backUp(2, NumberTag.SEQUENCE.of(1));
        assertThat(stored.missing().backups()).containsExactly(earlier.id());
    }

    @Test
    void whatAnEarlierVersionHasForgottenIsNoLoss() {
        Backup forgotten = stored.backUpWith(0, "db", "wiki");
        stored.backUp(1);
        Id record = stored.catalog().runs(Optional.empty()).getFirst().id();
        Snapshot run = stored.repository().snapshots().load(record);
        List<String> oldTags = run.tags().stream()
                .filter(tag -> NumberTag.sequence(List.of(tag)) == 0)
                .toList();
        try (SnapshotWriter writer = stored.repository().write()) {
            writer.finish(_ -> new Snapshot(
                    run.time(), run.tree(), Optional.empty(), run.paths(), CLUSTER, "", oldTags, run.program()));
        }
        var _ = stored.repository().forget(List.of(record, forgotten.id()));

        stored.lose("db@0");
        assertThat(stored.missing().isEmpty()).isTrue();
        stored.lose("wiki@0");
        assertThat(stored.missing().count()).isEqualTo(2);
    }

    @Test
    void momentsNeedTheDataOfTheirWholePeriod() {
        stored.backUpWith(-2, "db");
        stored.backUpWith(-1, "db");
        Backup base = stored.backUp(0);
        Backup removed = stored.backUpWith(1, "db");
        stored.backUpWith(2, "db");
        stored.recordUpTo(2);
        stored.backUpWith(3, "db");
        var _ = stored.repository().forget(List.of(removed.id()));

        RestorePoint moments = stored.catalog().moments(CLUSTER).getFirst();
        assertThat(names(moments.needs().volumes())).containsExactly("db@-1", "db@1", "db@2");

        stored.lose("db@1");
        assertThat(stored.missing()).isEqualTo(new MissingVolumes(1, List.of("shop/db"), List.of(base.id())));
    }

    @Test
    void eachStoreIsListedOnceAndTheVolumeIndexIsNeverRead() {
        for (int night = 0; night < 4; night++) {
            stored.backUpWith(night, "db", "wiki");
        }
        List<String> calls = Collections.synchronizedList(new ArrayList<>());
        stored.beforeCall((name, argument) -> calls.add(name + " " + argument));

        RepositoryCatalog catalog = stored.catalog();
        List<RestorePoint> points = catalog.points(Optional.empty());
        assertThat(calls).noneMatch(call -> call.contains("volumes"));

        assertThat(catalog.needs(points).volumes()).hasSize(8);
        assertThat(catalog.missing(points).isEmpty()).isTrue();
        assertThat(calls)
                .containsOnlyOnce("list " + FileKind.SNAPSHOT, "list volumes " + FileKind.SNAPSHOT)
                .noneMatch(call -> call.toLowerCase(Locale.ROOT).matches(".*(index|pack|data/).*"));
    }
}
