package dev.jangada.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.SmallCluster;
import dev.jangada.cli.TestObjects;
import dev.jangada.lab.Api;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.Restores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The Secrets that a restore saves for its undo. */
@Tag("release")
@Tag("restore")
@Standalone
@Timeout(300)
final class SavedSecretsTest {

    private static final String OLD = Base64.getEncoder().encodeToString("old-only-for-tests".getBytes(UTF_8));
    private static final String CURRENT = Base64.getEncoder().encodeToString("new-only-for-tests".getBytes(UTF_8));

    @TempDir
    private Path folder;

    private Api api;
    private BackupFixture fixture;
    private String namespace;

    @SuppressWarnings("NullAway.Init") // the method below fills the fields in
    SavedSecretsTest() {}

    @BeforeEach
    void changeAfterABackup(@SmallCluster ControlPlane cluster) throws IOException {
        api = cluster.api();
        namespace = "saved-" + Integer.toHexString(folder.hashCode());
        fixture = BackupFixture.onDirectory(folder, cluster.kubeconfig());
        fixture.init();
        api.post("/api/v1/namespaces", TestObjects.object("Namespace", namespace));
        api.post(path("secrets"), object("Secret", OLD));
        api.post(path("configmaps"), object("ConfigMap", "old"));
        fixture.must("backup", "create", "-n", namespace);
        fixture.must("dump", folder.resolve("dump").toString(), "-n", namespace);
        api.put(path("secrets/db"), object("Secret", CURRENT));
        api.put(path("configmaps/db"), object("ConfigMap", "current"));
    }

    private static ObjectNode object(String kind, String value) {
        ObjectNode object = TestObjects.object(kind, "db");
        object.putObject("data").put("value", value);
        object.withObject("/metadata/annotations")
                .put("kubectl.kubernetes.io/last-applied-configuration", object.toString());
        return object;
    }

    private String path(String resource) {
        return "/api/v1/namespaces/" + namespace + "/" + resource;
    }

    private String value(String resource) {
        return api.get(path(resource + "/db")).at("/data/value").asText();
    }

    private CliResult restore(String source) {
        return fixture.run("restore", "--from", source, "-n", namespace, "--existing", "replace", "--yes");
    }

    private RestoreFolder newest() {
        return new Restores(folder.resolve("state/jangada")).list().getLast();
    }

    private RestoreFolder restoreFromBackup() {
        String id = BackupFixture.json(fixture.must("backup", "list", "-o", "json"))
                .findValuesAsText("id")
                .getFirst();
        CliResult restored = restore("backup:" + id);
        assertThat(restored.code()).as(restored.err()).isZero();
        assertThat(value("secrets")).isEqualTo(OLD);
        return newest();
    }

    private void assertThatNoValueIsStored() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("state"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(Files.readString(file, ISO_8859_1))
                            .as("%s", file)
                            .doesNotContain(OLD, CURRENT, "only-for-tests"));
        }
    }

    @Test
    void theyOpenOnlyWithTheKeyOfTheRepository() throws IOException {
        RestoreFolder done = restoreFromBackup();
        assertThatNoValueIsStored();

        Path repository = folder.resolve("repository");
        Files.move(repository, folder.resolve("away"));
        fixture.init();
        CliResult locked = fixture.run("restore", "undo", done.id(), "--yes");
        assertThat(locked.code()).as(locked.err()).isEqualTo(1);
        assertThat(locked.err()).contains("key of another repository");
        assertThat(value("configmaps")).isEqualTo("old");

        fixture.must(
                "restore",
                "undo",
                done.id(),
                "--yes",
                "-r",
                folder.resolve("away").toString());
        assertThat(value("secrets")).isEqualTo(CURRENT);
        assertThat(value("configmaps")).isEqualTo("current");
        assertThatNoValueIsStored();
    }

    @Test
    void theSavedDumpStaysASource() {
        assertThat(restore("dump:" + restoreFromBackup().before()).code()).isZero();
        assertThat(value("secrets")).isEqualTo(CURRENT);
    }

    @Test
    void aRepositoryThatCannotBeOpenedHoldsBackARestoreFromADump() throws IOException {
        Files.writeString(folder.resolve("passphrase"), "another");
        CliResult refused = restore("dump:" + folder.resolve("dump"));
        assertThat(refused.code()).as(refused.err()).isEqualTo(5);
        assertThat(value("secrets")).isEqualTo(CURRENT);
        String id = newest().id();
        assertThat(refused.err()).contains("jangada restore resume " + id, "--force");

        fixture.must("restore", "resume", id, "--yes", "--force");
        assertThat(value("secrets")).isEqualTo(OLD);
        fixture.must("restore", "undo", id, "--yes", "--force");
        assertThat(value("secrets")).isEqualTo(CURRENT);
    }

    @Test
    void theyExpireAndTheRestIsStillUndone() throws IOException {
        RestoreFolder done = restoreFromBackup();
        age(done, 29);
        fixture.must("backup", "create", "-n", namespace);
        assertThat(done.secretsKey()).exists();

        age(done, 31);
        fixture.must("backup", "create", "-n", namespace);
        assertThat(done.secretsKey()).doesNotExist();
        CliResult undone = fixture.run("restore", "undo", done.id(), "--yes");
        assertThat(undone.code()).as(undone.err()).isEqualTo(3);
        assertThat(undone.out()).contains("has expired");
        assertThat(value("secrets")).isEqualTo(OLD);
        assertThat(value("configmaps")).isEqualTo("current");
    }

    @Test
    void thoseOfAnInterruptedRestoreDoNotExpire() throws IOException {
        RestoreFolder done = restoreFromBackup();
        List<String> journal = Files.readAllLines(done.journal());
        Files.write(done.journal(), journal.subList(0, journal.size() - 1));
        new Restores(folder.resolve("state/jangada"))
                .expireSecrets(Instant.now().plus(Duration.ofDays(365)), problem -> {
                    throw problem;
                });
        assertThat(done.secretsKey()).exists();
    }

    /** A plain dump without a key stands in for what 1.2.0 has saved. */
    @Test
    void thoseInPlainTextAreStillUndone() throws IOException {
        Path plain = folder.resolve("plain");
        fixture.must("dump", plain.toString(), "-n", namespace);
        RestoreFolder done = restoreFromBackup();
        Files.delete(done.secretsKey());
        Files.move(done.before(), folder.resolve("encrypted"));
        Files.move(plain, done.before());
        age(done, 365);

        fixture.must("backup", "create", "-n", namespace);
        fixture.must("restore", "undo", done.id(), "--yes");
        assertThat(value("secrets")).isEqualTo(CURRENT);
    }

    private static void age(RestoreFolder restore, int days) throws IOException {
        Files.writeString(
                restore.journal(),
                Files.readString(restore.journal())
                        .replaceFirst(
                                "\"ended\":\"[^\"]+\"",
                                "\"ended\":\"" + Instant.now().minus(Duration.ofDays(days)) + "\""));
    }
}
