package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Permissions in one namespace are ordinary use, and an account that has lost the others does not pass for that. */
@Tag("release")
@Tag("backup")
@Standalone
@SuppressWarnings("NullAway.Init") // JUnit fills the fields in
final class NamespaceOwnerTest {

    private static final String NOTE = "Only the namespace shop is included";
    private static ControlPlane cluster;
    private static Path owner;

    @TempDir
    private Path folder;

    private BackupFixture fixture;

    @BeforeAll
    static void start() {
        cluster = ControlPlane.start();
        kubectl("create namespace shop");
        kubectl("-n shop create secret generic db --from-literal=p=caju");
        kubectl("-n shop create configmap db");
        // The rules of the role admin, which only a controller would put together.
        kubectl("-n shop create rolebinding edit --clusterrole=system:aggregate-to-edit --user=dev");
        kubectl("-n shop create rolebinding view --clusterrole=system:aggregate-to-view --user=dev --user=viewer");
        kubectl("-n shop create rolebinding admin --clusterrole=system:aggregate-to-admin --user=dev");
        owner = inShop("dev");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void repository() throws IOException {
        fixture = BackupFixture.onDirectory(folder, owner);
        fixture.init();
    }

    private static Path inShop(String user) {
        Path file = cluster.kubeconfig(user);
        kubectl("config set-context --current --namespace=shop --kubeconfig=" + file);
        return file;
    }

    private static void kubectl(String line) {
        cluster.kubectl(line.split(" ")).orFail();
    }

    private static boolean has(String object) {
        return !cluster.kubectl("-n", "shop", "get", object, "--ignore-not-found")
                .stdout()
                .isEmpty();
    }

    private CliResult run(int code, String line) {
        CliResult ran = fixture.run(line.strip().split(" "));
        assertThat(ran.code()).as(line + "\n" + ran.out() + ran.err()).isEqualTo(code);
        return ran;
    }

    private static String asAdministrator(String line) {
        return line + " --kubeconfig " + cluster.kubeconfig();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " -n shop"})
    void everyTaskSucceedsWithOneNote(String namespace) {
        Path dump = folder.resolve("monday");
        for (String line : List.of(
                "dump " + dump + " --all-kinds",
                "dump " + dump + " --all-kinds --force",
                "diff dump:" + dump + " live",
                "backup create")) {
            assertThat(run(0, line + namespace).err())
                    .contains(NOTE, "podtemplates")
                    .hasLineCount(1);
        }
        kubectl("-n shop delete secret db");
        assertThat(run(0, "restore --from backup:latest --yes" + namespace)
                        .err()
                        .lines())
                .filteredOn(line -> line.contains("warning"))
                .hasSize(1);
        assertThat(has("secret/db")).isTrue();
    }

    @Test
    void theOwnerRestoresFromABackupOfTheWholeCluster() {
        run(0, asAdministrator("backup create"));
        kubectl("-n shop delete secret db");
        assertThat(run(0, "restore --from backup:latest --yes").err()).contains(NOTE);
        assertThat(has("secret/db")).isTrue();
    }

    @Test
    void aDamagedBackupDoesNotPreventTheNextOne() throws IOException {
        String damaged = fixture.create().path("id").asText();
        fixture.damageManifest(damaged);
        assertThat(fixture.run("backup", "show").code()).isNotZero();

        run(0, "backup create");

        assertThat(run(0, "backup show").out()).doesNotContain(damaged);
    }

    @Test
    void lostPermissionsDoNotReplaceAWholeBackupOrDump() throws IOException {
        String whole = BackupFixture.json(
                        run(0, asAdministrator("backup create -o json")).out())
                .path("id")
                .asText();
        assertThat(fixture.run("backup", "create").code()).isNotZero();
        assertThat(fixture.run("schedule", "run").code()).isNotZero();
        run(0, "backup create -n shop");
        run(0, "backup create -n shop");
        run(0, "backup forget --keep-last 1 --yes");
        assertThat(run(0, "backup show").out()).contains(whole);

        Files.writeString(
                folder.resolve("jangada.yaml"), "selection: {includeNamespaces: [shop]}\n", StandardOpenOption.APPEND);
        run(3, "backup create");

        Path dump = folder.resolve("monday");
        run(0, asAdministrator("dump " + dump));
        String before = Files.readString(dump.resolve("dump.json"));
        run(1, "dump " + dump + " --force");
        assertThat(dump.resolve("dump.json")).hasContent(before);
    }

    @Test
    void aScheduledRunNeedsItsNamespaceInTheSettings() throws IOException {
        assertThat(fixture.run("schedule", "run").code()).isNotZero();
        Files.writeString(
                folder.resolve("jangada.yaml"), "selection: {includeNamespaces: [shop]}\n", StandardOpenOption.APPEND);
        run(0, "schedule run");
        run(0, "schedule run");
    }

    @Test
    void aBackupWithoutSecretsIsPartial() {
        assertThat(run(3, "backup create -n shop --kubeconfig " + inShop("viewer"))
                        .err())
                .contains("secrets");
    }

    @Test
    void objectsAreNamedAsForGetAndADryRunChangesNothing() throws IOException {
        run(0, "backup create");
        kubectl("-n shop delete secret/db configmap/db");
        List<Path> before = files();
        for (String spelling : List.of("--dry-run", "--dry-run=client", "--dry-run=server", "--dry-run=true")) {
            assertThat(run(0, "restore " + spelling + " secret db --from backup:latest --yes")
                            .out())
                    .contains("1 created");
        }
        run(2, "restore secret/db --from backup:latest --yes --dry-run=maybe");
        assertThat(run(0, asAdministrator("backup create --dry-run")).out())
                .contains("all objects, no etcd snapshot, no host files and no volume data");
        run(0, "backup forget --keep-last 1 --dry-run --yes");
        run(0, "backup prune --dry-run=server --yes");
        assertThat(files()).isEqualTo(before);
        assertThat(run(0, "restore list").out()).doesNotContain("backup:");
        assertThat(has("secret/db")).isFalse();

        assertThat(run(1, "restore secret/bd --from backup:latest --yes").err()).contains("bd", "shop");
        assertThat(run(2, "restore secret/db cm/other --from backup:latest --yes")
                        .err())
                .contains("each kind");
        run(2, "restore secret/db plan --from backup:latest");
        run(0, "restore secret/db --from backup:latest --yes --dry-run=none --wait-for-pods 5m");
        assertThat(has("secret/db")).isTrue();
        assertThat(has("configmap/db")).isFalse();
        run(0, "restore cm db --from backup:latest --yes --wait-for-pods 300");
        assertThat(has("configmap/db")).isTrue();
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(Path.of(fixture.url()))) {
            return all.sorted().toList();
        }
    }
}
