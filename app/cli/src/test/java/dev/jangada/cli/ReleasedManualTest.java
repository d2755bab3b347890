package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * A script that follows the manual of the last release keeps working.
 *
 * <p>{@code src/test/released/manual.txt} has a line for each command of that manual, with its arguments and options. An option ends
 * with {@code =} if it takes a value, and with {@code =,} if it takes a list. At a release, run this test with
 * {@code JANGADA_WRITE_RELEASED=docs/en} to renew the file, and add the JSON fields that the manual has begun to name.
 */
@Tag("gate")
@Tag("upgrade")
@Standalone
class ReleasedManualTest {

    private static final Path LIST = Path.of("src/test/released/manual.txt");
    private static final Pattern HEADING = Pattern.compile("#+ (jangada .*)");
    private static final Pattern ROW = Pattern.compile("\\| `([^`]+)` \\|.*");

    @Test
    void everyCommandHasItsArgumentsAndOptions() throws IOException {
        String manual = System.getenv("JANGADA_WRITE_RELEASED");
        if (manual != null) {
            Files.write(
                    LIST, commandsIn(Path.of(System.getProperty("jangada.root")).resolve(manual)));
        }
        Map<String, CommandSpec> today = HelpTest.commands()
                .map(CommandLine::getCommandSpec)
                .collect(Collectors.toMap(command -> command.qualifiedName(" "), command -> command));

        assertThat(Files.readAllLines(LIST)).hasSizeGreaterThan(90).allSatisfy(line -> {
            String name = line.substring(0, line.indexOf(':'));
            assertThat(today).containsKey(name);
            CommandSpec command = Objects.requireNonNull(today.get(name));
            Map<Boolean, List<String>> words = Stream.of(
                            line.substring(name.length() + 1).split(" "))
                    .filter(word -> !word.isEmpty())
                    .collect(Collectors.partitioningBy(word -> word.startsWith("-")));
            // "jangada options" only explains the options of other commands.
            Stream<CommandSpec> owners = name.equals("jangada options") ? today.values().stream() : Stream.of(command);
            assertThat(owners.flatMap(owner -> owner.options().stream()).flatMap(ReleasedManualTest::spellings))
                    .as(name)
                    .containsAll(words.getOrDefault(true, List.of()));
            assertArguments(command, words.getOrDefault(false, List.of()));
        });
    }

    /** {@code IncidentsTest} reads {@code restored}, which needs a recorder, and {@code ClusterLife} the fields of {@code cluster downloads}. */
    @Test
    void theJsonHasTheFieldsThatTheManualNames(@TempDir Path folder) throws IOException {
        try (ControlPlane cluster = ControlPlane.start(options -> options.withoutControllerManager())) {
            cluster.kubectl("create", "configmap", "settings").orFail();
            BackupFixture fixture = BackupFixture.onDirectory(folder, cluster);
            fixture.init();

            assertFields(fixture, "backup create --tag before", "/complete /whole /pinned /pinnedUntil");
            assertFields(
                    fixture,
                    "backup list",
                    "/backups/0/id /backups/0/complete /backups/0/pinned /backups/0/pinnedUntil");
            assertFields(
                    fixture,
                    "backup forget --keep-last 1 --dry-run",
                    "/kept/0/keepReasons/0 /kept/0/keepReasonCodes/0");

            cluster.kubectl("delete", "configmap", "settings").orFail();
            JsonNode status = assertFields(
                    fixture,
                    "status",
                    "/verdict /unknown /missing/earlier /findings/0/severity /findings/0/code /findings/0/unknown");
            // Only a repository in a bucket has the layer "object-lock".
            assertThat(status.path("protection").fieldNames())
                    .toIterable()
                    .contains(
                            "objects etcd host-files volumes continuous-backup schedule verification drill second-copy notifications"
                                    .split(" "));

            fixture.must("restore", "configmap/settings", "-n", "default", "--from", "backup:latest", "--yes");
            String id = assertFields(fixture, "restore list", "")
                    .at("/restores/0/id")
                    .asText();
            fixture.must("restore", "undo", id, "--yes", "--confirm=1");
            assertFields(fixture, "restore report " + id, "/undoneBy");
        }
    }

    private static JsonNode assertFields(BackupFixture fixture, String command, String pointers) {
        CliResult ran = fixture.run((command + " -o json").split(" "));
        JsonNode json = BackupFixture.json(ran.out());
        assertThat(("/formatVersion " + pointers).split(" "))
                .as(command + "\n" + ran.out() + ran.err())
                .noneMatch(pointer -> json.at(pointer).isMissingNode());
        return json;
    }

    private static void assertArguments(CommandSpec command, List<String> labels) {
        List<PositionalParamSpec> arguments = command.positionalParameters();
        assertThat(arguments).as(command.qualifiedName(" ")).hasSizeGreaterThanOrEqualTo(labels.size());
        for (int i = 0; i < arguments.size(); i++) {
            String label = i < labels.size() ? labels.get(i) : "[NEW]";
            PositionalParamSpec argument = arguments.get(i);
            String what = command.qualifiedName(" ") + " " + label;
            assertThat(label.startsWith("[") && argument.arity().min() > 0)
                    .as("%s is required now", what)
                    .isFalse();
            assertThat(label.contains("...") && !argument.isMultiValue())
                    .as("%s is single now", what)
                    .isFalse();
        }
    }

    /** The words of the list that an option satisfies. */
    private static Stream<String> spellings(OptionSpec option) {
        List<String> ends = option.arity().max() == 0
                ? List.of("")
                : option.splitRegex().isEmpty() ? List.of("=") : List.of("=", "=,");
        return Stream.of(option.names())
                .flatMap(name -> option.negatable() ? Stream.of(name, "--[no-]" + name.substring(2)) : Stream.of(name))
                .flatMap(name -> ends.stream().map(end -> name + end));
    }

    /** The lines of the list, from the tables in the pages of the commands. */
    private static List<String> commandsIn(Path manual) throws IOException {
        var common = new ArrayList<String>();
        Files.readAllLines(manual.resolve("commands/options.md")).forEach(line -> common.addAll(wordsOfRow(line)));
        var commands = new ArrayList<String>();
        for (Path page : ReleasedFolder.files(manual.resolve("commands")).stream()
                .sorted()
                .toList()) {
            for (String line : Files.readAllLines(page)) {
                Matcher heading = HEADING.matcher(line);
                if (heading.matches()) {
                    commands.add(heading.group(1) + ":");
                }
                List<String> words = line.startsWith("Common options")
                        ? common.stream()
                                .filter(word -> line.contains("`" + word.replaceAll("[=,]", "") + "`"))
                                .toList()
                        : wordsOfRow(line);
                words.forEach(word -> commands.add(commands.removeLast() + " " + word));
            }
        }
        return commands;
    }

    private static List<String> wordsOfRow(String line) {
        Matcher row = ROW.matcher(line);
        if (!row.matches()) {
            return List.of();
        }
        String cell = row.group(1);
        if (!cell.startsWith("-")) {
            return List.of(cell);
        }
        String[] namesAndValue = cell.split("(?<!,) ", 2);
        String end = namesAndValue.length == 1 ? "" : namesAndValue[1].endsWith(",...") ? "=," : "=";
        return Stream.of(namesAndValue[0].split(", ")).map(name -> name + end).toList();
    }
}
