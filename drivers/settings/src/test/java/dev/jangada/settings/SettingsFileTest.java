package dev.jangada.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.ResticDuration;
import dev.jangada.problem.SavedForm;
import dev.jangada.settings.messages.Mistake;
import dev.jangada.settings.table.Cadence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("gate")
@Tag("setup")
class SettingsFileTest {

    @TempDir
    Path folder;

    private ParsedSettings read(String text) throws IOException {
        return SettingsFile.read(Files.writeString(folder.resolve("j.yaml"), text), Path.of("/home/me"));
    }

    @ParameterizedTest
    @CsvSource({"90m,1", "30m,1", "24m,0", "6m,0", "1y30m,0", "30m1d,0", "90d,0"})
    void manyMonthsAloneWereProbablyMeantAsMinutes(String age, int warnings) throws IOException {
        for (String key : List.of("keepWithin", "keepChanges")) {
            assertThat(read("retention: {" + key + ": " + age + "}").warnings(Clock.systemUTC()))
                    .extracting(warning -> warning.problem().code())
                    .isEqualTo(Collections.nCopies(warnings, "months-not-minutes"));
        }
    }

    @Test
    void everythingBecomesRecords() throws IOException {
        Settings settings = read("""
                cluster:
                  name: production
                  kubeconfig: kube/config
                  context: admin@prod
                  namespace: shop
                  etcd:
                    endpoints: [10.0.0.1, "http://10.0.0.2:2379"]
                    caFile: /etc/ca.pem
                    certFile: ~/admin.pem
                    keyFile: ../admin-key.pem
                    user: root
                    passwordFile: pw
                    encryptionConfigFile: enc.yaml
                repository:
                  url: backups
                  passwordCommand: [./pass, show, "a b"]
                  region: eu
                  caFile: ca.pem
                  cache: none
                selection: {excludeKinds: events, includeNamespaces: [a, "b*"], selector: "a=b"}
                retention: {keepLast: 3, keepDaily: 7, keepWithin: 1y2d, keepTags: [x]}
                schedule: {calendar: daily, maxAge: 2d, verify: 7d, prune: never, retryUnreachable: 0min}
                metrics: {textfile: m.prom}
                onFailure: [notify, --loud]
                """).settings();
        EtcdSettings etcd = settings.cluster().etcd();
        assertThat(settings.cluster().name()).contains("production");
        assertThat(settings.cluster().kubeconfig()).contains(folder.resolve("kube/config"));
        assertThat(settings.cluster().context()).contains("admin@prod");
        assertThat(settings.cluster().namespace()).contains("shop");
        assertThat(etcd.endpoints()).containsExactly("10.0.0.1", "http://10.0.0.2:2379");
        assertThat(etcd.caFile()).contains(Path.of("/etc/ca.pem"));
        assertThat(etcd.certFile()).contains(Path.of("/home/me/admin.pem"));
        assertThat(etcd.keyFile()).contains(folder.resolve("../admin-key.pem"));
        assertThat(etcd.user()).contains("root");
        assertThat(etcd.passwordFile()).contains(folder.resolve("pw"));
        assertThat(etcd.encryptionConfigFile()).contains(folder.resolve("enc.yaml"));
        RepositorySettings repository = settings.repository();
        assertThat(repository.url()).contains(folder.resolve("backups").toString());
        assertThat(repository.passwordCommand())
                .containsExactly(folder.resolve("./pass").toString(), "show", "a b");
        assertThat(repository.region()).contains("eu");
        assertThat(repository.caFile()).contains(folder.resolve("ca.pem"));
        assertThat(repository.noCache()).isTrue();
        assertThat(settings.selection().excludeKinds()).containsExactly("events");
        assertThat(settings.selection().includeNamespaces()).containsExactly("a", "b*");
        assertThat(settings.selection().selector()).hasToString("a=b");
        assertThat(settings.retention())
                .isEqualTo(new RetentionSettings(
                        3, 0, 7, 0, 0, 0, Optional.of(new ResticDuration(1, 0, 2, 0)), List.of("x"), Optional.empty()));
        assertThat(settings.schedule())
                .isEqualTo(new ScheduleSettings(
                        "daily",
                        Duration.ofMinutes(5),
                        Optional.of(Duration.ofDays(2)),
                        Cadence.parse("7d"),
                        Cadence.ALWAYS,
                        Cadence.NEVER,
                        Duration.ofHours(1),
                        Optional.of(Duration.ZERO),
                        Duration.ofHours(20),
                        Optional.empty(),
                        false));
        assertThat(settings.metricsTextfile()).contains(folder.resolve("m.prom"));
        assertThat(settings.onFailure()).containsExactly("notify", "--loud");
    }

    @Test
    void hostsStandInTheirOrder() throws IOException {
        ParsedSettings read = read("""
                hosts:
                  - name: node2
                    roles: etcd
                  - name: node1
                    address: 10.0.0.1
                    keyFile: keys/node1
                    roles: [control-plane, worker]
                """);
        assertThat(read.settings().hosts())
                .containsExactly(
                        new HostSettings(
                                "node2",
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                true,
                                List.of("etcd")),
                        new HostSettings(
                                "node1",
                                Optional.of("10.0.0.1"),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of(folder.resolve("keys/node1")),
                                true,
                                List.of("control-plane", "worker")));
        assertThat(read.given()).containsValue("[node2, node1]");
        assertThat(read.checkFiles(Optional.empty()))
                .extracting(mistake -> mistake.problem().in(Locale.ENGLISH))
                .singleElement()
                .asString()
                .contains("line 6: hosts.keyFile: the file")
                .endsWith("does not exist.");
    }

    @Test
    void aRunMayBeginToTheMinute() throws IOException {
        assertThat(read("schedule: {randomDelay: 0min}").settings().schedule().randomDelay())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"''", "'# nothing\n'", "'cluster:\nretention:\n'", "'cluster: {etcd: ~}'"})
    void whatSaysNothingIsTheUsual(String text) throws IOException {
        assertThat(read(text).settings()).isEqualTo(Settings.DEFAULT);
        assertThat(Settings.DEFAULT.schedule().maxAgeOf(Instant.EPOCH)).isEqualTo(Duration.ofHours(26));
        assertThat(Settings.DEFAULT.retention().isEmpty()).isTrue();
        SelectionSettings selection = Settings.DEFAULT.selection();
        assertThat(List.of(
                        selection.includeNamespaces(),
                        selection.excludeNamespaces(),
                        selection.includeKinds(),
                        selection.excludeKinds(),
                        selection.includeNames(),
                        selection.excludeNames()))
                .allMatch(List::isEmpty);
        assertThat(selection.selector().isAll()).isTrue();
        assertThat(selection.fieldSelector().isAll()).isTrue();
    }

    @Test
    void allMistakesAreToldAndEachInItsLine() throws IOException {
        ParsedSettings read = read("""
                kubeconfig: kube
                cluster:
                  nam: x
                  context: [a]
                  name: a
                  name: b
                repository:
                  url: https://host/bucket
                  passwordFile: a
                  passwordCommand: [b]
                retention:
                  keepLast: many
                schedule: never
                onFailure: notify me
                """);
        assertThat(read.mistakes()).extracting(Mistake::line).containsExactly(1, 3, 4, 6, 8, 10, 12, 13, 14);
        assertThat(read.mistakes())
                .extracting(mistake -> mistake.problem().code())
                .containsExactly(
                        "elsewhere",
                        "unknown-key",
                        "no-text",
                        "twice",
                        "s3-missing",
                        "one-of-both",
                        "no-count",
                        "no-section",
                        "no-command");
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(read::settings)
                .matches(problem -> problem.exitCode() == ExitCode.USAGE)
                .satisfies(
                        problem -> assertThat(problem.in(Locale.of("pt", "BR")).lines())
                                .hasSize(9)
                                .allMatch(line -> line.startsWith(folder.resolve("j.yaml") + ", linha ")));
        assertThat(read.validPart().cluster().name())
                .as("what is right counts for whoever looks at the rest")
                .contains("a");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "context: a|line 1: unknown setting context. Use cluster.context",
                "namespace: a|Use cluster.namespace",
                "etcd: {encryptionConfigFile: e}|unknown setting etcd. Use cluster.etcd",
                "cluster: {contxt: b}|unknown setting cluster.contxt. Did you mean context?",
                "repository: {password-file: b}|Did you mean passwordFile?",
                "repository: {password: hunter2}|do not put the passphrase into this file",
                "cluster: {etcd: {password: hunter2}}|cluster.etcd.passwordFile",
                "repository: {aws_secret_access_key: hunter2}|set credentialsFile",
                "repository: {url: 's3:https://a:hunter2@h/b'}|invalid value \"s3:https://***@h/b\"",
                "repository: {bucket: x}|Available here: url, passwordFile",
                "cluster: {name: my shop}|cluster.name must not contain spaces",
                "cluster: {name: 'shop\u00A0'}|cluster.name must not contain spaces",
                "retention: {keepWithin: 3weeks}|invalid value \"3weeks\" for retention.keepWithin. For example: 14d",
                "retention: {keepDaily: 0}|integer above 0",
                "schedule: {maxAge: 3mo}|invalid value \"3mo\" for schedule.maxAge. For example: 90m, 1h30m, 7d, daily",
                "schedule: {calendar: at noon}|invalid value \"at noon\"",
                "retention: {keepChanges: 14}|For example: 30d",
                "cluster: {name: 12}|does not read 12 as one. Put it in quotes",
                "cluster: {name: }|has no value",
                "cluster: {kubeconfig: ~bob/config}|only ~/, your own home directory",
                "cluster: {etcd: {endpoints: ['ftp://x']}}|endpoints",
                "cluster: {etcd: {endpoints: '[1:2]'}}|\"[1:2]\" is not a valid address",
                "repository: {url: 's3:store_1/backups'}|\"s3:store_1/backups\" is not a valid address",
                "cluster: {etcd: {certFile: x}}|cluster.etcd.certFile has no effect without cluster.etcd.keyFile",
                "cluster: {etcd: {passwordFile: x}}|without cluster.etcd.user",
                "selection: {selector: 'a=!'}|selection.selector: ",
                "hosts: {name: node1}|hosts is a list. Begin each item with a hyphen and its name, for example: - name: node1",
                "hosts: [node1]|hosts is a list",
                "hosts: [{name: a}]|hosts.roles is missing here",
                "hosts: [{roles: etcd}]|hosts.name is missing here",
                "hosts: [{name: a, roles: etcd}, {name: a, roles: etcd}]|hosts.name a is already used in line 1",
                "hosts: [{name: a, roles: master}]|invalid value \"master\" for hosts.roles. For example: [control-plane, etcd]",
                "hosts: [{name: a, roles: etcd, port: 70000}]|hosts.port must be a port, from 1 to 65535",
                "hosts: [{name: a, roles: etcd, sudo: sometimes}]|invalid value \"sometimes\" for hosts.sudo. Valid values: true, false",
                "hosts: [{name: a, roles: etcd, password: hunter2}]|do not put the password into this file",
                "cluster: &a {name: x}\\nrepository: *a|line 2: repository uses a YAML alias",
                "- context|line 1: expected key-value pairs",
                "cluster: \"a|invalid YAML",
                "cluster:\\n---\\ncluster:|a second YAML document begins here",
            })
    void mistakesAreToldWithWhatToDo(String text, String sentence) throws IOException {
        ParsedSettings read = read(text.replace("\\n", "\n"));
        assertThat(read.mistakes()).hasSize(1);
        assertThat(read.mistakes().getFirst().problem().in(Locale.ENGLISH))
                .contains(sentence)
                .startsWith(folder.resolve("j.yaml") + ", line ")
                .doesNotContain("hunter2");
    }

    @Test
    void aFileThatIsNotThereOrIsNoneIsAProblem() throws IOException {
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> SettingsFile.read(folder.resolve("missing"), folder))
                .withMessageContaining("missing");
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> SettingsFile.read(folder, folder))
                .satisfies(directory ->
                        assertThat(directory.in(Locale.forLanguageTag("pt-BR"))).contains("(é um diretório)"));
        Path latin = Files.write(folder.resolve("latin"), "a: b\n# à\n".getBytes(StandardCharsets.ISO_8859_1));
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> SettingsFile.read(latin, folder))
                .withMessageContaining("line 2")
                .withMessageContaining("UTF-8");
        Path large = Files.write(folder.resolve("large"), new byte[(1 << 20) + 1]);
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> SettingsFile.read(large, folder))
                .withMessageContaining("1,048,576");
    }

    private static final String SAVED = """
            cluster:
              name: produção
              etcd:
                endpoints:
                  - 10.0.0.1
                  - "http://10.0.0.2:2379"
            repository:
              url: s3:https://s3.example/cópias
              passwordFile: segredo
            selection:
              excludeNamespaces: [dev, "test-*"]
            schedule:
              calendar: 02:30
              maxAge: 2d
            retention:
              keepDaily: 030
              keepWithin: 14d
            """;

    static Stream<SavedForm> forms() {
        return SavedForm.of(SAVED, 17);
    }

    @ParameterizedTest
    @MethodSource("forms")
    void meansTheSameHoweverItIsSaved(SavedForm form) throws IOException {
        Settings expected = read(SAVED).settings();
        assertThat(expected.retention().keepDaily()).isEqualTo(30);
        Path file = Files.write(folder.resolve("j.yaml"), form.bytes());
        assertThat(SettingsFile.read(file, Path.of("/home/me")).settings()).isEqualTo(expected);
    }
}
