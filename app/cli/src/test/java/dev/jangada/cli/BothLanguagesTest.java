package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The English and the Portuguese manual have the same pages, sections and commands. */
@Tag("gate")
@Tag("cli")
class BothLanguagesTest {

    private static final Path DOCS = Path.of(System.getProperty("jangada.root"), "docs");
    private static final Pattern COMMAND_OR_OPTION = Pattern.compile("jangada [a-z-]+| --[a-z-]+");

    @Test
    void everyPageWithCommandsIsOnAWay() throws IOException {
        List<String> onWays = Stream.of(
                        DocumentationTest.allWays().flatMap(way -> way.pages().stream()),
                        KubeadmPagesTest.PAGES.stream(),
                        Stream.of(KubeadmPagesTest.MOVE_PAGE),
                        KubeadmPagesTest.SETUP_PAGES.stream(),
                        Stream.of(HostPage.values()).map(host -> host.page))
                .flatMap(pages -> pages)
                .toList();
        for (String page : pages().toList()) {
            assertThat(onWays.contains(page))
                    .as(page)
                    .isEqualTo(!PageCommands.of("en", page).commands().isEmpty());
        }
    }

    @Test
    void bothLanguagesShowTheSameSettings() throws IOException {
        assertThat(DocumentationTest.settings("pt-BR/backup")).isEqualTo(DocumentationTest.settings("en/backup"));
    }

    /** The pages of both languages. Those about single commands are made of the help: see {@link CommandPagesTest}. */
    static Stream<String> pages() throws IOException {
        try (Stream<Path> files = Files.list(DOCS.resolve("en"))) {
            return files
                    .map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".md"))
                    .map(name -> name.replace(".md", ""))
                    .sorted()
                    .toList()
                    .stream();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void bothLanguagesTeachTheSameCommands(String page) throws IOException {
        assertThat(run("pt-BR", page)).isEqualTo(run("en", page));
        assertThat(copied(DOCS.resolve("pt-BR").resolve(page + ".md")))
                .isEqualTo(copied(DOCS.resolve("en").resolve(page + ".md")));
        // The figures are only in English, and the Portuguese page links to them.
        assertThat(levels("pt-BR/" + page))
                .as("levels of the headings")
                .isEqualTo(page.equals("benchmarks") ? List.of() : levels("en/" + page));
    }

    /** The commands that a test runs, and whether the page shows their output. */
    private static List<String> run(String language, String page) throws IOException {
        return ShownCommand.in(PageCommands.path(language, page)).stream()
                .map(shown -> shown.command() + (shown.showsOutput() ? ", with output" : ""))
                .toList();
    }

    @Test
    void bothReadmesTeachTheSameCommands() throws IOException {
        Path root = DOCS.resolveSibling("README.md");
        assertThat(copied(root)).hasSizeGreaterThan(10).isEqualTo(copied(root.resolveSibling("LEIAME.md")));
    }

    /** The commands and options of a page that are copied and not run here. Names and comments are in the language of the page. */
    private static List<String> copied(Path page) throws IOException {
        return ShownCommand.withoutOutput(page).stream()
                .filter(line -> line.strip().startsWith("jangada "))
                .map(line -> line.replaceFirst(" #.*", ""))
                .map(line -> COMMAND_OR_OPTION
                        .matcher(line)
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining()))
                .toList();
    }

    private static List<String> levels(String page) throws IOException {
        return Files.readAllLines(DOCS.resolve(page + ".md")).stream()
                .filter(line -> line.startsWith("#") && !line.startsWith("# "))
                .map(line -> line.replaceFirst(" .*", ""))
                .toList();
    }
}
