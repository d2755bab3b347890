package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.JavaCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each limit in limits.md: input of exactly that size is read, and larger input is refused with the limit in the message. */
@Tag("gate")
@Tag("objects")
class InputLimitsTest {

    private static final int MIB = 1 << 20;

    private static final String KUBECONFIG = """
            current-context: c
            clusters: [{name: c, cluster: {server: "https://127.0.0.1:1"}}]
            contexts: [{name: c, context: {cluster: c, user: u}}]
            users: [{name: u, user: %s}]
            """;

    private static final String CONFIG_MAP =
            "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: big, namespace: shop}\ndata:\n  value: ";

    @TempDir
    Path folder;

    /** The files that refer to the file under test, {@code input}. */
    @BeforeEach
    void writeReferringFiles() throws IOException {
        write("passphrase", "a-long-enough-passphrase");
        write("token.yaml", KUBECONFIG.formatted("{tokenFile: input}"));
        write(
                "plugin.yaml",
                KUBECONFIG.formatted(
                        "{exec: {apiVersion: client.authentication.k8s.io/v1, command: /bin/false, interactiveMode: Never}}"));
        write(
                "storage.yaml",
                "repository: {url: 'rest:http://127.0.0.1:1/', passwordFile: passphrase, credentialsFile: input}");
        write("notify.yaml", "notify: {webhookUrlFile: input}");
        write(
                "mail.yaml",
                "notify: {email: {host: 127.0.0.1, port: 1, user: u, passwordFile: input, from: a@example.org, to: [b@example.org]}}");
        Files.copy(SampleDumps.unpack().resolve("etcd.db"), folder.resolve("etcd.db"));
        write("hosts.ini", """
                node1 ansible_host=127.0.0.1 ansible_port=1 ansible_ssh_common_args='-F %s'
                [kube_control_plane]
                node1
                [etcd]
                node1
                [kube_node]
                node1
                """.formatted(folder.resolve("input")));
        Files.createSymbolicLink(
                Files.createDirectory(folder.resolve(".kube")).resolve("kuberc"), folder.resolve("input"));
    }

    /** The content is at the end of the file. Most of it is invalid, so that the command ends before it connects. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            1048576 | cluster: {name: last} | cluster.name: last | config check @input
            16384 | secret | is not a repository | backup list -r @none --password-file @input
            1048576 | a b ç | characters that no token has | get pods --kubeconfig @token.yaml
            1048576 | wrong | not of the form NAME=value | backup list --config @storage.yaml
            65536 | `` | is empty | etcd save @x.db --endpoints 127.0.0.1:1 --user root --password-file @input
            65536 | K10wrong | token | get secrets --from etcd:@etcd.db --token-file @input
            65536 | wrong | does not contain a valid URL | notify test --config @notify.yaml
            65536 | `` | is empty | notify test --config @mail.yaml
            4096 | secret | path of the inventory | cluster install --inventory @none --become-password-file @input
            1048576 | User last | last | hosts list --inventory @hosts.ini
            1048576 | wrong | expected NAME:HASH:ROLE | serve add-group ops --role view --users-file @input
            1048576 | wrong: 1 | unknown key "wrong" | cluster init @new --answers @input
            8388608 | `` | has no resource modifiers | move -n shop --to other --resource-modifiers @input
            """)
    void aFileIsReadUpToItsLimit(int limit, String content, String expected, String command) throws IOException {
        write("input", padded(content, limit));
        CliResult read = run(command);
        assertThat(read.out() + read.err()).contains(expected).doesNotContain("exceeds");
        write("input", padded(content, limit + 1));
        CliResult refused = run(command);

        assertThat(refused.code()).isNotZero();
        assertThat(refused.out() + refused.err()).contains(tooLarge(limit));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "ç", "🛶"})
    void aPassphraseIsLimitedInCharacters(String character) {
        String[] list = arguments("backup list -r @repository");
        Map<String, String> longest = Map.of("JANGADA_PASSWORD", character.repeat(4096));

        assertThat(CliResult.withEnvironment(longest, false, arguments("repository init -r @repository"))
                        .code())
                .isZero();
        assertThat(CliResult.withEnvironment(longest, false, list).code()).isZero();
        assertThat(CliResult.withEnvironment(Map.of("JANGADA_PASSWORD", character.repeat(4097)), false, list)
                        .err())
                .contains("exceeds the limit of 4,096 characters");
    }

    @Test
    void theLongestPassphraseDoesNotHideTheFailureOfItsProgram() throws IOException {
        assertThat(run("repository init -r @repository --password-file @passphrase")
                        .code())
                .isZero();
        write("input", "a".repeat(4096) + "\n");
        String failing = "cat %s %s".formatted(folder.resolve("input"), folder.resolve("none"));

        assertThat(CliResult.jangada(
                                "backup",
                                "list",
                                "-r",
                                folder.resolve("repository").toString(),
                                "--password-command",
                                failing)
                        .err())
                .contains("cat", "exit code 1");
    }

    @Test
    @Tag("lab")
    void anAwsProfileFileIsReadUpToItsLimit() throws IOException {
        String command = "backup list -r s3:http://127.0.0.1:1/bucket --password-file @passphrase";
        write("input", padded("[default", MIB));
        assertThat(runWithDefaultHeap(command).stderr()).contains("is neither a [section]");
        write("input", padded("[default", MIB + 1));
        assertThat(runWithDefaultHeap(command).stderr()).contains(tooLarge(MIB));
    }

    /** A policy that was ignored would let the plugin run. */
    @Test
    @Tag("lab")
    void theDefaultKubercIsReadUpToItsLimit() throws IOException {
        String policy =
                "{apiVersion: kubectl.config.k8s.io/v1beta1, kind: Preference, credentialPluginPolicy: DenyAll}";
        String command = "get pods --kubeconfig @plugin.yaml";
        write("input", padded(policy, MIB));
        assertThat(runWithDefaultHeap(command).stderr())
                .contains("do not allow it")
                .doesNotContain("exceeds");
        write("input", padded(policy, MIB + 1));
        assertThat(runWithDefaultHeap(command).stderr()).contains(tooLarge(MIB));
    }

    @Test
    @Tag("lab")
    void aKubeconfigIsReadUpToItsLimit() throws IOException {
        String comments = ("# ✓" + "x".repeat(1018) + "\n").repeat((64 << 10) - 1);
        String command = "get pods --kubeconfig @input";
        write("input", comments + padded("kind: Config", 1024));
        assertThat(runWithDefaultHeap(command).stderr()).contains("has no contexts");
        write("input", comments + padded("kind: Config", 1025));
        assertThat(run(command).err()).contains(tooLarge(64 * MIB));
    }

    /** One letter outside Latin-1 doubles the memory of a Java string, and digits could be taken for a number. */
    @ParameterizedTest
    @Tag("lab")
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {"``;1;``", "\"✓;x;\""})
    void aYamlValueIsReadUpToItsLimit(String before, String filler, String after) throws IOException {
        String command = "get configmaps -A -o name --from dump:@input";
        int length = 32 * MIB - (before + after).getBytes(StandardCharsets.UTF_8).length;
        write("input", CONFIG_MAP + before + filler.repeat(length) + after);
        assertThat(runWithDefaultHeap(command).stdout()).contains("configmap/big");
        write("input", CONFIG_MAP + before + filler.repeat(40 * MIB) + after);
        assertThat(runWithDefaultHeap(command).stderr()).contains("line 5 is longer than 32 MiB");
    }

    private static String tooLarge(int limit) {
        return String.format(Locale.ENGLISH, "exceeds the limit of %,d bytes", limit);
    }

    private static String padded(String content, int bytes) {
        return "\n".repeat(bytes - content.getBytes(StandardCharsets.UTF_8).length) + content;
    }

    private void write(String name, String text) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(folder.resolve(name), text), PosixFilePermissions.fromString("rw-------"));
    }

    /** Splits a command, in which {@code @} stands for the folder. */
    private String[] arguments(String command) {
        return Stream.of(command.split(" "))
                .map(word -> word.replace("@", folder + "/"))
                .toArray(String[]::new);
    }

    private CliResult run(String command) {
        return CliResult.jangada(arguments(command));
    }

    /** Runs a command with the heap and the collector of the launcher. */
    private CommandResult runWithDefaultHeap(String command) {
        try (ChildJvm child = JavaCommand.of(Main.class)
                .withOptions("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
                .withEnvironment("HOME", folder.toString())
                .withEnvironment("XDG_STATE_HOME", folder.toString())
                .withEnvironment("XDG_CONFIG_HOME", folder.toString())
                .withEnvironment("XDG_CACHE_HOME", folder.toString())
                .withEnvironment(
                        "AWS_SHARED_CREDENTIALS_FILE", folder.resolve("input").toString())
                .withEnvironment("AWS_EC2_METADATA_DISABLED", "true")
                .start(arguments(command + " --lang en"))) {
            return child.awaitEnd(Duration.ofMinutes(2));
        }
    }
}
