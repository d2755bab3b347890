package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pages of all commands, in both languages, say the same as {@code --help}. */
@Tag("gate")
@Tag("manual")
class CommandPagesTest {

    private static final Path DOCS = Path.of(System.getProperty("jangada.root"), "docs");

    /** Set this variable to write the pages again after a change of the help. */
    private static final boolean WRITE = System.getenv("JANGADA_WRITE_PAGES") != null;

    @ParameterizedTest
    @ValueSource(strings = {"en", "pt-BR"})
    void thePagesAreTheHelp(String language) throws IOException {
        Path folder = DOCS.resolve(language);
        Map<String, String> made = CommandPages.in(Locale.forLanguageTag(language));
        if (WRITE) {
            Files.createDirectories(folder.resolve("commands"));
            for (Path old : pages(folder)) {
                Files.delete(old);
            }
            for (Map.Entry<String, String> page : made.entrySet()) {
                Files.writeString(folder.resolve(page.getKey()), page.getValue());
            }
        }
        Set<String> there = pages(folder).stream()
                .map(page -> "commands/" + page.getFileName())
                .collect(Collectors.toCollection(TreeSet::new));
        there.add("commands.md");
        assertThat(there).isEqualTo(new TreeSet<>(made.keySet()));
        for (Map.Entry<String, String> page : made.entrySet()) {
            assertThat(Files.readString(folder.resolve(page.getKey())))
                    .as("JANGADA_WRITE_PAGES=1 writes %s", page.getKey())
                    .isEqualTo(page.getValue());
        }
        // The index has a line for each command.
        String index = made.getOrDefault("commands.md", "");
        assertThat(HelpTest.commands().skip(1))
                .isNotEmpty()
                .allSatisfy(command -> assertThat(index)
                        .contains("<a id=\"" + command.getCommandSpec().qualifiedName("-") + "\">"));
    }

    private static Set<Path> pages(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("commands"))) {
            return files.collect(Collectors.toSet());
        }
    }
}
