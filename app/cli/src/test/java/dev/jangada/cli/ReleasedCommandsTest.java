package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.common.CommandTree;
import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Range;

/**
 * Every command, option and argument of a released version still works, so that scripts written for it do.
 *
 * <p>A file of {@code src/test/released} has what one version offered, a line for each, separated by tabs: the command;
 * then the names of an option and what follows it (nothing, a value, a list with commas), or the place of an argument
 * and how often it may stand there. Such a file is printed by {@link #main}, and never changed afterwards.
 */
@Tag("gate")
@Tag("upgrade")
class ReleasedCommandsTest {

    private static final Path RELEASED = Path.of("src/test/released");

    /** Prints what this version offers. */
    public static void main(String[] arguments) {
        linesOf(jangada()).forEach(System.out::println);
    }

    static Stream<Path> released() throws IOException {
        try (Stream<Path> files = Files.list(RELEASED)) {
            return files.filter(file -> file.toString().endsWith(".commands")).toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("released")
    void nothingIsGone(Path version) throws IOException {
        CommandLine today = jangada();
        List<String> lines = Files.readAllLines(version);
        assertThat(lines).hasSizeGreaterThan(1000);
        assertThat(lines).filteredOn(line -> !offers(today, line.split("\t"))).isEmpty();
    }

    private static boolean offers(CommandLine today, String[] cells) {
        CommandLine command = today;
        for (String name : cells[0].split(" ")) {
            command = name.equals("jangada") ? today : command.getSubcommands().get(name);
            if (command == null) {
                return false;
            }
        }
        if (cells.length == 1) {
            return true;
        }
        return cells[1].startsWith("-")
                ? hasOption(command, cells[1].split(","), cells[2])
                : hasArgument(command, Range.valueOf(cells[1]), Range.valueOf(cells[2]));
    }

    private static boolean hasOption(CommandLine command, String[] names, String shape) {
        return Stream.of(names)
                .map(command.getCommandSpec()::findOption)
                .allMatch(option -> option != null
                        // A list takes a single value as well.
                        && (shape(option).equals(shape)
                                || shape.equals("value") && shape(option).equals("list")));
    }

    private static boolean hasArgument(CommandLine command, Range place, Range times) {
        return command.getCommandSpec().positionalParameters().stream()
                .anyMatch(argument -> argument.index().contains(place.min())
                        && argument.arity().min() <= times.min()
                        && argument.arity().max() >= times.max());
    }

    private static CommandLine jangada() {
        var nowhere = new PrintWriter(Writer.nullWriter());
        return JangadaCommand.line(
                new Terminal(Input.NOTHING, nowhere, nowhere, false, false, Map.of(), Locale.ENGLISH),
                CommandTree.all());
    }

    private static Stream<String> linesOf(CommandLine command) {
        String path = command.getCommandSpec().qualifiedName(" ");
        return Stream.of(
                        Stream.of(path),
                        command.getCommandSpec().options().stream()
                                .map(option -> path + "\t" + String.join(",", option.names()) + "\t" + shape(option))
                                .sorted(),
                        command.getCommandSpec().positionalParameters().stream()
                                .map(argument -> path + "\t" + argument.index() + "\t" + argument.arity()),
                        command.getSubcommands().values().stream().flatMap(ReleasedCommandsTest::linesOf))
                .flatMap(part -> part);
    }

    private static String shape(OptionSpec option) {
        if (option.arity().max() == 0) {
            return "flag";
        }
        return option.splitRegex().isEmpty() ? "value" : "list";
    }
}
