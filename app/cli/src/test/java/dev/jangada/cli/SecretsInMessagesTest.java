package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.format.BackupManifestJson;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.dump.DumpSource;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.transform.ResourceModifiers;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Plan;
import dev.jangada.settings.ParsedSettings;
import dev.jangada.settings.SettingsFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A file loses one character, as a hand at an editor takes it away: whatever the reader of it then says, also with {@code -v}, holds
 * nothing of a secret in it.
 */
@Tag("gate")
@Tag("cli")
class SecretsInMessagesTest {

    private static final String SECRET = "U0VOVElORUwtcGFzc3dvcmQ=";

    /** Enough of it to know that it is it; a parser may name one character. */
    private static final String PART = "VOVElO";

    @TempDir
    private Path folder;

    /** Reads a file and throws what is wrong with it. */
    @FunctionalInterface
    interface Reader {
        void read(Path file) throws IOException;
    }

    /** A sort of file that people bring. */
    record Sort(String name, String text, Reader reader) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Sort> sorts() {
        String json = """
                {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}, "data": {"password": "%s", "n": 1}}
                """;
        String yaml = """
                apiVersion: v1
                kind: Secret
                metadata: {name: db}
                data: {password: "%s"}
                stringData:
                  key: %s
                """;
        String rules = """
                version: v1
                resourceModifierRules:
                - conditions: {groupResource: secrets}
                  mergePatches: [{patchData: '{"data": {"password": "%s"}}'}]
                """;
        String settings = """
                cluster: {name: prod}
                repository:
                  url: "s3:https://host/bucket"
                  password: "%s"
                onFailure: ["tell", "%s"]
                """;
        String kubeconfig = """
                current-context: a
                contexts: [{name: a, context: {cluster: c, user: u}}]
                clusters: [{name: c, cluster: {server: ""}}]
                users: [{name: u, user: {token: "%s", client-key-data: %s}}]
                """;
        String encryption = """
                kind: EncryptionConfiguration
                apiVersion: apiserver.config.k8s.io/v1
                resources:
                - resources: [secrets]
                  providers: [{aescbc: {keys: [{name: k, secret: "%s"}]}}, {identity: {}}]
                """;
        return Stream.of(
                new Sort("a dump in JSON", json, SecretsInMessagesTest::dump),
                new Sort(
                        "a list in JSON",
                        "{\"items\": [" + json + "], \"kind\": \"List\"}",
                        SecretsInMessagesTest::dump),
                new Sort("a dump in YAML", yaml, SecretsInMessagesTest::dump),
                new Sort("an object", json, file -> {
                    KubeObject object = KubeObject.of(Files.readAllBytes(file));
                    assertThat(object.tree()).isNotEmpty();
                }),
                new Sort("rules", rules, file -> {
                    var _ = ResourceModifiers.of("rules", Files.readString(file), _ -> Optional.empty());
                }),
                new Sort("settings", settings, file -> {
                    ParsedSettings read = SettingsFile.read(file, file);
                    var _ = read.settings();
                }),
                new Sort("a kubeconfig", kubeconfig, file -> {
                    var _ = new KubeconfigContext(Optional.of(file), Optional.empty(), "live").namespace();
                }),
                new Sort("an encryption configuration", encryption, file -> {
                    var _ = EncryptionConfiguration.read(file);
                }),
                new Sort("a plan", "{\"kind\": \"RestorePlan\", \"source\": \"%s\"}", file -> {
                    var _ = Plan.open(file);
                }),
                new Sort("a backup's manifest", "{\"formatVersion\": 1, \"cluster\": \"%s\"}", file -> {
                    byte[] bytes = Files.readAllBytes(file);
                    var _ = BackupManifestJson.read("backup:1", bytes, bytes);
                }));
    }

    private static void dump(Path file) {
        try (DumpSource source = DumpSource.open(file)) {
            source.kinds()
                    .all()
                    .forEach(kind -> source.read(
                            kind,
                            Selection.ALL,
                            object -> assertThat(object.tree()).isNotEmpty()));
        }
    }

    @ParameterizedTest
    @MethodSource("sorts")
    void noReaderRepeatsWhatItStumblesOver(Sort sort) throws IOException {
        String whole = sort.text.replace("%s", SECRET);
        int refused = 0;
        for (int i = 0; i < whole.length(); i++) {
            Path file = Files.writeString(
                    folder.resolve("file"), whole.substring(0, i) + whole.substring(i + 1), StandardCharsets.UTF_8);
            try {
                sort.reader.read(file);
            } catch (Problem problem) {
                refused++;
                var told = new StringWriter();
                problem.printStackTrace(new PrintWriter(told, true));
                assertThat(told.toString()).as("without character %s", i).doesNotContain(PART);
            }
        }
        assertThat(refused).isPositive();
    }
}
