package dev.jangada.cli;

import static dev.jangada.cli.CliResult.jangada;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.common.CommandTree;
import dev.jangada.cli.common.ListItemConverter;
import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Lists as people type them. */
@Tag("gate")
@Tag("cli")
class ListItemsTest {

    @TempDir
    private Path folder;

    private static Stream<OptionSpec> options(CommandLine line) {
        return Stream.concat(
                line.getCommandSpec().options().stream(),
                line.getSubcommands().values().stream().flatMap(ListItemsTest::options));
    }

    @Test
    void everyOptionThatTakesAListTakesBlanksBehindCommas() {
        var nowhere = new PrintWriter(Writer.nullWriter());
        var terminal = new Terminal(Input.NOTHING, nowhere, nowhere, false, false, Map.of(), Locale.ENGLISH);
        assertThat(options(JangadaCommand.line(terminal, CommandTree.all()))
                        .filter(option -> !option.splitRegex().isEmpty()))
                .hasSizeGreaterThan(10)
                .allSatisfy(option -> assertThat(option.converters())
                        .as(option.longestName())
                        .singleElement()
                        .isInstanceOf(ListItemConverter.class));
    }

    @Test
    void blanksBehindCommasDoNotLetThroughWhatIsExcluded() {
        String before = "dump:" + SampleDumps.unpack().resolve("before");
        Path names = folder.resolve("names");
        CliResult ran = jangada("dump", names.toString(), "--from", before, "--exclude-names", " shop*, gateway-9 ");
        assertThat(ran.err()).isEmpty();
        assertThat(jangada("get", "deploy, cm", "-n", " mail-0", "-o", "name", "--from", "dump:" + names)
                        .out())
                .contains("deployment.apps/gateway-2\n", "configmap/gateway-9-")
                .doesNotContain("deployment.apps/gateway-9\n", "/shop-10");
        Path namespaces = folder.resolve("namespaces");
        CliResult none =
                jangada("dump", namespaces.toString(), "--from", before, "--exclude-namespaces", "mail-1, mail-0");
        assertThat(none.err()).contains("there is no namespace \"mail-1\"");
        assertThat(jangada("get", "cm", "-A", "--from", "dump:" + namespaces).out())
                .isEmpty();
    }

    @Test
    void whatFitsNothingIsNamed() {
        String before = "dump:" + SampleDumps.unpack().resolve("before");
        CliResult ran = jangada(
                "-q",
                "dump",
                folder.resolve("d").toString(),
                "--from",
                before,
                "--exclude-namespaces",
                "mial-0",
                "--exclude-names",
                "gateway-9,getaway-9");
        assertThat(ran.err())
                .contains("there is no namespace \"mial-0\"")
                .contains("no object has the name getaway-9.")
                .doesNotContain("gateway-9,");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "\u00A0", "a,,b", ",a"})
    void anEmptyItemIsRefused(String list) {
        CliResult ran = jangada("diff", "dump:a", "dump:b", "--exclude-names", list);
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).contains("--exclude-names is empty or has an empty item");
    }
}
