package dev.jangada.settings.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("setup")
class YamlReaderTest {

    @Test
    void everyValueKnowsItsLine() throws MalformedYamlException {
        YamlValue read = YamlReader.read("""
                # a comment

                a:
                  b: text
                  c: [1, true,
                    x]
                d:
                """).orElseThrow();
        assertThat(read)
                .isEqualTo(new YamlValue.Fields(
                        List.of(
                                new YamlValue.Field(
                                        "a",
                                        3,
                                        new YamlValue.Fields(
                                                List.of(
                                                        new YamlValue.Field("b", 4, new YamlValue.Text("text", 4)),
                                                        new YamlValue.Field(
                                                                "c",
                                                                5,
                                                                new YamlValue.Items(
                                                                        List.of(
                                                                                new YamlValue.Whole(
                                                                                        BigInteger.ONE, "1", 5),
                                                                                new YamlValue.Other("true", 5),
                                                                                new YamlValue.Text("x", 6)),
                                                                        5))),
                                                4)),
                                new YamlValue.Field("d", 7, new YamlValue.Nothing(7))),
                        3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n\n", "# only\n# comments\n"})
    void nothingIsNothing(String text) throws MalformedYamlException {
        assertThat(YamlReader.read(text)).isEmpty();
    }

    /** What people mean, not what YAML 1.1 says. */
    @ParameterizedTest
    @CsvSource({"030,30", "012,12", "007,7", "08,8", "1_000,1000", "0x10,16", "+3,3", "-030,-30"})
    void numbersAreDecimal(String text, int number) throws MalformedYamlException {
        assertThat(YamlReader.read("a: " + text))
                .contains(new YamlValue.Fields(
                        List.of(new YamlValue.Field("a", 1, new YamlValue.Whole(BigInteger.valueOf(number), text, 1))),
                        1));
    }

    @Test
    void aTabBehindAColonIsASpace() throws MalformedYamlException {
        assertThat(YamlReader.read("a:\tb\n"))
                .contains(new YamlValue.Fields(List.of(new YamlValue.Field("a", 1, new YamlValue.Text("b", 1))), 1));
    }

    @Test
    void anAliasIsNoText() throws MalformedYamlException {
        YamlValue read = YamlReader.read("a: &x word\nb: *x\n").orElseThrow();
        assertThat(((YamlValue.Fields) read).fields().get(1).value()).isEqualTo(new YamlValue.Alias(2));
    }

    @Test
    void aSecondDocumentIsTold() {
        assertThatExceptionOfType(MalformedYamlException.class)
                .isThrownBy(() -> YamlReader.read("a: b\n---\nc: d\n"))
                .matches(MalformedYamlException::isSecondDocument)
                .matches(e -> e.line() == 3, "in its line");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "a: b#c:#\td: e#|3|found character '\\t(TAB)' that cannot start any token",
                "a: b#\tc: d#|2|TAB",
                "a: %x#|1|'%'",
                "a: b# c: d#|2|mapping values are not allowed here",
                "a:#  b: c# d: e#f: g#|3|expected <block end>",
                "a: {b: c#d: e#|2|expected ',' or '}'",
                "a: b#c: \"d#e: f#g: h#|2|unexpected end",
                "a: b#c:\u00a0d#e: f#|2|no-break space",
                "a:#  b:\u00a0c#|2|no-break space",
                "a:#\u00a0\u00a0b: c#|2|no-break space",
                "a: [1#|1|but got <stream end>",
                "a: b#c: d\u0007#|2|special characters are not allowed",
                "\ud83d\udea3: b#c: d#e: \"f#|3|unexpected end"
            })
    void whatIsNoYamlIsToldInItsPlace(String text, int line, String reason) {
        assertThatExceptionOfType(MalformedYamlException.class)
                .isThrownBy(() -> YamlReader.read(text.replace('#', '\n')))
                .withMessageContaining(reason)
                .matches(e -> !e.isSecondDocument() && e.line() == line, "in line " + line);
    }
}
