package dev.jangada.settings.table;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.jangada.settings.messages.Mistakes;
import dev.jangada.settings.yaml.MalformedYamlException;
import dev.jangada.settings.yaml.YamlReader;
import dev.jangada.settings.yaml.YamlValue;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Parser and schema take the same: what an editor calls right is right, for every key, and the other way round. */
@Tag("gate")
@Tag("setup")
class AgreementTest {

    private static final Schema SCHEMA =
            SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7).getSchema(SchemaWriter.schema());

    /** Values of every kind, right for some shapes and wrong for others. */
    private static final List<String> VALUES = List.of(
            "word",
            "two words",
            "'  '",
            "''",
            "",
            "~",
            "null",
            "true",
            "1.5",
            "0",
            "1",
            "-1",
            "007",
            "0x10",
            "99999999999",
            "'12'",
            "[]",
            "[a]",
            "[a, b]",
            "['']",
            "[' ', x]",
            "[1]",
            "[a, 1]",
            "[a, [b]]",
            "[a, ~]",
            "{a: b}",
            "shop/cache-*",
            "[shop/a, b]",
            "/an/absolute/path",
            "~/at/home",
            "~other/home",
            "'a,b'",
            "['a,b']",
            "https://10.0.0.1:2379",
            "[https://10.0.0.1:2379, 10.0.0.2]",
            "10.233.0.0/18",
            "[10.0.0.0/8, 'fd00::/108']",
            "https://user:secret@host",
            "https://host/path",
            "s3:https://host/bucket",
            "s3:host/bucket/prefix",
            "s3:https://host",
            "s3:https://key:secret@host/bucket",
            "sftp:host:/path",
            "sftp:host",
            "sftp://a@host:2222//path",
            "rest:https://host/a",
            "rest:https://a:b@host/",
            "rclone:remote:path",
            "rclone:remote,key=a:path",
            "b2:bucket:path",
            "rest:https://host/",
            "14d",
            "1y6m14d12h",
            "12h14d",
            "30min",
            "1w2d12h30min",
            "0d",
            "0h0min",
            "90m",
            "1h30m",
            "30s",
            "2 hours",
            "1M",
            "2w",
            "weekly",
            "false",
            "False",
            "'true'",
            "'yes'",
            "'off'",
            "0min",
            "always",
            "never",
            "dns",
            "auto",
            "annotated",
            "jobs",
            "768Mi",
            "299Mi",
            "2Gi",
            "50MB",
            "50Mb",
            "1 GiB/s",
            "none",
            "daily",
            "'02:30'",
            "Mon..Fri 02:30",
            "Mon,Wed *-*-* 02:30:00 America/Fortaleza",
            "'*-*-01 03:00'",
            "'*:0/15'",
            "25 o clock",
            "Someday 02:30",
            "a=b",
            "a in (b,c),!d",
            "a=b,c notin (d)",
            "metadata.name!=x",
            "etcd",
            "[control-plane, etcd]",
            "65535",
            "65536",
            "'022'");

    static Stream<Setting> leaves() {
        return Arrays.stream(Setting.values()).filter(setting -> !setting.type().isSection());
    }

    @ParameterizedTest
    @MethodSource("leaves")
    void parserAndSchemaAgreeOnEveryValue(Setting setting) {
        for (String value : VALUES) {
            boolean schema = SCHEMA.validate(yaml(setting, value), InputFormat.YAML).stream()
                    .allMatch(error -> List.of("dependencies", "required").contains(error.getKeyword()));
            boolean parser = parses(setting, value);
            // A regular expression does not know a selector whole; an editor takes a little more.
            boolean isSelector =
                    setting.type() == ValueType.LABEL_SELECTOR || setting.type() == ValueType.FIELD_SELECTOR;
            if (isSelector) {
                assertThat(schema || !parser).as("%s: %s", setting.key(), value).isTrue();
            } else {
                assertThat(parser).as("%s: %s", setting.key(), value).isEqualTo(schema);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("leaves")
    void examplesAndDefaultsAreRight(Setting setting) {
        Stream.concat(Stream.of(setting.example()), setting.defaultValue().map(text -> "'" + text + "'").stream())
                .forEach(value -> assertThat(parses(setting, value))
                        .as("%s: %s", setting.key(), value)
                        .isTrue());
    }

    @ParameterizedTest
    @EnumSource
    void everyShapeHasValuesThatAreRightAndOthersThatAreNot(ValueType shape) {
        if (shape.isSection()) {
            return;
        }
        Setting setting =
                leaves().filter(leaf -> leaf.type() == shape).findFirst().orElseThrow();
        assertThat(VALUES).anyMatch(value -> parses(setting, value)).anyMatch(value -> !parses(setting, value));
    }

    @Test
    void keysThatAreNotInTheTableAreWrongInTheSchemaToo() {
        Stream.concat(
                        Stream.of(""),
                        Arrays.stream(Setting.values())
                                .filter(setting -> setting.type().isSection())
                                .map(Setting::key))
                .forEach(section -> assertThat(SCHEMA.validate(nested(section, "nothing: x"), InputFormat.YAML))
                        .as(section)
                        .isNotEmpty());
    }

    private static String yaml(Setting setting, String value) {
        return nested(setting.section(), setting.word() + ": " + value);
    }

    private static String nested(String section, String line) {
        var text = new StringBuilder();
        String indent = "";
        String key = "";
        for (String part : section.isEmpty() ? new String[0] : section.split("\\.", -1)) {
            text.append(indent).append(part).append(":\n");
            key += (key.isEmpty() ? "" : ".") + part;
            indent = " ".repeat(indent.length())
                    + (Setting.of(key).orElseThrow().type() == ValueType.SECTIONS ? "  - " : "  ");
        }
        return text.append(indent).append(line).append('\n').toString();
    }

    private static boolean parses(Setting setting, String value) {
        var mistakes = new Mistakes(Path.of("test.yaml"));
        var parser = new ValueParser(new PathResolver(Path.of("/etc/jangada"), Path.of("/home/me")), mistakes);
        try {
            YamlValue read = YamlReader.read("key: " + value + "\n").orElseThrow();
            YamlValue only = ((YamlValue.Fields) read).fields().getFirst().value();
            boolean parsed = parser.parse(setting, Objects.requireNonNull(only)).isPresent();
            assertThat(mistakes.inOrder().isEmpty())
                    .as("%s: %s: what is not taken is told, and what is taken is not", setting.key(), value)
                    .isEqualTo(parsed);
            return parsed;
        } catch (MalformedYamlException e) {
            throw new IllegalStateException(value, e);
        }
    }
}
