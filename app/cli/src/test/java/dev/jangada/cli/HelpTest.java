package dev.jangada.cli;

import static dev.jangada.cli.CliResult.jangada;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.CommandTree;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

@Tag("gate")
@Tag("cli")
class HelpTest {

    static Stream<CommandLine> commands() {
        var nowhere = new PrintWriter(Writer.nullWriter());
        var root = JangadaCommand.line(
                new Terminal(Input.NOTHING, nowhere, nowhere, false, false, Map.of(), Locale.ENGLISH),
                CommandTree.all());
        return withThoseBelow(root);
    }

    private static Stream<CommandLine> withThoseBelow(CommandLine command) {
        return Stream.concat(
                Stream.of(command), command.getSubcommands().values().stream().flatMap(HelpTest::withThoseBelow));
    }

    @Test
    void bothLanguagesHaveTheSameHelp() throws IOException {
        assertThat(bundle("help_pt_BR.properties").stringPropertyNames())
                .containsExactlyInAnyOrderElementsOf(bundle("help.properties").stringPropertyNames());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyCommandTeachesWithAnExampleAndEveryOptionIsExplained(CommandLine command) throws IOException {
        Properties help = bundle("help.properties");
        String prefix = command.getCommandSpec().qualifiedName(".");
        assertThat(help).containsKeys(prefix + ".usage.header", prefix + ".usage.footer.0");
        for (ArgSpec argument : command.getCommandSpec().args()) {
            boolean hidden = argument instanceof OptionSpec option && option.hidden();
            assertThat(hidden || help.containsKey(Objects.toString(argument.descriptionKey())))
                    .as("%s %s", prefix, argument)
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "get",
                "diff",
                "dump",
                "restore",
                "restore plan",
                "restore resume",
                "restore undo",
                "volumes",
                "volumes rebind",
                "restore list",
                "restore report",
                "restore remove",
                "history",
                "serve",
                "serve add-user",
                "serve add-group",
                "etcd",
                "etcd status",
                "etcd verify",
                "etcd hashkv",
                "etcd keys",
                "etcd save",
                "etcd restore",
                "repository",
                "repository init",
                "repository check",
                "repository info",
                "repository unlock",
                "repository key",
                "repository key add",
                "repository key list",
                "repository key remove",
                "repository key passwd",
                "backup",
                "backup create",
                "backup list",
                "backup show",
                "backup incidents",
                "backup verify",
                "backup forget",
                "backup prune",
                "backup copy",
                "backup export",
                "hosts",
                "hosts list",
                "hosts restore",
                "cluster",
                "cluster init",
                "cluster import",
                "cluster check",
                "cluster show",
                "cluster install",
                "cluster scale",
                "cluster remove-node",
                "cluster upgrade",
                "cluster reset",
                "cluster runs",
                "cluster log",
                "notify",
                "notify test",
                "config",
                "config init",
                "config check",
                "config schema",
                "demo",
                "options",
                "completion"
            })
    void helpIsPrintedOnStandardOutputInBothLanguages(String command) {
        String[] words = command.isEmpty() ? new String[] {} : command.split(" ");
        CliResult english = jangada(with(words, "--help"));
        assertThat(english.code()).isZero();
        assertThat(english.out())
                .contains("Usage: jangada")
                .contains("Examples:")
                .contains("--lang");
        CliResult portuguese = jangada(with(words, "--help", "--lang", "pt-BR"));
        assertThat(portuguese.out())
                .contains("Uso: jangada")
                .contains("Exemplos:")
                .doesNotContain("Usage");
    }

    @Test
    void commonOptionsAreNamedWhereTheyHaveAnEffectExplainedOnceAndAcceptedEverywhere() {
        assertThat(jangada("config", "schema", "--help").out())
                .contains("--config")
                .doesNotContain("--kubeconfig", "--etcd-force", "--yes");
        assertThat(jangada("config", "schema", "--kubeconfig", "x", "--etcd-force", "--yes")
                        .code())
                .isZero();
        assertThat(jangada("get", "--help").out())
                .contains("--kubeconfig", "--namespace NS", "--etcd-force", "--password-file", "\"jangada options\"")
                .doesNotContain("--kubeconfig FILE", "--password-file FILE");
        assertThat(jangada("options").out())
                .contains("--kubeconfig FILE", "--namespace NS", "--etcd-force ", "--password-file FILE", "--lang ")
                .isEqualTo(jangada("options", "--help").out());
        assertThat(CommandHelp.commands())
                .isSubsetOf(commands()
                        .map(command ->
                                command.getCommandSpec().qualifiedName(" ").replaceFirst("jangada ?", ""))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "get pods --form x|unknown option \"--form\"|Did you mean \"--from\"",
                "gte pods|unknown command \"gte\"|Did you mean \"get\"",
                "get|KIND is missing|jangada get --help",
                "diff live|SOURCE is missing|jangada diff --help",
                "dump|DIR is missing|jangada dump --help",
                "dump a b|unexpected argument \"b\"|jangada dump --help",
                "dump a --scrub most|invalid value \"most\" for --scrub: use none|portable",
                "restore|--from is missing|--plan-file",
                "restore --from dump:x --to dump:y|invalid value \"dump:y\" for --to|live:CONTEXT",
                "restore --from dump:x plan|--from must come after \"plan\"|--from",
                "restore plan|--from is missing|--plan-file",
                "restore pln|unknown command \"pln\"|Did you mean \"plan\"",
                "restore --from x --existing mrege|invalid value \"mrege\" for --existing: use skip|recreate",
                "restore resume|ID is missing|jangada restore resume --help",
                "restore report|ID is missing|jangada restore report --help",
                "restore report 20261122 -o yaml|invalid value \"yaml\" for --output: use text|markdown",
                "get pods -o xml|invalid value \"xml\" for --output: use table|yaml",
                "get pods --from|the value of --from is missing|jangada get --help",
                "get pods --from etc:x|\"etc:x\" is not a source|etcd:FILE[@REVISION]",
                "get pods --from /|use dump:/|not a source",
                "history pod|--from is missing|jangada history --help",
                "etcd|Usage: jangada etcd COMMAND|verify",
                "etcd stauts x|unknown command \"stauts\"|Did you mean \"status\"",
                "etcd status|FILE is missing|jangada etcd status --help",
                "etcd save|FILE is missing|jangada etcd save --help",
                "etcd restore x --data-dir= --name a|the value of --data-dir is missing|jangada etcd restore --help",
                "etcd keys x --rev abc|invalid value \"abc\" for --rev: use an integer|jangada etcd keys --help",
                "get pods --from etcd:pom.xml@abc|\"abc\" after pom.xml is not a revision|etcd:pom.xml@REVISION",
                "etcd save x --endpoints http://127.0.0.1:1 --password-file y|--password-file|needs --user",
                "hosts restore|--host NAME|--workstation",
                "hosts restore --workstation|--to-dir DIR|new directory",
                "hosts restore --host a --from dump:x|dump:x is not a backup|backup:latest",
                "history pod x --from etcd:y -n a -n b|accepts only one namespace|-n",
                "get pods -l a=b=c --from dump:x|label selector \"a=b=c\"|kubectl",
            })
    void aWrongCommandLineGetsOneSentenceAndExitCode2(String line, String sentence, String hint) {
        CliResult ran = jangada(line.split(" "));
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.out()).isEmpty();
        assertThat(ran.err())
                .contains(sentence)
                .contains(hint)
                .doesNotContain("Exception")
                .doesNotContain("\tat ");
    }

    @Test
    void theLongestHelpFitsOnTwoScreens() {
        assertThat(jangada("restore", "--help").out().lines())
                .hasSizeLessThanOrEqualTo(90)
                .allMatch(line -> line.length() <= 80);
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "pt-BR"})
    void theFirstHelpFitsOneScreenAndHasEveryCommandInOneGroup(String language) {
        Set<String> names =
                commands().findFirst().orElseThrow().getSubcommands().keySet();
        assertThat(Stream.of(TaskGroup.values()).flatMap(group -> group.commands().stream()))
                .doesNotHaveDuplicates()
                .containsAll(names);
        String help = jangada("--help", "--lang", language).out();
        // The prompt needs the last line.
        assertThat(help.lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
        assertThat(names).allSatisfy(name -> assertThat(help).containsPattern("  " + name + " +\\p{Lu}"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyPlanCanBePreviewed(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        String name = spec.qualifiedName(" ");
        boolean hasMixin =
                spec.mixins().values().stream().anyMatch(mixin -> mixin.userObject() instanceof DryRunOption);
        assertThat(spec.findOption(DryRunOption.NAME) != null).as(name).isEqualTo(hasMixin);
        boolean asks = ((CommandHelp) CommandHelp.of(spec, command.getColorScheme()))
                .explained().stream().anyMatch(option -> option.longestName().equals("--yes"));
        // These only ask a question, and have no plan to show.
        var withoutPlan = Set.of(
                "jangada",
                "jangada options",
                "jangada etcd restore",
                "jangada recover abort",
                "jangada repository unlock");
        if (asks && !withoutPlan.contains(name)) {
            assertThat(hasMixin)
                    .as("%s asks for confirmation, so it needs DryRunOption", name)
                    .isTrue();
        }
    }

    @Test
    void noCommandShowsTheHelpAndTheDemo() {
        CliResult ran = jangada();
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).contains("Get started:").contains("jangada demo");
        assertThat(ran.err()).isEqualTo(jangada("--help").out());
    }

    @Test
    void theVersionIsThatOfTheBuild() {
        assertThat(jangada("--version").out()).matches("jangada \\d+\\.\\d+\\.\\d+\\S* with Java 25\\S*\\R");
    }

    @Test
    void completionKnowsCommandsAndOptions() {
        assertThat(jangada("completion").out())
                .contains("--kubeconfig")
                .contains("diff")
                .contains("complete -F");
    }

    /** Reflection lists methods in any order, so two would change places in the completion script between builds. */
    @ParameterizedTest
    @MethodSource("commands")
    void noClassDeclaresTwoOptionsAsMethods(CommandLine command) {
        assertThat(command.getCommandSpec().options())
                .extracting(OptionSpec::userObject)
                .filteredOn(Method.class::isInstance)
                .extracting(method -> ((Method) method).getDeclaringClass())
                .doesNotHaveDuplicates();
    }

    private static String[] with(String[] words, String... more) {
        return Stream.concat(Stream.of(words), Stream.of(more)).toArray(String[]::new);
    }

    private static Properties bundle(String file) throws IOException {
        var properties = new Properties();
        try (var in = Objects.requireNonNull(HelpTest.class.getResourceAsStream(file), file)) {
            properties.load(new InputStreamReader(in, StandardCharsets.UTF_8));
        }
        return properties;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--repository",
                "--password-file",
                "--password-command",
                "--repository-ca-file",
                "--no-cache",
                "--retry-lock"
            })
    void aProposedCommandGetsOnlyTheRepositoryOptionsThatItHas(String option) {
        assertThat(commands()
                        .filter(command -> command.getSubcommands().isEmpty())
                        .map(CommandLine::getCommandSpec)
                        .filter(command -> RepositoryAccessOptions.isPartOf(command.qualifiedName(), option)
                                == (command.findOption("--repository") == null || command.findOption(option) == null))
                        .map(command -> command.qualifiedName()))
                .isEmpty();
    }
}
