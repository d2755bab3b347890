package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.SmallCluster;
import dev.jangada.cli.TestObjects;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A restore from a backup that stops in the middle, because its journal's disk becomes full, and is gone on with. */
@Tag("release")
@Tag("restore")
@Standalone
@Tag("root")
@Timeout(180)
final class StoppedRestoreTest {

    private static final String NAMESPACE = "stopped-restore";
    private static final String CONFIG = "/api/v1/namespaces/" + NAMESPACE + "/configmaps";
    private static final int OBJECTS = 200;
    /** Less than the journal needs for all objects, and enough for some. */
    private static final int ROOM = 4 * SmallDisk.PAGE;

    @TempDir
    private Path folder;

    @Test
    void isKeptAsEvidenceAndSoIsItsEnd(@SmallCluster ControlPlane cluster) throws IOException {
        try (SmallDisk state = SmallDisk.on(folder.resolve("state"))) {
            BackupFixture fixture = BackupFixture.onDirectory(folder, cluster);
            fixture.init();
            cluster.api().post("/api/v1/namespaces", TestObjects.object("Namespace", NAMESPACE));
            for (int i = 0; i < OBJECTS; i++) {
                cluster.api().post(CONFIG, TestObjects.object("ConfigMap", "carga-" + i));
            }
            String id = fixture.create().path("id").asText();
            cluster.api().delete(CONFIG);
            String restore = BackupFixture.json(fixture.must(
                            "restore",
                            "plan",
                            "--from",
                            "backup:latest",
                            "-n",
                            NAMESPACE,
                            "--include-names",
                            "carga-*",
                            "-o",
                            "json"))
                    .path("id")
                    .asText();

            state.leave(ROOM);
            CliResult stopped = fixture.run("restore", "resume", restore, "--yes");

            assertThat(stopped.code()).as(stopped.err()).isEqualTo(1);
            assertThat(stopped.err()).contains("jangada restore resume " + restore, "Recorded in the repository");
            assertThat(count(cluster)).isBetween(1L, OBJECTS - 1L);
            assertThat(evidence(fixture, id).findValuesAsText("verdict")).containsExactly("failed");

            state.leaveMuch();
            fixture.create();
            fixture.must("backup", "create", "--accept", "namespace:" + NAMESPACE);
            assertThat(fixture.must("backup", "list")).contains("in use: the restore " + restore + " has not finished");
            fixture.must("backup", "forget", "--keep-last", "1", "--yes");
            fixture.must("backup", "prune", "--yes");
            fixture.must("restore", "resume", restore, "--yes");

            assertThat(count(cluster)).isEqualTo(OBJECTS);
            assertThat(evidence(fixture, id).findValuesAsText("verdict")).containsExactlyInAnyOrder("failed", "ok");
            fixture.must("backup", "forget", "--keep-last", "1", "--yes");
            assertThat(fixture.must("backup", "list")).doesNotContain(id.substring(0, 8));
        }
    }

    private static long count(ControlPlane cluster) {
        return StreamSupport.stream(cluster.api().get(CONFIG).path("items").spliterator(), false)
                .filter(item -> item.at("/metadata/name").asText().startsWith("carga-"))
                .count();
    }

    private static JsonNode evidence(BackupFixture fixture, String id) {
        return BackupFixture.json(fixture.must("backup", "show", id, "-o", "json"))
                .path("evidence");
    }
}
