package dev.jangada.kube.model.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.Problem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("objects")
class KubeYamlTest {

    /** What sigs.k8s.io/yaml 1.6.0 (YAMLToJSON) makes of the same. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\u0001',
            value = {
                "3|3",
                "-7|-7",
                "+5|5",
                "1.10|1.1",
                "1.0|1",
                "1e3|1000",
                ".5|0.5",
                "0644|420",
                "0o644|420",
                "0x10|16",
                "0b11|3",
                "1_000|1000",
                "08|8",
                "12345678901234567890|12345678901234567890",
                "yes|true",
                "y|true",
                "Off|false",
                "TRUE|true",
                "null|null",
                "~|null",
                "'yes'|\"yes\"",
                "'3'|\"3\"",
                "1:30|\"1:30\"",
                "2020-01-01|\"2020-01-01\"",
                "0.1.2|\"0.1.2\"",
                "-|[null]",
                "{a: 1}|{\"a\":1}",
                "[1, a]|[1,\"a\"]",
                "!!str 5|\"5\"",
                "! 5|\"5\"",
                "!!int '5'|5",
                "!!binary aMOhIQ==|\"h\u00e1!\"",
                "São Paulo 🛶|\"São Paulo 🛶\"",
            })
    void readsWordsAsKubernetesDoes(String yaml, String json) {
        assertThat(KubeYaml.read(yaml.equals("-") ? "a:\n- " : "a: " + yaml)).hasToString("{\"a\":" + json + "}");
    }

    @Test
    void keysAreTexts() {
        assertThat(KubeYaml.read("on: 1\n05: 2\n'n': 3\n")).hasToString("{\"true\":1,\"5\":2,\"n\":3}");
    }

    @Test
    void readsAnchorsAndMergeKeys() {
        assertThat(KubeYaml.read("base: &b {x: 1, z: 2}\nuse:\n  <<: *b\n  z: 3\n"))
                .hasToString("{\"base\":{\"x\":1,\"z\":2},\"use\":{\"z\":3,\"x\":1}}");
    }

    @Test
    void mergesTheFirstOfSeveralAndWhatStandsThereItself() {
        assertThat(KubeYaml.read("a: &a {x: 1}\nb: &b {x: 2, w: 2}\nc: {<<: [*a, *b], z: 3}\n"))
                .hasToString("{\"a\":{\"x\":1},\"b\":{\"x\":2,\"w\":2},\"c\":{\"z\":3,\"x\":1,\"w\":2}}");
    }

    /** libyaml's rule, which SnakeYAML does not have. kubectl 1.32 reads the same of each. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a:<T>b                     | {'a':'b'}",
                "a: <T> b<T>                | {'a':'b'}",
                "a:<T><N>  b:<T>1           | {'a':{'b':1}}",
                "a:<T># why<N>  - b         | {'a':['b']}",
                "a: {<N><T>b:<T>1,<N><T>c: 2} | {'a':{'b':1,'c':2}}",
                "a: &x<T>b                  | {'a':'b'}",
                "a: x<T>y                   | {'a':'x\\ty'}",
                "a: \"x<T>y\"               | {'a':'x\\ty'}",
                "a:<T>'<N>'                | {'a':' '}",
                "all:<N>- run:<T>> <N>    x<T>y | {'all':[{'run':'x\\ty'}]}",
            })
    void readsTabsThatSeparate(String yaml, String json) {
        assertThat(KubeYaml.read(yaml.replace("<T>", "\t").replace("<N>", "\n")))
                .hasToString(json.replace('\'', '"'));
    }

    /** A Makefile in a ConfigMap. */
    @Test
    void keepsTabsInBlocksOfText() {
        assertThat(KubeYaml.read("data:\n  Makefile:\t|\n    all:\n    \tgo build\n    \t\t-v\n  b: |-\n    \tx\n"))
                .hasToString("{\"data\":{\"Makefile\":\"all:\\n\\tgo build\\n\\t\\t-v\\n\",\"b\":\"\\tx\"}}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a:<N>  b: 1<N><T>c: 2|line 3 is indented with a tab",
                "a: 1<N>b: <C>|line 2 contains a control character",
                "a: 1<N>b: *c|line 2 has an alias (*) whose anchor",
                "a: 1<N>b: 2<N>a: 3|line 3 repeats the field \"a\"",
                "a: 1<N>b: [1|line 2 is neither",
                "a: 1<N>b:\u00a0c<N>d: e|line 2 has a non-breaking space",
                "a: 1<N>b:\u00a0c|line 2 has a non-breaking space",
            })
    void namesTheCauseAndItsLine(String yaml, String words) {
        assertThatThrownBy(() -> KubeYaml.read(
                        yaml.replace("<T>", "\t").replace("<N>", "\n").replace("<C>", "\u0007")))
                .isInstanceOf(Problem.class)
                .hasMessageContaining(words);
    }

    @Test
    void refusesAHugeValue() {
        assertThatThrownBy(() -> KubeYaml.read("a: 1\nb: " + "word ".repeat(7 << 20)))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("line 2 is longer than 32 MiB");
    }

    @Test
    void refusesAValueThatIsOneCharacterTooLong() {
        assertThatThrownBy(() -> KubeYaml.read("a: " + "x".repeat((32 << 20) + 1)))
                .hasMessageContaining("line 1 is longer than 32 MiB");
    }

    @Test
    void passesOverDocumentsWithoutContent() {
        assertThat(KubeYaml.read("---\n# nothing\n---\na: 1\n---\n")).hasToString("{\"a\":1}");
        assertThat(KubeYaml.read("# nothing\n")).hasToString("null");
    }

    @Test
    void givesJsonTheLinesOfTheYaml() throws IOException {
        var json = new ByteArrayOutputStream();
        KubeYaml.toJson(new StringReader("# head\na: 1\nb:\n- |\n  x\n  y\n- z\n---\n---\n- 2\n"), json);
        assertThat(json.toString(StandardCharsets.UTF_8))
                .isEqualTo("\n{\"a\":1\n,\"b\"\n:[\"x\\ny\\n\"\n\n\n,\"z\"]}\n\n\n [2]");
    }

    @Test
    void readsJsonWithTabs() {
        assertThat(KubeYaml.read("{\n\t\"a\":\t\"x\\/y\"\n}")).hasToString("{\"a\":\"x/y\"}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a: [1",
                "a: 1\n b: 2",
                "\tа: 1",
                "? [a]\n: b",
                "a: &x [*x]",
                "a: 1\na: 2",
                "a: 1\n---\nb: 2",
                "a: \u0000",
                "<<: 5",
                "a: !!int word"
            })
    void refusesWhatIsNoDocument(String yaml) {
        assertThatThrownBy(() -> KubeYaml.read(yaml)).isInstanceOf(Problem.class);
    }

    @Test
    void doesNotUnfoldABomb() {
        var bomb = new StringBuilder("a0: &a0 [x,x,x,x,x,x,x,x,x,x]\n");
        for (int i = 1; i < 40; i++) {
            bomb.append("a%d: &a%d [".formatted(i, i))
                    .append("*a%d,".formatted(i - 1).repeat(10))
                    .append("]\n");
        }
        assertThatThrownBy(() -> KubeYaml.read(bomb.toString())).isInstanceOf(Problem.class);
    }

    @Test
    void doesNotRepeatWhatItRead() {
        assertThatThrownBy(() -> KubeYaml.read("ok: 1\npassword: \"hunter2"))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("line 2")
                .hasMessageNotContaining("hunter2");
    }

    /** A window that is copied for each kilobyte would need more than ten minutes for this. */
    @ParameterizedTest
    @ValueSource(strings = {"%s", "'%s'", "|-\n  %s"})
    void aValueNearTheLimitIsReadWhole(String style) {
        String value = "x\ud83d\udea3".repeat(10 << 20);

        assertThat(KubeYaml.read("a: " + style.formatted(value) + "\nb: c")
                        .path("a")
                        .asText()
                        .equals(value))
                .isTrue();
    }
}
