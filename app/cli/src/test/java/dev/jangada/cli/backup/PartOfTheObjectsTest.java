package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.SmallCluster;
import dev.jangada.cli.TestObjects;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup that does not hold all objects says so wherever somebody could take it for one that does. */
@Tag("release")
@Tag("backup")
@Standalone
final class PartOfTheObjectsTest {

    private static ControlPlane cluster;

    @TempDir
    private Path folder;

    private BackupFixture fixture;

    @BeforeAll
    @SuppressWarnings("NullAway")
    static void start(@SmallCluster ControlPlane shared) {
        cluster = shared;
        ObjectNode map = TestObjects.object("ConfigMap", "farol");
        map.withObject("metadata").put("namespace", "default");
        map.putObject("data").put("luz", "acesa");
        cluster.apply(map);
    }

    @BeforeEach
    @SuppressWarnings("NullAway")
    void repository() throws IOException {
        fixture = BackupFixture.onDirectory(folder, cluster);
        fixture.init();
    }

    private static String brief(JsonNode backup) {
        return backup.path("id").asText().substring(0, 8);
    }

    @Test
    void whatWasMadeWithANamespaceIsAPart() {
        JsonNode whole = fixture.create();
        assertThat(whole.path("holds").asText()).isEqualTo("all");
        assertThat(fixture.must("backup", "list")).doesNotContain("SCOPE");

        CliResult made = fixture.run("backup", "create", "-n", "kube-system,kube-public");
        assertThat(made.code()).as(made.err()).isZero();
        assertThat(made.out()).contains("Selection", "-n kube-system,kube-public");
        assertThat(made.err()).contains("contains only selected objects, because of -n");
        JsonNode part =
                BackupFixture.json(fixture.must("backup", "list", "-o", "json")).at("/backups/1");
        assertThat(part.path("holds").asText()).isEqualTo("part");
        assertThat(fixture.must("backup", "list"))
                .contains("SCOPE")
                .containsPattern("(?m)^" + brief(part) + ".* selected objects ");
        assertThat(fixture.must("backup", "show", brief(part))).contains("-n kube-system,kube-public");

        CliResult latest = fixture.run("get", "cm", "-n", "default", "--from", "backup:latest");
        assertThat(latest.out()).contains("farol");
        assertThat(latest.err())
                .contains("Using " + brief(whole), "1 newer backup was ignored")
                .doesNotContain(brief(part));
        assertThat(fixture.run("get", "cm", "-n", "kube-system", "--from", "backup:latest")
                        .err())
                .contains("backup:" + brief(part));
        CliResult missing = fixture.run("get", "cm", "-n", "default", "--from", "backup:" + brief(part));
        assertThat(missing.out()).doesNotContain("farol");
        assertThat(missing.err()).contains("contains only selected objects (-n kube-system,kube-public).");
        assertThat(fixture.must("backup", "verify", brief(part))).contains("is intact");
    }

    @Test
    void whatTheSettingsSelectIsWhatItsBackupsShouldHold() throws IOException {
        var _ = fixture.create();
        Files.writeString(
                folder.resolve("jangada.yaml"),
                "selection:\n  includeNamespaces: [default]\n",
                StandardOpenOption.APPEND);
        JsonNode selected = BackupFixture.json(fixture.must("backup", "create", "-n", "default", "-o", "json"));
        assertThat(selected.path("holds").asText()).isEqualTo("selection");
        assertThat(selected.at("/selection/1").asText()).isEqualTo("default");
        CliResult latest = fixture.run("backup", "show");
        assertThat(latest.out()).contains(selected.path("id").asText(), "-n default");
        assertThat(latest.err()).isEmpty();
        assertThat(fixture.run("get", "cm", "-n", "default", "--from", "backup:latest")
                        .err())
                .contains("contains only selected objects (-n default).");
    }

    /** The last backup does not know the kind any more, as that of a cluster whose operator was taken away. */
    @Test
    void anObjectOfAKindThatTheLastBackupDoesNotKnowHasAHistory() throws IOException {
        JsonNode first = fixture.create();
        Files.writeString(
                folder.resolve("jangada.yaml"), "selection:\n  includeKinds: [secrets]\n", StandardOpenOption.APPEND);
        var _ = fixture.create();
        assertThat(fixture.must("history", "cm", "farol", "-n", "default", "--from", "backup:latest"))
                .contains(brief(first), "oldest backup that contains it")
                .doesNotContain("deleted");
        CliResult never = fixture.run("history", "barcos", "farol", "--from", "backup:latest");
        assertThat(never.code()).isEqualTo(2);
        assertThat(never.err()).contains("barcos").hasLineCount(1);
    }
}
