package dev.jangada.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.jangada.problem.Problem;
import dev.jangada.settings.messages.SettingsMessage;
import dev.jangada.settings.table.Setting;
import dev.jangada.settings.table.ValueType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("setup")
class SettingsAdditionsTest {
    private static final Schema SCHEMA =
            SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7).getSchema(SettingsSchema.text());

    private static final String WANTED = """
            cluster: {name: prod, etcd: {endpoints: ['https://10.0.0.11:2379']}}
            hosts: [{name: a, roles: [etcd]}, {name: b, address: 10.0.0.12, roles: [worker]}]
            volumes: {hooks: always}
            """;

    @TempDir
    Path folder;

    private static ObjectNode tree(String yaml) throws IOException {
        return (ObjectNode) new YAMLMapper().readTree(yaml);
    }

    private static SettingsAdditions add(String old, String wanted) throws IOException {
        return SettingsAdditions.of(Optional.of(old), tree(wanted), Locale.ENGLISH);
    }

    private ParsedSettings valid(String text) throws IOException {
        ParsedSettings read = SettingsFile.read(Files.writeString(folder.resolve("jangada.yaml"), text), folder);
        assertThat(read.mistakes()).as(text).isEmpty();
        return read;
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "pt-BR"})
    void aNewFileHasOnlyItsValuesAndTakesFurtherSections(String language) throws IOException {
        String text = SettingsAdditions.to(
                        folder.resolve("new.yaml"), tree("cluster: {name: prod}"), Locale.forLanguageTag(language))
                .text();

        assertThat(text)
                .startsWith("# yaml-language-server: $schema=./jangada.schema.json\n")
                .contains(language + "/settings.md")
                .hasLineCount(7);
        assertThat(valid(text).given()).containsOnlyKeys(Setting.CLUSTER_NAME);
        Settings longer = valid(
                        text + "hosts:\n  - name: a\n    roles: [etcd]\nnotify:\n  pingUrlFile: url\nvolumes: true\n")
                .settings();
        assertThat(longer.hosts()).hasSize(1);
        assertThat(longer.volumes().enabled()).isTrue();
    }

    @Test
    void theExampleOfEveryKeyCanBeWritten() throws IOException {
        ObjectNode all = tree("{hosts: [{}], copies: [{}]}");
        // Each excludes another key.
        var expected = Arrays.stream(Setting.values())
                .filter(setting -> setting != Setting.REPOSITORY_PASSWORD_COMMAND
                        && setting != Setting.COPIES_PASSWORD_COMMAND
                        && setting != Setting.CLUSTER_INVENTORY)
                .toList();
        for (Setting setting : expected) {
            if (!setting.example().isEmpty()) {
                String section = setting.isInList()
                        ? "/" + setting.section().replace('.', '/').replaceFirst("\\w+", "$0/0")
                        : ("/" + setting.section().replace('.', '/')).replaceFirst("^/$", "");
                all.withObject(section).set(setting.word(), new YAMLMapper().readTree(setting.example()));
            }
        }

        all.withObject("/copies/0").put("url", "s3:https://s3.example.org/copy");

        String text =
                SettingsAdditions.of(Optional.empty(), all, Locale.ENGLISH).text();

        assertThat(SCHEMA.validate(text, InputFormat.YAML)).isEmpty();
        assertThat(valid(text).given().keySet())
                .containsExactlyElementsOf(expected.stream()
                        .filter(setting -> setting.type() != ValueType.SECTION && !setting.isInList())
                        .toList());
        assertThat(valid(text).settings().hosts())
                .containsExactly(new HostSettings(
                        "node1",
                        Optional.of("10.0.0.11"),
                        Optional.of(22),
                        Optional.of("ubuntu"),
                        Optional.of(folder.resolve(".ssh/id_ed25519")),
                        false,
                        List.of("control-plane", "etcd")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "yes",
                "12",
                "null",
                "1e3",
                "04:30",
                "it's: #here",
                "a,b",
                "*",
                "tab\there",
                "ação🛶",
                "admin@cluster.local"
            })
    void aStringStaysAString(String value) throws IOException {
        ObjectNode wanted = SettingsAdditions.tree(Map.of(Setting.CLUSTER_CONTEXT, value));
        for (String old : new String[] {"", "cluster: {}"}) {
            String text = SettingsAdditions.of(Optional.of(old), wanted, Locale.ENGLISH)
                    .text();
            assertThat(tree(text)).isEqualTo(wanted);
            assertThat(valid(text).settings().cluster().context()).contains(value);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void theEditsOfTheUserStay(String newline) throws IOException {
        String old = """
                # mine 🛶
                hosts:
                - name: a   # first
                  roles: [control-plane]
                  # port: 2222

                cluster:
                    name: "mine"
                    # context: other
                # off on purpose
                volumes: false""";

        SettingsAdditions result = add(old.replace("\n", newline), WANTED + "metrics: {textfile: a.prom}\ndrill: {}");

        assertThat(result.text()).startsWith("""
                # mine 🛶
                hosts:
                - name: a   # first
                  roles: [control-plane]
                  # port: 2222
                - name: b
                  address: 10.0.0.12
                  roles: [worker]

                cluster:
                    name: "mine"
                    # context: other
                    etcd:
                        endpoints: [https://10.0.0.11:2379]
                # off on purpose
                volumes: false

                # Metrics for monitoring.
                metrics:
                    textfile: a.prom
                """.replace("\n", newline)).endsWith("drill: true" + newline);
        assertThat(result.added()).containsExactly("cluster.etcd.endpoints", "hosts[b]", "metrics.textfile", "drill");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# only a comment",
                "---\n",
                "---",
                "null\n",
                "{}",
                "\uFEFFcluster:\n  name: prod\n",
                "cluster:",
                "cluster: # later\nhosts:\nvolumes:\n",
                "cluster: ~\nhosts: null\nvolumes: true # on\n",
                "cluster: {}\nhosts: []\nvolumes: { }",
                "cluster: {name: prod, }\nhosts: [{name: a, roles: [etcd]}]\n",
                "cluster: {\n  name: prod, # mine\n  etcd: \n  }\n",
                "{\"cluster\": {\"name\": \"prod\", \"etcd\": null}}",
                "---\ncluster:\n  etcd:\n...\n",
                "  cluster:\n    name: prod",
                "cluster:\n  name: >-\n    prod\n\nvolumes:\n",
                "cluster:\n  name: |-\n    prod",
                "hosts:\n  -   name: a\n      roles:\n      - etcd\n",
                "cluster:\r  name: prod\r",
                "cluster:\n  name:\tprod\t# tab\n  etcd:\n    # user: root\nhosts:\n  # - name: node1\n",
                "cluster: &mine\n  name: prod\n"
            })
    void everyStyleIsExtendedOnce(String old) throws IOException {
        String text = add(old, WANTED).text();

        assertThat(valid(text).settings()).isEqualTo(valid(WANTED).settings());
        assertThat(text.chars().filter(c -> c == '#').count())
                .isGreaterThanOrEqualTo(old.chars().filter(c -> c == '#').count());
        assertThat(add(text, WANTED)).isEqualTo(new SettingsAdditions(text, List.of()));
    }

    @Test
    void noKeyIsAddedBesideOneThatExcludesIt() throws IOException {
        String old = "cluster: {inventory: hosts.ini}\nrepository: {passwordCommand: [pass]}\ndrill: {host: spare}\n";

        assertThat(add(old, "{hosts: [{name: a}], repository: {passwordFile: p}, drill: {local: always}}")
                        .text())
                .isEqualTo(old);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster: [", "- a", "cluster:\ncluster:", "a: &x 1\nb: *x", "a: 1\n---\nb: 2"})
    void aBrokenFileIsRefused(String old) {
        assertThatThrownBy(() -> add(old, WANTED))
                .isInstanceOfSatisfying(
                        Problem.class,
                        problem -> assertThat(problem.message()).isEqualTo(SettingsMessage.NOT_EXTENSIBLE));
    }

    /** A key without a colon cannot take a value at its end. */
    @Test
    void aResultWithOtherValuesIsRefused() {
        assertThatThrownBy(() -> add("{cluster}", WANTED))
                .isInstanceOfSatisfying(
                        Problem.class,
                        problem -> assertThat(problem.message()).isEqualTo(SettingsMessage.NOT_EXTENDED));
    }
}
