package dev.jangada.cli.common;

import static dev.jangada.cli.CliResult.jangada;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.SampleDumps;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** What get, diff and dump make of options that select, on the sample dumps. */
@Tag("gate")
@Tag("cli")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SelectionOptionsTest {

    private Path folder = Path.of("");
    private String before = "";
    private String after = "";

    @BeforeAll
    void unpack(@TempDir Path fresh) {
        folder = fresh;
        Path dumps = SampleDumps.unpack();
        before = "dump:" + dumps.resolve("before");
        after = "dump:" + dumps.resolve("after");
    }

    @ParameterizedTest
    @ValueSource(strings = {"deploy", "deployments", "Deployment", "deployments.apps", "deploy*"})
    void kindsAreNamedAsInGet(String kind) {
        CliResult ran = jangada("diff", before, after, "--include-kinds", kind, "-v");
        assertThat(ran.code()).isEqualTo(6);
        assertThat(ran.out()).contains("- Deployment.apps mail-0/gateway-9").doesNotContain("ConfigMap");
        assertThat(ran.out()).contains("objects excluded by: --include-kinds deploy");
    }

    @ParameterizedTest
    @CsvSource({"--include-kinds,deploymnets", "--exclude-kinds,secert", "--include-kinds,widget*"})
    void aKindThatIsNowhereIsRefused(String option, String kind) {
        for (CliResult ran : new CliResult[] {
            jangada("diff", before, after, option, kind),
            jangada("dump", folder.resolve("none").toString(), "--from", before, option, kind)
        }) {
            assertThat(ran.code()).as(kind).isEqualTo(2);
            assertThat(ran.err()).contains(kind).hasLineCount(1);
            assertThat(ran.out()).isEmpty();
        }
        assertThat(folder.resolve("none")).doesNotExist();
    }

    @Test
    void aNamespaceThatIsNowhereIsTold() {
        CliResult ran = jangada("diff", before, after, "-n", "mail0");
        assertThat(ran.err()).contains("there is no namespace \"mail0\"");
        assertThat(jangada("diff", before, after, "-n", "mail-*").err()).isEmpty();
    }

    @Test
    void diffSaysWhatItsSidesWereMadeWith() {
        String part = folder.resolve("part").toString();
        assertThat(jangada("dump", part, "--from", before, "--include-names", "gateway-*")
                        .code())
                .isZero();
        CliResult ran = jangada("diff", "dump:" + part, before);
        assertThat(ran.out())
                .contains("objects that dump:" + part + " does not contain, because it was created with: ")
                .contains("--include-names gateway-*")
                .contains("Not compared: defaults");
        assertThat(jangada("diff", "dump:" + part, before, "-o", "json").out()).contains("\"gateway-*\"");
    }

    @Test
    void theNamespaceMayStandBeforeTheCommand() {
        assertThat(jangada("-n", "mail-0", "get", "cm", "--from", before).out()).contains("gateway-9-settings-0");
        assertThat(jangada("get", "cm", "-n", "a,b", "--from", before).code()).isEqualTo(2);
    }

    @Test
    void objectsOfSeveralKindsCanBeNamed() {
        CliResult ran =
                jangada("get", "deploy/gateway-9", "svc/gateway-9", "-n", "mail-0", "-o", "name", "--from", before);
        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(ran.out()).isEqualTo("deployment.apps/gateway-9\nservice/gateway-9\n");
        CliResult everywhere = jangada("get", "cm", "nope", "-A", "--from", before);
        assertThat(everywhere.code()).isEqualTo(2);
        assertThat(everywhere.err()).contains("-A");
    }

    @Test
    void aVersionOrKindThatTheSourceDoesNotHaveIsToldAsThat() {
        assertThat(jangada("get", "deployments.v1beta9.apps", "-A", "--from", before)
                        .err())
                .contains("in version v1beta9. Available: v1");
        assertThat(jangada("get", "pods", "--from", before).err())
                .contains("only the kinds that its dump.json lists")
                .doesNotContain("nodes");
    }

    @Test
    void aLabelSelectorComparesNumbers() {
        assertThat(jangada("get", "cm", "-A", "-l", "x>1", "--from", before).code())
                .isZero();
        assertThat(jangada("get", "cm", "-A", "-l", "x>a", "--from", before).code())
                .isEqualTo(2);
    }

    @Test
    void aDocumentOnATerminalIsNotTorn() {
        assertThat(CliResult.onTerminal("diff", before, after, "-o", "json").out())
                .doesNotContain("\033", "\r");
        CliResult text = CliResult.onTerminal("diff", before, after);
        assertThat(text.out()).contains("\033[31m- Deployment.apps mail-0/gateway-9\033[0m");
        assertThat(CliResult.onTerminal("-q", "diff", before, after).err()).isEmpty();
    }

    @Test
    void secretsAreShownOnATerminalOnly() {
        assertThat(jangada("diff", before, after, "--show-secrets").code()).isEqualTo(2);
        String hidden = CliResult.onTerminal("diff", before, after).out();
        String shown =
                CliResult.onTerminal("diff", before, after, "--show-secrets").out();
        assertThat(hidden).contains("data.password: ").contains(" bytes)");
        assertThat(shown).doesNotContain(" bytes)");
    }

    @Test
    void namesMeanTheSameHoweverTheListIsTyped() {
        long seed = System.nanoTime();
        System.out.println("seed " + seed);
        var random = new Random(seed);
        for (int i = 0; i < 300; i++) {
            List<String> names = random.ints(1 + random.nextInt(5), 0, 1 << 20)
                    .mapToObj(number -> Integer.toString(number, 36)
                            + (number % 3 == 0 ? ".x-y" : "")
                            + (number % 5 == 0 ? "*" : ""))
                    .toList();
            var words = new ArrayList<String>();
            for (int at = 0; at < names.size(); ) {
                int to = at + 1 + random.nextInt(names.size() - at);
                words.add("--exclude-names");
                words.add(names.subList(at, to).stream()
                        .map(name -> " ".repeat(random.nextInt(3)) + name + (random.nextInt(4) == 0 ? "\t" : ""))
                        .collect(Collectors.joining(",")));
                at = to;
            }
            var options = new SelectionOptions();
            var _ = new CommandLine(options).parseArgs(words.toArray(String[]::new));
            assertThat(options.selection(List.of()).exceptNames())
                    .as("%s, seed %s", words, seed)
                    .extracting(Object::toString)
                    .isEqualTo(names);
        }
    }
}
