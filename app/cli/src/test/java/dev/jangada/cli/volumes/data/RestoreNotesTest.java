package dev.jangada.cli.volumes.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.problem.Remark;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the plan of a restore says about stored volume data. */
@Tag("nightly")
@Tag("volume-restore")
@Standalone
class RestoreNotesTest {
    private static final String NAMESPACE = """
        {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop"}}""";
    private static final String PVC = """
        {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"%s","namespace":"shop"},
         "spec":{"volumeName":"%<s","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}""";
    private static final String VOLUME = """
        {"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"kept"},
         "spec":{"accessModes":["ReadWriteOnce"],"capacity":{"storage":"1Gi"},"hostPath":{"path":"/data"}}}""";

    @Test
    void commandsNameTheTargetAndWarningsHaveOneLine(@TempDir Path folder) throws IOException {
        try (ControlPlane cluster = ControlPlane.start()) {
            for (String object : List.of(NAMESPACE, VOLUME, PVC.formatted("kept"))) {
                cluster.apply(BackupFixture.json(object));
            }
            var stored = new StoredVolumes(BackupFixture.onDirectory(folder, cluster));
            stored.fixture().init();
            stored.backUp(
                    Instant.now().minus(Duration.ofHours(1)),
                    new FakeSource("live:cais")
                            .add(NAMESPACE)
                            .add(PVC.formatted("kept"))
                            .add(PVC.formatted("lost")),
                    List.of("shop/kept", "shop/lost"),
                    List.of(),
                    List.of(
                            new Remark("database-copied-live", "Add:\nannotations", "Adicione:\nanotações"),
                            new Remark("other", "First.\nSecond.", "Primeira.\nSegunda.")));

            JsonNode notes = BackupFixture.json(stored.fixture()
                            .run("restore", "plan", "--from=backup:latest", "-n", "shop", "--output=json")
                            .out())
                    .at("/plan/notes");

            assertThat(messages(notes, "data-kept"))
                    .singleElement()
                    .asString()
                    .contains("volumes restore kept -n shop", " --to live:");
            assertThat(messages(notes, "data-warning")).containsExactly("shop/lost: First.");
            assertThatAPathHasItsOwnSize(cluster, stored);
            assertThatDumpsAreExplainedOnce(stored);
        }
    }

    private static void assertThatAPathHasItsOwnSize(ControlPlane cluster, StoredVolumes stored) {
        cluster.kubectl("wait", "pvc/kept", "-n", "shop", "--for=jsonpath={.status.phase}=Bound", "--timeout=120s");
        String plan = stored.fixture()
                .run(
                        "volumes",
                        "restore",
                        "shop/kept",
                        "--from=backup:latest",
                        "--path=media",
                        "--path=media/logo.png",
                        "--dry-run")
                .out();
        assertThat(plan)
                .contains(" " + StoredVolumes.LOGO.length + " B ", "Only these paths")
                .doesNotContain("are deleted");
    }

    private static void assertThatDumpsAreExplainedOnce(StoredVolumes stored) {
        String set = """
            {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"name":"%s","namespace":"shop"},"spec":{"replicas":0,
             "selector":{"matchLabels":{"a":"b"}},"template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"db","image":"db"}]}}}}""";
        String id = stored.backUp(
                Instant.now().minus(Duration.ofMinutes(30)),
                new FakeSource("live:cais")
                        .add(NAMESPACE)
                        .add(set.formatted("pg"))
                        .add(set.formatted("other")),
                List.of("shop/pg.statefulset", "shop/other.statefulset"),
                List.of(),
                List.of());

        String out = stored.fixture().must("restore", "--from=backup:" + id, "-n", "shop", "--yes");

        assertThat(out)
                .containsOnlyOnce("\n  jangada volumes load shop/pg.statefulset --from backup:")
                .containsOnlyOnce("\n  jangada volumes cat shop/other.statefulset")
                .containsOnlyOnce(" --to live:");
    }

    private static List<String> messages(JsonNode notes, String code) {
        return notes.valueStream()
                .filter(note -> note.path("code").asText().equals(code))
                .map(note -> note.path("text").asText())
                .toList();
    }
}
