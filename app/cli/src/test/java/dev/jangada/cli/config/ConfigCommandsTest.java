package dev.jangada.cli.config;

import static dev.jangada.cli.CliResult.jangada;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.kube.model.Json;
import dev.jangada.settings.SettingsSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("setup")
class ConfigCommandsTest {

    @TempDir
    Path folder;

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    @Test
    void aNewFileIsRightHasItsSchemaAndIsNeverReplaced() throws IOException {
        Path kubeconfig = write("kube", "current-context: admin@prod\n");
        Path file = folder.resolve("jangada.yaml");
        CliResult made = jangada("config", "init", file.toString(), "--kubeconfig", kubeconfig.toString());
        assertThat(made.code()).as(made.err()).isZero();
        assertThat(made.err()).contains(file.toString()).contains("cluster.context");
        assertThat(file).content().contains("  context: admin@prod\n").contains("kubeconfig: " + kubeconfig);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(folder.resolve("jangada.schema.json")).hasContent(SettingsSchema.text());
        String written = Files.readString(file);
        CliResult again = jangada("config", "init", file.toString());
        assertThat(again.code()).isEqualTo(5);
        assertThat(again.err()).contains("already exists").hasLineCount(1);
        assertThat(file).hasContent(written);
        assertThat(folder).isDirectoryNotContaining("glob:**/.jangada-*");
        CliResult check = jangada("config", "check", file.toString());
        assertThat(check.code()).as(check.out()).isZero();
        assertThat(check.out())
                .contains("is valid")
                .contains("cluster.context: admin@prod")
                .contains("schedule.maxAge: 26h");
    }

    private CliResult inHome(String... arguments) throws IOException {
        Path kubeconfig = write("kube", "current-context: admin@prod\n");
        return CliResult.withEnvironment(
                Map.of("HOME", folder.toString(), "KUBECONFIG", kubeconfig.toString()), false, arguments);
    }

    @Test
    void withARepositoryOneCommandSetsUpBackups() throws IOException {
        String file = folder.resolve("jangada.yaml").toString();
        String repository = folder.resolve("backups").toString();
        Path passphrase = folder.resolve(".config/jangada/admin@prod.passphrase");

        CliResult made = inHome("config", "init", file, "-r", repository);

        assertThat(made.code()).as(made.err()).isZero();
        assertThat(made.out() + made.err())
                .doesNotContain(Files.readString(passphrase).strip());
        assertThat(made.err()).contains(passphrase.toString(), "same disk", "jangada backup create --config " + file);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(passphrase)))
                .isEqualTo("rw-------");
        assertThat(inHome("config", "check", file).out())
                .contains("is valid", "cluster.name: admin@prod", "retention.keepDaily: 14");
        assertThat(inHome("repository", "info", "--config", file).code()).isZero();

        Path second = folder.resolve("second.yaml");
        CliResult refused = inHome("config", "init", second.toString(), "-r", repository, "--cluster", "other");
        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.err()).contains("--password-file");
        assertThat(second).doesNotExist();
        assertThat(passphrase.resolveSibling("other.passphrase")).doesNotExist();

        CliResult joined = inHome("config", "init", second.toString(), "-r", repository);
        assertThat(joined.code()).as(joined.err()).isZero();
        assertThat(inHome("config", "check", second.toString()).out())
                .contains("No retention rules")
                .doesNotContain("keepDaily");
    }

    @ParameterizedTest
    @ValueSource(strings = {"inventory/shop", "shop/inventory"})
    void anInventoryProvidesTheClusterNameAndTheKubeconfig(String directory) throws IOException {
        Files.createDirectories(folder.resolve(directory + "/artifacts"));
        Path kubeconfig = write(directory + "/artifacts/admin.conf", "current-context: admin@shop\n");
        Path inventory = write(directory + "/hosts.ini", "[kube_control_plane]\nnode1\n[etcd]\nnode1\n");
        String file = folder.resolve("jangada.yaml").toString();

        CliResult made = inHome("config", "init", file, "-r", folder + "/backups", "--inventory", inventory.toString());

        assertThat(made.code()).as(made.err()).isZero();
        assertThat(folder.resolve(".config/jangada/shop.passphrase")).exists();
        assertThat(inHome("config", "check", file).out())
                .contains(
                        "is valid",
                        "cluster.name: shop\n",
                        "volumes: true\n",
                        "cluster.context: admin@shop\n",
                        "cluster.kubeconfig: " + kubeconfig,
                        "cluster.inventory: " + inventory);
    }

    /** Scripts set these variables for all commands, and create the repository with a later one. */
    @Test
    void variablesDoNotMakeInitCreateARepository() throws IOException {
        Path repository = folder.resolve("backups");
        Map<String, String> variables = Map.of(
                "HOME",
                folder.toString(),
                "JANGADA_REPOSITORY",
                repository.toString(),
                "JANGADA_PASSWORD",
                "correct horse");
        String file = folder.resolve("jangada.yaml").toString();

        CliResult made = CliResult.withEnvironment(variables, false, "config", "init", file, "--quiet");

        assertThat(made.code()).as(made.err()).isZero();
        assertThat(made.out() + made.err()).isEmpty();
        assertThat(repository).doesNotExist();
        CliResult created =
                CliResult.withEnvironment(variables, false, "repository", "init", "--config", file, "-o", "json");
        assertThat(created.code()).as(created.err()).isZero();
        assertThat(Json.mapper().readTree(created.out()).fieldNames())
                .toIterable()
                .contains("formatVersion", "location", "id", "guarded");
    }

    @Test
    void withoutARepositoryNothingIsSetUp() throws IOException {
        Path file = folder.resolve("jangada.yaml");
        assertThat(inHome("config", "init", file.toString()).code()).isZero();
        assertThat(file).content().contains("context: admin@prod").doesNotContain("retention", "repository", "name:");
        assertThat(folder.resolve(".config")).doesNotExist();
    }

    @Test
    void aSetupThatFailsCanBeRepeated() throws IOException {
        Path file = folder.resolve("jangada.yaml");
        Path repository = folder.resolve("backups");
        String inventory = folder.resolve("missing.yaml").toString();
        CliResult failed =
                inHome("config", "init", file.toString(), "-r", repository.toString(), "--inventory", inventory);
        assertThat(failed.code()).isNotZero();
        assertThat(failed.err()).contains(inventory);
        assertThat(file).doesNotExist();
        assertThat(repository).doesNotExist();
    }

    @Test
    void repositoryInitGeneratesOnlyAMissingPassphraseFile() throws IOException {
        Path file = folder.resolve("secrets/passphrase");
        String first = folder.resolve("first").toString();
        String second = folder.resolve("second").toString();
        assertThat(inHome("repository", "init", "-r", first, "--generate").code())
                .isEqualTo(2);
        assertThat(inHome("repository", "init", "-r", first, "--password-file", file.toString())
                        .code())
                .isEqualTo(1);
        assertThat(inHome("repository", "init", "-r", first, "--password-file", file.toString(), "--generate")
                        .code())
                .isZero();
        String passphrase = Files.readString(file);
        assertThat(passphrase).matches("(\\w{5}-){5}\\w{5}\n");
        assertThat(inHome("repository", "init", "-r", second, "--password-file", file.toString(), "--generate")
                        .code())
                .isZero();
        assertThat(inHome("repository", "init", "-r", first, "--password-file", file.toString(), "--generate")
                        .code())
                .isEqualTo(5);
        assertThat(file).hasContent(passphrase);
    }

    /** {@code sudo -E}, containers and build servers set another one than the system knows. */
    @Test
    void theKubeconfigIsLookedForInHome() throws IOException {
        Files.createDirectory(folder.resolve(".kube"));
        write(".kube/config", "current-context: admin@prod\n");
        Path file = folder.resolve("jangada.yaml");
        CliResult made =
                CliResult.withEnvironment(Map.of("HOME", folder.toString()), false, "config", "init", file.toString());
        assertThat(made.code()).as(made.err()).isZero();
        assertThat(file).content().contains("  context: admin@prod\n");
    }

    @Test
    void theFileIsWrittenInTheUsersLanguageAndAStrangersSchemaStays() throws IOException {
        Path other = write("jangada.schema.json", "{}");
        Path file = folder.resolve("c.yaml");
        CliResult made = jangada("config", "init", "--config", file.toString(), "--lang", "pt-BR");
        assertThat(made.code()).isZero();
        assertThat(made.err())
                .contains("jangada.schema.json não foi substituído")
                .doesNotContain("autocompletar");
        assertThat(file).content().contains("Configurações do Jangada").doesNotContain("Settings of");
        assertThat(other).hasContent("{}");
    }

    @Test
    void aCheckTellsEveryMistakeAndLooksAtFiles() throws IOException {
        Path open = write("open", "secret");
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rw-r--r--"));
        Path file = write("c.yaml", """
                context: prod
                repository:
                  url: backups
                  passwordFile: open
                retention:
                  keepDialy: 7
                """);
        CliResult text = jangada("config", "check", file.toString());
        assertThat(text.code()).isEqualTo(2);
        assertThat(text.out().lines())
                .hasSize(3)
                .allMatch(line -> line.startsWith(file + ", line "))
                .anyMatch(line -> line.contains("line 1: ") && line.contains("Use cluster.context"))
                .anyMatch(line -> line.contains("line 4: ") && line.contains("chmod 0600"))
                .anyMatch(line -> line.contains("line 6: ") && line.contains("Did you mean keepDaily?"));
        assertThat(text.err()).contains("3 errors");
        CliResult json = jangada("config", "check", file.toString(), "-o", "json");
        assertThat(json.code()).isEqualTo(2);
        JsonNode tree = Json.mapper().readTree(json.out());
        assertThat(tree.path("right").asBoolean(true)).isFalse();
        assertThat(tree.path("mistakes").findValuesAsText("code"))
                .containsExactly("elsewhere", "file-too-open", "unknown-key");
        assertThat(tree.at("/settings/repository.url").asText())
                .isEqualTo(folder.resolve("backups").toString());
    }

    @Test
    void aFeatureThatIsOffIsShownWithoutItsDefaults() throws IOException {
        String off = jangada(
                        "config",
                        "check",
                        write("off.yaml", "drill: {every: never}").toString())
                .out();
        assertThat(off)
                .contains(
                        "  etcd: off\n",
                        "  host files: off\n",
                        "  volumes: off\n",
                        "  drill: off\n",
                        "  notifications: off\n")
                .doesNotContain("volumes.", "drill.timeout", "cluster.etcd.", "kubespray.", "includeWorkers");

        String features = "volumes:\ndrill: true\n";
        assertThat(jangada("config", "check", write("half.yaml", features).toString())
                        .out())
                .contains("volumes: on, but needs hosts", "  drill: on\n");
        Path on = write("on.yaml", features + "hosts: [{name: node1, roles: [control-plane, etcd]}]");
        assertThat(jangada("config", "check", on.toString()).out())
                .contains(
                        "  etcd: on\n",
                        "  host files: on\n",
                        "  volumes: on\n",
                        "  drill: on\n",
                        "volumes.select: all",
                        "drill.every: 7d");
    }

    /** Scripts read them, also those of features that are off. */
    @Test
    void theJsonHasAllDefaultsAsTheManualSpellsThem() throws IOException {
        Path file = write(
                "c.yaml",
                "notify: {email: {host: mail, from: a@example.org, to: b@example.org, tls: never}}\nschedule: {retryUnreachable: 90min}");

        JsonNode json = Json.mapper()
                .readTree(jangada("config", "check", file.toString(), "-o", "json")
                        .out());

        assertThat(json.fieldNames())
                .toIterable()
                .containsExactly(
                        "formatVersion", "file", "right", "mistakes", "warnings", "settings", "defaults", "features");
        assertThat(json.path("defaults")
                        .propertyStream()
                        .map(field -> field.getKey() + "=" + field.getValue().textValue()))
                .contains("""
                        cluster.etcd.compareHashes=true kubespray.backupMaxAge=1h repository.bucketLookup=auto
                        selection.includeWorkers=false volumes.select=all volumes.hooks=false volumes.snapshots=true
                        volumes.every=always volumes.timeout=12h retention.keepChanges=14d schedule.calendar=04:30
                        schedule.randomDelay=5m schedule.maxAge=26h schedule.verify=always schedule.forget=always
                        schedule.prune=7d schedule.retryLock=1h schedule.timeout=20h drill.every=7d drill.local=false
                        drill.timeout=30m serve.address=127.0.0.1 serve.groupsHeader=X-Forwarded-Groups""".split("\\s", -1));
        assertThat(json.at("/settings/notify.email.tls").textValue()).isEqualTo("false");
        assertThat(json.at("/settings/schedule.retryUnreachable").textValue()).isEqualTo("1h30m");
        assertThat(json.at("/features/volumes").textValue()).isEqualTo("off");
        assertThat(json.at("/features/notifications").textValue()).isEqualTo("on");
    }

    @Test
    void aTimeThatOneNightDoesNotHaveIsWarnedOf() throws IOException {
        Path file = write("c.yaml", "schedule: {calendar: '02:30'}\n");
        CliResult text = jangada("config", "check", file.toString());
        assertThat(text.code()).isZero();
        assertThat(text.err()).contains("line 1: schedule.calendar: ", "daylight saving time");
        CliResult json = jangada("config", "check", file.toString(), "-o", "json");
        assertThat(json.err()).isEmpty();
        assertThat(Json.mapper().readTree(json.out()).at("/warnings/0/code").asText())
                .isEqualTo("calendar-skipped");
    }

    @Test
    void everyOtherCommandTellsAllMistakesToo() throws IOException {
        Path file = write("c.yaml", "context: a\nnamespace: b\n");
        CliResult ran = jangada("get", "pods", "--config", file.toString());
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err())
                .contains("line 1: unknown setting context. Use cluster.context")
                .contains("line 2: unknown setting namespace. Use cluster.namespace");
    }

    @Test
    void aFileThatIsNotThereIsTold() {
        CliResult ran =
                jangada("config", "check", folder.resolve("missing.yaml").toString());
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).contains("missing.yaml").hasLineCount(1);
    }

    @Test
    void aPlaceThatIsNotThereIsTold() {
        CliResult ran = jangada("config", "init", "/nonexistent/jangada.yaml");
        assertThat(ran.code()).isEqualTo(1);
        assertThat(ran.err()).contains("Cannot write /nonexistent/jangada.yaml (no such file or directory)");
    }

    @Test
    void theSchemaIsPrinted() {
        assertThat(jangada("config", "schema").out()).isEqualTo(SettingsSchema.text());
    }
}
