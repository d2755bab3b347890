package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Files as people save them give the result of a clean file, or a message with the cause. */
@Tag("gate")
@Tag("objects")
class SavedInputTest {

    /** The third line of each text is indented, and has a key and a value. */
    enum Kind {
        SETTINGS("# operação\ncluster:\n  name: shop\n", "config check FILE", "cluster.name: shop"),
        KUBECONFIG(
                "# operação\npreferences:\n  colors: true\ncurrent-context: shop\ncontexts: [{name: shop, context: {cluster: loja}}]\n",
                "get pods --kubeconfig FILE",
                "\"loja\""),
        MANIFEST(
                "kind: ConfigMap\nmetadata:\n  name: shop\napiVersion: v1\ndata: {a: operação}\n",
                "get configmaps -A -o json --from dump:FILE",
                "\"operação\""),
        INVENTORY(
                "etcd:\n  vars:\n    ansible_user: joão\n  hosts: {node1: {ansible_host: 127.0.0.1}}\n",
                "hosts list --inventory FILE",
                "joão");

        final String text;
        final String command;
        final String result;

        Kind(String text, String command, String result) {
            this.text = text;
            this.command = command;
            this.result = result;
        }
    }

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void lineEndsAndMarkedEncodingsChangeNothing(Kind kind) throws IOException {
        String clean = output(kind, kind.text, StandardCharsets.UTF_8);
        assertThat(clean).contains(kind.result);
        for (String end : new String[] {"\n", "\r\n", "\r", " \n\n"}) {
            for (String charset : new String[] {"UTF-8", "UTF-16LE", "UTF-16BE"}) {
                assertThat(output(kind, "\uFEFF" + kind.text.replace("\n", end), Charset.forName(charset)))
                        .isEqualTo(clean);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void theCauseOfARefusalIsNamed(Kind kind) throws IOException {
        assertThat(output(kind, kind.text, StandardCharsets.UTF_16LE))
                .contains("UTF-16 without a byte order mark", "as UTF-8");
        assertThat(output(kind, kind.text, StandardCharsets.UTF_16BE))
                .contains("UTF-16 without a byte order mark", "as UTF-8");
        assertThat(output(kind, kind.text, StandardCharsets.ISO_8859_1)).contains("as UTF-8");
        assertThat(output(kind, kind.text.replace("\n  ", "\n\t"), StandardCharsets.UTF_8))
                .containsIgnoringCase("tab");
        assertThat(output(
                        kind,
                        kind.text.replaceFirst("(?m)^( +\\w+): (.*)$", "$1:\u00A0$2\n$1s: x"),
                        StandardCharsets.UTF_8))
                .containsPattern("line 3.*(non-breaking|no-break) space");
    }

    private String output(Kind kind, String text, Charset charset) throws IOException {
        Path file = Files.writeString(folder.resolve("input.yaml"), text, charset);
        CliResult result = CliResult.jangada(Stream.of(kind.command.split(" "))
                .map(word -> word.replace("FILE", file.toString()))
                .toArray(String[]::new));
        return result.out() + result.err();
    }
}
