package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.jangada.cli.common.CommandTree;
import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.lab.Parts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Every command of a page can be copied into a shell as it is: no explanation behind it becomes an argument. */
@Tag("gate")
@Tag("manual")
class CopiedCommandsTest {

    private static final Path ROOT = Path.of(System.getProperty("jangada.root"));

    /** Writes down the words of each {@code jangada} as the shell gives them, one a line, and runs nothing. */
    private static final String SHELL =
            "jangada() { printf '%s\\n' \"$@\" '' >> \"$WORDS\"; }; kubectl() { :; }; lpr() { :; }; DIR=monday\n";

    private static final CommandLine JANGADA = HelpTest.commands().findFirst().orElseThrow();

    static {
        // As the program itself does.
        JANGADA.setCaseInsensitiveEnumValuesAllowed(true);
    }

    /** All pages for users with commands that they can copy. Those about each command have the examples of its help. */
    static Stream<String> pages() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(
                    Stream.of("README.md", "LEIAME.md"),
                    files.map(file -> ROOT.relativize(file).toString())
                            .filter(file -> file.matches("docs/(en|pt-BR)/.*\\.md"))
                            .sorted())
                    .filter(page -> !commands(ROOT.resolve(page)).isEmpty())
                    .toList()
                    .stream();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyCommandCanBeCopied(String page, @TempDir Path folder) throws IOException, InterruptedException {
        List<String> lines = commands(ROOT.resolve(page));
        if (lines.stream().anyMatch(line -> line.contains("| jq "))) {
            var _ = Parts.installed("jq", "jq");
        }
        Path words = folder.resolve("words");
        // A file that an example reads.
        Files.createFile(Files.createDirectory(folder.resolve("secrets")).resolve("prometheus"));
        var shell = new ProcessBuilder("bash", "-c", SHELL + String.join("\n", lines))
                .directory(folder.toFile())
                .inheritIO();
        shell.environment().put("WORDS", words.toString());
        assertThat(shell.start().waitFor()).isZero();
        String[] typed = Files.readString(words).split("\n\n");
        assertThat(typed).hasSameSizeAs(lines);
        for (String command : typed) {
            assertThatCode(() -> parse(command.split("\n")))
                    .as(command.replace('\n', ' '))
                    .doesNotThrowAnyException();
        }
    }

    /** With a fleet, the options of a command depend on its arguments. */
    private static void parse(String... words) {
        var nowhere = new PrintWriter(Writer.nullWriter());
        var terminal = new Terminal(Input.NOTHING, nowhere, nowhere, false, false, Map.of(), Locale.ENGLISH);
        CommandLine line =
                List.of(words).contains("--fleet") ? JangadaCommand.line(terminal, CommandTree.in(words)) : JANGADA;
        line.parseArgs(words);
    }

    /** The lines that begin with {@code jangada} in blocks; those behind a {@code $} are run by {@link DocumentationTest}. */
    private static List<String> commands(Path page) {
        var commands = new ArrayList<String>();
        boolean block = false;
        try {
            for (String line : ShownCommand.withoutOutput(page)) {
                // Blocks in lists are indented.
                String text = line.strip();
                if (text.startsWith("```")) {
                    block = !block;
                } else if (block && text.startsWith("jangada ")) {
                    commands.add(text);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return commands;
    }
}
