package dev.jangada.volumes.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.Backups;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Problems;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Id;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The golden repository of {@code docs/design/volume-format.md} stays readable, and the writer still produces its records. */
@Tag("gate")
@Tag("volumes")
class VolumeFormatTest {

    private static final Path GOLDEN = Path.of(System.getProperty("jangada.root"), "engine/volumes/src/test/golden");
    private static final Instant STARTED = Instant.parse("2026-12-26T04:31:00Z");
    private static final VolumeName UPLOADS = new VolumeName("shop", "uploads");

    /** Reading takes no lock, so the files are not changed. */
    private static Repository golden() {
        return Repository.open(
                new LocalBackend(GOLDEN.resolve("repository")), "golden".toCharArray(), RepositoryOptions.defaults());
    }

    private static JsonNode json(String file) throws IOException {
        return Json.mapper().readTree(GOLDEN.resolve(file).toFile());
    }

    @Test
    void volumeBackups() throws IOException {
        try (Repository repository = golden()) {
            var store = new VolumeStore(repository);
            VolumeCatalog catalog = store.catalog(Optional.of("production"));
            VolumeBackup files = catalog.find(UPLOADS, new AsOf.Newest()).orElseThrow();
            VolumeRecord record = store.record(files);

            assertThat(catalog.damaged()).isEmpty();
            assertThat(files.summary())
                    .isEqualTo(new VolumeSummary(
                            UPLOADS,
                            VolumeMethod.FILES,
                            Consistency.LIVE,
                            true,
                            STARTED,
                            STARTED.plusSeconds(60),
                            1,
                            6))
                    .isEqualTo(record.summary());
            assertThat(store.content(files).files().read("hello.txt")).hasContent("hello\n");
            JsonNode security = record.pod().orElseThrow().spec().path("securityContext");
            assertThat(security.path("fsGroup").asLong()).isEqualTo(2000);
            assertThat(security.at("/seLinuxOptions/level").asText()).isEqualTo("s0:c1,c2");
            assertThat(Json.mapper().readTree(RecordJson.write(record))).isEqualTo(json("volume.json"));
            assertThat(VolumeBackup.snapshot(
                                    files.origin(), record, files.tree(), Optional.empty(), Optional.empty(), List.of())
                            .tags())
                    .isEqualTo(repository
                            .nested()
                            .orElseThrow()
                            .snapshots()
                            .load(files.id())
                            .tags());

            VolumeBackup dump = catalog.find(new VolumeName("shop", "db.statefulset"), new AsOf.Newest())
                    .orElseThrow();
            assertThat(store.content(dump).data()).isEmpty();
            assertThat(store.record(dump).dumps())
                    .containsExactly(new StoredDump("dump.sql", "db-0", "postgres", 10, true));
            assertThat(store.content(dump).files().read("dump.sql")).hasContent("SELECT 1;\n");

            assertThat(catalog.all().stream()
                            .filter(backup -> backup.origin().undoOf().equals(Optional.of("20261226-090000-9f3a"))
                                    && backup.name().equals(UPLOADS))
                            .findFirst()
                            .orElseThrow()
                            .time())
                    .isAfter(files.time());
            assertThat(catalog.previous(UPLOADS)).contains(files);
        }
    }

    @Test
    void runs() throws IOException {
        try (Repository repository = golden()) {
            VolumeRuns runs = new VolumeStore(repository).runs();
            VolumeRuns.Entry entry = runs.list(Optional.empty()).getFirst();

            assertThat(List.of(entry.volumes(), entry.gaps(), entry.bytes())).containsExactly(2L, 1L, 16L);
            assertThat(Json.mapper().readTree(RecordJson.write(runs.read(entry))))
                    .isEqualTo(json("volume-run.json"));
            assertThat(new Backups(repository).list(Optional.empty()))
                    .as("a run is not a backup")
                    .isEmpty();
        }
    }

    @Test
    void unknownFieldsAreIgnoredButANewerOrDamagedRecordIsRefused() throws IOException {
        var record = (ObjectNode) json("volume.json");

        assertThat(read(record.put("later", true)).node()).isEqualTo("node1");
        assertThatThrownBy(() -> read(record.deepCopy().put("format", 2)))
                .satisfies(Problems.hasProblem(StoreMessage.NEWER_FORMAT, "00000000"));
        assertThatThrownBy(() -> read(record.deepCopy().put("started", 5)))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.message()).isEqualTo(StoreMessage.BAD_RECORD));
    }

    private static VolumeRecord read(JsonNode json) {
        return RecordJson.readRecord(new Id(0, 0, 0, 0), new ByteArrayInputStream(Json.bytes(json)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"paused", "backup_mode"})
    void aConsistencyThatWasStoredBesideASnapshotIsRead(String code) throws IOException {
        var record = (ObjectNode) json("volume.json");
        VolumeRecord newer = read(record.put("consistency", "snapshot").put("exactConsistency", code));
        var origin = new Origin("production", Optional.empty(), Optional.empty(), "test");

        assertThat(newer.summary().consistency().storedCode()).isEqualTo(code);
        assertThat(Json.mapper().readTree(RecordJson.write(newer)))
                .isEqualTo(record.put("consistency", code).without("exactConsistency"));
        assertThat(VolumeBackup.snapshot(
                                origin, newer, new Id(0, 0, 0, 0), Optional.empty(), Optional.empty(), List.of())
                        .tags())
                .contains("consistency=" + code);
    }
}
